package io.throughline.admin.drift;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An object that one of two shards lacks, or has with another definition.
 *
 * @param wanted as the model has it
 * @param found as the target has it
 */
record Difference(@Nullable ShardObject wanted, @Nullable ShardObject found) {

    ShardObject object() {
        return Objects.requireNonNull(wanted == null ? found : wanted);
    }

    /** Returns the statement that runs before anything is made. Null and empty mean what they do in {@link ShardObject}. */
    @Nullable
    String removal() {
        return found == null || (wanted != null && wanted.change() != null) ? "" : found.remove();
    }

    @Nullable
    String making() {
        if (wanted == null) {
            return "";
        }
        return found != null && wanted.change() != null ? wanted.change() : wanted.make();
    }

    boolean hasStatements() {
        return removal() != null && making() != null;
    }

    /** A right that the target lacks may have been revoked there on purpose, because one shard is enough to lock a user out. */
    boolean targetMayBeRight() {
        ShardObject.Kind kind = object().kind();
        boolean right = kind == ShardObject.Kind.GRANT || kind == ShardObject.Kind.MEMBERSHIP;
        return found != null || !hasStatements() || (right && object().weight() == ShardObject.Weight.SAME);
    }

    /** Returns what the operator has to do beside running the statement, as an SQL comment. */
    String reminder() {
        if (found != null) {
            return "";
        }
        ShardObject.Kind kind = object().kind();
        if (kind == ShardObject.Kind.ROLE) {
            return "-- This role gets no password. If it has one, set that with psql's \\password.\n";
        }
        if (kind == ShardObject.Kind.TABLE) {
            return "-- Your own tables never move. Fill this one with the rows that your triggers and constraints need.\n";
        }
        return kind == ShardObject.Kind.PUBLICATION && object().parent().isEmpty()
                ? "-- Your subscribers need a subscription to this server too.\n"
                : "";
    }

    /** Whether it may be removed without asking, on a server whose maps' tables are new but which may have other uses. */
    boolean isHarmless() {
        return switch (object().kind()) {
            case TABLE, PUBLICATION, ROLE_POWER, OTHER -> false;
            case ROLE, ROLE_SETTING, MEMBERSHIP, SCHEMA, EXTENSION, TYPE, SEQUENCE, FUNCTION, FUNCTION_ON_COLUMNS ->
                found == null;
            case COLUMN, TABLE_SETTING, CONSTRAINT, INDEX, FOREIGN_KEY, HOOK, OWNER, GRANT -> true;
        };
    }

    String sentence(String target) {
        if (found == null) {
            return target + " lacks " + object().name() + ".";
        }
        if (wanted == null) {
            return "Only " + target + " has " + found.name() + ".";
        }
        boolean brief = (wanted.definition() + found.definition()).matches(".{1,200}")
                && wanted.kind() != ShardObject.Kind.ROLE_SETTING;
        return "They differ in " + wanted.name()
                + (brief
                        ? ": " + target + " has [" + found.definition() + "] for [" + wanted.definition() + "]."
                        : ".");
    }
}
