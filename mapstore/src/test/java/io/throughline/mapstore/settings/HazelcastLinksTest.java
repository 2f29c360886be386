package io.throughline.mapstore.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.instance.BuildInfoProvider;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HazelcastLinksTest {

    private static final String USER = " io/throughline/mapstore/Throughline";

    private final HazelcastLinks built = HazelcastLinks.read().orElseThrow();

    @Test
    void everything_links_on_the_hazelcast_of_the_build() {
        assertThat(built.compiledAgainst())
                .isEqualTo(BuildInfoProvider.getBuildInfo().getVersion());
        assertThat(built.mismatches()).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a call, METHOD com/hazelcast/config/Config getUserContext ",
        "a field, FIELD com/hazelcast/instance/impl/HazelcastInstanceImpl node ",
        "an inherited field, FIELD io/throughline/mapstore/hazelcast/correction/index/IndexedAttributes keyData ",
        "an override, METHOD com/hazelcast/query/impl/CachedQueryEntry getAttributeValue ",
        "a lambda, METHOD com/hazelcast/logging/LogListener log ",
        "an implementation, CONCRETE io/throughline/mapstore/ThroughlineListener"
    })
    void the_build_lists(String what, String line) {
        assertThat(built.links()).as(what).anyMatch(link -> link.startsWith(line));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "CLASS com/hazelcast/Gone, com.hazelcast.Gone",
        "CLASS com/hazelcast/map/IMap, between class and interface",
        "CONCRETE com/hazelcast/query/impl/AbstractIndex, does not implement public abstract",
        "CONCRETE com/hazelcast/query/impl/predicates/AbstractPredicate, does not implement",
        "METHOD com/hazelcast/map/IMap size ()J" + USER + ", IMap.size is missing",
        "STATIC_METHOD com/hazelcast/map/IMap size ()I" + USER + ", IMap.size is missing",
        "CONSTRUCTOR com/hazelcast/config/Config <init> (J)V" + USER + ", Config.<init> is missing",
        "FIELD com/hazelcast/config/Config clusterName Ljava/lang/String;" + USER + ", Config.clusterName is missing"
    })
    void what_does_not_link_is_named(String link, String words) {
        assertThat(new HazelcastLinks("5.7.0", List.of(link)).mismatches())
                .singleElement()
                .asString()
                .contains(words);
    }
}
