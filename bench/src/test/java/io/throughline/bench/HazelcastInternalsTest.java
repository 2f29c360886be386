package io.throughline.bench;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.throughline", importOptions = DoNotIncludeTests.class)
class HazelcastInternalsTest {

    /** This module uses grid-member, grid-client and grid-cli, so the rule covers them too. */
    @ArchTest
    static final ArchRule only_one_package_uses_the_internals_of_hazelcast = noClasses()
            .that()
            .resideOutsideOfPackage("io.throughline.mapstore.hazelcast..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("com.hazelcast..impl..", "com.hazelcast.internal..");
}
