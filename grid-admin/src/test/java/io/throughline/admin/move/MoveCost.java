package io.throughline.admin.move;

import static io.throughline.admin.move.MovingGrid.ONE;
import static io.throughline.admin.move.MovingGrid.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.internal.MoveState;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;
import org.postgresql.copy.PGCopyOutputStream;

/** Compares a move with a plain COPY pipe. The build does not run it. docs/internals/contributing.md has the command. */
@ExtendWith(SharedShards.class)
class MoveCost {

    private static final int ROUNDS = 4;
    private static final List<Size> SIZES =
            List.of(new Size(30_000, 200), new Size(300_000, 200), new Size(100, 1 << 20));

    private record Size(int rows, int valueBytes) {}

    @Test
    void measure(GridDatabase database) throws Exception {
        MovingGrid grid = new MovingGrid(database, "maps: {kv: {value-format: text}}\n");
        grid.drain(TWO);
        int moves = 0;
        for (int round = 0; round < ROUNDS; round++) {
            for (Size size : SIZES) {
                boolean back = moves++ % 2 == 1;
                measure(grid, back ? TWO : ONE, back ? ONE : TWO, size.rows(), size.valueBytes());
            }
        }
    }

    private static void measure(MovingGrid grid, String source, String receiver, int rows, int valueBytes)
            throws Exception {
        long piped;
        try (Connection from = grid.database.connect(source);
                Connection to = grid.database.connect(receiver)) {
            grid.database.execute(source, "TRUNCATE kv.entries");
            grid.database.execute(receiver, "TRUNCATE kv.entries");
            fill(grid, from, rows, valueBytes);
            grid.database.execute(source, "VACUUM ANALYZE kv.entries");
            long begun = System.nanoTime();
            try (OutputStream pipe = new PGCopyOutputStream(copying(to).copyIn("COPY kv.entries FROM STDIN"))) {
                copying(from).copyOut("COPY kv.entries TO STDOUT", pipe);
            }
            piped = (System.nanoTime() - begun) / 1_000_000;
            grid.database.execute(receiver, "TRUNCATE kv.entries");
        }
        Map<MoveState.Phase, Long> starts = new LinkedHashMap<>();
        long begun = System.nanoTime();
        MoveResult result = grid.drain(source, MoveOptions.DEFAULT.withListener(new MoveListener() {
                    @Override
                    public void progress(Move move, MoveState.Phase phase, long rowsDone) {
                        starts.putIfAbsent(phase, (System.nanoTime() - begun) / 1_000_000);
                    }
                }))
                .get(0);
        assertThat(result.rowsCopied()).isEqualTo(rows);
        System.out.printf(
                "%,d rows of %,d bytes: pipe %d ms, move %d ms, pause %d ms, heap limit %d MiB, phases began at %s%n",
                rows,
                valueBytes,
                piped,
                result.took().toMillis(),
                result.pause().toMillis(),
                Runtime.getRuntime().maxMemory() >> 20,
                starts);
    }

    /** The keys come in no order, and the values cannot be compressed. */
    private static void fill(MovingGrid grid, Connection connection, int rows, int valueBytes) throws Exception {
        Random random = new Random(57);
        byte[] value = new byte[valueBytes * 3 / 4];
        try (OutputStream table = new PGCopyOutputStream(
                copying(connection).copyIn("COPY kv.entries (key, partition, value, written_at) FROM STDIN"))) {
            for (int row = 0; row < rows; row++) {
                String key = Long.toHexString(random.nextLong());
                random.nextBytes(value);
                table.write((key + "\t" + grid.partition(key) + "\t"
                                + Base64.getEncoder().encodeToString(value) + "\tnow\n")
                        .getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private static CopyManager copying(Connection connection) throws SQLException {
        return connection.unwrap(PGConnection.class).getCopyAPI();
    }
}
