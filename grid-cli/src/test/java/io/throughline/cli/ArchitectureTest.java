package io.throughline.cli;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.throughline.cli.local.RunningUp;
import org.junit.jupiter.api.Test;

class ArchitectureTest {

    @Test
    void packages_have_no_cycles() {
        JavaClasses ownClasses = new ClassFileImporter()
                .importUrl(GridMain.class.getProtectionDomain().getCodeSource().getLocation());

        // The pattern io.throughline.cli.(**) would leave out the top package, and miss every cycle through it.
        slices().matching("io.throughline.(**)").should().beFreeOfCycles().check(ownClasses);
        // This pattern counts a package and its subpackages as one.
        slices().matching("io.throughline.cli.(*)..").should().beFreeOfCycles().check(ownClasses);
    }

    @Test
    void up_knows_the_name_of_the_main_class() {
        assertThat(GridMain.class.getName()).isEqualTo(RunningUp.MAIN_CLASS);
    }
}
