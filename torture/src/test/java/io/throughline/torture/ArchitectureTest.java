package io.throughline.torture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.throughline.torture", importOptions = ImportOption.DoNotIncludeTests.class)
final class ArchitectureTest {

    @ArchTest
    static final ArchRule packages_use_each_other_in_one_direction =
            slices().matching("io.throughline.torture.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule the_command_stands_above_all_else = noClasses()
            .that()
            .resideOutsideOfPackage("io.throughline.torture")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.throughline.torture");

    @ArchTest
    static final ArchRule what_decides_does_no_input_or_output = noClasses()
            .that()
            .resideInAnyPackage("..torture.history..", "..torture.workload..", "..torture.check..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "com.hazelcast..", "java.sql..", "java.net..", "io.throughline.cli..", "io.throughline.client..");

    /**
     * BackupReader looks into a backup's memory to check the product, so it must not use the product's own code for that. InvalidationLoss
     * and MemberConnections serve faults for which Hazelcast has no API, and MigrationReports hears migrations that its API misses.
     */
    @ArchTest
    static final ArchRule only_one_package_uses_the_internals_of_hazelcast = noClasses()
            .that()
            .haveNameNotMatching(".*\\.(BackupReader|InvalidationLoss|MemberConnections|MigrationReports)(\\$.*)?")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("com.hazelcast..impl..", "com.hazelcast.internal..");
}
