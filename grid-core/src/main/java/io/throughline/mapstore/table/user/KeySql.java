package io.throughline.mapstore.table.user;

import java.util.List;

/** How statements name the key of a user's table, which they call {@code target}. A parameter {@code key} is SQL for one key of the map. */
interface KeySql {

    /** Returns the key's columns as one value, which compares in the order of their index. */
    String value();

    /** Returns the list for an ORDER BY that this index serves. */
    String order();

    /** Returns the row's key in the form in which keys are sent. */
    String sent();

    /** Returns what {@link #value} is compared with in a range. */
    String bound(String key);

    /** Returns the values of the key's columns. */
    List<String> columnsOf(String key);

    /** Returns the condition that the row has a key, for a subquery that runs once for each key. */
    String is(String key);

    /** Returns the condition that joins the table with {@code source.key}. The index must serve it even if it was planned for an empty table. */
    String joinsSource(UserStatements.Arrays arrays);

    /** Returns what follows {@code DELETE FROM table} to delete the keys that a query returns. */
    String amongKeys(String query);

    /**
     * Runs a query for some keys, whose array is the first parameter.
     *
     * @param select the query up to its WHERE
     * @param further empty, or further conditions that begin with AND
     */
    String forKeys(String select, String array, String further);
}
