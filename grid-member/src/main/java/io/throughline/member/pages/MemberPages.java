package io.throughline.member.pages;

import com.fasterxml.jackson.databind.JsonNode;
import com.hazelcast.cluster.Member;
import io.throughline.mapstore.json.Json;
import io.throughline.member.console.MemberIdentity;
import java.io.IOException;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * The pages that one member serves about itself and the grid. They can be read from its health port, which listens on loopback by
 * default, or through Hazelcast from any machine that reaches the cluster. {@code toString} says which member is asked.
 */
public interface MemberPages {

    String READINESS = "/health/ready";
    String METRICS = "/metrics";
    String FIGURES = "/console/grid.json";

    /** The whole grid's data that no store has. Only the health port serves it, because a client can ask the members itself. */
    String MEMORY_ONLY = "/memory-only";

    /**
     * Returns the page's text, also where the page reports an error.
     *
     * @param path {@link #READINESS}, {@link #METRICS}, {@link #FIGURES} or {@link #MEMORY_ONLY}
     * @throws IOException if the member does not answer
     */
    String read(String path) throws IOException;

    /** @throws IOException if the member does not answer, or answers with an explanation instead of JSON */
    default JsonNode json(String path) throws IOException {
        String answer = read(path);
        if (!answer.startsWith("{")) {
            throw new IOException("it says: " + answer.lines().findFirst().orElse("nothing"));
        }
        return Json.MAPPER.readTree(answer);
    }

    /** @param health the base URL of the health port of a member that needs no {@link GridLogin} */
    static MemberPages at(URI health) {
        return GridLogin.NONE.pages(health);
    }

    /** Returns the name that the member was started with, or an empty text if it has none. */
    static String nameOf(Member member) {
        return MemberIdentity.of(member).name();
    }

    /** Returns the base URL of the member's health port as seen from its own machine, or an empty text if it has none. */
    static String healthOf(Member member) {
        return MemberIdentity.of(member).health();
    }

    /** The member is in the cluster but offers no pages there, because it runs inside an application. */
    final class NotOffered extends IOException {
        public NotOffered(@Nullable Throwable cause) {
            super("it runs inside an application, so Hazelcast cannot ask it for its health", cause);
        }
    }

    /** The member has refused the login, or the caller lacks a login or a right. */
    final class Denied extends IOException {
        public Denied(String message) {
            super(message);
        }
    }
}
