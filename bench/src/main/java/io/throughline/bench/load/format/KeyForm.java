package io.throughline.bench.load.format;

import io.throughline.bench.load.ledger.KeyNames;
import io.throughline.mapstore.config.KeyFormat;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Turns one of the {@link KeyNames} into a key of the map's format. PostgreSQL sorts the keys of a run by their numbers, with no key of
 * another run between them. Numbers are negative, which keeps them away from the ids that most applications use.
 */
public enum KeyForm {
    TEXT {
        @Override
        public Object key(String name) {
            return name;
        }

        @Override
        public String name(KeyNames names, Object column) {
            return (String) column;
        }
    },
    LONG {
        @Override
        public Object key(String name) {
            return -(KeyNames.runOf(name) + 1) * RUN_WIDTH + KeyNames.numberOf(name);
        }

        @Override
        public String name(KeyNames names, Object column) {
            return names.name(Math.floorMod((Long) column, RUN_WIDTH));
        }
    },
    /** There is too little room to give each run its own range, so a run has to {@linkplain #mayBeInUse check} that its range is free. */
    INTEGER {
        @Override
        public Object key(String name) {
            return Integer.MIN_VALUE
                    + (int) (KeyNames.runOf(name) % (Integer.MAX_VALUE - RUN_WIDTH))
                    + KeyNames.numberOf(name);
        }

        @Override
        public String name(KeyNames names, Object column) {
            return names.name((Integer) column - (Integer) key(names.name(0)));
        }
    },
    UUID {
        @Override
        public Object key(String name) {
            return new UUID(KeyNames.runOf(name), KeyNames.numberOf(name));
        }

        @Override
        public String name(KeyNames names, Object column) {
            return names.name((int) ((UUID) column).getLeastSignificantBits());
        }
    },
    /** The names themselves. Their column has no partition hash, the type id of a string, its length and its bytes. */
    ANY {
        @Override
        public Object key(String name) {
            return name;
        }

        @Override
        public Object column(String name) {
            return ByteBuffer.allocate(STRING_HEADER + name.length())
                    .putInt(0)
                    .putInt(STRING_TYPE)
                    .putInt(name.length())
                    .put(name.getBytes(StandardCharsets.ISO_8859_1))
                    .array();
        }

        @Override
        public String name(KeyNames names, Object column) {
            byte[] bytes = (byte[]) column;
            return new String(bytes, STRING_HEADER, bytes.length - STRING_HEADER, StandardCharsets.ISO_8859_1);
        }
    };

    private static final int RUN_WIDTH = KeyNames.MAX_KEYS + 1;
    private static final int STRING_TYPE = -11;
    private static final int STRING_HEADER = 3 * Integer.BYTES;

    public static KeyForm of(KeyFormat format) {
        return switch (format) {
            case TEXT -> TEXT;
            case LONG -> LONG;
            case INTEGER -> INTEGER;
            case UUID -> UUID;
            case ANY -> ANY;
        };
    }

    public abstract Object key(String name);

    /** Returns the key as JDBC binds it. */
    public Object column(String name) {
        return key(name);
    }

    /** @param column as JDBC returns it, from the run's first key to its last */
    public abstract String name(KeyNames names, Object column);

    /** Whether an application or an earlier run may well have used the keys of a new run. */
    public boolean mayBeInUse() {
        return this == INTEGER;
    }
}
