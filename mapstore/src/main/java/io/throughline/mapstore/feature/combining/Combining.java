package io.throughline.mapstore.feature.combining;

import io.throughline.mapstore.hazelcast.entries.EntryRecordStore;
import io.throughline.mapstore.store.Feature;
import io.throughline.mapstore.store.MapFeature;
import io.throughline.mapstore.store.MapWiring;
import io.throughline.mapstore.store.MemberCore;
import io.throughline.mapstore.table.Table.Trait;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Chooses the maps whose queued writes may form a {@link Run}. Thread-safe. */
public final class Combining implements Feature, MapFeature {

    /** In such tables, a write does more than to replace the value and the end of its row. */
    private static final Set<Trait> EACH_WRITE_COUNTS = EnumSet.of(Trait.COMPUTED_ROWS, Trait.CHANGE_NOTES);

    private final MemberCore core;
    private @Nullable Runs runs;

    public Combining(MemberCore core) {
        this.core = core;
    }

    @Override
    public @Nullable MapFeature forMap(MapWiring map) {
        return EACH_WRITE_COUNTS.stream().anyMatch(map.table()::has) ? null : this;
    }

    /** Only a member with our record stores comes here, so no other loads the classes that need Hazelcast's internals. */
    @Override
    public synchronized void prepare(EntryRecordStore records) {
        if (runs == null) {
            runs = new Runs(core);
        }
        records.setShortcut(runs);
    }
}
