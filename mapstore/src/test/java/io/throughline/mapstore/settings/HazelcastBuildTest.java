package io.throughline.mapstore.settings;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.instance.BuildInfoProvider;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.Throughline;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hazelcast lets its version be overridden. {@link OtherHazelcastTest} runs the jars of other versions. */
class HazelcastBuildTest {

    @AfterEach
    void restore() {
        System.clearProperty(BuildInfoProvider.HAZELCAST_INTERNAL_OVERRIDE_VERSION);
    }

    private static void runOn(String version) {
        System.setProperty(BuildInfoProvider.HAZELCAST_INTERNAL_OVERRIDE_VERSION, version);
    }

    @Test
    void one_that_is_too_old_is_refused_before_anything_else_is_looked_at() {
        runOn("5.3.8");
        assertThatThrownBy(() -> Throughline.open(Path.of("throughline.yaml")))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageStartingWith(
                        "Hazelcast 5.3.8 is on the class path and is too old: Throughline needs the open-source 5.7.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"5.4.0", "5.7.0", "5.7.1", "5.10.0", "6.0.0-BETA-1"})
    void any_that_has_what_is_called_may_be_tried(String version) {
        runOn(version);
        assertThatCode(HazelcastBuild::check).doesNotThrowAnyException();
    }

    @Test
    void a_method_that_a_later_one_lacks_is_named_with_the_way_out() {
        assertThatThrownBy(() -> HazelcastBuild.check(new NoSuchMethodError("'void com.hazelcast.X.gone()'")))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("'void com.hazelcast.X.gone()'")
                .hasMessageContaining("Put hazelcast-5.7.0.jar there");
        assertThatCode(() -> HazelcastBuild.check(new NoClassDefFoundError("io/micrometer/X")))
                .doesNotThrowAnyException();
    }
}
