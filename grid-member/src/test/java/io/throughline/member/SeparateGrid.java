package io.throughline.member;

import static java.nio.file.StandardOpenOption.APPEND;

import com.hazelcast.client.config.ClientConfig;
import io.throughline.localpostgres.Shard;
import io.throughline.tls.GridTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

/** The databases and files of a grid on the shared shards, whose members a test starts itself. */
record SeparateGrid(SharedGrid beside, String database, GridFolder folder) implements AutoCloseable {

    private static final String SECURITY_ROLES =
            "throughline_admin, throughline_admins, throughline_monitors, throughline_processors, throughline_users";

    /** @param change to hazelcast.yaml */
    static SeparateGrid create(SharedGrid beside, String database, GridFolder folder, UnaryOperator<String> change) {
        for (Shard shard : beside.shards().shards()) {
            beside.sql(shard.name()).update("CREATE DATABASE " + database + " OWNER throughline_owner");
        }
        folder.writeConfig(new GridFolder.MemberConfig(
                folder.configDirectory(), database, beside.shards(), folder.memberAddresses(), change));
        return new SeparateGrid(beside, database, folder);
    }

    /** Has a release make the certificates and the roles, and returns the settings of a client that logs in as its administrator. */
    ClientConfig secureWith(List<Path> release, String password) throws IOException, InterruptedException {
        String config = "--config=" + folder.configDirectory();
        Path passwordFile = Files.createTempFile(folder.path(), "administrator", ".password");
        Files.writeString(passwordFile, password);
        Files.writeString(folder.configDirectory().resolve("throughline.yaml"), "security: {mode: require}\n", APPEND);
        EarlierRelease.gridMember(release, "certificates", config);
        EarlierRelease.gridMember(
                release,
                "users",
                "setup",
                config,
                "--password-file=" + passwordFile,
                "--postgres-user=postgres",
                "--postgres-password-file=" + beside.shards().secrets().postgres());
        return GridTls.login(
                SharedGrid.clientConfig(folder),
                folder.configDirectory().resolve("tls/ca.pem"),
                "throughline_admin",
                password);
    }

    @Override
    public void close() {
        for (Shard shard : beside.shards().shards()) {
            beside.sql(shard.name()).update("DROP DATABASE IF EXISTS " + database + " WITH (FORCE)");
            beside.sql(shard.name()).update("DROP ROLE IF EXISTS " + SECURITY_ROLES);
        }
        folder.close();
    }
}
