package io.throughline.cli.command.entries;

import io.throughline.cli.options.GridAccessOptions;
import io.throughline.cli.options.JsonOption;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.shards.ShardExpiry;
import io.throughline.cli.sizing.TimeSpan;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Screen;
import io.throughline.cli.terminal.Sentence;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.internal.Serialized;
import io.throughline.mapstore.json.Json;
import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.row.ValueType;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "put",
        description = {
            "Stores a value under a key.",
            "When the command returns, the value is committed on its shard and is in the members' memory.",
            "For a binary map, give VALUE as Base64. A file or standard input is stored byte for byte.",
            KeyHint.HELP,
            "In a map with value-format: any, VALUE is written in the same way, and json:{...} is a JSON document."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./grid put kv a hello",
            "  ./grid put codes ada 493817 --ttl 10m",
            "  ./grid put documents d1 '{\"name\":\"Ada\"}'",
            "  ./grid put blobs logo --file logo.png",
            "  date | ./grid put kv now -",
            "  ./grid put visits long:17 integer:3",
            "  ./grid put things logo --file logo.png --value-format binary"
        })
public final class PutCommand implements Callable<Integer> {

    @Mixin
    private GridAccessOptions grid = new GridAccessOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Parameters(index = "0", paramLabel = "MAP", description = "The name of the map, such as kv, documents or blobs.")
    private String map = "";

    @Parameters(index = "1", paramLabel = "KEY", description = "The key, in the map's key-format.")
    private String key = "";

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "VALUE",
            description = "The value, or '-' to read it from standard input.")
    private @Nullable String text;

    @Option(names = "--file", paramLabel = "FILE", description = "Read the value from this file.")
    private @Nullable Path file;

    @Option(
            names = "--value-format",
            paramLabel = "FORMAT",
            description = "The value's type (text, json, binary or any), in a map with value-format: any. A file of the"
                    + " format any holds an object as 'get --out' has written it. This option is required for"
                    + " a file or standard input.")
    private @Nullable ValueFormat given;

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            converter = TimeSpan.Converter.class,
            description = "The entry's time to live, such as 30s, 10m or 7d, in a map with entry-ttl: row. In a plain"
                    + " map, 0 means none. Default: none, or a plain map's own time to live.")
    private @Nullable TimeSpan ttl;

    @Option(
            names = "--max-idle",
            paramLabel = "TIME",
            converter = TimeSpan.Converter.class,
            description = "Let the entry expire when nobody has read it for this long, or never for 0."
                    + " Default: never, or a plain map's own max-idle time.")
    private @Nullable TimeSpan maxIdle;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        if ((text == null) == (file == null)) {
            throw new ParameterException(spec.commandLine(), "Give VALUE or --file, one of the two.");
        }
        RunningGrid running = grid.running();
        Duration timeToLive = timeToLive(running);
        Duration idle = maxIdle(running);
        Object value = Serialization.forHazelcast(value(running.table(map).valueType()));
        long begun = System.nanoTime();
        OneOperation.write(running, map, "put", key, (entries, parsed) -> {
            if (idle != null) {
                entries.set(
                        parsed,
                        value,
                        timeToLive == null ? EntryEnd.OF_THE_MAP : timeToLive.toMillis(),
                        TimeUnit.MILLISECONDS,
                        idle.toMillis(),
                        TimeUnit.MILLISECONDS);
            } else if (timeToLive == null) {
                entries.set(parsed, value);
            } else {
                entries.set(parsed, value, timeToLive.toMillis(), TimeUnit.MILLISECONDS);
            }
        });
        double millis = (System.nanoTime() - begun) / 1e6;
        KeyHint.say(Screen.of(spec.commandLine()), running.table(map), key);
        if (json.wanted()) {
            json.print(Json.object()
                    .put("map", map)
                    .put("key", key)
                    .put("outcome", "written")
                    .put("ttlMillis", timeToLive == null ? null : timeToLive.toMillis())
                    .put("maxIdleMillis", idle == null ? null : idle.toMillis())
                    .put("millis", Math.round(millis)));
        } else {
            Screen.of(spec.commandLine()).print("written");
        }
        return ExitCode.DONE.status();
    }

    private @Nullable Duration timeToLive(RunningGrid running) {
        if (ttl == null) {
            return null;
        }
        if (ttl.duration().isZero() && !running.map(map).isPlain()) {
            throw new CommandFailed(ExitCode.USAGE, "--ttl must be more than 0. Leave it out for a permanent entry.");
        }
        requireExpiry(running, "--ttl");
        return ttl.duration();
    }

    private @Nullable Duration maxIdle(RunningGrid running) {
        if (maxIdle == null) {
            return null;
        }
        requireExpiry(running, "--max-idle");
        return maxIdle.duration();
    }

    private void requireExpiry(RunningGrid running, String option) {
        GridMapConfig target = running.map(map);
        if (!target.rowsExpire()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "Nothing was stored, because the rows of map '" + map + "' do not expire ("
                            + ErrorCode.EXPIRY_UNSUPPORTED + "). " + target.wayToExpiry() + " Or leave out " + option
                            + ".");
        }
        ShardExpiry.checkOnAnyShard(running.config(), running.table(map), Screen.of(spec.commandLine())::sayRaw);
    }

    private Object value(ValueType ofMap) {
        ValueType format = given == null ? ofMap : ValueType.of(given);
        if (format != ofMap && !ofMap.isSerialized()) {
            throw new CommandFailed(
                    ExitCode.USAGE, "Map '" + map + "' has another value-format. Leave out --value-format.");
        }
        if (file == null && !"-".equals(text)) {
            return fromText(format, String.valueOf(text));
        }
        if (given == null && ofMap.isSerialized()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "Map '" + map
                            + "' takes values of any type, so say what these bytes are: --value-format text, json or"
                            + " binary, or any for an object that 'get --out' has written.");
        }
        return fromBytes(format, content());
    }

    private byte[] content() {
        try (InputStream in = file == null ? System.in : Files.newInputStream(file)) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new CommandFailed(
                    ExitCode.FAILED, (file == null ? "Standard input" : file) + " can't be read: " + e, e);
        }
    }

    private static Object fromText(ValueType format, String text) {
        try {
            return format.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "Nothing was stored: " + Sentence.of(String.valueOf(e.getMessage()))
                            + (format.isSerialized() ? "" : " --file takes a file's bytes as they are."),
                    e);
        }
    }

    private static Object fromBytes(ValueType format, byte[] content) {
        try {
            return format.isSerialized() ? new Serialized(content) : format.fromBytes(content);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(
                    ExitCode.REFUSED, "Nothing was stored: " + Sentence.of(String.valueOf(e.getMessage())), e);
        } catch (CharacterCodingException e) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "Nothing was stored: the value is not UTF-8 text. 'iconv -f WINDOWS-1252 -t UTF-8' converts what was"
                            + " saved on Windows.",
                    e);
        }
    }
}
