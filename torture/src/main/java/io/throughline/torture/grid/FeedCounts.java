package io.throughline.torture.grid;

/**
 * The members' counters that tell whether entries were kept, and whether they were right.
 *
 * @param hits gets that were answered from memory
 * @param misses gets that were answered from a shard
 * @param samples kept entries that were compared with their rows
 * @param mismatches those of them that differed
 */
public record FeedCounts(long hits, long misses, long leasesEnded, long samples, long mismatches) {

    public static final FeedCounts NONE = new FeedCounts(0, 0, 0, 0, 0);

    /** Reads a member's {@code /metrics} page. */
    static FeedCounts parse(String page) {
        return new FeedCounts(
                sum(page, "throughline_gets_total{", "from=\"memory\""),
                sum(page, "throughline_gets_total{", "from=\"shard\""),
                sum(page, "throughline_feed_leases_ended_total{", ""),
                sum(page, "throughline_feed_samples_total{", ""),
                sum(page, "throughline_feed_mismatches_total{", ""));
    }

    static long sum(String page, String start, String label) {
        return page.lines()
                .filter(line -> line.startsWith(start) && line.contains(label))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    FeedCounts plus(FeedCounts other) {
        return new FeedCounts(
                hits + other.hits,
                misses + other.misses,
                leasesEnded + other.leasesEnded,
                samples + other.samples,
                mismatches + other.mismatches);
    }
}
