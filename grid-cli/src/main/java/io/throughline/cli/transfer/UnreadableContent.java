package io.throughline.cli.transfer;

import java.io.IOException;

/** A file's content cannot be unpacked, or is no text. Reading it again would not help. */
public final class UnreadableContent extends IOException {

    UnreadableContent(String message) {
        super(message);
    }

    UnreadableContent(String message, IOException cause) {
        super(message, cause);
    }
}
