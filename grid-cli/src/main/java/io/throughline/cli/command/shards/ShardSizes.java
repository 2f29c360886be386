package io.throughline.cli.command.shards;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.throughline.admin.move.ShardSize;
import io.throughline.cli.sizing.ByteCount;
import io.throughline.cli.terminal.Screen;
import io.throughline.mapstore.internal.Columns;
import io.throughline.mapstore.json.Json;
import java.util.List;
import java.util.Locale;

/** The table of what each shard holds. */
record ShardSizes(List<ShardSize> sizes) {

    void print(Screen screen) {
        Columns table = new Columns("  %-5s %11s %14s %10s");
        table.add("shard", "partitions", "rows", "bytes");
        for (ShardSize size : sizes) {
            String rows = String.format(Locale.ROOT, "%,d", size.rows());
            table.add(size.shard(), size.partitions().size(), rows, new ByteCount(size.bytes()));
        }
        table.lines().forEach(screen::printRaw);
    }

    ArrayNode toJson() {
        ArrayNode all = Json.MAPPER.createArrayNode();
        for (ShardSize size : sizes) {
            all.addObject()
                    .put("name", size.shard())
                    .put("partitions", size.partitions().size())
                    .put("rows", size.rows())
                    .put("bytes", size.bytes());
        }
        return all;
    }
}
