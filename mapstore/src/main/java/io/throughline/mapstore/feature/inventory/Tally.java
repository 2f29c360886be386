package io.throughline.mapstore.feature.inventory;

import io.throughline.mapstore.inventory.Structure;
import io.throughline.mapstore.inventory.Structure.Calls;
import io.throughline.mapstore.inventory.Structure.Kind;
import io.throughline.mapstore.inventory.Structure.Storage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;

/** Adds up the parts of the wanted structures. For one thread. */
final class Tally {

    private final BiPredicate<Structure.Id, Storage> wanted;
    private final Map<Structure.Id, Structure> found = new HashMap<>();

    Tally(BiPredicate<Structure.Id, Storage> wanted) {
        this.wanted = wanted;
    }

    void add(Kind kind, String name, LongSupplier entries) {
        add(kind, name, Storage.MEMORY, entries);
    }

    void add(Kind kind, String name, Storage storage, LongSupplier entries) {
        Structure.Id id = new Structure.Id(kind, name);
        if (wanted.test(id, storage) && !Structure.isHazelcasts(name)) {
            found.merge(
                    id, new Structure(kind, name, storage, Math.max(0, entries.getAsLong()), null), Structure::plus);
        }
    }

    void addCalls(Kind kind, String name, Calls calls) {
        found.computeIfPresent(
                new Structure.Id(kind, name),
                (id, known) -> known.plus(new Structure(kind, name, known.storage(), 0, calls)));
    }

    boolean has(Structure.Id id) {
        return found.containsKey(id);
    }

    boolean hasAny(Kind kind) {
        return found.keySet().stream().anyMatch(id -> id.kind() == kind);
    }

    List<Structure> structures() {
        return List.copyOf(found.values());
    }
}
