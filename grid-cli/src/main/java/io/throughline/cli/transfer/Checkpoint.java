package io.throughline.cli.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.json.Json;
import io.throughline.tls.issuing.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The small file beside a transfer's own, from which it is gone on with. Written whole or not at all; gone when done. */
public record Checkpoint(Path file) {

    public static Checkpoint of(Path transferred) {
        return new Checkpoint(transferred.resolveSibling(transferred.getFileName() + ".checkpoint"));
    }

    public Optional<JsonNode> read() {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(Json.MAPPER.readTree(file.toFile()));
        } catch (IOException e) {
            throw damaged(e);
        }
    }

    CommandFailed damaged(Exception cause) {
        return new CommandFailed(
                ExitCode.BAD_INPUT,
                "The checkpoint " + file + " can't be read. Remove it, or give --restart, to begin from the start.",
                cause);
    }

    public void write(JsonNode content) {
        try {
            WholeFile.replace(file, content.toString());
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, "The checkpoint " + file + " can't be written: " + e, e);
        }
    }

    public void delete() {
        if (!Files.exists(file)) {
            return; // a read-only file system refuses to delete even what it doesn't have
        }
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, "The checkpoint " + file + " can't be removed: " + e, e);
        }
    }
}
