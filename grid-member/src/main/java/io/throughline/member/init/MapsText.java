package io.throughline.member.init;

import io.throughline.member.config.YamlText;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds and adds the maps on users' tables in the text of a valid throughline.yaml. */
public record MapsText(String yaml) {

    /** Returns the name of the map that is on this table, however the file spells the table. */
    public Optional<String> mapOn(String table) {
        return maps().entrySet().stream()
                .filter(map -> YamlText.asBlock(map.getValue()).get("table") instanceof String named
                        && TableArgument.of(named).means(TableArgument.of(table)))
                .map(map -> String.valueOf(map.getKey()))
                .findFirst();
    }

    /** Adds a JSON map, unless the table has one. The map is named like the table, and with its schema if that name is taken. */
    public MapsText withTable(String table, String shard) {
        if (mapOn(table).isPresent()) {
            return this;
        }
        List<String> taken = maps().keySet().stream().map(String::valueOf).toList();
        String name = TableArgument.of(table)
                .mapNames()
                .filter(free -> !taken.contains(free))
                .findFirst()
                .orElseThrow();
        YamlText text = new YamlText(yaml);
        boolean plain = "plain".equals(text.settings().get("semantics"));
        String map = "%s: {table: %s, value-format: json, shard: %s%s}"
                .formatted(YamlText.quoted(name), YamlText.quoted(table), shard, plain ? ", semantics: cache" : "");
        return new MapsText(text.withEntry("maps", map).yaml());
    }

    private Map<Object, Object> maps() {
        return YamlText.asBlock(new YamlText(yaml).settings().get("maps"));
    }
}
