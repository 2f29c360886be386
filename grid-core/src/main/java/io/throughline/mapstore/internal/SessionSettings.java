package io.throughline.mapstore.internal;

/** Settings that every connection to a shard needs, whoever opens it. */
public final class SessionSettings {

    /**
     * With these, a row of a user's table is the same document in every process, and the user's triggers, defaults and views work as in
     * the user's own sessions. A server may be set up to round floats or to escape bytes, and a pooler may have set another time zone.
     *
     * <p>For the role throughline, "$user" in the search path means our own schema, whose tables would hide the user's. It moves to the
     * end and is not removed, because in a SECURITY DEFINER function it means the schema of that function's owner.
     */
    public static final String OF_DOCUMENTS = """
            RESET TimeZone; SET extra_float_digits = 1; SET bytea_output = 'hex';
            SELECT set_config('search_path', ltrim(string_agg(part, ',' ORDER BY btrim(part, ' "') = '$user', place)), false)
            FROM unnest(string_to_array(current_setting('search_path'), ',')) WITH ORDINALITY AS path (part, place)
            HAVING current_user = 'throughline' AND count(*) > 1""";

    private SessionSettings() {}
}
