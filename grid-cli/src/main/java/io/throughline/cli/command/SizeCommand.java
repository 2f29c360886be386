package io.throughline.cli.command;

import io.throughline.cli.options.JsonOption;
import io.throughline.cli.sizing.ByteCount;
import io.throughline.cli.sizing.KeptSize;
import io.throughline.cli.sizing.TimeSpan;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Screen;
import io.throughline.mapstore.heap.HeapLimits;
import io.throughline.mapstore.json.Json;
import io.throughline.member.doctor.CacheSize;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "size",
        description = {
            "Calculates how much memory the cache needs for a workload.",
            "The formula is puts/s x time to live x entry size x copies x headroom. With that much memory, no entry"
                    + " is evicted before it expires. The entry size includes Hazelcast's overhead, and copies counts"
                    + " the owner and its backup replicas.",
            "With --keep-for, it adds the cached entries of maps with keep-for, once each."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./grid size",
            "  ./grid size --puts 20000 --value-bytes 2KiB --members 5",
            "  ./grid size --keep-for 6h --keys 1000000",
            "  ./grid size --keep-for 6h --keys 1000000 --initial-load",
            "  ./grid size --puts 2500 --json"
        })
final class SizeCommand implements Callable<Integer> {

    @Option(
            names = "--puts",
            paramLabel = "N",
            defaultValue = "2500",
            description = "Puts per second at peak, plus loads after cache misses. Default: ${DEFAULT-VALUE}")
    private double puts;

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            defaultValue = "5s",
            converter = TimeSpan.Converter.class,
            description = "The maps' time to live (time-to-live-seconds). Default: ${DEFAULT-VALUE}")
    private TimeSpan ttl = TimeSpan.parse("5s");

    @Option(
            names = "--key-bytes",
            paramLabel = "SIZE",
            defaultValue = "20",
            converter = ByteCount.Converter.class,
            description = "The average size of a key. Default: ${DEFAULT-VALUE}")
    private ByteCount keyBytes = new ByteCount(20);

    @Option(
            names = "--value-bytes",
            paramLabel = "SIZE",
            defaultValue = "200",
            converter = ByteCount.Converter.class,
            description = "The average size of a value. Default: ${DEFAULT-VALUE}")
    private ByteCount valueBytes = new ByteCount(200);

    @Option(
            names = "--copies",
            paramLabel = "N",
            defaultValue = "3",
            description = "How many members hold each entry (backup-count + 1). Default: ${DEFAULT-VALUE}")
    private int copies;

    @Option(
            names = "--headroom",
            paramLabel = "FACTOR",
            defaultValue = "3",
            description = "A factor that allows for peaks, and for expired entries that are still in memory."
                    + " Default: ${DEFAULT-VALUE}")
    private double headroom;

    @Option(
            names = "--members",
            paramLabel = "N",
            defaultValue = "3",
            description = "The number of members. Default: ${DEFAULT-VALUE}")
    private int members;

    @Option(
            names = "--keep-for",
            paramLabel = "TIME",
            converter = TimeSpan.Converter.class,
            description = "The maps' keep-for, such as 6h. Each put or load then caches an entry for that long.")
    private @Nullable TimeSpan keepFor;

    @Option(
            names = "--keys",
            paramLabel = "N",
            description = "With --keep-for, the number of distinct keys, which limits the cached entries. Default:"
                    + " every put and load has a new key.")
    private @Nullable Long keys;

    @Option(
            names = "--initial-load",
            description = "With --keep-for and --keys, leave room for 'initial-load: all' to load every key.")
    private boolean initialLoad;

    @Mixin
    private JsonOption json = new JsonOption();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        try {
            report(kept(recent()));
        } catch (ArithmeticException e) {
            throw new CommandFailed(ExitCode.USAGE, "These sizes are too large to calculate with.", e);
        }
        return ExitCode.DONE.status();
    }

    private void report(KeptSize kept) {
        CacheSize size = kept.recent();
        if (json.wanted()) {
            json.print(Json.object()
                    .put("entries", size.entries())
                    .put("entryBytes", size.entryBytes())
                    .put("copies", size.copies())
                    .put("headroom", size.headroom())
                    .put("keptEntries", kept.entries())
                    .put("keptBytes", kept.bytes())
                    .put("totalBytes", kept.totalBytes())
                    .put("memberBytes", kept.bytesOfOneMember())
                    .put("memberHeapBytes", kept.heapOfOneMember()));
        } else {
            print(kept, Screen.of(spec.commandLine()));
        }
    }

    private KeptSize kept(CacheSize recent) {
        require(keys == null || keys > 0, "--keys must be 1 or more.");
        require(keys != null || !initialLoad, "--initial-load needs --keys.");
        if (keepFor == null) {
            require(keys == null, "--keys needs --keep-for.");
            return new KeptSize(recent, 0, false);
        }
        require(keepFor.duration().compareTo(ttl.duration()) > 0, "--keep-for must be longer than --ttl.");
        long distinct = keys == null ? Long.MAX_VALUE : keys;
        long arriving = (long) Math.ceil(puts * keepFor.duration().toMillis() / 1000);
        return new KeptSize(recent, initialLoad ? distinct : Math.min(distinct, arriving), initialLoad);
    }

    private static void require(boolean met, String otherwise) {
        if (!met) {
            throw new CommandFailed(ExitCode.USAGE, otherwise);
        }
    }

    private CacheSize recent() {
        try {
            return new CacheSize(
                    puts,
                    ttl.duration(),
                    Math.toIntExact(keyBytes.bytes()),
                    Math.toIntExact(valueBytes.bytes()),
                    copies,
                    headroom,
                    members);
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new CommandFailed(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    private static void print(KeptSize kept, Screen screen) {
        CacheSize size = kept.recent();
        ByteCount total = new ByteCount(kept.totalBytes());
        row(screen, "live entries", String.format(Locale.ROOT, "%,d", size.entries()), "puts/s x TTL, distinct keys");
        row(
                screen,
                "entry",
                new ByteCount(size.entryBytes()).toString(),
                "key + value + " + CacheSize.ENTRY_OVERHEAD_BYTES + " B, which Hazelcast adds to each entry");
        row(screen, "copies", Integer.toString(size.copies()), "the owner's and the backups'");
        row(screen, "headroom", "x " + size.headroom(), "2.3 for what has expired but isn't swept yet, and peaks");
        if (kept.entries() > 0) {
            row(
                    screen,
                    "keep-for keys",
                    String.format(Locale.ROOT, "%,d", kept.entries()),
                    kept.preloaded() ? "all keys" : "puts/s x keep-for, but no more than --keys");
            row(
                    screen,
                    "keep-for size",
                    new ByteCount(kept.bytes()).toString(),
                    new ByteCount(kept.entryBytes()) + " each, without backup replicas or headroom");
        }
        row(screen, "all members", total.toString(), "of entries and their backup replicas");
        row(
                screen,
                "a member",
                new ByteCount(kept.bytesOfOneMember()).toString(),
                "of entries, with " + size.members() + " members");
        row(
                screen,
                "its heap",
                "@|bold " + (kept.heapOfOneMember() >> 20) + "m|@",
                "as in -Xmx and './grid up --heap': entries take up to "
                        + Math.round(100 * HeapLimits.PLANNED_SHARE_OF_ENTRIES)
                        + " % of it, even if one member is lost");
    }

    private static void row(Screen screen, String name, String value, String meaning) {
        screen.print(String.format(Locale.ROOT, "%-13s %-14s %s", name, value, meaning));
    }
}
