package io.throughline.mapstore.row;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.KeyPart;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The keys of a table whose key has several columns. Each is a string, such as {@code [17, "a"]}.
 *
 * <p>A client has chosen the partition by the key's bytes. A second spelling would give one row two owners, so {@link #check} never corrects one.
 */
public record CompositeKeys(List<KeyPart> parts) implements KeyType {

    @Override
    public Key check(Object key) throws InvalidRowException {
        if (!(key instanceof String text)) {
            throw new InvalidRowException(
                    ErrorCode.KEY_TYPE,
                    "the key is a " + key.getClass().getTypeName() + ", and keys are strings of the form " + form());
        }
        Key checked = TextKeys.INSTANCE.check(text);
        String right;
        try {
            right = parse(text);
        } catch (IllegalArgumentException unparsable) {
            throw new InvalidRowException(ErrorCode.KEY_INVALID, String.valueOf(unparsable.getMessage()));
        }
        if (!right.equals(text)) {
            throw new InvalidRowException(
                    ErrorCode.KEY_INVALID,
                    "the key must be spelt " + right + ", as CompositeKey.of in Java and composite_key in Python do");
        }
        return checked;
    }

    /** Takes any reasonable spelling, and returns the right one. */
    @Override
    public String parse(String text) {
        try {
            return fromParts(KeyParts.split(text));
        } catch (IllegalArgumentException fault) {
            throw new IllegalArgumentException(
                    "the key " + RowOperation.shown(text) + " does not have the form " + form() + ": "
                            + fault.getMessage(),
                    fault);
        }
    }

    /**
     * Returns the key whose parts have these texts, which are not quoted.
     *
     * @throws IllegalArgumentException if a text is no value of its column
     */
    public String fromParts(List<String> texts) {
        if (texts.size() != parts.size()) {
            throw new IllegalArgumentException("it has " + texts.size() + (texts.size() == 1 ? " part" : " parts"));
        }
        List<String> spellings = new ArrayList<>(parts.size());
        for (int index = 0; index < parts.size(); index++) {
            String fault = RowText.fault(texts.get(index));
            if (!fault.isEmpty()) {
                throw new IllegalArgumentException("a part " + fault);
            }
            spellings.add(KeyParts.spelling(parts.get(index).column(), texts.get(index)));
        }
        return KeyParts.joined(spellings);
    }

    void checkFits(Key key) throws InvalidRowException {
        List<String> texts = KeyParts.split(key.text());
        for (int index = 0; index < parts.size(); index++) {
            KeyParts.checkFits(parts.get(index), texts.get(index), "a part of the key");
        }
    }

    /** Tells whether a text stands for what the key has at this index. */
    boolean hasPart(Key key, int index, String text) {
        Column column = parts.get(index).column();
        try {
            return KeyParts.spelling(column, text)
                    .equals(KeyParts.spelling(column, KeyParts.split(key.text()).get(index)));
        } catch (IllegalArgumentException noSuchValue) {
            return false;
        }
    }

    /** Returns the names of the key's columns, such as {@code [order_id, line]}. */
    public String form() {
        return parts.stream().map(part -> part.column().name()).collect(Collectors.joining(", ", "[", "]"));
    }

    @Override
    public ColumnType column() {
        return ColumnType.TEXT;
    }

    @Override
    public Key fromColumn(Object column) {
        return TextKeys.INSTANCE.fromColumn(column);
    }

    @Override
    public int serializedType() {
        return TextKeys.INSTANCE.serializedType();
    }

    @Override
    public byte[] serialize(Object key) {
        return TextKeys.INSTANCE.serialize(key);
    }
}
