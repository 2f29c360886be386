package io.throughline.cli.audit;

import com.hazelcast.core.HazelcastInstance;
import io.throughline.mapstore.table.Table;

/** Runs the audit's repair by itself. A plain map's copy expires before an audit would call it stale. */
public final class Repairs {
    private Repairs() {}

    public static void dropCopy(HazelcastInstance client, Table table, String key) {
        new MemberEntries(client, table, 1, false).dropCopy(key);
    }
}
