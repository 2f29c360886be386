package io.throughline.cli.transfer.exporting;

import io.throughline.cli.shards.StoredSchemas;
import io.throughline.cli.transfer.ndjson.SchemaLine;
import io.throughline.mapstore.compact.CompactSchema;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Gives the lines of the schemas that an export has not written yet. Only the file's writer calls it.
 *
 * <p>An import needs each schema before the entries that use it. A schema is stored before such an entry, and each {@link RangeReader}
 * looks for new schemas after its query has begun. So it is enough to write these lines before every block. The file gets all schemas of
 * the grid, because only a deserializer could find the Compact objects inside other objects. A resumed export writes them again.
 */
final class ExportedSchemas implements Supplier<String> {

    private final StoredSchemas stored;
    private int written;

    ExportedSchemas(StoredSchemas stored) {
        this.stored = stored;
    }

    @Override
    public String get() {
        List<CompactSchema> fresh = stored.after(written);
        written += fresh.size();
        return fresh.stream().map(SchemaLine::write).collect(Collectors.joining());
    }
}
