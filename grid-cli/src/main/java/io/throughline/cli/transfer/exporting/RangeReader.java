package io.throughline.cli.transfer.exporting;

import io.throughline.cli.shards.KnownRoutes;
import io.throughline.cli.shards.ServerErrors;
import io.throughline.cli.shards.ShardExpiry;
import io.throughline.cli.shards.StoredSchemas;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.transfer.EntryWriter;
import io.throughline.mapstore.routing.Share;
import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * Reads one range and hands it on in blocks. If its shard fails over in the middle it goes on behind the last key it had, on
 * the new primary. It follows a move in the same way. One use, one thread.
 */
final class RangeReader implements Table.Export.EntryConsumer {

    private static final int BLOCK_CHARS = 1 << 17;
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final Table table;
    private final StoredSchemas schemas;
    private final ExportSource source;
    private final KeyChoice choice;
    private final EntryWriter writer;
    private final BlockingQueue<Block> blocks;
    private final int number;
    private final KeyRange range;
    private final StringBuilder text = new StringBuilder();
    private @Nullable Share share;
    private int entries;
    private @Nullable String last;
    private long patientUntil;
    private boolean schemasAreDue;

    RangeReader(
            Table table,
            StoredSchemas schemas,
            ExportSource source,
            KeyChoice choice,
            EntryWriter writer,
            BlockingQueue<Block> blocks,
            int number,
            RangeProgress from) {
        this.table = table;
        this.schemas = schemas;
        this.source = source;
        this.choice = choice;
        this.writer = writer;
        this.blocks = blocks;
        this.number = number;
        this.range = from.range();
        this.last = from.goOnAfter();
    }

    /** @throws SQLException if the shard could not be read for half a minute, or for a lasting reason */
    void run() throws SQLException, InterruptedException {
        patientUntil = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            List<Share> shares = source.shares(table, range.partitions());
            if (shares.size() > 1) {
                flush(
                        true,
                        shares.stream()
                                .map(part -> new KeyRange(part.shard(), part.partitions(), last, range.to()))
                                .toList());
                return;
            }
            if (readsToEnd(shares.get(0))) {
                flush(true, List.of());
                return;
            }
        }
    }

    private boolean readsToEnd(Share current) throws SQLException, InterruptedException {
        share = current;
        try (Connection connection = source.connect(current)) {
            ShardExpiry.check(connection, table);
            schemasAreDue = table.config().isSerialized();
            current.begin(connection);
            table.export().read(connection, new Table.Range(last, range.to()), this);
            return true;
        } catch (SQLException e) {
            if (source.follow(current, e)) {
                patientUntil = System.nanoTime() + PATIENCE.toNanos();
            } else if (ServerErrors.isLasting(e) || System.nanoTime() - patientUntil > 0) {
                throw e;
            } else {
                Thread.sleep(PAUSE.toMillis());
            }
            return false;
        }
    }

    private boolean isWanted(Key key) {
        return KnownRoutes.includes(Objects.requireNonNull(share), table, key) && choice.takes(key);
    }

    @Override
    public void entry(Key key, Object value, EntryEnd end) throws SQLException, InterruptedException {
        if (isWanted(key)) {
            write(key, value, end);
        } else {
            last = key.text();
        }
        patientUntil = System.nanoTime() + PATIENCE.toNanos();
    }

    private void write(Key key, Object value, EntryEnd end) throws SQLException, InterruptedException {
        if (schemasAreDue) {
            schemas.refresh(); // only now is it certain that the query has begun; see ExportedSchemas
            schemasAreDue = false;
        }
        if (!schemas.missingFor(key.toObject(), value).isEmpty()) {
            throw unreadable(key, "its Compact schema is missing");
        }
        String printedKey = key.text();
        text.append(writer.entry(printedKey, table.valueType().print(value), end));
        entries++;
        last = printedKey;
        if (text.length() >= BLOCK_CHARS) {
            flush(false, List.of());
        }
    }

    @Override
    public void damaged(Key key, String fault) {
        if (isWanted(key)) {
            throw unreadable(key, fault);
        }
    }

    private CommandFailed unreadable(Key key, String fault) {
        return new CommandFailed(
                ExitCode.FAILED,
                "The export is incomplete, because the key '" + key.text() + "' on "
                        + Objects.requireNonNull(share).shard()
                        + " cannot be read: " + fault + ". " + source.adviceOnDamage(table));
    }

    private void flush(boolean ended, List<KeyRange> successors) throws InterruptedException {
        blocks.put(new Block(number, text.toString(), entries, last, ended, successors));
        text.setLength(0);
        entries = 0;
    }
}
