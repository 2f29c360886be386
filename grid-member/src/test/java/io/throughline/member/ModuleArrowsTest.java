package io.throughline.member;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.hazelcast.core.HazelcastInstanceAware;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.throughline", importOptions = DoNotIncludeTests.class)
class ModuleArrowsTest {

    @ArchTest
    static final ArchRule a_member_uses_only_what_the_map_store_shows_its_users = classes()
            .that()
            .resideInAPackage("io.throughline.member..")
            .should()
            .onlyDependOnClassesThat()
            .resideOutsideOfPackages(
                    "io.throughline.mapstore.batch..",
                    "io.throughline.mapstore.feature..",
                    "io.throughline.mapstore.member..",
                    "io.throughline.mapstore.migration..",
                    "io.throughline.admin.(inspection|setup|shards)..",
                    "io.throughline.mapstore.routing..",
                    "io.throughline.mapstore.schema..",
                    "io.throughline.mapstore.settings..",
                    "io.throughline.mapstore.shard..",
                    "io.throughline.mapstore.statement..",
                    "io.throughline.mapstore.store..",
                    "io.throughline.mapstore.table..",
                    "io.throughline.localmembers..",
                    "io.throughline.localpostgres..");

    @ArchTest
    static final ArchRule packages_have_no_cycles = slices().matching("io.throughline.(**)")
            .that(describe(
                    "are of this module or of grid-admin",
                    slice -> slice.getNamePart(1).matches("(member|admin).*")))
            .should()
            .beFreeOfCycles();

    /** Members and clients of other releases look these classes up by name, so a move would break a rolling upgrade. */
    @ArchTest
    static final ArchRule tasks_that_are_sent_to_members_keep_their_names = classes()
            .that()
            .resideInAPackage("io.throughline.member..")
            .and()
            .areAssignableTo(HazelcastInstanceAware.class)
            .should()
            .haveFullyQualifiedName("io.throughline.member.PagesOverHazelcast$Ask")
            .orShould()
            .haveFullyQualifiedName("io.throughline.member.console.AskFigures");

    @ArchTest
    static final ArchRule health_metrics_and_log_know_nothing_of_the_member_around_them = noClasses()
            .that()
            .resideInAnyPackage(
                    "io.throughline.member.health", "io.throughline.member.metrics", "io.throughline.member.log")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.throughline.member", "io.throughline.member.(running|config|process)");

    @ArchTest
    static final ArchRule parts_of_the_member_know_nothing_of_each_other = noClasses()
            .that()
            .resideInAPackage("io.throughline.member.health")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.throughline.member.metrics", "io.throughline.member.log");
}
