package io.throughline.cli.local;

import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.text.SettingsText;
import io.throughline.member.doctor.Doctor;
import io.throughline.member.init.GridSetup;
import io.throughline.member.init.MapsText;
import io.throughline.member.init.PostgresUrl;
import io.throughline.tls.issuing.WholeFile;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds maps for the user's tables to a grid that {@code up --postgres} has prepared. The plan, the grants and the checks work on a draft, so
 * throughline.yaml changes only when members can start from it. Every method throws {@link CommandFailed} with the way out.
 */
public final class TableAddition {

    private final GridDirectory directory;
    private final GridConfig config;
    private final MapsText before;
    private final MapsText after;

    public TableAddition(GridDirectory directory, List<String> tables) {
        this.directory = directory;
        this.config = RunningGrid.read(directory.throughlineYaml());
        try {
            this.before = current();
            MapsText text = before;
            for (String table : tables) {
                text = text.withTable(table, config.shardNames().get(0));
            }
            this.after = text;
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, "--table: " + e.getMessage(), e);
        } catch (GridConfigException e) {
            throw new CommandFailed(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private MapsText current() throws IOException {
        return new MapsText(SettingsText.read(directory.throughlineYaml()));
    }

    public boolean isNew(String table) {
        return before.mapOn(table).isEmpty();
    }

    public String mapOn(String table) {
        return after.mapOn(table).orElseThrow();
    }

    /** Returns today's servers of each shard with the administrator of the first start, and without a password. */
    public List<PostgresUrl> rememberedUrls() {
        try {
            List<String> first = Files.readAllLines(directory.postgresUrls());
            List<PostgresUrl> urls = new ArrayList<>();
            for (ShardConfig shard : config.shards()) {
                // The stored lines are not percent-encoded, so a user's name may contain an @.
                Matcher user = Pattern.compile("://([^/]*)@")
                        .matcher(urls.size() < first.size() ? first.get(urls.size()) : "");
                String hosts = shard.hosts().stream().map(Object::toString).collect(Collectors.joining(","));
                String database = URLEncoder.encode(config.database().name(), StandardCharsets.UTF_8)
                        .replace("+", "%20");
                PostgresUrl url = PostgresUrl.parse("postgresql://" + hosts + "/" + database);
                urls.add(user.find() ? url.withUser(user.group(1)) : url);
            }
            return urls;
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** Says what {@link #apply} would change on the servers. */
    public List<String> plan(List<PostgresUrl> administrators) {
        return onDraft(draft -> new GridSetup(directory.config(), draft, administrators).plan());
    }

    /**
     * Grants the rights, and then writes the maps into throughline.yaml.
     *
     * @return what the administrator was not allowed to do and the grid can do without
     */
    public List<String> apply(List<PostgresUrl> administrators, boolean subscribersReady) {
        return onDraft(draft -> {
            GridSetup setup = new GridSetup(directory.config(), draft, administrators);
            // The start or restart that follows migrates.
            GridSetup.Problems problems = subscribersReady ? setup.apply(true) : setup.applyWithoutTables();
            // A grid that has never started gets its hazelcast.yaml from the start that follows.
            List<String> faults = problems.faults().isEmpty() && Files.exists(directory.hazelcastYaml())
                    ? Doctor.obstaclesToStart(directory.config(), draft)
                    : problems.faults();
            if (!faults.isEmpty()) {
                throw new StartRefusedException(Stream.concat(faults.stream(), problems.notPermitted().stream())
                        .collect(Collectors.joining(
                                "\n- ",
                                "No map was added. Correct the following, and run this command again:\n- ",
                                "")));
            }
            if (!current().equals(before)) {
                throw new CommandFailed(
                        ExitCode.FAILED,
                        "No map was added, because " + config.file()
                                + " was edited in the meantime. Run this command again.");
            }
            WholeFile.replace(directory.throughlineYaml(), after.yaml());
            return problems.notPermitted();
        });
    }

    private interface Step {
        List<String> on(Path draft) throws IOException;
    }

    /** The draft lies beside the real file, because paths in it are relative to that folder. */
    private List<String> onDraft(Step step) {
        try {
            Path draft = Files.createTempFile(directory.config(), ".draft-", ".yaml");
            try {
                return step.on(Files.writeString(draft, after.yaml()));
            } catch (StartRefusedException | GridConfigException e) {
                throw new CommandFailed(
                        ExitCode.FAILED,
                        String.valueOf(e.getMessage())
                                .replace(draft.toString(), config.file().toString()),
                        e);
            } finally {
                Files.delete(draft);
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private CommandFailed unusable(IOException e) {
        return new CommandFailed(ExitCode.FAILED, "The files in " + directory + " cannot be read or written: " + e, e);
    }
}
