package io.throughline.mapstore.schema;

import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.TableShape.Kind;
import io.throughline.mapstore.schema.UserTableCatalog.Attribute;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides whether some columns of a table can be a map's key. Each key must be at most one row, and each row at most one key. */
record UserKeyFit(UserTableCatalog catalog) {

    /** Returns sentences whose subject is the table, each with the way out. The key is empty if the table has no primary key. */
    List<String> faults(List<Attribute> key, boolean isPrimary) {
        if (key.isEmpty()) {
            return List.of("has no primary key. " + wayOut() + (isView() ? "" : ". Or add a primary key"));
        }
        List<String> faults = new ArrayList<>();
        key.forEach(part -> typeFault(part)
                .ifPresent(fault -> faults.add("has the key column '" + part.name() + "' " + fault + ". " + wayOut())));
        List<String> names = key.stream().map(Attribute::name).toList();
        if (faults.isEmpty() && !isView() && !catalog.uniqueIndexes().contains(names)) {
            faults.add(
                    isPrimary
                            ? "has a deferrable primary key, or one that lacks its index on a partition, so a key can occur twice."
                                    + " Create it again without DEFERRABLE and without ONLY"
                            : indexFault(names));
        }
        return faults;
    }

    private boolean isView() {
        return catalog.relation().isView();
    }

    private static Optional<String> typeFault(Attribute part) {
        if (part.array()
                || !(part.kind().canBeKeyPart()
                        || part.type().isEnum()
                        || part.type().isPadded())) {
            boolean ambiguous =
                    part.kind() == Kind.NUMERIC || part.type().name().equals("citext");
            return Optional.of("of type " + part.declared()
                    + ". A key must be made of smallint, integer, bigint, uuid, text, varchar, char(n), boolean, enums, dates or timestamps"
                    + (ambiguous
                            ? ". Equal values of this type can be spelt differently, so two keys of the map could be one row"
                            : ". Throughline has no spelling for keys of other types"));
        }
        return part.deterministic()
                ? Optional.empty()
                : Optional.of("with a nondeterministic collation, so two keys of the map could be one row");
    }

    /** Iterators and exports read in the key's order. In any other order than the index's, each page would sort the table. */
    private String indexFault(List<String> names) {
        return catalog.uniqueIndexes().stream()
                .filter(index -> Set.copyOf(index).equals(Set.copyOf(names)))
                .findFirst()
                .map(index -> "has its unique index on these columns in another order. Write " + setting(index))
                .orElseGet(() -> "has " + setting(names)
                        + " without a unique index on exactly that, which is neither partial nor deferrable"
                        + (names.size() > 1 ? " and has the columns' collations" : "")
                        + ". Drop any deferrable one and run CREATE UNIQUE INDEX ON "
                        + catalog.relation().name()
                        + names.stream().map(TableShape::quoted).collect(Collectors.joining(", ", " (", ")"))
                        + otherKey().map(other -> ", or write " + other).orElse(""));
    }

    private String wayOut() {
        String declare = "the map in throughline.yaml, instead of --table, with ";
        if (isView()) {
            return "Declare " + declare + "a key-column that is unique in the view. The view may cast it to text";
        }
        return otherKey()
                .map(other -> "Declare " + declare + other)
                .orElse(
                        "No unique index of the table can serve as a key. Create one, if need be on a new column, and declare "
                                + declare + "its columns as key-column");
    }

    /** Returns the setting for a key that would be accepted. */
    private Optional<String> otherKey() {
        Set<String> usable = catalog.attributes().stream()
                .filter(attribute -> typeFault(attribute).isEmpty())
                .map(Attribute::name)
                .collect(Collectors.toSet());
        return catalog.uniqueIndexes().stream()
                .filter(usable::containsAll)
                .findFirst()
                .map(UserKeyFit::setting);
    }

    private static String setting(List<String> columns) {
        return "key-column: " + (columns.size() == 1 ? columns.get(0) : "[" + String.join(", ", columns) + "]");
    }
}
