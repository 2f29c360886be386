package io.throughline.member.init;

import io.throughline.mapstore.GridConfigException;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Adds settings and maps to the text of a throughline.yaml. The parser only finds the place, so the user's comments, order and
 * indentation stay.
 *
 * @param yaml a valid file whose lines end with a line feed
 */
public record MapsText(String yaml) {

    /** Returns the name of the map that is on this table, however the file spells the table. */
    public Optional<String> mapOn(String table) {
        return maps().stream()
                .filter(map -> entry(map.getValueNode(), "table")
                        .filter(named ->
                                TableArgument.of(text(named.getValueNode())).means(TableArgument.of(table)))
                        .isPresent())
                .map(map -> text(map.getKeyNode()))
                .findFirst();
    }

    /** Adds a JSON map, unless the table has one. The map is named like the table, and with its schema if that name is taken. */
    public MapsText withTable(String table, String shard) {
        if (mapOn(table).isPresent()) {
            return this;
        }
        List<String> taken = maps().stream().map(map -> text(map.getKeyNode())).toList();
        String name = TableArgument.of(table)
                .mapNames()
                .filter(free -> !taken.contains(free))
                .findFirst()
                .orElseThrow();
        boolean plain = entry(root(), "semantics")
                .filter(stated -> text(stated.getValueNode()).equals("plain"))
                .isPresent();
        return new MapsText(with(
                "maps",
                "%s: {table: %s, value-format: json, shard: %s%s}"
                        .formatted(
                                ConfigFolder.quoted(name),
                                ConfigFolder.quoted(table),
                                shard,
                                plain ? ", semantics: cache" : "")));
    }

    /** Sets a key of the top level. A new key goes beside the user's own, because {@code ./grid up} rewrites the other lines. */
    MapsText withSetting(String key, String value) {
        Node root = root();
        Node stated = entry(root, key).map(NodeTuple::getValueNode).orElse(null);
        if (stated != null) {
            return withInPlaceOf(stated, value);
        }
        String line = key + ": " + value;
        return entry(root, "undeclared-maps")
                .or(this::section)
                // A line before the neighbour parts it from its comment, but an alias hides where a block ends.
                .map(neighbour -> ((MappingNode) root).getFlowStyle() == FlowStyle.FLOW
                                || !(neighbour.getValueNode() instanceof ScalarNode)
                        ? withBefore(root, neighbour, line)
                        : new MapsText(withLineAfter(
                                neighbour.getValueNode(),
                                neighbour.getKeyNode().getStartMark().getColumn(),
                                line)))
                .orElseGet(() -> new MapsText(yaml + "\n" + line + "\n"));
    }

    /** Sets a key in a block of the top level. A new block goes to the end. */
    MapsText withInBlock(String block, String key, String value) {
        String line = key + ": " + value;
        Node mapping = entry(root(), block).map(NodeTuple::getValueNode).orElse(null);
        if (mapping == null) {
            return new MapsText(yaml + "\n" + block + ":\n  " + line + "\n");
        }
        if (entries(mapping).isEmpty()) {
            return withInPlaceOf(mapping, " {" + line + "}");
        }
        return entry(mapping, key)
                .map(stated -> withInPlaceOf(stated.getValueNode(), value))
                .orElseGet(() -> withBefore(mapping, entries(mapping).get(0), line));
    }

    private MapsText withInPlaceOf(Node node, String text) {
        return new MapsText(
                yaml.substring(0, offset(node.getStartMark())) + text + yaml.substring(offset(node.getEndMark())));
    }

    /** Adds a key to each map that lacks it. */
    MapsText withInEachMap(String key, String value) {
        MapsText text = this;
        List<NodeTuple> maps = maps();
        // From the end, so that the places of the remaining maps do not move.
        for (int index = maps.size() - 1; index >= 0; index--) {
            Node map = maps.get(index).getValueNode();
            if (!entries(map).isEmpty() && entry(map, key).isEmpty()) {
                text = text.withBefore(map, entries(map).get(0), key + ": " + value);
            }
        }
        return text;
    }

    private MapsText withBefore(Node mapping, NodeTuple next, String line) {
        Mark start = next.getKeyNode().getStartMark();
        String separator =
                ((MappingNode) mapping).getFlowStyle() == FlowStyle.FLOW ? ", " : "\n" + " ".repeat(start.getColumn());
        return new MapsText(yaml.substring(0, offset(start)) + line + separator + yaml.substring(offset(start)));
    }

