package io.throughline.mapstore.config.reader;

import static java.util.stream.Collectors.joining;

import io.throughline.mapstore.config.EntryTtl;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.InitialLoad;
import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.config.MapDeclaration;
import io.throughline.mapstore.config.MapPattern;
import io.throughline.mapstore.config.MapPatterns;
import io.throughline.mapstore.config.OutsideWrites;
import io.throughline.mapstore.config.ReadFrom;
import io.throughline.mapstore.config.Semantics;
import io.throughline.mapstore.config.UserTableConfig;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.config.WholeMapCalls;
import io.throughline.mapstore.config.text.Form;
import io.throughline.mapstore.config.text.Forms;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Reads {@code maps} and {@code excluded-maps}. */
final class MapsReader {

    private static final int MIB = 1024 * 1024;
    private static final Bounds<Integer> MAX_VALUE_BYTES = new Bounds<>(
            MIB, 1, 64 * MIB, "a value is in memory on three members and travels in one statement with others");

    /** One such value must always fit. With more, that would raise the limits for calls in the default heap of 512 MB (HeapLimits). */
    private static final int PLAIN_MAX_VALUE_BYTES = 16 * MIB;

    /** Earlier, what is read much is loaded more than twice as often; later, there is no time to. */
    private static final Bounds<Double> REFRESH_AHEAD = new Bounds<>(
            0.0, 0.5, 0.95, "the share of its time to live after which an entry that is read is loaded anew");

    private static final Bounds<Duration> KEEP_FOR = new Bounds<>(
            Duration.ofHours(6),
            Duration.ofSeconds(1),
            Duration.ofDays(30),
            "an entry stays in memory for this long at most");

    private static final Form EXCLUDED =
            Form.of("[^*@]+|[^*@]*\\*[^*@]*", "a map's name or a pattern with one *, both without @");

    private final Section root;
    private final ReadFrom readFrom;
    private final List<String> shards;
    private final WholeMapCalls wholeMapCalls;
    private final EntryTtl entryTtl;
    private final Semantics semantics;
    private final Map<String, String> mapBySchema = new HashMap<>();

    /** @param readFrom of the maps that don't say */
    MapsReader(Section root, ReadFrom readFrom, List<String> shards) {
        this.shards = shards;
        this.root = root;
        this.readFrom = readFrom;
        this.wholeMapCalls = root.choice("whole-map-calls", WholeMapCalls.MEMORY);
        this.entryTtl = root.choice("entry-ttl", EntryTtl.MEMORY);
        this.semantics = root.choice("semantics", Semantics.CACHE);
    }

    record Maps(List<GridMapConfig> byName, MapPatterns patterns) {}

    /** @param storeUndeclared whether the file says {@code undeclared-maps: store}, which needs no other map */
    Maps read(boolean storeUndeclared) {
        List<GridMapConfig> byName = new ArrayList<>();
        List<GridMapConfig> patterns = new ArrayList<>();
        if (storeUndeclared) {
            patterns.add(undeclared());
            mapBySchema.put(GridMapConfig.UNDECLARED_SCHEMA, "* (undeclared-maps: store)");
        }
        Map<String, Section> sections = root.named("maps", "map", Forms.MAP_OR_PATTERN, storeUndeclared);
        sections.forEach((name, section) -> {
            GridMapConfig map = map(name, section, sections);
            patterns.forEach(earlier -> refuseTie(root, earlier, map));
            (map.sharesTable() ? patterns : byName).add(map);
        });
        return new Maps(byName, new MapPatterns(patterns, excluded(root)));
    }

    private GridMapConfig undeclared() {
        return new GridMapConfig(
                MapPattern.ALL.toString(),
                ValueFormat.ANY,
                GridMapConfig.UNDECLARED_SCHEMA,
                defaultMaxValueBytes(semantics),
                readFrom,
                REFRESH_AHEAD.fallback(),
                InitialLoad.NONE,
                KeyFormat.ANY,
                MapPattern.ALL,
                defaultWholeMapCalls(semantics),
                defaultEntryTtl(semantics),
                null,
                OutsideWrites.AFTER_TTL,
                Duration.ZERO,
                semantics);
    }

