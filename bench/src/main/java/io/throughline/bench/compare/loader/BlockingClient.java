package io.throughline.bench.compare.loader;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** A client whose threads wait for their answers. Thread-safe. */
interface BlockingClient {

    /** Returns how many threads serve this many callers. */
    int threads(int callers);

    /** Returns what a get has found, and null for a put. */
    @Nullable
    Object perform(Call call) throws SQLException;
}
