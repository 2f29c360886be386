package io.throughline.admin.move;

import io.throughline.mapstore.routing.ShardMap;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** The rows and bytes of each partition, on the shard that serves it. */
final class PartitionSizes {

    private record Size(int partition, long rows, long bytes) {}

    private final long[] rows;
    private final long[] bytes;
    private final List<String> shards;

    PartitionSizes(Sessions sessions, ShardMap map) throws SQLException {
        this.rows = new long[map.partitionCount()];
        this.bytes = new long[map.partitionCount()];
        this.shards = map.shards();
        for (Session session : sessions.all()) {
            Set<Integer> served = Set.copyOf(map.partitionsOf(session.shard()));
            for (MovedTable table : MovedTable.allOn(session)) {
                table.byPages(session, pages -> {
                    Retries.stopIfInterrupted();
                    String sql = "SELECT partition, count(*), sum(" + table.storedBytes() + ") FROM " + table.name()
                            + " WHERE " + pages + " GROUP BY 1";
                    for (Size size :
                            session.query(sql, row -> new Size(row.getInt(1), row.getLong(2), row.getLong(3)))) {
                        if (served.contains(size.partition())) {
                            rows[size.partition()] += size.rows();
                            bytes[size.partition()] += size.bytes();
                        }
                    }
                });
            }
        }
    }

    static List<String> ownersIn(ShardMap map) {
        return IntStream.range(0, map.partitionCount()).mapToObj(map::shardOf).toList();
    }

    long[] bytes() {
        return bytes.clone();
    }

    Move move(String source, String receiver, List<Integer> partitions) {
        return new Move(source, receiver, partitions, sum(rows, partitions), sum(bytes, partitions));
    }

    /** @param owners the shard of each partition */
    List<ShardSize> byShard(List<String> owners) {
        return shards.stream()
                .map(shard -> {
                    List<Integer> partitions = IntStream.range(0, owners.size())
                            .filter(partition -> owners.get(partition).equals(shard))
                            .boxed()
                            .toList();
                    return new ShardSize(shard, partitions, sum(rows, partitions), sum(bytes, partitions));
                })
                .toList();
    }

    private static long sum(long[] figures, List<Integer> partitions) {
        return partitions.stream().mapToLong(partition -> figures[partition]).sum();
    }
}
