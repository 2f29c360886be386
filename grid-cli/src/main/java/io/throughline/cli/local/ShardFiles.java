package io.throughline.cli.local;

import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.config.text.SettingsText;
import io.throughline.member.init.PostgresUrl;
import io.throughline.tls.issuing.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Keeps a grid's folder in step with its shards. Each edit can be repeated. */
public record ShardFiles(GridDirectory directory, Path throughlineYaml) {

    /** Tells whether an edit would change throughline.yaml, and fails if that change cannot be made. */
    public boolean needs(UnaryOperator<String> edit) throws IOException {
        boolean changes = differs(edit);
        if (changes && !isInWritableFolder()) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    throughlineYaml
                            + " cannot be replaced by this user. Nothing was changed. Run this command as its owner, or on a copy of the folder.");
        }
        return changes;
    }

    public boolean differs(UnaryOperator<String> edit) throws IOException {
        String yaml = SettingsText.read(throughlineYaml);
        return !edit.apply(yaml).equals(yaml);
    }

    public boolean isReadOnly() throws IOException {
        return !isInWritableFolder() || !Files.isWritable(throughlineYaml);
    }

    private boolean isInWritableFolder() throws IOException {
        return Files.isWritable(throughlineYaml.toRealPath().resolveSibling(""));
    }

    /** @param added the URL of a shard that the edit adds, whose administrator a grid of {@code up --postgres} remembers */
    public void edit(UnaryOperator<String> edit, @Nullable PostgresUrl added) throws IOException {
        if (!needs(edit)) {
            return;
        }
        Map<String, PostgresUrl> urls = rememberedUrls();
        WholeFile.write(throughlineYaml, edit.apply(SettingsText.read(throughlineYaml)));
        if (!urls.isEmpty()) {
            WholeFile.replace(
                    directory.postgresUrls(),
                    shardNames().stream()
                            .map(shard -> Objects.toString(urls.getOrDefault(shard, added), "") + "\n")
                            .collect(Collectors.joining()));
        }
    }

    /** Returns each shard's URL by its name, or nothing unless {@code up --postgres} made the grid. */
    public Map<String, PostgresUrl> rememberedUrls() {
        Map<String, PostgresUrl> byName = new HashMap<>();
        if (Files.exists(directory.postgresUrls())) {
            Iterator<PostgresUrl> urls =
                    new TableAddition(directory, List.of()).rememberedUrls().iterator();
            shardNames().forEach(shard -> byName.put(shard, urls.next()));
        }
        return byName;
    }

    private List<String> shardNames() {
        return RunningGrid.read(throughlineYaml).shardNames();
    }
}
