package io.throughline.member;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.client.config.ClientConfig;
import io.throughline.localpostgres.Shard;
import io.throughline.tls.GridTls;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

    /** Has the program on a class path make the certificates and the roles, and returns the settings of a client that logs in as its administrator. */
    ClientConfig secureWith(List<Path> classPath, String password) throws IOException, InterruptedException {
        String config = "--config=" + folder.configDirectory();
        Path passwordFile = Files.createTempFile(folder.path(), "administrator", ".password");
        Files.writeString(passwordFile, password);
        Files.writeString(folder.configDirectory().resolve("throughline.yaml"), "security: {mode: require}\n", APPEND);
        gridMember(classPath, "certificates", config);
        gridMember(
                classPath,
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

    private static void gridMember(List<Path> classPath, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath.stream().map(Path::toString).collect(joining(File.pathSeparator)),
                MemberCommand.class.getName()));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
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
