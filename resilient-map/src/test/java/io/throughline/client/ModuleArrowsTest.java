package io.throughline.client;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.throughline.client", importOptions = ImportOption.DoNotIncludeTests.class)
class ModuleArrowsTest {

    /** The shards through {@code direct}, the envelopes through {@code attempt}. */
    @ArchTest
    static final ArchRule of_the_core_only_what_is_meant_for_clients = noClasses()
            .that()
            .resideInAPackage("io.throughline.client")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.throughline.mapstore.(routing|row|schema|shard|statement|table)..");

    @ArchTest
    static final ArchRule a_user_touches_these = classes()
            .that()
            .resideInAPackage("io.throughline.client")
            .and()
            .arePublic()
            .should()
            .haveSimpleName("ResilientGrid")
            .orShould()
            .haveSimpleName("ResilientMap")
            .orShould()
            .haveSimpleName("ResilientKeyedMap")
            .orShould()
            .haveSimpleName("Reading")
            .orShould()
            .haveSimpleName("Decision")
            .orShould()
            .haveSimpleName("Outcome")
            .orShould()
            .haveSimpleName("ServedBy");
}