    private static void refuseTie(Section root, GridMapConfig earlier, GridMapConfig later) {
        MapPattern one = earlier.pattern();
        MapPattern other = later.pattern();
        if (one != null && other != null && one.length() == other.length() && one.overlaps(other)) {
            root.problem(
                    "maps",
                    earlier.setting() + " and " + later.setting() + " both match the names " + one.and(other)
                            + ", and neither pattern is longer than the other; change or remove one of them");
        }
    }

    private static List<String> excluded(Section root) {
        if (!root.has("excluded-maps")) {
            return List.of();
        }
        List<Section.Item> items =
                root.items("excluded-maps", "write a list such as [sessions, \"tmp-*\"], or leave the key out");
        items.forEach(item -> EXCLUDED.objection(item.text()).ifPresent(item::problem));
        return items.stream().map(Section.Item::text).toList();
    }

    private GridMapConfig map(String name, Section section, Map<String, Section> sections) {
        if (!section.has("value-format")) {
            section.problem(
                    "value-format",
                    "is missing; expected: " + (section.has("table") ? "json, columns" : formats(", ")));
        }
        UserTableConfig table = section.has("table") ? new UserTableReader(section, shards).read(name) : null;
        ValueFormat format = table == null ? valueFormat(section) : ValueFormat.JSON;
        String schema = table == null ? schema(section, name, sections) : "throughline";
        int maxValueBytes = section.number("max-value-bytes", MAX_VALUE_BYTES);
        ReadFrom from = section.choice("read-from", readFrom);
        double refreshAhead = section.share("refresh-ahead", REFRESH_AHEAD);
        InitialLoad initialLoad = section.choice("initial-load", InitialLoad.NONE);
        KeyFormat keyFormat = section.choice("key-format", KeyFormat.TEXT);
        Semantics own = semanticsOf(section);
        if (!section.has("max-value-bytes")) {
            maxValueBytes = defaultMaxValueBytes(own);
        }
        WholeMapCalls calls = section.choice("whole-map-calls", defaultWholeMapCalls(own));
        EntryTtl ttl = section.choice("entry-ttl", defaultEntryTtl(own));
        OutsideWrites outside = section.choice(
                "outside-writes", section.has("keep-for") ? OutsideWrites.SEEN_AT_ONCE : OutsideWrites.AFTER_TTL);
        Duration keepFor = section.has("keep-for") ? section.duration("keep-for", KEEP_FOR) : Duration.ZERO;
        if (table == null) {
            UserTableReader.refuseKeysIn(section);
        } else {
            refuseWhatNeedsOurColumns(section, ttl, initialLoad);
        }
        section.refuseUnknownKeys();
        MapPattern pattern = MapPattern.isPattern(name) ? MapPattern.of(name) : null;
        if (pattern != null && initialLoad != InitialLoad.NONE) {
            section.problem(
                    "initial-load",
                    "is not supported for a pattern; declare the map by its name, or call loadAll on it");
        }
        GridMapConfig map = new GridMapConfig(
                name,
                format,
                schema,
                maxValueBytes,
                from,
                refreshAhead,
                initialLoad,
                keyFormat,
                pattern,
                calls,
                ttl,
                table,
                outside,
                keepFor,
                own);
        if (map.isPlain()) {
            refuseWhatIsNotPlain(section, map);
        } else if (map.keepsEntries()) {
            refuseWhatCannotBeKept(section, map);
        }
        return map;
    }

    private Semantics semanticsOf(Section section) {
        Semantics own = section.choice("semantics", semantics);
        if (own == Semantics.PLAIN && section.has("table")) {
            section.problem(
                    "semantics",
                    "is plain, so evict and destroy would delete rows of your table; set semantics: cache for this map");
            return Semantics.CACHE;
        }
        return own;
    }

    private static int defaultMaxValueBytes(Semantics ofMap) {
        return ofMap == Semantics.PLAIN ? PLAIN_MAX_VALUE_BYTES : MAX_VALUE_BYTES.fallback();
    }

