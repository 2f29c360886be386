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
import java.util.function.Predicate;
import java.util.stream.Collectors;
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
        System.clearProperty(PatchStates.RUN_WITHOUT);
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
                .contains("Corrections: join-check, ", "Speed-ups: stacked-stores, ", "Features: heap-limits, ")
                .contains("switched off: gathered-writes, coalesced-writes, inline-backup-acks.");
        assertThat(logged(Level.WARN) + logged(Level.ERROR)).isEmpty();
    }

    /** Enterprise needs a licence, so the open-source Hazelcast is told to say that it is Enterprise. */
    @Test
    void an_enterprise_member_serves_only_once_the_user_has_accepted_what_it_lacks(GridDatabase database) {
        System.setProperty(BuildInfoProvider.HAZELCAST_INTERNAL_OVERRIDE_ENTERPRISE, "true");
        String lacking = Patch.of(Kind.CORRECTION).stream()
                .filter(patch -> patch.lackedBy().enterprise())
                .map(Patch::key)
                .collect(Collectors.joining(","));
        assertThatThrownBy(() -> EmbeddedGrid.start(database, 1))
                .hasMessageContaining("because this member runs Hazelcast Enterprise")
                .hasMessageContaining(PatchStates.RUN_WITHOUT + "=" + lacking + " ");

        System.setProperty(PatchStates.RUN_WITHOUT, lacking.replace(",", ", "));
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1)) {
            grid.kv().set("a", "1");
            assertThat(grid.kv().get("a")).isEqualTo("1");
            assertReports(grid.member(0), patch -> patch.lackedBy().enterprise());
        }
        assertThat(logged(Level.ERROR)).contains("because this member runs Hazelcast Enterprise");
    }

    /** It waits for the other two members of its grid, so it has Hazelcast's split-brain protection. */
    @Test
    void a_stock_member_reports_what_it_lacks(GridDatabase database) {
        Config config =
                stockConfig(database, 3).addListenerConfig(new ListenerConfig(ThroughlineListener.class.getName()));
        config.getSplitBrainProtectionConfigs()
                .replaceAll((name, ours) ->
                        SplitBrainProtectionConfig.newRecentlyActiveSplitBrainProtectionConfigBuilder(name, 2, 4_000)
                                .build());
        HazelcastInstance member = Hazelcast.newHazelcastInstance(config);
        try {
            assertReports(member, patch -> patch.lackedBy().stock());
        } finally {
            member.getLifecycleService().terminate();
        }
    }

    @Test
    void a_stock_member_without_the_listener_serves_and_reports_that_its_patches_came_too_late(GridDatabase database) {
        HazelcastInstance member = Hazelcast.newHazelcastInstance(stockConfig(database, 1));
        try {
            member.getMap("kv").set("a", "1");

            assertThat(database.sum("SELECT count(*) FROM kv.entries")).isOne();
            assertThat(missing(member)).contains("join-check", "tolerant-indexes", "transaction-locks");
            assertThat(logged(Level.ERROR)).contains("because this member has no ThroughlineListener");
            assertThat(PatchAttributes.wasPrepared(member.getCluster().getLocalMember()))
                    .isFalse();
        } finally {
            member.getLifecycleService().terminate();
        }
    }

    @Test
    void a_stock_member_refuses_the_format_any(GridDatabase database) {
        Config config = stockConfig(database, "members: 1\n" + database.yaml().replace("binary", "any"))
                .addListenerConfig(new ListenerConfig(ThroughlineListener.class.getName()));

        assertThatThrownBy(() -> Hazelcast.newHazelcastInstance(config))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("lacks the patch serialized-entries");
    }

    @Test
    void stock_and_enterprise_members_refuse_the_block_security_and_leave_no_threads(GridDatabase database) {
        try (SecureDatabase secure = new SecureDatabase(database)) {
            String yaml = "members: 1\n" + database.yaml() + secure.yaml("mode: require");
            String refusal = "which a stock or Enterprise member cannot enforce";
            Set<Thread> before = Thread.getAllStackTraces().keySet();

            Config stock = stockConfig(database, yaml)
                    .addListenerConfig(new ListenerConfig(ThroughlineListener.class.getName()));
            assertThatThrownBy(() -> Hazelcast.newHazelcastInstance(stock)).hasMessageContaining(refusal);
            Config withoutListener = stockConfig(database, yaml);
            assertThatThrownBy(() ->
                            Hazelcast.newHazelcastInstance(withoutListener).shutdown())
                    .hasMessageContaining(refusal);
            System.setProperty(BuildInfoProvider.HAZELCAST_INTERNAL_OVERRIDE_ENTERPRISE, "true");
            assertThatThrownBy(() -> EmbeddedGrid.start(database, 1, plain -> yaml))
                    .hasMessageContaining(refusal);

            await().untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread -> !before.contains(thread))
                    .extracting(Thread::getName)
                    .noneMatch(name -> name.matches("(hz\\.|throughline|shard-).*")));
        }
    }

    @Test
    void a_member_that_would_drop_times_to_live_refuses(GridDatabase database) {
        String yaml = "members: 1\nentry-ttl: row\n" + database.yaml();
        HazelcastInstance withoutListener = Hazelcast.newHazelcastInstance(stockConfig(database, yaml));
        try {
            assertThatThrownBy(() -> withoutListener.getMap("kv").set("a", "1"))
                    .hasStackTraceContaining("needs the patch row-expiry, but this member has no ThroughlineListener");
        } finally {
            withoutListener.getLifecycleService().terminate();
        }

        System.setProperty(BuildInfoProvider.HAZELCAST_INTERNAL_OVERRIDE_ENTERPRISE, "true");
        Config enterprise =
                stockConfig(database, yaml).addListenerConfig(new ListenerConfig(ThroughlineListener.class.getName()));
        assertThatThrownBy(() -> Hazelcast.newHazelcastInstance(enterprise))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("needs the patch row-expiry");
    }

    @Test
    void a_patch_that_does_not_fit_this_hazelcast_is_missing_whenever_that_shows() {
        PatchStates states = new PatchStates(Set.of());
        assertThat(states.install(() -> PrivateFields.require(Config.class, "absent"), Patch.JOIN_CHECK))
                .isFalse();
        assertThat(states.install(() -> {}, Patch.HEAP_LIMITS)).isTrue();
        states.logAll();
        assertThat(logged(Level.ERROR)).contains("differs from 5.7.0 (java.lang.NoSuchFieldException: absent)");
        lines.list.clear();

        states.failed(new NoSuchFieldException("later"), Patch.HEAP_LIMITS);
        states.failed(new NoSuchFieldException("later"), Patch.HEAP_LIMITS);

        assertThat(logged(Level.WARN)).containsOnlyOnce("heap-limits");
    }

    private static Config stockConfig(GridDatabase database, int members) {
        return stockConfig(database, "members: " + members + "\n" + database.yaml());
    }

    private static Config stockConfig(GridDatabase database, String yaml) {
        System.setProperty(
                ThroughlineListener.CONFIG_PROPERTY, database.settings(yaml).toString());
        Config config = new Config()
                .setClusterName(UUID.randomUUID().toString())
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.wait.seconds.before.join", "0");
        config.getNetworkConfig().setPort(0).getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
        HazelcastSettings.complete(config, database.config(yaml));
        return config;
    }

    private void assertReports(HazelcastInstance member, Predicate<Patch> lacks) {
        List<Patch> expected = Arrays.stream(Patch.values()).filter(lacks).toList();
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
