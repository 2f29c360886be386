package io.throughline.mapstore.row;

import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.UserTableConfig;
import io.throughline.mapstore.internal.Serialized;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** One kind of key: how it is checked, stored, printed and parsed. Implementations are stateless and thread-safe. */
public interface KeyType {

    static KeyType of(KeyFormat format) {
        return switch (format) {
            case TEXT -> TextKeys.INSTANCE;
            case LONG -> NumberKeys.LONG;
            case INTEGER -> NumberKeys.INTEGER;
            case UUID -> UuidKeys.INSTANCE;
            case ANY -> SerializedKeys.SHORT;
        };
    }

    /** A map on a user's table must have been looked up for the spelling of its keys to be known. */
    static KeyType of(GridMapConfig map) {
        UserTableConfig table = map.userTable();
        TableShape shape = table == null ? null : table.shape();
        if (shape == null || !shape.hasSpeltKey()) {
            return of(map.keyFormat());
        }
        return shape.hasCompositeKey()
                ? new CompositeKeys(shape.keyParts())
                : new SpeltKeys(shape.keyParts().get(0));
    }

    /** As {@link #of(KeyFormat)}, for a table that can also hold a {@link LongKey}. */
    static KeyType withLongKeys(KeyFormat format) {
        return format == KeyFormat.ANY ? SerializedKeys.SHORT_OR_LONG : of(format);
    }

    /** Returns the type of {@code String} keys. */
    static KeyType text() {
        return TextKeys.INSTANCE;
    }

    /** Tells whether keys come and go as {@link Serialized}, whatever their class is in the application. */
    default boolean isSerialized() {
        return false;
    }

    /** Returns the class of the keys that applications use. */
    default Class<?> javaType() {
        return column().javaType();
    }

    /** @throws InvalidRowException if the key has another type, or no row can have it */
    Key check(Object key) throws InvalidRowException;

    ColumnType column();

    /** Converts what the driver has read from the key's column. */
    Key fromColumn(Object column);

    /** Returns the key's text for commands, files and messages. It accepts any object, so that an error can name a key of a wrong type. */
    default String print(Object key) {
        return key.getClass().isArray() ? key.getClass().getTypeName() : String.valueOf(key);
    }

    /**
     * Reverses {@link #print}. The result is not checked yet.
     *
     * @throws IllegalArgumentException if the text is no key of this type
     */
    Object parse(String text);

    /** Returns the id that Hazelcast's binary protocol gives to such keys. Serialized keys have no common one. */
    int serializedType();

    /** Returns the key as Hazelcast serializes it, without the header. Hazelcast hashes these bytes to find the partition. */
    byte[] serialize(Object key);

    /** Returns null if the column is null. */
    default @Nullable Key read(ResultSet row, int index) throws SQLException {
        Object column = column().read(row, index);
        return column == null ? null : fromColumn(column);
    }

    /** Parses and checks a printed key. The result is empty if no row can have that key. */
    default Optional<Key> find(String text) {
        try {
            return Optional.of(check(parse(text)));
        } catch (InvalidRowException | IllegalArgumentException noRowHasIt) {
            return Optional.empty();
        }
    }

    /** Converts PostgreSQL's text for a key's column. The result is empty if no entry can have that key. */
    default Optional<Key> findColumn(String text) {
        return find(text);
    }
}
