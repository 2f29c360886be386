package io.throughline.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.shard.Receivers.Kind;
import io.throughline.mapstore.shard.Receivers.Receiver;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandbyLayoutTest {

    private static final HostAndPort A = new HostAndPort("a", 1);
    private static final HostAndPort B = new HostAndPort("b", 1);
    private static final HostAndPort C = new HostAndPort("c", 1);

    private static ReplicationState primary(String quorum, String... standbys) {
        List<Receiver> receivers = Stream.concat(
                        Stream.of(new Receiver(1, "barman", "", Kind.ARCHIVER, true, "async", "")),
                        Stream.of(standbys).map(name -> new Receiver(2, name, "", Kind.STANDBY, true, "async", "")))
                .toList();
        return new ReplicationState(A, true, "", new Secret(""), "", "", quorum, false, Map.of(), receivers);
    }

    private static ReplicationState standby(HostAndPort host, String conninfo, String slot) {
        return new ReplicationState(host, false, "a:1", new Secret(conninfo), "", slot, "", false, Map.of(), List.of());
    }

    /** What the first of the servers is told to set. */
    private static List<String> settings(ReplicationState... servers) {
        return new StandbyLayout(List.of(A, B, C), List.of(servers))
                .changes(servers[0]).stream()
                        .filter(ServerChange::changesSetting)
                        .map(change -> change.statement().replace("ALTER SYSTEM SET ", ""))
                        .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                       | ANY 1 (throughline_a_1, near, "far-1")
            *                                        | ANY 1 (throughline_a_1, near, "far-1")
            any 2 (near, "Far-1", Barman)            | ANY 2 (throughline_a_1, near, "far-1")
            reporting                                | ANY 1 (throughline_a_1, near, "far-1")
            ANY 1 (throughline_gone_1, near)         | ANY 1 (throughline_a_1, near, "far-1")
            ANY 1 (throughline_a_1, near, "far-1")   |
            FIRST 1 (Near)                           |
            """)
    void a_list_is_replaced_only_if_it_is_wrong(String found, String replacement) {
        List<String> settings = settings(
                primary(found, "near", "far-1"),
                standby(B, "host=a application_name=old application_name = 'near'", "near"),
                standby(C, "postgresql://a/?application_name=far-1", "far"));

        assertThat(settings)
                .isEqualTo(
                        replacement == null ? List.of() : List.of("synchronous_standby_names = '" + replacement + "'"));
    }

    @Test
    void a_list_that_waits_for_more_standbys_than_stream_is_refused() {
        assertThatThrownBy(
                        () -> settings(primary("ANY 2 (walreceiver, barman)", "walreceiver"), standby(B, "host=a", "")))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("waits for 2 receivers, and the shard has only 1 standby(s)");
    }

    @Test
    void a_standby_whose_slot_is_lost_is_to_be_cloned_only_if_its_wal_is_gone() {
        ReplicationState primary = new ReplicationState(
                A, true, "", new Secret(""), "", "", "b", false, Map.of("b", ReplicationState.Slot.LOST), List.of());
        ReplicationState standby =
                new ReplicationState(B, false, "", new Secret(""), "", "b", "a", false, Map.of(), List.of());
        StandbyCheck check = new StandbyCheck(
                new ShardConfig("s", List.of(A, B)), primary, List.of(primary, standby), _ -> Optional.empty());

        assertThat(check.findings(Map.of(A, 10L, B, 20L)).get(0).text())
                .contains("pg_create_physical_replication_slot('b')")
                .doesNotContain("pg_basebackup");
        assertThat(check.findings(Map.of(A, 30L, B, 20L)).get(0).text()).contains("pg_basebackup");
    }

    @Test
    void commits_do_not_wait_before_a_standby_streams() {
        assertThat(settings(primary(""))).isEmpty();
    }

    @Test
    void a_clone_gives_up_the_name_and_the_slot_that_it_was_copied_with() {
        assertThat(settings(
                        standby(B, "postgresql://a?application_name=throughline_c_1", "throughline_a_1"),
                        primary("", "throughline_c_1")))
                .startsWith(
                        "primary_conninfo = 'postgresql://a?application_name=throughline_c_1&application_name=throughline_b_1'",
                        "primary_slot_name = 'throughline_b_1'");
    }

    @Test
    void a_standby_does_not_share_its_name_with_an_archiver() {
        assertThat(settings(standby(B, "application_name=barman", "b"), primary("", "barman")))
                .containsExactly(
                        "primary_conninfo = 'application_name=barman application_name=throughline_b_1'",
                        "synchronous_standby_names = 'ANY 1 (throughline_a_1, throughline_b_1, throughline_c_1)'");
    }

    @Test
    void a_standby_of_a_server_outside_of_the_shard_is_left_as_it_is() {
        assertThat(settings(standby(B, "host=relay", ""), primary("", "relay"))).isEmpty();
    }

    @Test
    void long_host_names_stay_apart() {
        String domain = "x".repeat(60);
        assertThat(Stream.of(1, 2).map(port -> StandbyNames.of(new HostAndPort(domain, port))))
                .doesNotHaveDuplicates()
                .allMatch(name -> name.matches("[a-z0-9_]{63}"));
    }
}
