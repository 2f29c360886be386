package io.throughline.bench.compare.cost;

/**
 * Counters at one moment; subtract two for what happened in between. An embedded member's costs count as the load generator's, and
 * its grid reports no batches, hits or misses.
 *
 * @param client processor seconds of the load generator
 * @param members processor seconds of the members
 * @param postgres processor seconds of all servers
 * @param primaries processor seconds of the primaries among them
 * @param walBytes written by the primaries
 * @param commits transactions on the primaries that wrote, those that were rolled back included
 * @param batches of Throughline's members, 0 for others
 * @param batchedRows in these
 * @param clientAllocated bytes that the load generator has allocated on its heap
 * @param membersAllocated the same of the members together
 * @param hits gets of single keys that Throughline's members answered from memory; 0 for other peers
 * @param misses gets of single keys for which they asked a shard
 * @param clientCompiling the part of the load generator's processor seconds that its JIT compilers used
 * @param membersCompiling the same for the members
 */
public record Meter(
        double client,
        double members,
        double postgres,
        double primaries,
        long walBytes,
        long commits,
        long batches,
        long batchedRows,
        long clientAllocated,
        long membersAllocated,
        long hits,
        long misses,
        double clientCompiling,
        double membersCompiling) {

    public Compiling compiling() {
        return new Compiling(clientCompiling + membersCompiling, client + members);
    }

    /** Rows; 0 where there were no batches. */
    public double meanBatch() {
        return batches == 0 ? 0 : (double) batchedRows / batches;
    }

    /** Returns the gets that Throughline's members have counted. */
    public long gets() {
        return hits + misses;
    }

    /** Returns the share of the gets that asked a shard, or 0 if there were no gets. */
    public double missShare() {
        return gets() == 0 ? 0 : (double) misses / gets();
    }

    public Meter since(Meter before) {
        return new Meter(
                client - before.client,
                members - before.members,
                postgres - before.postgres,
                primaries - before.primaries,
                walBytes - before.walBytes,
                commits - before.commits,
                batches - before.batches,
                batchedRows - before.batchedRows,
                clientAllocated - before.clientAllocated,
                membersAllocated - before.membersAllocated,
                hits - before.hits,
                misses - before.misses,
                clientCompiling - before.clientCompiling,
                membersCompiling - before.membersCompiling);
    }
}
