package io.throughline.bench;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.throughline", importOptions = DoNotIncludeTests.class)
class HazelcastInternalsTest {

    /** This module uses grid-member, resilient-map and grid-cli, so the rule covers them too. */
    @ArchTest
    static final ArchRule only_patches_and_features_use_the_internals_of_hazelcast = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "io.throughline.mapstore.hazelcast..",
                    "io.throughline.mapstore.feature..",
                    "io.throughline.tls.(channel|client)")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("com.hazelcast..impl..", "com.hazelcast.internal..");
}
