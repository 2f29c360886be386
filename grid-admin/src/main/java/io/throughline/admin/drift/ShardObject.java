package io.throughline.admin.drift;

import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * Something that hangs on a map's table, or that such a thing needs. A statement is null if only the operator can write it, and empty if
 * nothing has to be done.
 *
 * @param parent the name of the object that it is a part of, or empty
 * @param name a phrase for messages, which also identifies the object on all shards
 * @param definition is equal on two shards if the object behaves the same on both
 * @param change gives another shard's object of this name this definition. Without it, that object is removed and made anew.
 * @param place orders the objects of one step
 */
record ShardObject(
        Kind kind,
        String parent,
        String name,
        Weight weight,
        String definition,
        @Nullable String make,
        @Nullable String change,
        @Nullable String remove,
        long place) {

    static final Comparator<ShardObject> ORDER_OF_MAKING = Comparator.<ShardObject>comparingInt(
                    object -> object.kind.step)
            .thenComparingLong(ShardObject::place)
            .thenComparing(ShardObject::name);

    /** An object needs only objects of earlier steps, or those of its own step that are older. */
    enum Kind {
        ROLE(0),
        ROLE_POWER(1),
        ROLE_SETTING(1),
        MEMBERSHIP(2),
        SCHEMA(3),
        EXTENSION(4),
        TYPE(5),
        SEQUENCE(5),
        FUNCTION(5),
        TABLE(5),
        COLUMN(6),
        FUNCTION_ON_COLUMNS(7),
        TABLE_SETTING(8),
        CONSTRAINT(9),
        INDEX(10),
        FOREIGN_KEY(11),
        /** Triggers, rules, policies and whatever else may need a table's columns and indexes. */
        HOOK(12),
        OWNER(13),
        GRANT(14),
        PUBLICATION(15),
        OTHER(16);

        private final int step;

        Kind(int step) {
            this.step = step;
        }

        /** PostgreSQL chooses these names if the user does not. The names of triggers count, because they fire in that order. */
        boolean mayHaveAnotherName() {
            return this == CONSTRAINT || this == INDEX || this == FOREIGN_KEY;
        }
    }

    /** What follows if only one of two shards has the object. */
    enum Weight {
        /** The shards behave differently. */
        SAME,
        /** A shard that gets the other's keys needs it, but having it does no harm. */
        NEEDED,
        /** Only the speed differs. A new shard gets it, and may then be tuned by itself. */
        TUNING,
        /** Nothing follows. It is made only together with its parent. */
        PART
    }

    boolean behavesLike(ShardObject other) {
        return kind == other.kind
                && definition.equals(other.definition)
                && (name.equals(other.name) || (kind.mayHaveAnotherName() && parent.equals(other.parent)));
    }
}
