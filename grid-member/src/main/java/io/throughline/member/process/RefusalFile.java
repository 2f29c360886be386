package io.throughline.member.process;

import io.throughline.tls.issuing.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Says why a member's last start failed. It lies beside the member's state file, and stays until a start succeeds. */
public record RefusalFile(Path path) {

    private static final Logger log = LoggerFactory.getLogger(RefusalFile.class);

    public static RefusalFile beside(Path stateFile) {
        return new RefusalFile(Path.of(stateFile + ".refusal"));
    }

    /** Joins a heading and its list of reasons, for readers that show only one line. */
    public static String oneLine(String reason) {
        return reason.replaceAll("(?<=[:;])\\s*\\R\\s*", " ").replaceAll("\\s*\\R\\s*", "; ");
    }

    /** Does not throw, because that would hide the reason itself. */
    public void write(String reason) {
        try {
            WholeFile.replace(path, oneLine(reason));
        } catch (IOException e) {
            log.warn("The reason for the failed start could not be written to {}: {}", path, e.toString());
        }
    }

    public void delete() {
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            log.warn("{} is out of date, and could not be deleted: {}", path, e.toString());
        }
    }

    public Optional<String> read() {
        try {
            return Optional.of(Files.readString(path));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("its log has the reason, and " + path + " cannot be read");
        }
    }
}
