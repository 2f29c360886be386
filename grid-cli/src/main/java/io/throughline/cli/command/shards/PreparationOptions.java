package io.throughline.cli.command.shards;

import io.throughline.cli.command.up.PostgresOptions;
import io.throughline.cli.local.OwnServers;
import io.throughline.cli.terminal.Screen;
import io.throughline.mapstore.config.PasswordFile;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.internal.Administrator;
import io.throughline.member.init.PostgresUrl;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What {@code shards enable} and {@code add} need to prepare the servers; a picocli mixin. */
final class PreparationOptions {

    private static final String PASSWORD_OPTION = "--postgres-password-file";

    @Option(
            names = "--postgres-user",
            paramLabel = "ROLE",
            description =
                    "On a secure grid: the administrator of the present shards. Default: the one that './grid up' has used, or else postgres.")
    private @Nullable String user;

    @Option(
            names = PASSWORD_OPTION,
            paramLabel = "FILE",
            description = "A file with that role's password. Default: PGPASSWORD, then a prompt for each shard. Servers"
                    + " that './grid up' runs need none.")
    private @Nullable Path passwordFile;

    @Option(
            names = "--subscribers-ready",
            description = "Create tables and columns even if a publication takes them in, because you have run the"
                    + " printed SQL on its subscribers.")
    private boolean subscribersReady;

    boolean subscribersReady() {
        return subscribersReady;
    }

    Function<ShardConfig, Administrator> administrators(ShardsSite site, Screen screen) {
        return shard -> find(site, shard, screen);
    }

    private Administrator find(ShardsSite site, ShardConfig shard, Screen screen) {
        PostgresUrl url = site.files().rememberedUrls().getOrDefault(shard.name(), PostgresUrl.of(shard.hosts()));
        OwnServers own = site.serversOf(shard.name());
        return own != null
                ? url.withPassword(PasswordFile.read(own.secrets().postgres())).login()
                : PostgresOptions.withPassword(
                                user == null ? url : url.withUser(user), PASSWORD_OPTION, passwordFile, screen)
                        .login()
                        .withPasswordOption(PASSWORD_OPTION);
    }
}
