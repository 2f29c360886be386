package io.throughline.localpostgres;

import io.throughline.localpostgres.folder.Tree;
import java.nio.file.Path;

/** A folder for one set of shards, deleted at the end. */
final class TestFolder implements AutoCloseable {

    private final Path root = TemporaryFolder.create("local-postgres-");

    Path root() {
        return root;
    }

    @Override
    public void close() {
        Tree.delete(root);
    }
}
