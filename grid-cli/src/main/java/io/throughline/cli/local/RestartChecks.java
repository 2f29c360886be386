package io.throughline.cli.local;

import io.throughline.admin.ShardServers;
import io.throughline.cli.client.MemberProtection;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.source.ClusterName;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.localmembers.MemberProcess;
import io.throughline.localpostgres.Progress;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.SecurityConfig;
import io.throughline.mapstore.config.SecurityConfig.Mode;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.member.doctor.Doctor;
import io.throughline.member.pages.GridLogin;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides whether the members can take the configuration one by one, and if so brings the schema up to date for it. */
record RestartChecks(GridParts parts, boolean subscribersReady, Progress progress) {

    /** @param problems empty if the restart may begin */
    record Verdict(List<String> problems, SharedSettings settings) {

        static Verdict refused(List<String> problems) {
            return new Verdict(problems, SharedSettings.NONE);
        }
    }

    Verdict run() {
        try {
            return check();
        } catch (GridConfigException | StartRefusedException | CommandFailed e) {
            return Verdict.refused(List.of(String.valueOf(e.getMessage())));
        }
    }

    private Verdict check() {
        progress.step("", "checking the files and the rights");
        GridDirectory directory = parts.directory();
        GridConfig declared = new GridConfigReader().read(directory.throughlineYaml());
        if (declared.members() != parts.members().addresses().size()) {
            return Verdict.refused(
                    List.of("A restart cannot change the number of members. Set members in " + declared.file()
                            + " back to " + parts.members().addresses().size()
                            + ", or run './grid down' and './grid up --members " + declared.members() + "'."));
        }
        Optional<String> stranded = parts.members().all().stream()
                .filter(member -> member.isAlive() && member.hasJoined())
                .flatMap(member -> whyStranded(member, declared.security()).stream())
                .findFirst();
        if (stranded.isPresent()) {
            return Verdict.refused(List.of(stranded.get()));
        }
        Verdict ofFiles = compare(declared);
        if (!ofFiles.problems().isEmpty()) {
            return ofFiles;
        }
        Path withOwner = parts.renewFiles();
        if (subscribersReady) {
            // The checks refuse a table that a publication would take in, until it exists.
            ShardServers.migrateForReadySubscribers(new GridConfigReader().read(withOwner), null);
        }
        List<String> obstacles = Doctor.obstaclesToStart(directory.config(), withOwner);
        if (!obstacles.isEmpty()) {
            return Verdict.refused(obstacles);
        }
        progress.step("", "bringing the schema up to date");
        try (Throughline migrated = Throughline.open(withOwner)) {
            return compare(migrated.config());
        }
    }

    /** A member without security can run only beside members in the mode accept. */
    private Optional<String> whyStranded(MemberProcess member, @Nullable SecurityConfig next) {
        boolean secure = parts.members().wasStartedSecure(member);
        if (!secure && next != null && next.mode() != Mode.ACCEPT) {
            return Optional.of(member.name() + " runs without security, so a member in the mode "
                    + next.mode().key() + " could not join it. Set security.mode to accept, and run './grid secure'.");
        }
        if (secure
                && next == null
                && MemberProtection.of(member.name(), GridLogin.NONE.pages(member.healthUrl()))
                                .mode()
                        != Mode.ACCEPT) {
            return Optional.of(
                    "The block security is gone, but " + member.name()
                            + " speaks TLS to other members. Put the block back. To switch security off, set its mode to accept for a few seconds before you remove it.");
        }
        return Optional.empty();
    }

    private Verdict compare(GridConfig config) {
        SharedSettings next = SharedSettings.of(config, ClusterName.of(parts.directory()));
        return new Verdict(parts.members().settings().conflictsWith(next), next);
    }
}
