package io.throughline.mapstore.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import com.hazelcast.config.ConfigAccessor;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.YamlConfigBuilder;
import java.io.FileNotFoundException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Filters that an application has written itself. UserClassesTest in grid-member covers the shipped ones with a member. */
class SerializationFiltersTest {

    private static final List<String> SHOP = List.of("com.example.shop");

    @Test
    void without_the_setting_the_shipped_filters_stay_as_they_are() throws FileNotFoundException {
        Config config = shipped();

        SerializationFilters.complete(config, List.of());

        assertThat(config.getSerializationConfig()).isEqualTo(shipped().getSerializationConfig());
    }

    @Test
    void a_filter_that_allows_our_classes_does_not_allow_the_bundled_libraries() {
        Config config = new Config();
        JavaSerializationFilterConfig java = new JavaSerializationFilterConfig();
        java.getWhitelist().addPrefixes("io.throughline.");
        config.getSerializationConfig().setJavaSerializationFilterConfig(java);

        SerializationFilters.complete(config, List.of());

        assertThat(SerializationFilters.stillRefused(
                        config, List.of("io.throughline.mapstore", "io.throughline.shaded.hikari")))
                .containsExactly("io.throughline.shaded.hikari");
    }

    @Test
    void only_lambdas_are_taken_off_the_blacklist() throws FileNotFoundException {
        Config config = shipped();

        SerializationFilters.complete(config, SHOP);

        var blacklist = config.getSerializationConfig()
                .getJavaSerializationFilterConfig()
                .getBlacklist();
        assertThat(blacklist.isListed("java.lang.invoke.SerializedLambda")).isFalse();
        assertThat(blacklist.isListed("java.lang.invoke.MethodType")).isTrue();
    }

    @Test
    void a_filter_that_only_blocks_gets_no_allow_list() {
        Config config = new Config();
        JavaSerializationFilterConfig java = new JavaSerializationFilterConfig().setDefaultsDisabled(true);
        JavaSerializationFilterConfig compact = new JavaSerializationFilterConfig().setDefaultsDisabled(true);
        config.getSerializationConfig().setJavaSerializationFilterConfig(java);
        config.getSerializationConfig().getCompactSerializationConfig().setZeroConfigFilter(compact);

        SerializationFilters.complete(config, SHOP);

        assertThat(java.getWhitelist().isEmpty()).isTrue();
        assertThat(ConfigAccessor.getWhitelistOrNull(compact)).isNull();
    }

    @Test
    void a_package_is_reported_if_the_filter_was_not_opened_or_blocks_it() throws FileNotFoundException {
        Config config = shipped();
        assertThat(SerializationFilters.stillRefused(config, SHOP)).isEqualTo(SHOP);

        SerializationFilters.complete(config, SHOP);
        assertThat(SerializationFilters.stillRefused(config, SHOP)).isEmpty();

        config.getSerializationConfig()
                .getJavaSerializationFilterConfig()
                .getBlacklist()
                .addPrefixes("com.example.");
        assertThat(SerializationFilters.stillRefused(config, SHOP)).isEqualTo(SHOP);
    }

    @Test
    void an_application_without_filters_gets_none() {
        Config config = new Config();

        SerializationFilters.complete(config, SHOP);

        assertThat(config.getSerializationConfig().getJavaSerializationFilterConfig())
                .isNull();
        assertThat(config.getSerializationConfig()
                        .getCompactSerializationConfig()
                        .getZeroConfigFilter())
                .isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "org.springframework.util.MimeType, true",
        "org.springframework.util.MimeType$SpecificityComparator, true",
        "org.springframework.util.MimeTypeUtils, false",
        "java.sql.Timestamp, true",
        "java.net.URI, true",
        "java.net.URL, false"
    })
    void a_class_is_allowed_with_its_nested_classes_and_the_value_types(String name, boolean allowed)
            throws FileNotFoundException {
        Config config = shipped();

        SerializationFilters.complete(config, List.of("org.springframework.util.MimeType"));

        assertThat(config.getSerializationConfig()
                        .getJavaSerializationFilterConfig()
                        .getWhitelist()
                        .isListed(name))
                .isEqualTo(allowed);
    }

    @Test
    void a_well_known_library_does_not_open_compact_serialization() throws FileNotFoundException {
        Config config = shipped();

        SerializationFilters.complete(config, List.of("org.springframework.session"));

        var compact =
                config.getSerializationConfig().getCompactSerializationConfig().getZeroConfigFilter();
        assertThat(compact.getBlacklist().isListed("org.springframework.session.MapSession"))
                .isTrue();
    }

    private static Config shipped() throws FileNotFoundException {
        return new YamlConfigBuilder("../config/hazelcast.yaml").build();
    }
}
