package io.throughline.mapstore.config.text;

import org.jspecify.annotations.Nullable;

/** Nothing of the file can be read. The message doesn't name the file; {@code GridConfigReader} adds it. */
public final class MalformedYamlException extends RuntimeException {

    public MalformedYamlException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
