package io.throughline.mapstore.config.reader;

import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.SecurityConfig;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The block {@code security} as the file has it now. A running member follows it, except for the keys under {@code tls}. Thread-safe. */
public final class LiveSecurity {

    private static final Logger log = LoggerFactory.getLogger(LiveSecurity.class);

    private final Path file;
    private volatile SecurityConfig current;
    private byte[] lastRead = {};
    private boolean parsed;
    private String reported = "";

    public LiveSecurity(Path file, SecurityConfig atStart) {
        this.file = file;
        this.current = atStart;
    }

    /** This call does not block. */
    public SecurityConfig current() {
        return current;
    }

    /** A change counts once it has been read twice in a row, because half of a file that is being written can be valid too. */
    public synchronized void readAgain() {
        try {
            byte[] content = GridConfigReader.content(file);
            if (!Arrays.equals(content, lastRead)) {
                lastRead = content;
                parsed = false;
            } else if (!parsed) {
                parsed = true;
                follow(GridConfigReader.readSecurity(file, content));
            }
        } catch (GridConfigException e) {
            report(String.valueOf(e.getMessage()));
        }
    }

    private void follow(@Nullable SecurityConfig read) {
        if (read == null) {
            report(file + " has no security any more, and only a restart switches it off");
        } else {
            adopt(new SecurityConfig(read.mode(), current.tls(), read.plainClients(), read.structures()));
            report(
                    read.tls().equals(current.tls())
                            ? ""
                            : "the keys under security.tls in " + file + " change only with a restart");
        }
    }

    private void adopt(SecurityConfig next) {
        if (!next.equals(current)) {
            current = next;
            log.info(
                    "The security settings of {} have changed. The mode is {}.",
                    file,
                    next.mode().key());
        }
    }

    private void report(String problem) {
        if (!problem.isEmpty() && !problem.equals(reported)) {
            log.warn("This member keeps its earlier security settings, because {}", problem);
        }
        reported = problem;
    }
}
