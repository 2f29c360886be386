package io.throughline.cli.command.shards;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.throughline.admin.move.ShardSize;
import io.throughline.cli.sizing.ByteCount;
import io.throughline.cli.terminal.Screen;
import java.util.List;
import java.util.Locale;

/** The table of what each shard holds. */
record ShardSizes(List<ShardSize> sizes) {

    void print(Screen screen) {
        String name =
                "  %-" + sizes.stream().mapToInt(size -> size.shard().length()).reduce(5, Math::max) + "s";
        screen.printRaw(String.format(Locale.ROOT, name + " %11s %14s %10s", "shard", "partitions", "rows", "bytes"));
        for (ShardSize size : sizes) {
            screen.printRaw(String.format(
                    Locale.ROOT,
                    name + " %11d %,14d %10s",
                    size.shard(),
                    size.partitions().size(),
                    size.rows(),
                    new ByteCount(size.bytes())));
        }
    }

    ArrayNode toJson() {
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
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
