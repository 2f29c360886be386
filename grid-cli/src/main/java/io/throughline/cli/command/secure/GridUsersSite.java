package io.throughline.cli.command.secure;

import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.local.TableAddition;
import io.throughline.cli.options.RunningGridOption;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Prompt;
import io.throughline.localpostgres.LocalShards;
import io.throughline.localpostgres.Secrets;
import io.throughline.member.init.PostgresUrl;
import io.throughline.member.users.UsersSite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;

/** The grid that {@code ./grid users} means, and what its folder knows about PostgreSQL's administrator. */
public final class GridUsersSite implements UsersSite {

    @Mixin
    private RunningGridOption grid = new RunningGridOption();

    @Override
    public void prepare() {
        if (hasOwnServers()) {
            grid.source().requireNotStopped();
        }
    }

    @Override
    public Path throughlineYaml() {
        return grid.source().configFolder().resolve("throughline.yaml");
    }

    @Override
    public String administrator(int shard) {
        List<PostgresUrl> urls = Files.exists(directory().postgresUrls())
                ? new TableAddition(directory(), List.of()).rememberedUrls()
                : List.of();
        return shard < urls.size() ? urls.get(shard).administrator() : UsersSite.super.administrator(shard);
    }

    @Override
    public Optional<Path> administratorPassword() {
        return hasOwnServers()
                ? Optional.of(new Secrets(directory().postgres().resolve("secrets")).postgres())
                : Optional.empty();
    }

    @Override
    public Optional<String> askPassword(String question) {
        return Prompt.onTerminal().map(prompt -> prompt.password(question));
    }

    @Override
    public int statusOf(RuntimeException failure) {
        return ExitCode.FAILED.status();
    }

    private boolean hasOwnServers() {
        return LocalShards.areIn(directory().postgres());
    }

    private GridDirectory directory() {
        return GridDirectory.at(grid.source().folder());
    }
}
