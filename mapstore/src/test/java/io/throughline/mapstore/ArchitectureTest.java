package io.throughline.mapstore;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.row.ColumnType;

@AnalyzeClasses(packages = "io.throughline.mapstore", importOptions = DoNotIncludeTests.class)
class ArchitectureTest {

    /** The way of a put: store → batch → statement → shard, with the writer beside it. */
    @ArchTest
    static final ArchRule packages_know_only_what_comes_after_them_on_the_way_of_a_put = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .layer("top")
            .definedBy("io.throughline.mapstore", "io.throughline.mapstore.admin", "io.throughline.mapstore.cluster")
            .layer("store")
            .definedBy("..store..")
            .layer("batch")
            .definedBy("..batch..")
            .layer("scan")
            .definedBy("..scan..")
            .layer("statement")
            .definedBy("..statement..")
            .layer("writer")
            .definedBy("..writer..")
            .layer("shard")
            .definedBy("..shard..")
            .layer("table")
            .definedBy("..table..")
            .layer("row")
            .definedBy("..row..")
            .layer("routing")
            .definedBy("..routing..")
            .layer("schema")
            .definedBy("..schema..")
            .layer("settings")
            .definedBy("..settings..")
            .layer("hazelcast")
            .definedBy("io.throughline.mapstore.hazelcast..")
            .layer("direct")
            .definedBy("..direct..")
            .layer("attempt")
            .definedBy("..attempt..")
            .layer("feed")
            .definedBy("..feed..")
            .whereLayer("feed")
            .mayOnlyBeAccessedByLayers("store")
            .whereLayer("store")
            .mayOnlyBeAccessedByLayers("top")
            .whereLayer("batch")
            .mayOnlyBeAccessedByLayers("store", "hazelcast")
            .whereLayer("scan")
            .mayOnlyBeAccessedByLayers("store", "hazelcast")
            .whereLayer("statement")
            .mayOnlyBeAccessedByLayers("scan", "batch", "store", "direct")
            .whereLayer("writer")
            .mayOnlyBeAccessedByLayers("feed", "statement", "batch", "store", "settings", "hazelcast")
            .whereLayer("direct")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("attempt")
            .mayOnlyBeAccessedByLayers("table", "statement", "batch", "store", "direct", "hazelcast")
            .whereLayer("shard")
            .mayOnlyBeAccessedByLayers(
                    "feed", "scan", "statement", "writer", "batch", "store", "schema", "direct", "top")
            .whereLayer("table")
            .mayOnlyBeAccessedByLayers(
                    "feed", "scan", "hazelcast", "statement", "batch", "store", "direct", "schema", "top")
            .whereLayer("row")
            .mayOnlyBeAccessedByLayers("feed", "table", "statement", "batch", "store", "direct", "schema", "hazelcast")
            .whereLayer("routing")
            .mayOnlyBeAccessedByLayers("scan", "store", "schema", "direct", "top")
            .whereLayer("schema")
            .mayOnlyBeAccessedByLayers("direct", "top")
            .whereLayer("hazelcast")
            .mayOnlyBeAccessedByLayers("store", "settings", "direct", "top")
            .whereLayer("settings")
            .mayOnlyBeAccessedByLayers("store", "top");

    /** The public package is left out. It holds both the entry point, which uses the others, and the exceptions, which they use. */
    @ArchTest
    static final ArchRule packages_have_no_cycles =
            slices().matching("io.throughline.mapstore.(*)..").should().beFreeOfCycles();

    /** A switch over an enum calls {@code ordinal}. */
    @ArchTest
    static final ArchRule only_the_types_branch_on_a_format = noClasses()
            .that()
            .resideOutsideOfPackages("..config..", "..row..")
            .should()
            .accessFieldWhere(target(owner(assignableTo(ValueFormat.class)
                    .or(assignableTo(KeyFormat.class))
                    .or(assignableTo(ColumnType.class)))))
            .orShould()
            .callMethod(ValueFormat.class, "ordinal")
            .orShould()
            .callMethod(KeyFormat.class, "ordinal");

    @ArchTest
    static final ArchRule decisions_do_no_input_or_output = noClasses()
            .that()
            .haveSimpleName("Duties")
            .or()
            .haveSimpleName("StartFencing")
            .or()
            .haveSimpleName("Pacer")
            .or()
            .haveSimpleName("ShardMap")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("java.nio.file..", "java.sql..", "java.net..", "com.zaxxer..");

    /** So that another version of Hazelcast has one package to be held against. */
    @ArchTest
    static final ArchRule only_one_package_reaches_into_hazelcast = noClasses()
            .that()
            .resideOutsideOfPackage("io.throughline.mapstore.hazelcast..")
            .should()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.lang.reflect.Field")
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.lang.invoke.VarHandle")
            .orShould()
            .dependOnClassesThat()
            .resideInAnyPackage("com.hazelcast..impl..", "com.hazelcast.internal..");

    /** A speed-up can be switched off, and a correction must work without it. */
    @ArchTest
    static final ArchRule only_the_classes_that_install_patches_know_the_speed_ups = noClasses()
            .that()
            .resideInAnyPackage("..hazelcast.correction..", "..hazelcast.feature..", "..hazelcast.shared..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("..hazelcast.speedup..");

    @ArchTest
    static final ArchRule only_the_store_the_writer_and_the_settings_know_hazelcast = noClasses()
            .that()
            .resideInAnyPackage(
                    "..batch..", "..statement..", "..table..", "..shard..", "..config..", "..routing..", "..schema..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("com.hazelcast..");
}
