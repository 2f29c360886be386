package io.throughline.member.pages;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** Reads a member's pages from its health port. */
record PagesOverHttp(URI health) implements MemberPages {

    private static final int CONNECT_MILLIS = 2_000;

    /** A member waits a second for the others before it answers for the whole grid. */
    private static final int ANSWER_MILLIS = 3_000;

    @Override
    public String read(String path) throws IOException {
        URI page = health.resolve(path);
        HttpURLConnection connection = (HttpURLConnection) page.toURL().openConnection();
        connection.setConnectTimeout(CONNECT_MILLIS);
        connection.setReadTimeout(ANSWER_MILLIS);
        int status = connection.getResponseCode();
        boolean refused = status >= HttpURLConnection.HTTP_BAD_REQUEST;
        try (InputStream body = refused ? connection.getErrorStream() : connection.getInputStream()) {
            String answer = body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8);
            if (refused && !answer.startsWith("{")) {
                throw new IOException(
                        "it says " + status + ": " + answer.lines().findFirst().orElse("nothing more"));
            }
            return answer;
        }
    }

    @Override
    public String toString() {
        return health.toString();
    }
}
