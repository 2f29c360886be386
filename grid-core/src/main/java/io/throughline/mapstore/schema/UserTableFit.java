package io.throughline.mapstore.schema;

import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.InitialLoad;
import io.throughline.mapstore.config.ReadFrom;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.KeyPart;
import io.throughline.mapstore.config.UserTableConfig;
import io.throughline.mapstore.config.UserTableConfig.ColumnRule;
import io.throughline.mapstore.schema.UserTableCatalog.Attribute;
import io.throughline.mapstore.schema.UserTableCatalog.Relation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides whether a map can be on a table, and what its values then look like. It does no input or output. For one use. */
final class UserTableFit {

    private final GridMapConfig map;
    private final UserTableConfig settings;
    private final Relation relation;
    private final List<Attribute> attributes;
    private final UserKeyFit keyFit;
    private final List<String> faults = new ArrayList<>();

    UserTableFit(GridMapConfig map, UserTableCatalog catalog) {
        this.map = map;
        this.settings = Objects.requireNonNull(map.userTable());
        this.relation = catalog.relation();
        this.attributes = catalog.attributes();
        this.keyFit = new UserKeyFit(catalog);
    }

    /** Returns nothing if there are {@link #faults}. */
    Optional<TableShape> shape() {
        checkRelation();
        settings.columns().keySet().stream().sorted().forEach(this::attribute);
        List<Attribute> key = key();
        List<Column> columns = attributes.stream()
                .filter(attribute -> !settings.ruleOf(attribute.name()).omit())
                .map(attribute -> column(attribute, key.contains(attribute)))
                .toList();
        Set<String> fields = new HashSet<>();
        columns.stream()
                .filter(column -> !fields.add(column.field()))
                .forEach(column -> faults.add(
                        "would give two columns the field '" + column.field() + "'. Rename one of them under columns"));
        if (!faults.isEmpty()) {
            return Optional.empty();
        }
        List<KeyPart> parts = key.stream()
                .map(part -> new KeyPart(column(part, true), part.length(), isGenerated(part)))
                .toList();
        return Optional.of(new TableShape(
                relation.name(),
                relation.isView(),
                parts.get(0).column(),
                parts.get(0).limit(),
                key.stream().anyMatch(Attribute::fromSequence),
                columns,
                relation.ownGuardsOnly(),
                parts));
    }

    /** Returns sentences whose subject is the table, each with the way out. */
    List<String> faults() {
        return faults;
    }

    private void checkRelation() {
        boolean written = !settings.readOnly() && !relation.isView();
        refuseIf(
                relation.kind().equals("f"),
                "is a foreign table, whose commits this shard does not make durable. Use a view of it, which is only read");
        refuseIf(
                relation.rowSecurity(),
                "has row-level security, but all clients share one role and one cache. Use a table without it");
        refuseIf(
                relation.inherited(),
                "has child tables by inheritance, in which a key can occur again. Name one of the children");
        refuseIf(
                written && relation.rules(),
                "has rules, with which PostgreSQL refuses MERGE. Replace them with triggers, or set read-only: true");
        refuseIf(
                written && relation.unlogged(),
                "is unlogged, so a crash would empty it. Run ALTER TABLE " + relation.name() + " SET LOGGED");
        refuseIf(
                relation.isView() && map.readFrom() != ReadFrom.PRIMARY,
                "is a view, of which a standby cannot tell how fresh its rows are. Set read-from: primary");
        refuseIf(
                relation.isView() && map.initialLoad() != InitialLoad.NONE,
                "is a view, which cannot be loaded whole. Remove initial-load");
        refuseIf(
                relation.isView() && map.isWatched(),
                "is a view, whose changes no trigger can record. Remove outside-writes");
    }

    private void refuseIf(boolean condition, String fault) {
        if (condition) {
            faults.add(fault);
        }
    }

    private Optional<Attribute> attribute(String name) {
        Optional<Attribute> found = attributes.stream()
                .filter(attribute -> attribute.name().equals(name))
                .findFirst();
        refuseIf(
                found.isEmpty(),
                "has no column '" + name + "'. Its columns are " + names(attributes) + ", and capitals count");
        return found;
    }

    private static String names(List<Attribute> attributes) {
        return attributes.stream().map(Attribute::name).collect(Collectors.joining(", "));
    }

    private List<Attribute> key() {
        List<String> named = settings.keyColumns();
        List<Attribute> key = named.isEmpty()
                ? attributes.stream()
                        .filter(attribute -> attribute.primary() > 0)
                        .sorted(Comparator.comparing(Attribute::primary))
                        .toList()
                : named.stream().flatMap(name -> attribute(name).stream()).toList();
        if (key.size() >= named.size()) {
            faults.addAll(keyFit.faults(key, named.isEmpty()));
        }
        return key;
    }

    /** An identity column is computed too, but an insert can override it. */
    private static boolean isGenerated(Attribute attribute) {
        return attribute.computed() && !attribute.fromSequence();
    }

    private Column column(Attribute attribute, boolean isKey) {
        ColumnRule rule = settings.ruleOf(attribute.name());
        boolean writable = !isKey && !attribute.computed() && !rule.readOnly();
        return new Column(
                attribute.name(),
                rule.field(),
                attribute.kind(),
                attribute.array(),
                attribute.notNull(),
                writable,
                writable && attribute.fromSequence() && attribute.canCollide() && !settings.allowInserts(),
                attribute.type());
    }
}
