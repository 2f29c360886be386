package io.throughline.member.health;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.throughline.mapstore.json.Json;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * An HTTP answer.
 *
 * @param headers beside its type
 */
public record Page(int status, String contentType, String body, Map<String, String> headers) {

    public Page {
        headers = Map.copyOf(headers);
    }

    public Page(int status, String contentType, String body) {
        this(status, contentType, body, Map.of());
    }

    public static Page json(int status, Object body) {
        try {
            return new Page(status, "application/json", Json.MAPPER.writeValueAsString(body) + "\n");
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Page text(int status, String line) {
        return new Page(status, "text/plain", line + "\n");
    }

    Page with(String header, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(header, value);
        return new Page(status, contentType, body, more);
    }

    Map<String, String> allHeaders() {
        return with("Content-Type", contentType + "; charset=utf-8")
                .with("Cache-Control", "no-store")
                .headers();
    }

    byte[] bytes() {
        return body.getBytes(StandardCharsets.UTF_8);
    }
}
