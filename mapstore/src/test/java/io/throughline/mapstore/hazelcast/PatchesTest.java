package io.throughline.mapstore.hazelcast;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.SplitBrainProtectionConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.BuildInfoProvider;
import io.throughline.mapstore.PatchStatus;
import io.throughline.mapstore.PatchStatus.Kind;
import io.throughline.mapstore.PatchStatus.State;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.ThroughlineListener;
import io.throughline.mapstore.config.Patch;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SecureDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.hook.PrivateFields;
import io.throughline.mapstore.hazelcast.shared.PatchStates;
import io.throughline.mapstore.settings.HazelcastSettings;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;

/** Holds each kind of member to what the list of patches says about it. */
@ExtendWith(SharedShards.class)
@Tag("slow")
class PatchesTest {

    private static final String NO_LISTENER = "this member has no ThroughlineListener";

    private final Logger log = (Logger) LoggerFactory.getLogger(PatchStates.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    @BeforeEach
    void listen() {
        lines.start();
        log.setLevel(Level.INFO);
        log.addAppender(lines);
    }

    @AfterEach
    void restore() {
        System.clearProperty(BuildInfoProvider.HAZELCAST_INTERNAL_OVERRIDE_ENTERPRISE);
        System.clearProperty(ThroughlineListener.CONFIG_PROPERTY);
        log.setLevel(null);
        log.detachAppender(lines);
    }

    @Test
    void a_member_logs_its_patches_and_those_that_are_switched_off(GridDatabase database) {
        try (EmbeddedGrid grid =
                EmbeddedGrid.start(database, 1, yaml -> "speed-ups: {coalesced-writes: false}\n" + yaml)) {
            assertThat(missing(grid.member(0))).isEmpty();
            assertThat(PatchAttributes.lacking(grid.member(0).getCluster().getLocalMember())
                            .orElseThrow())
                    .extracting(PatchStatus::name)
                    .containsExactly("coalesced-writes", "gathered-writes", "inline-backup-acks");
        }
        assertThat(logged(Level.INFO))
                .contains("Corrections: join-check, ", "Speed-ups: early-stores, ", "Features: heap-limits, ")
                .contains("switched off: gathered-writes, coalesced-writes, inline-backup-acks.");
        assertThat(logged(Level.WARN) + logged(Level.ERROR)).isEmpty();
    }

    /** Enterprise needs a licence, so the open-source Hazelcast is told to say that it is Enterprise. */
    @Test
    void an_enterprise_member_is_refused_before_it_touches_the_shards(GridDatabase database) {
        Config stock = stockConfig(database, 1);
        System.setProperty(BuildInfoProvider.HAZELCAST_INTERNAL_OVERRIDE_ENTERPRISE, "true");

        assertRefused(() -> EmbeddedGrid.start(database, 1).close(), "is an Enterprise build", "hazelcast-5.7.0.jar");
        assertRefused(() -> startAndStop(stock), "is an Enterprise build", "hazelcast-5.7.0.jar");

        assertThat(database.sum("SELECT count(*) FROM pg_namespace WHERE nspname = 'throughline'"))
                .isZero();
    }

    /** It waits for the other two members of its grid, so it has Hazelcast's split-brain protection. */
    @Test
    void a_stock_member_reports_what_it_lacks(GridDatabase database) {
        Config config = stockConfig(database, 3);
        config.getSplitBrainProtectionConfigs()
                .replaceAll((name, ours) ->
                        SplitBrainProtectionConfig.newRecentlyActiveSplitBrainProtectionConfigBuilder(name, 2, 4_000)
                                .build());
        HazelcastInstance member = Hazelcast.newHazelcastInstance(config);
        try {
            assertReportsWhatStockMembersLack(member);
        } finally {
            member.getLifecycleService().terminate();
        }
    }

    @Test
    void a_stock_member_without_the_listener_is_refused(GridDatabase database) {
        Config config = stockConfig(database, 1).setListenerConfigs(List.of());

        assertRefused(() -> startAndStop(config), NO_LISTENER, "add " + ThroughlineListener.class.getName());
    }

    /** The check at the start cannot see settings that are added later. */
    @Test
    void a_member_without_the_listener_serves_its_own_maps_and_none_with_our_store(GridDatabase database) {
        Config config = stockConfig(database, 1).setListenerConfigs(List.of());
        MapConfig stored = config.getMapConfig("kv");
        config.getMapConfigs().clear();
        HazelcastInstance member = Hazelcast.newHazelcastInstance(config);
        try {
            member.getConfig().addMapConfig(stored);
            member.getMap("own").set("a", "1");

            assertThatThrownBy(() -> member.getMap("kv").set("a", "1")).hasStackTraceContaining(NO_LISTENER);
            assertThatThrownBy(() -> member.getMap("kv").get("a")).hasStackTraceContaining(NO_LISTENER);
            assertThat(member.getMap("own").get("a")).isEqualTo("1");
        } finally {
            member.getLifecycleService().terminate();
        }
    }

    @Test
    void a_stock_member_refuses_the_format_any(GridDatabase database) {
        Config config = stockConfig(database, "members: 1\n" + database.yaml().replace("binary", "any"));

        assertRefused(() -> startAndStop(config), "lacks the patch serialized-entries");
    }

    @Test
    void a_stock_member_refuses_the_block_security(GridDatabase database) {
        try (SecureDatabase secure = new SecureDatabase(database)) {
            Config config = stockConfig(database, "members: 1\n" + database.yaml() + secure.yaml("mode: require"));

            assertRefused(() -> startAndStop(config), "which a stock member cannot enforce");
        }
    }

    @Test
    void a_feature_that_does_not_fit_this_hazelcast_is_missing_whenever_that_shows() {
        PatchStates states = new PatchStates(Set.of());
        assertThat(states.install(() -> PrivateFields.require(Config.class, "absent"), Patch.CLASS_ADVICE))
                .isFalse();
        assertThat(states.install(() -> {}, Patch.HEAP_LIMITS)).isTrue();
        states.requireCorrections();
        states.logAll();
        assertThat(logged(Level.WARN)).contains("differs from 5.7.0 (java.lang.NoSuchFieldException: absent)");
        lines.list.clear();

        states.failed(new NoSuchFieldException("later"), Patch.HEAP_LIMITS);
        states.failed(new NoSuchFieldException("later"), Patch.HEAP_LIMITS);

        assertThat(logged(Level.WARN)).containsOnlyOnce("heap-limits");
    }

    private static void startAndStop(Config stock) {
        Hazelcast.newHazelcastInstance(stock).shutdown();
    }

    /** A thread that is left over would keep the process from ending. */
    private static void assertRefused(ThrowingCallable start, String... message) {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        assertThatThrownBy(start).isInstanceOf(StartRefusedException.class).hasMessageContainingAll(message);
        await().untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> !before.contains(thread))
                .extracting(Thread::getName)
                .noneMatch(name -> name.matches("(hz\\.|throughline|shard-).*")));
    }

    private static Config stockConfig(GridDatabase database, int members) {
        return stockConfig(database, "members: " + members + "\n" + database.yaml());
    }

    private static Config stockConfig(GridDatabase database, String yaml) {
        System.setProperty(
                ThroughlineListener.CONFIG_PROPERTY, database.settings(yaml).toString());
        Config config = new Config()
                .addListenerConfig(new ListenerConfig(ThroughlineListener.class.getName()))
                .setClusterName(UUID.randomUUID().toString())
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.wait.seconds.before.join", "0");
        config.getNetworkConfig().setPort(0).getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
        HazelcastSettings.complete(config, database.config(yaml));
        return config;
    }

    private void assertReportsWhatStockMembersLack(HazelcastInstance member) {
        List<Patch> expected = Arrays.stream(Patch.values())
                .filter(Patch::isLackedByStockMembers)
                .toList();
        assertThat(missing(member)).isEqualTo(expected.stream().map(Patch::key).toList());
        assertThat(PatchAttributes.lacking(member.getCluster().getLocalMember()).orElseThrow())
                .extracting(PatchStatus::name)
                .containsExactlyInAnyOrderElementsOf(missing(member));
        for (Patch patch : expected) {
            assertThat(logged(patch.kind() == Kind.CORRECTION ? Level.ERROR : Level.WARN))
                    .contains(patch.key() + ": " + patch.withoutIt());
        }
    }

    private static List<String> missing(HazelcastInstance member) {
        return Throughline.of(member).orElseThrow().patches().stream()
                .filter(patch -> patch.state() == State.MISSING)
                .map(PatchStatus::name)
                .toList();
    }

    private String logged(Level level) {
        return lines.list.stream()
                .filter(line -> line.getLevel().equals(level))
                .map(ILoggingEvent::getFormattedMessage)
                .collect(Collectors.joining("\n"));
    }
}
