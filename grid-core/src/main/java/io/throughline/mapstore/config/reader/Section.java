package io.throughline.mapstore.config.reader;

import io.throughline.mapstore.config.reader.Key.Block;
import io.throughline.mapstore.config.reader.Key.Choice;
import io.throughline.mapstore.config.reader.Key.Flag;
import io.throughline.mapstore.config.reader.Key.Named;
import io.throughline.mapstore.config.reader.Key.Share;
import io.throughline.mapstore.config.reader.Key.Text;
import io.throughline.mapstore.config.reader.Key.Texts;
import io.throughline.mapstore.config.reader.Key.Time;
import io.throughline.mapstore.config.reader.Key.Whole;
import io.throughline.mapstore.config.reader.YamlNode.Mapping;
import io.throughline.mapstore.config.reader.YamlNode.Scalar;
import io.throughline.mapstore.config.reader.YamlNode.ScalarKind;
import io.throughline.mapstore.config.reader.YamlNode.Sequence;
import io.throughline.mapstore.config.text.Form;
import io.throughline.mapstore.config.text.KnownKeys;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One block of keys of throughline.yaml. It is read key by key; whatever is wrong goes to {@link Problems} and reading
 * goes on with a stand-in, so that one run finds everything.
 */
final class Section {

    private final String path;
    private final Mapping mapping;
    private final Problems problems;
    private final Block declared;

    Section(String path, Block declared, Mapping mapping, Problems problems) {
        this.declared = declared;
        this.path = path;
        this.mapping = mapping;
        this.problems = problems;
    }

    private String pathOf(String name) {
        return path.isEmpty() ? name : path + "." + name;
    }

    Set<String> names() {
        return Set.copyOf(mapping.entries().keySet());
    }

    boolean has(Key key) {
        return node(key) != null;
    }

    /** Notes a mistake at this key, or at the block itself if the key is absent. */
    void problem(Key key, String text) {
        problem(Objects.requireNonNullElse(node(key), mapping), pathOf(key.name()), text);
    }

    private void problem(YamlNode node, String nodePath, String text) {
        problems.add(node.line(), nodePath, text);
    }

    private @Nullable YamlNode node(Key key) {
        return mapping.entries().get(key.name());
    }

    /** For a key that has a default. */
    String get(Text key) {
        return find(key).orElse(Objects.requireNonNull(key.fallback()));
    }

    Optional<String> find(Text key) {
        return find(key, key.form());
    }

    /** The text at this key if it has the form; empty if it hasn't, which is then reported, or if the key is absent. */
    Optional<String> find(Key key, Form form) {
        YamlNode node = node(key);
        Optional<String> text = node == null ? Optional.empty() : text(node, pathOf(key.name()));
        text.flatMap(form::objection).ifPresent(objection -> problem(key, objection));
        return text.filter(form::allows);
    }

    private Optional<String> text(YamlNode node, String nodePath) {
        if (node instanceof Scalar scalar && scalar.kind() == ScalarKind.STRING) {
            return Optional.of(scalar.text());
        }
        String remedy = node instanceof Scalar scalar && scalar.kind() != ScalarKind.NULL
                ? "; write \"" + scalar.text() + "\" in quotes"
                : "";
        problem(node, nodePath, "is " + node.describe() + " where text is expected" + remedy);
        return Optional.empty();
    }

    /** {@code true} or {@code false}, which is what all versions of YAML agree on. */
    boolean get(Flag key) {
        boolean fallback = key.fallback();
        YamlNode node = node(key);
        if (node == null) {
            return fallback;
        }
        if (node instanceof Scalar scalar
                && scalar.kind() == ScalarKind.BOOLEAN
                && scalar.text().matches("(?i)true|false")) {
            return Boolean.parseBoolean(scalar.text());
        }
        problem(key, "is " + node.describe() + " where true or false is expected; the default is " + fallback);
        return fallback;
    }

    /** For a key that has a default. */
    <E extends Enum<E>> E get(Choice<E> key) {
        return find(key).orElse(Objects.requireNonNull(key.fallback()));
    }

    <E extends Enum<E>> Optional<E> find(Choice<E> key) {
        if (node(key) instanceof Scalar scalar
                && (scalar.kind() == ScalarKind.BOOLEAN || scalar.kind() == ScalarKind.NUMBER)) {
            // YAML 1.1 takes the word off for a boolean.
            if (key.words().contains(scalar.text())) {
                return Optional.of(key.constant(scalar.text()));
            }
            problem(key, "is " + scalar.describe() + "; expected: " + key.form().rule());
            return Optional.empty();
        }
        return find(key, key.form()).map(key::constant);
    }

    int get(Whole key) {
        Bounds<Integer> bounds = key.bounds();
        YamlNode node = node(key);
        if (node == null) {
            return bounds.fallback();
        }
        Optional<Integer> number = wholeNumber(node);
        if (number.isEmpty()) {
            problem(
                    key,
                    "is " + node.describe() + " where a whole number from " + bounds.min() + " to " + bounds.max()
                            + " is expected; the default is " + bounds.fallback());
        } else if (!bounds.allow(number.get())) {
            outside(key, node.describe(), bounds, String::valueOf);
        } else {
            return number.get();
        }
        return bounds.fallback();
    }

    // YAML 1.1 reads 010 as eight and 1_000 as a thousand, YAML 1.2 reads neither so: only what all agree on is taken.
    private static Optional<Integer> wholeNumber(YamlNode node) {
        boolean plain = node instanceof Scalar scalar
                && scalar.kind() == ScalarKind.NUMBER
                && scalar.text().matches("-?(0|[1-9][0-9]{0,8})");
        return plain ? Optional.of(Integer.valueOf(((Scalar) node).text())) : Optional.empty();
    }

