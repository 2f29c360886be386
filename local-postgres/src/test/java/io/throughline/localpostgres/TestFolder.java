package io.throughline.localpostgres;

import io.throughline.localpostgres.folder.Tree;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;

/** A folder for one set of shards, deleted at the end. */
final class TestFolder implements AutoCloseable {

    static {
        // Awaitility's own first look comes after 100 ms, and most of what is waited for is there by then.
        Awaitility.setDefaultPollDelay(Duration.ZERO);
        Awaitility.setDefaultPollInterval((looks, before) -> Duration.ofMillis(Math.min(10L * looks, 100)));
    }

    private final Path root = TemporaryFolder.create("local-postgres-");

    Path root() {
        return root;
    }

    @Override
    public void close() {
        Tree.delete(root);
    }
}
