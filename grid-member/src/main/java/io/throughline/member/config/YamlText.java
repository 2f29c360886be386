package io.throughline.member.config;

import io.throughline.mapstore.GridConfigException;
import java.io.StringReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Edits the text of a YAML file. The parser only finds the place, so the user's comments, order and indentation stay. Every change goes
 * through {@link #edit}, and so throws a {@link GridConfigException} if the text is not YAML, or if the result would say anything else
 * than was asked for. A path lists the keys from the top level down, and a value is in YAML's syntax.
 *
 * @param file the name that errors use
 */
public record YamlText(String file, String yaml) {

    /** Takes the text of a throughline.yaml. */
    public YamlText(String yaml) {
        this("throughline.yaml", yaml);
    }

    public static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    /** Returns what the text says, as a new tree of maps and lists. */
    public Map<Object, Object> settings() {
        try {
            return asBlock(load(yaml));
        } catch (YAMLException e) {
            throw new GridConfigException(file + " is not valid YAML: " + e.getMessage(), e);
        }
    }

    /** Returns the block at this path of the settings. One that is missing is added to them. */
    private static Map<Object, Object> blockIn(Map<Object, Object> settings, List<String> path) {
        Map<Object, Object> block = settings;
        for (String key : path) {
            block = asBlock(block.compute(key, (name, value) -> asBlock(value)));
        }
        return block;
    }

    /**
     * Applies a change of the text, keeps the kind of line ends, and checks the result.
     *
     * @param wanted makes the same change in the settings
     * @param change gets a text whose lines end with a line feed
     * @param byHand tells the user what to do if the result has other settings than those wanted
     */
    public YamlText edit(Consumer<Map<Object, Object>> wanted, Function<YamlText, String> change, String byHand) {
        Map<Object, Object> settings = settings();
        wanted.accept(settings);
        if (settings.equals(settings())) {
            return this;
        }
        String edited = change.apply(new YamlText(file, yaml.replace("\r\n", "\n")));
        try {
            if (settings.equals(load(edited))) {
                return new YamlText(file, yaml.contains("\r\n") ? edited.replace("\n", "\r\n") : edited);
            }
        } catch (YAMLException broken) {
            // The edit has made invalid YAML, for which the same advice holds.
        }
        throw new GridConfigException(file + " cannot be edited in the style that it has. " + byHand
                + " yourself, and run this command again");
    }

    /** Sets a key. A new key of the top level goes beside the user's own, and a new block goes to the end. */
    public YamlText with(List<String> path, String value) {
        return set(path, value, text -> text.placed(path, value));
    }

    /** As {@link #with}, but a new key takes the place of the comment that shows its default, such as {@code # members: 3}. */
    public YamlText withInPlaceOfComment(List<String> path, String value) {
        return set(
                path,
                value,
                text -> text.uncommented(path, line(path, value)).orElseGet(() -> text.placed(path, value)));
    }

    private YamlText set(List<String> path, String value, Function<YamlText, String> change) {
        return edit(
                settings -> blockIn(settings, parent(path)).put(last(path), load(value)),
                change,
                "Set '" + line(path, value) + "'" + (path.size() > 1 ? " in its block " + last(parent(path)) : ""));
    }

    /** Adds a line such as {@code name: value} at the end of a block of the top level. */
    public YamlText withEntry(String block, String line) {
        return edit(
                settings -> asBlock(load(line)).forEach(blockIn(settings, List.of(block))::putIfAbsent),
                text -> text.appended(block, line),
                "Add '" + line + "' to its block " + block);
    }

    /** Adds a key to each entry of a block of the top level that lacks it. */
    public YamlText withInEach(String block, String key, String value) {
        return edit(
                settings -> asBlock(settings.get(block))
                        .values()
                        .forEach(each -> asBlock(each).putIfAbsent(key, load(value))),
                text -> text.addedToEach(block, key, value),
                "Add '" + key + ": " + value + "' to each entry of its block " + block);
    }

    /** Removes a key, with the comments on its own lines and those that are indented below it. */
    public YamlText without(List<String> path) {
        return edit(
                settings -> blockIn(settings, parent(path)).remove(last(path)),
                text -> text.removed(path),
                "Take " + last(path) + " out" + (path.size() > 1 ? " of its block " + last(parent(path)) : ""));
    }

    /** Replaces words, such as an address, wherever they stand in a value or a comment. */
    public YamlText replacing(UnaryOperator<String> words, String byHand) {
        return edit(
                settings -> settings.replaceAll((key, value) -> replaced(value, words)),
                text -> words.apply(text.yaml),
                byHand);
    }

    private static @Nullable Object replaced(@Nullable Object value, UnaryOperator<String> words) {
        if (value instanceof Map<?, ?> block) {
            Map<Object, Object> copy = new LinkedHashMap<>(block);
            copy.replaceAll((key, inner) -> replaced(inner, words));
            return copy;
        }
        if (value instanceof List<?> list) {
            return list.stream().map(item -> replaced(item, words)).toList();
        }
        return value instanceof String text ? words.apply(text) : value;
    }

    private String placed(List<String> path, String value) {
        String line = line(path, value);
        Node stated = node(path).orElse(null);
        if (stated != null) {
            return inPlaceOf(stated, value);
        }
        Node block = node(parent(path)).orElse(null);
        if (path.size() == 1) {
            // ./grid up rewrites the lines above these keys.
            return entry(block, "undeclared-maps")
                    .or(() -> entry(block, "maps"))
                    // A line before the neighbour parts it from its comment, but an alias hides where a block ends.
                    .map(neighbour -> isFlow(block) || !(neighbour.getValueNode() instanceof ScalarNode)
                            ? before(block, neighbour, line)
                            : lineAfter(neighbour.getValueNode(), column(neighbour), line))
                    .orElseGet(() -> yaml + "\n" + line + "\n");
        }
        if (block == null) {
            return yaml + "\n" + path.get(0) + ":\n  " + line + "\n";
        }
        return entries(block).isEmpty()
                ? inPlaceOf(block, " {" + line + "}")
                : before(block, entries(block).get(0), line);
    }

    private Optional<String> uncommented(List<String> path, String line) {
        if (node(path).isPresent()) {
            return Optional.empty();
        }
        Optional<Node> block = node(parent(path));
        if (block.isEmpty()) {
            return path.size() == 1 ? Optional.empty() : uncommented(parent(path), last(parent(path)) + ":\n  " + line);
        }
        // A comment may stand above the first key of its block.
        int from = path.size() == 1 ? 0 : Math.max(0, yaml.indexOf("\n" + path.get(0) + ":"));
        String indent = "  ".repeat(path.size() - 1);
        Matcher comment = Pattern.compile("(?m)^" + Pattern.quote(indent + "# " + last(path)) + ":[^#\n]*")
                .matcher(yaml);
        if (!comment.find(from)) {
            return Optional.empty();
        }
        boolean remark = yaml.startsWith("#", comment.end());
        String padding = remark ? " ".repeat(Math.max(1, comment.group().length() - (indent + line).length())) : "";
        return Optional.of(
                yaml.substring(0, comment.start()) + indent + line + padding + yaml.substring(comment.end()));
    }

    private String inPlaceOf(Node node, String value) {
        return yaml.substring(0, offset(node.getStartMark()))
                + value.replace("\n", "\n" + " ".repeat(node.getStartMark().getColumn()))
                + yaml.substring(offset(lastValueIn(node).getEndMark()));
    }

    private String addedToEach(String block, String key, String value) {
        List<Node> blocks = entries(node(List.of(block)).orElse(null)).stream()
                .map(NodeTuple::getValueNode)
                .filter(each -> !entries(each).isEmpty() && entry(each, key).isEmpty())
                .distinct()
                .toList();
        YamlText text = this;
        // From the end, so that the places of the remaining blocks do not move.
        for (int index = blocks.size() - 1; index >= 0; index--) {
            Node each = blocks.get(index);
            text = new YamlText(file, text.before(each, entries(each).get(0), key + ": " + value));
        }
        return text.yaml;
    }

    private String before(@Nullable Node block, NodeTuple next, String line) {
        int start = offset(next.getKeyNode().getStartMark());
        String separator = isFlow(block) ? ", " : "\n" + " ".repeat(column(next));
        return yaml.substring(0, start) + line + separator + yaml.substring(start);
    }

    private String appended(String key, String line) {
        NodeTuple stated = entry(node(List.of()).orElse(null), key).orElse(null);
        if (stated == null) {
            return yaml + "\n" + key + ":\n  " + line + "\n";
        }
        if (!(stated.getValueNode() instanceof MappingNode block)) {
            return lineAfter(stated.getKeyNode(), 2, line);
        }
        if (isFlow(block)) {
            int inside = yaml.indexOf('{', offset(block.getStartMark())) + 1;
            return yaml.substring(0, inside) + line + (entries(block).isEmpty() ? "" : ", ") + yaml.substring(inside);
        }
        return lineAfter(lastValueIn(block), column(entries(block).get(0)), line);
    }

    private String lineAfter(Node last, int indent, String line) {
        String text = yaml.endsWith("\n") ? yaml : yaml + "\n";
        int at = endOfEntry(text, last, indent);
        return text.substring(0, at) + " ".repeat(indent) + line + "\n" + text.substring(at);
    }

    /** Comments that are indented further belong to the entry above. The text must end with a line feed. */
    private int endOfEntry(String text, Node last, int indent) {
        int at = text.indexOf('\n', offset(last.getEndMark()) - 1) + 1;
        while (text.startsWith(" ".repeat(indent + 1), at)) {
            at = text.indexOf('\n', at) + 1;
        }
        return at;
    }

    private String removed(List<String> path) {
        Node block = node(parent(path)).orElse(null);
        NodeTuple entry = entry(block, last(path)).orElse(null);
        if (entry == null) {
            return yaml;
        }
        String before = yaml.substring(0, offset(entry.getKeyNode().getStartMark()));
        Node last = lastValueIn(entry.getValueNode());
        if (!isFlow(block)) {
            int end = Math.min(yaml.length(), endOfEntry(yaml + "\n", last, column(entry)));
            return before.substring(0, before.lastIndexOf('\n') + 1) + yaml.substring(end);
        }
        String after = yaml.substring(offset(last.getEndMark()));
        return after.stripLeading().startsWith(",")
                ? before + after.replaceFirst("^\\s*,\\s*", "")
                : before.replaceFirst(", *\\z", "") + after;
    }

    /** A block's own end lies behind the comments of the next section. */
    private static Node lastValueIn(Node node) {
        if (node instanceof SequenceNode list && list.getFlowStyle() != FlowStyle.FLOW) {
            return lastValueIn(last(list.getValue()));
        }
        return node instanceof MappingNode block && !isFlow(block)
                ? lastValueIn(last(block.getValue()).getValueNode())
                : node;
    }

    private Optional<Node> node(List<String> path) {
        Optional<Node> node = Optional.ofNullable(new Yaml().compose(new StringReader(yaml)));
        for (String key : path) {
            node = node.flatMap(block -> entry(block, key)).map(NodeTuple::getValueNode);
        }
        return node;
    }

    private static Optional<NodeTuple> entry(@Nullable Node block, String key) {
        return entries(block).stream()
                .filter(entry -> entry.getKeyNode() instanceof ScalarNode name
                        && name.getValue().equals(key))
                .findFirst();
    }

    private static List<NodeTuple> entries(@Nullable Node node) {
        return node instanceof MappingNode block ? block.getValue() : List.of();
    }

    private static boolean isFlow(@Nullable Node node) {
        return node instanceof MappingNode block && block.getFlowStyle() == FlowStyle.FLOW;
    }

    private static int column(NodeTuple entry) {
        return entry.getKeyNode().getStartMark().getColumn();
    }

    private int offset(Mark mark) {
        return yaml.offsetByCodePoints(0, mark.getIndex());
    }

    private static @Nullable Object load(String yaml) {
        return new Yaml(new SafeConstructor(new LoaderOptions())).load(yaml);
    }

    /** Returns the block itself, or an empty one in place of anything else. */
    @SuppressWarnings("unchecked")
    public static Map<Object, Object> asBlock(@Nullable Object value) {
        return value instanceof Map<?, ?> block ? (Map<Object, Object>) block : new LinkedHashMap<>();
    }

    private static String line(List<String> path, String value) {
        return last(path) + ": " + value;
    }

    private static List<String> parent(List<String> path) {
        return path.subList(0, path.size() - 1);
    }

    private static <T> T last(List<T> list) {
        return list.get(list.size() - 1);
    }
}
