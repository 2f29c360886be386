package io.throughline.cli.audit;

import static java.util.stream.Collectors.toSet;

import io.throughline.cli.audit.MemberEntries.Held;
import io.throughline.mapstore.table.AuditedRow;
import io.throughline.mapstore.table.Table;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Compares what members hold with the primary's rows, some partitions at a time. One thread. */
final class MemoryPass {

    private final MemberEntries members;
    private final Table.Audit queries;
    private final AuditProgress progress;
    private final PartitionsPerCall perCall = new PartitionsPerCall();

    MemoryPass(MemberEntries members, Table.Audit queries, AuditProgress progress) {
        this.members = members;
        this.queries = queries;
        this.progress = progress;
    }

    /**
     * Memory is read first, so that what it has must be in the rows, or was.
     *
     * @param partitions of the owner
     * @param suspects is given the keys that differ at first sight
     */
    void run(List<Integer> partitions, ShardNodes owner, Consumer<List<String>> suspects) throws SQLException {
        for (int done = 0; done < partitions.size(); ) {
            List<Integer> some = partitions.subList(done, Math.min(partitions.size(), done + perCall.next()));
            List<Held> held = members.of(some);
            perCall.read(
                    some.size(),
                    held.size(),
                    held.stream().mapToLong(Held::bytes).sum());
            if (!held.isEmpty()) {
                suspects.accept(differing(held, owner));
            }
            progress.partitionsDone(some.size(), held.size());
            progress.show();
            done += some.size();
        }
    }

    private List<String> differing(List<Held> held, ShardNodes owner) throws SQLException {
        Set<String> keys = held.stream().map(Held::key).collect(toSet());
        Map<String, AuditedRow> rows = owner.onPrimary(primary -> queries.rows(primary, keys));
        return held.stream()
                .filter(entry -> !entry.value()
                        .sameAs(rows.getOrDefault(entry.key(), AuditedRow.missing(entry.key()))
                                .entry()))
                .map(Held::key)
                .toList();
    }
}
