package io.throughline.mapstore.inventory;

import io.throughline.mapstore.json.Json;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The structures of a member or of a whole grid. The log, the commands and the console all show this.
 *
 * @param structures each one once, the largest first. The constructor adds up the parts of the same structure.
 * @param gaps why structures may be missing, each as a clause
 */
public record Inventory(List<Structure> structures, List<String> gaps) {

    private static final int NAMED = 20;

    public Inventory {
        structures =
                structures.stream()
                        .collect(Collectors.toMap(Structure::id, part -> part, Structure::plus))
                        .values()
                        .stream()
                        .sorted(Comparator.comparingLong(Structure::entries)
                                .reversed()
                                .thenComparing(Structure::name)
                                .thenComparing(Structure::kind))
                        .toList();
        gaps = gaps.stream().distinct().sorted().toList();
    }

    public static Inventory of(List<Structure> structures) {
        return new Inventory(structures, List.of());
    }

    public static Inventory unknown(String reason) {
        return new Inventory(List.of(), List.of(reason));
    }

    public static Inventory sum(List<Inventory> parts) {
        return new Inventory(
                parts.stream().flatMap(part -> part.structures.stream()).toList(),
                parts.stream().flatMap(part -> part.gaps.stream()).toList());
    }

    public static Inventory fromJson(byte[] json) throws IOException {
        return Json.readKnownFields(json, Inventory.class);
    }

    public byte[] toJson() throws IOException {
        return Json.MAPPER.writeValueAsBytes(this);
    }

    /** Keeps the structures that hold data which no store has. */
    public Inventory memoryOnly() {
        return new Inventory(
                structures.stream()
                        .filter(one -> one.storage() == Structure.Storage.MEMORY && one.entries() > 0)
                        .toList(),
                gaps);
    }

    /** Names the largest structures on one line, and counts the others. */
    public String summary() {
        return summary(NAMED);
    }

    public String summary(int named) {
        return structures.stream().limit(named).map(Structure::describe).collect(Collectors.joining(", "))
                + (structures.size() > named
                        ? String.format(Locale.ROOT, " and %,d more", structures.size() - named)
                        : "");
    }

    /** Returns a sentence about the gaps, if there are any. */
    public Optional<String> caveat() {
        return gaps.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Data that is in memory only may have been missed, because " + String.join("; ", gaps) + ".");
    }
}
