package io.throughline.mapstore.table.user;

import java.util.List;

/** A key of one column, which is sent in that column's type. */
record OneColumn(String value) implements KeySql {

    @Override
    public String order() {
        return value;
    }

    @Override
    public String sent() {
        return value;
    }

    @Override
    public String bound(String key) {
        return key;
    }

    @Override
    public List<String> columnsOf(String key) {
        return List.of(key);
    }

    @Override
    public String is(String key) {
        return value + " = " + key;
    }

    /** Without the second condition, a plan that was made for an empty table reads its whole index. */
    @Override
    public String joinsSource(UserStatements.Arrays arrays) {
        return is("source.key") + " AND " + value + " = ANY (" + arrays.keys() + ")";
    }

    @Override
    public String amongKeys(String query) {
        return "WHERE " + value + " = ANY (ARRAY(" + query + "))";
    }

    @Override
    public String forKeys(String select, String array, String further) {
        return select + " WHERE " + value + " = ANY (" + array + ")" + further;
    }
}
