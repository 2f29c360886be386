package io.throughline.mapstore.row;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.config.TableShape.KeyPart;

/**
 * The keys of one column whose type has no key format, such as a date or a char(n). Each is a string with exactly one spelling, which is
 * that of a part of {@link CompositeKeys} without JSON's quotes.
 */
record SpeltKeys(KeyPart part) implements KeyType {

    @Override
    public Key check(Object key) throws InvalidRowException {
        if (!(key instanceof String text)) {
            throw new InvalidRowException(
                    ErrorCode.KEY_TYPE,
                    "the key is a " + key.getClass().getTypeName()
                            + ", and keys are strings with the text of the column "
                            + part.column().quotedName());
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
                    ErrorCode.KEY_INVALID, "the key must be spelt '" + right + "', because a row has only one key");
        }
        return checked;
    }

    /** Takes any reasonable spelling, and returns the right one. */
    @Override
    public String parse(String text) {
        try {
            return KeyParts.unquoted(KeyParts.spelling(part.column(), text));
        } catch (IllegalArgumentException fault) {
            throw new IllegalArgumentException("the key " + fault.getMessage(), fault);
        }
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
