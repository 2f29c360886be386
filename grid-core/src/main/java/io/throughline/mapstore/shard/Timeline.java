package io.throughline.mapstore.shard;

/** The number of a primary's WAL history, which each promotion raises. */
public final class Timeline {

    /**
     * The SQL expression for the current timeline, which is the first eight hexadecimal digits of a WAL file's name. It fails on a
     * standby.
     */
    public static final String CURRENT = "('x' || left(pg_walfile_name(pg_current_wal_flush_lsn()), 8))::bit(32)::int";

    private Timeline() {}
}
