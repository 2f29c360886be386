package io.throughline.cli.local;

import io.throughline.admin.GridUsers;
import io.throughline.admin.users.UserRight;
import io.throughline.cli.client.Caller;
import io.throughline.cli.running.RunningGrid;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.PasswordFile;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.internal.Administrator;
import io.throughline.member.pages.GridLogin;
import io.throughline.tls.issuing.WholeFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/** Adds users with random passwords to a secure grid on the servers of {@code ./grid up}, for the torture and the benchmark. */
public record LocalUsers(Path throughlineYaml) {

    /** Also creates the groups. */
    public void addAdministrator() {
        add(GridConfigReader.readAdministrator(throughlineYaml).user(), List.of(UserRight.of(Right.ADMINISTER)));
    }

    /** A user who has a password file already keeps that password. */
    public void add(String user, List<UserRight> rights) {
        if (!Files.exists(passwordFile(user))) {
            WholeFile.writeSecret(passwordFile(user), UUID.randomUUID().toString());
        }
        Administrator postgres = new Administrator(new Credentials("postgres", password("postgres")), null);
        new GridUsers(RunningGrid.read(throughlineYaml), shard -> postgres).add(user, password(user), rights);
    }

    public Path passwordFile(String user) {
        return GridConfigReader.readAdministrator(throughlineYaml)
                .passwordFile()
                .resolveSibling(user + ".password");
    }

    public Secret password(String user) {
        return PasswordFile.read(passwordFile(user));
    }

    public GridLogin login(String user) {
        return new Caller(user, passwordFile(user)).access(throughlineYaml).login();
    }
}
