package io.throughline.cli.local;

import io.throughline.cli.CommandFailed;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.localpostgres.Progress;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.admin.ShardServers;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridConfigReader;
import io.throughline.member.doctor.Doctor;
import java.nio.file.Path;
import java.util.List;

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

    private Verdict compare(GridConfig config) {
        SharedSettings next = SharedSettings.of(config, ClusterName.of(parts.directory()));
        return new Verdict(parts.members().settings().conflictsWith(next), next);
    }
}
