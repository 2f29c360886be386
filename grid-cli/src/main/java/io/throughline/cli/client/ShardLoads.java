package io.throughline.cli.client;

import io.throughline.member.pages.MemberPages;
import java.io.IOException;
import java.util.List;

/**
 * What members have read of one shard since they started, and on which of its servers.
 *
 * @param keys all that they looked up
 * @param onStandbys of them
 * @param queries that they sent to standbys
 * @param notFresh of them: the standby had not replayed enough, and the primary read instead
 */
public record ShardLoads(long keys, long onStandbys, long queries, long notFresh) {

    /** Members that don't answer count as having read nothing. */
    public static List<String> metricsOf(List<MemberPages> members) {
        return members.parallelStream().map(ShardLoads::metrics).toList();
    }

    private static String metrics(MemberPages member) {
        try {
            return member.read(MemberPages.METRICS);
        } catch (IOException e) {
            return "";
        }
    }

    /** @param metrics each member's, in Prometheus's text format */
    public static ShardLoads of(String shard, List<String> metrics) {
        String label = "shard=\"" + shard + "\"";
        return new ShardLoads(
                sum(metrics, "throughline_load_keys_sum{", label)
                        + sum(metrics, "throughline_refreshes_total{", label, "outcome=\"sent\""),
                sum(metrics, "throughline_standby_loads_total{", label),
                sum(metrics, "throughline_standby_lag_bytes_count{", label),
                sum(metrics, "throughline_standby_refusals_total{", label));
    }

    private static long sum(List<String> metrics, String name, String... labels) {
        return (long) metrics.stream()
                .flatMap(String::lines)
                .filter(line ->
                        line.startsWith(name) && List.of(labels).stream().allMatch(line::contains))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    @Override
    public String toString() {
        return "standbys read " + percent(onStandbys, keys) + " of the loads, and were behind in "
                + percent(notFresh, queries) + " of their queries";
    }

    private static String percent(long part, long whole) {
        return (whole == 0 ? 0 : Math.min(100, Math.round(100.0 * part / whole))) + " %";
    }
}
