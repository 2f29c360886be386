package io.throughline.bench;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.throughline.bench", importOptions = ImportOption.DoNotIncludeTests.class)
final class ArchitectureTest {

    @ArchTest
    static final ArchRule the_load_knows_nothing_of_the_comparison = noClasses()
            .that()
            .resideInAPackage("io.throughline.bench.load..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.throughline.bench.compare..");

    @ArchTest
    static final ArchRule the_comparison_uses_the_loads_parts_without_its_command = noClasses()
            .that()
            .resideInAPackage("io.throughline.bench.compare..")
            .should()
            .dependOnClassesThat(resideInAPackage("io.throughline.bench.load..")
                    .and(not(resideInAnyPackage(
                            "..load.format..", "..load.generator..", "..load.ledger..", "..load.proof.."))));

    @ArchTest
    static final ArchRule packages_use_each_other_in_one_direction =
            slices().matching("io.throughline.bench.(*).(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule the_commands_stand_above_all_else = noClasses()
            .that()
            .resideInAPackage("io.throughline.bench.*.*..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.throughline.bench.load", "io.throughline.bench.compare");

    @ArchTest
    static final ArchRule what_decides_does_no_input_or_output = noClasses()
            .that()
            .resideInAnyPackage("..load.ledger..", "..load.search..", "..load.generator..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("com.hazelcast..", "java.sql..", "java.net..", "io.throughline.cli..");
}