    private WholeMapCalls defaultWholeMapCalls(Semantics ofMap) {
        return ofMap == Semantics.PLAIN ? WholeMapCalls.STORED : wholeMapCalls;
    }

    private EntryTtl defaultEntryTtl(Semantics ofMap) {
        return ofMap == Semantics.PLAIN ? EntryTtl.ROW : entryTtl;
    }

    private static void refuseWhatIsNotPlain(Section section, GridMapConfig map) {
        String conflict = "does not go with semantics: plain; remove it, or set semantics: cache for this map";
        if (!map.isScanned()) {
            section.problem("whole-map-calls", conflict);
        }
        if (!map.rowsExpire()) {
            section.problem("entry-ttl", conflict);
        }
        if (map.keepsEntries()) {
            section.problem("keep-for", conflict);
        }
        if (map.refreshAhead() > 0) {
            section.problem("refresh-ahead", conflict);
        }
    }

    private static void refuseWhatCannotBeKept(Section section, GridMapConfig map) {
        if (!map.isWatched()) {
            section.problem(
                    "keep-for",
                    "needs outside-writes: seen-at-once, or a change by SQL would stay unseen for that long");
        }
        if (map.readFrom() != ReadFrom.PRIMARY) {
            // A commit with synchronous_commit = off is visible, and so is evicted, before any standby has it.
            section.problem(
                    "keep-for",
                    "needs read-from: primary for this map, because an old row from a standby would be kept");
        }
        if (map.refreshAhead() > 0) {
            section.problem("keep-for", "makes refresh-ahead needless; remove one of them");
        }
        if (map.rowsExpire()) {
            section.problem("keep-for", "does not go with entry-ttl: row; set entry-ttl: memory for this map");
        }
    }

    private static void refuseWhatNeedsOurColumns(Section section, EntryTtl ttl, InitialLoad initialLoad) {
        if (ttl == EntryTtl.ROW) {
            section.problem(
                    "entry-ttl",
                    "is row, which would need a new column in your table; set entry-ttl: memory for this map");
        }
        if (initialLoad == InitialLoad.RECENT) {
            section.problem(
                    "initial-load", "is recent, but your table does not say when a row was written; use all or none");
        }
    }

    private static ValueFormat valueFormat(Section section) {
        Form form = Form.of(formats("|"), formats(", "));
        return section.text("value-format", form)
                .map(text -> ValueFormat.valueOf(text.toUpperCase(Locale.ROOT)))
                .orElse(ValueFormat.TEXT);
    }

    private static String formats(String separator) {
        return Arrays.stream(ValueFormat.values())
                .map(format -> format.name().toLowerCase(Locale.ROOT))
                .collect(joining(separator));
    }

    private String schema(Section section, String map, Map<String, Section> sections) {
        Optional<String> given = section.text("schema", Forms.SCHEMA);
        String standIn = MapDeclaration.defaultSchema(map);
        if (!MapPattern.isPattern(map)
                && !section.has("schema")
                && !standIn.equals(map)
                && takesItsName(standIn, sections)) {
            standIn = map; // The map that is named like the schema keeps it, wherever it stands in the file.
        }
        if (!section.has("schema") && Forms.MAP_OR_PATTERN.allows(map) && !Forms.SCHEMA.allows(standIn)) {
            section.problem(
                    "schema",
                    "is missing, and the map's name can't stand in for it; expected: " + Forms.SCHEMA.rule()
                            + "; for example schema: "
                            + MapDeclaration.freeSchema(
                                    map, schema -> sections.containsKey(schema) || mapBySchema.containsKey(schema)));
        }
        String schema = given.orElse(standIn);
        String other = mapBySchema.putIfAbsent(schema, map);
        if (other != null) {
            section.problem(
                    "schema",
                    "is " + schema + ", which is the schema of map " + other
                            + " already; each map needs a schema of its own");
        }
        return schema;
    }

    private static boolean takesItsName(String map, Map<String, Section> sections) {
        Section section = sections.get(map);
        return section != null && !section.has("schema") && !section.has("table");
    }
}