    double get(Share key) {
        Bounds<Double> bounds = key.bounds();
        YamlNode node = node(key);
        if (node == null) {
            return bounds.fallback();
        }
        if (node instanceof Scalar scalar
                && scalar.kind() == ScalarKind.NUMBER
                && scalar.text().matches("0?\\.[0-9]{1,9}")
                && bounds.allow(Double.valueOf(scalar.text()))) {
            return Double.parseDouble(scalar.text());
        }
        problem(
                key,
                "is " + node.describe() + " where a number from " + bounds.min() + " to " + bounds.max()
                        + " is expected: " + bounds.why() + "; leave it out to have none");
        return bounds.fallback();
    }

    Duration get(Time key) {
        Bounds<Duration> bounds = key.bounds();
        YamlNode node = node(key);
        if (node == null) {
            return key.optional() ? Duration.ZERO : bounds.fallback();
        }
        Optional<Duration> duration =
                node instanceof Scalar scalar ? DurationText.parse(scalar.text()) : Optional.empty();
        if (key.wholeSeconds() && node instanceof Scalar scalar && scalar.text().endsWith("ms")) {
            problem(
                    key,
                    "is " + node.describe() + " where whole seconds are expected, such as "
                            + DurationText.format(bounds.fallback()) + ": the PostgreSQL driver counts in them");
        } else if (duration.isEmpty()) {
            problem(
                    key,
                    "is " + node.describe() + " where a time with its unit is expected, such as "
                            + DurationText.format(bounds.fallback()) + " or 250ms; units are ms, s, m, h and d");
        } else if (!bounds.allow(duration.get())) {
            outside(key, node.describe(), bounds, DurationText::format);
        } else {
            return duration.get();
        }
        return bounds.fallback();
    }

    private <T extends Comparable<T>> void outside(
            Key key, String found, Bounds<T> bounds, Function<T, String> format) {
        problem(
                key,
                found + " is outside " + format.apply(bounds.min()) + " to " + format.apply(bounds.max()) + ": "
                        + bounds.why() + "; the default is " + format.apply(bounds.fallback()));
    }

    /** The block at this key; an empty one if the key is absent. */
    Section section(Block key) {
        YamlNode node = node(key);
        String keyPath = pathOf(key.name());
        return new Section(
                keyPath,
                key,
                node == null ? absent() : block(node, keyPath, "; to take the defaults leave it out"),
                problems);
    }

    /** The blocks below this key by the names that the operator gave them, in the file's order. */
    Map<String, Section> named(Named key, boolean mayBeEmpty) {
        Map<String, Section> sections = new LinkedHashMap<>();
        YamlNode names = node(key);
        Mapping block = names == null ? absent() : block(names, pathOf(key.name()), "");
        if (block.entries().isEmpty() && !mayBeEmpty) {
            problem(key, "names no " + key.each().name() + "; at least one is needed");
        }
        block.entries().forEach((name, node) -> {
            String namePath = pathOf(key.name()) + "." + name;
            key.names().objection(name).ifPresent(objection -> problem(node, namePath, "this name " + objection));
            sections.put(name, new Section(namePath, key.each(), block(node, namePath, ""), problems));
        });
        return sections;
    }

    private Mapping absent() {
        return new Mapping(mapping.line(), Map.of());
    }

    private Mapping block(YamlNode node, String nodePath, String remedy) {
        if (node instanceof Mapping block) {
            return block;
        }
        problem(node, nodePath, "holds " + node.describe() + " where keys are expected, indented below it" + remedy);
        return new Mapping(node.line(), Map.of());
    }

    /** The text at this key, or the different texts of a list there. */
    List<String> oneOrMore(Text key) {
        if (!(node(key) instanceof Sequence)) {
            return find(key).stream().toList();
        }
        List<Item> items = items(new Texts(key.name(), "names", key.meaning()));
        items.forEach(item -> key.form().objection(item.text()).ifPresent(item::problem));
        List<String> texts = items.stream().map(Item::text).distinct().toList();
        if (texts.size() < items.size()) {
            problem(key, "has a name twice");
        }
        return texts;
    }

    /** As {@link #items}, but the key may be absent. */
    List<Item> itemsIfAny(Texts key) {
        return has(key) ? items(key) : List.of();
    }

    /** Text items, at least one; each comes with its place, as {@code hosts[0]} is reported by itself. */
    List<Item> items(Texts key) {
        YamlNode node = node(key);
        List<YamlNode> items = node instanceof Sequence sequence ? sequence.items() : List.of();
        if (items.isEmpty()) {
            String found =
                    node == null ? "is missing" : node instanceof Sequence ? "is empty" : "is " + node.describe();
            problem(key, found + "; " + key.remedy());
        }
        return IntStream.range(0, items.size())
                .mapToObj(index -> item(items.get(index), pathOf(key.name()) + "[" + index + "]"))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Item> item(YamlNode node, String itemPath) {
        return text(node, itemPath).map(text -> new Item(text, problem -> problem(node, itemPath, problem)));
    }

    /** @param problems takes what is wrong with this item */
    record Item(String text, Consumer<String> problems) {

        void problem(String problem) {
            problems.accept(problem);
        }
    }

    void refuseUnknownKeys() {
        List<String> known = declared.keys().stream().map(Key::name).toList();
        mapping.entries().forEach((name, node) -> {
            if (!known.contains(name) && !Keys.RETIRED.contains(pathOf(name))) {
                String meant = KnownKeys.nearest(name, known)
                        .map(near -> "did you mean " + near + "? ")
                        .orElse("");
                problem(node, pathOf(name), "unknown key; " + meant + "known here: " + String.join(", ", known));
            }
        });
    }
}
