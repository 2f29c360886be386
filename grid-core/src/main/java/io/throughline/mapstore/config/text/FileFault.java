package io.throughline.mapstore.config.text;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/** Why a file that somebody names can't be read. One in a folder that this user may not enter isn't one that is missing. */
public final class FileFault {

    private FileFault() {}

    /** As it follows the file's name in a message. */
    public static Optional<String> of(Path file) {
        try {
            if (!Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
                return Optional.of(" isn't a file");
            }
            return Files.isReadable(file) ? Optional.empty() : Optional.of(" can't be read by this user");
        } catch (NoSuchFileException e) {
            return Optional.of(" doesn't exist");
        } catch (IOException e) {
            return Optional.of(" can't be read by this user: " + e);
        }
    }
}