    String with(String block, String map) {
        NodeTuple section = entry(root(), block).orElse(null);
        if (section == null) {
            return yaml + "\n" + block + ":\n  " + map + "\n";
        }
        if (!(section.getValueNode() instanceof MappingNode maps)) {
            return withLineAfter(section.getKeyNode(), 2, map);
        }
        if (maps.getFlowStyle() == FlowStyle.FLOW) {
            int inside = yaml.indexOf('{', offset(maps.getStartMark())) + 1;
            return yaml.substring(0, inside) + map + (maps.getValue().isEmpty() ? "" : ", ") + yaml.substring(inside);
        }
        return withLineAfter(
                lastValueIn(maps),
                maps.getValue().get(0).getKeyNode().getStartMark().getColumn(),
                map);
    }

    /** Comments that are indented further belong to the map above, so the new line follows them. */
    private String withLineAfter(Node last, int indent, String line) {
        String text = yaml.endsWith("\n") ? yaml : yaml + "\n";
        int at = text.indexOf('\n', offset(last.getEndMark()) - 1) + 1;
        while (text.startsWith(" ".repeat(indent + 1), at)) {
            at = text.indexOf('\n', at) + 1;
        }
        return text.substring(0, at) + " ".repeat(indent) + line + "\n" + text.substring(at);
    }

    /** A block's own end lies behind the comments of the next section. */
    private static Node lastValueIn(Node node) {
        if (node instanceof SequenceNode list && list.getFlowStyle() != FlowStyle.FLOW) {
            return lastValueIn(list.getValue().get(list.getValue().size() - 1));
        }
        return node instanceof MappingNode block && block.getFlowStyle() != FlowStyle.FLOW
                ? lastValueIn(block.getValue().get(block.getValue().size() - 1).getValueNode())
                : node;
    }

    /** Removes an entry of a block, with the comments on its own lines. */
    String without(String block, String key) {
        MappingNode mapping = (MappingNode) entry(root(), block).orElseThrow().getValueNode();
        NodeTuple entry = entry(mapping, key).orElseThrow();
        String before = yaml.substring(0, offset(entry.getKeyNode().getStartMark()));
        String after = yaml.substring(offset(lastValueIn(entry.getValueNode()).getEndMark()));
        if (mapping.getFlowStyle() != FlowStyle.FLOW) {
            return before.substring(0, before.lastIndexOf('\n') + 1) + after.replaceFirst("^.*\n?", "");
        }
        return after.stripLeading().startsWith(",")
                ? before + after.replaceFirst("^\\s*,\\s*", "")
                : before.replaceFirst(", *\\z", "") + after;
    }

    /**
     * Applies an edit that keeps the kind of line ends, and checks its result.
     *
     * @param byHand tells the user what to do if the result has other settings than those wanted
     */
    static String edit(String yaml, Map<Object, Object> wanted, Function<MapsText, String> edit, String byHand) {
        if (wanted.equals(DropIn.settingsOf(yaml))) {
            return yaml;
        }
        String edited = edit.apply(new MapsText(yaml.replace("\r\n", "\n")));
        try {
            if (wanted.equals(DropIn.settingsOf(edited))) {
                return yaml.contains("\r\n") ? edited.replace("\n", "\r\n") : edited;
            }
        } catch (GridConfigException broken) {
            // The edit has made invalid YAML, for which the same advice holds.
        }
        throw new GridConfigException("throughline.yaml cannot be edited in the style that it has. " + byHand
                + " yourself, and run this command again");
    }

    private int offset(Mark mark) {
        return yaml.offsetByCodePoints(0, mark.getIndex());
    }

    private List<NodeTuple> maps() {
        return section().map(maps -> entries(maps.getValueNode())).orElse(List.of());
    }

    private Optional<NodeTuple> section() {
        return entry(root(), "maps");
    }

    private Node root() {
        return new Yaml().compose(new StringReader(yaml));
    }

    private static Optional<NodeTuple> entry(Node node, String key) {
        return entries(node).stream()
                .filter(entry -> text(entry.getKeyNode()).equals(key))
                .findFirst();
    }

    private static List<NodeTuple> entries(Node node) {
        return node instanceof MappingNode mapping ? mapping.getValue() : List.of();
    }

    private static String text(Node node) {
        return node instanceof ScalarNode scalar ? scalar.getValue() : "";
    }
}
