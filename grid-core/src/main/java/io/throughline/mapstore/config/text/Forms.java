package io.throughline.mapstore.config.text;

/** The texts that throughline.yaml holds. The JSON schema and the Python client get these patterns, so they use no syntax that only Java has. */
public final class Forms {

    public static final Form GRID =
            Form.of("[A-Za-z0-9][A-Za-z0-9._-]{0,62}", "1 to 63 letters, digits, dots, dashes and underscores");
    // PostgreSQL cuts a longer identifier off without an error.
    public static final Form IDENTIFIER = Form.of("[^\\x00-\\x1f]{1,63}", "a PostgreSQL name of 1 to 63 characters");
    public static final Form SHARD = Form.of(
            "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?",
            "1 to 63 lower-case letters, digits and dashes, as it names metrics and log lines");
    public static final Form SCHEMA = Form.of(
            "(?!pg_|(?:throughline|public|information_schema)$)[a-z_][a-z0-9_]{0,62}",
            "1 to 63 lower-case letters, digits and underscores, not starting with a digit or pg_,"
                    + " and not throughline, public or information_schema");

    /** How the names of the maps of Jet, SQL, Management Center and tiered storage begin (Hazelcast's {@code ProxyRegistry}). */
    public static final String HAZELCASTS_MAPS = "__(jet|sql|mc)[._]|__ts[.]";

    public static final Form MAP = Form.of(
            "(?!" + HAZELCASTS_MAPS + ")[^*\\x00-\\x1f]{1,255}",
            "one Hazelcast map's name, without wildcards; __jet, __sql, __mc and __ts begin Hazelcast's own names");

    /** Hazelcast knows one wildcard in a pattern, and cuts a map's name off at an @ before it compares. */
    public static final Form MAP_OR_PATTERN = Form.of(
            "(?!" + HAZELCASTS_MAPS + ")(?=[^\\x00-\\x1f]{1,255}$)([^*]+|(?!__)[^*@]*\\*[^*@]*)",
            "a Hazelcast map's name, or a pattern with one * and no @ that does not start with __;"
                    + " __jet, __sql, __mc and __ts begin Hazelcast's own names");

    public static final Form STRUCTURE_OR_PATTERN = Form.of(
            "(?!__)(?=[^\\x00-\\x1f]{1,255}$)([^*]+|[^*@]*\\*[^*@]*)",
            "a structure's name, or a pattern with one * and no @; names starting with __ are for administrators");

    public static final Form FILE = Form.of("[^\\x00]+", "the path of a file, relative to this one");

    private Forms() {}
}
