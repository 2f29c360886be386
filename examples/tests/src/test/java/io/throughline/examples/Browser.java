package io.throughline.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A visitor of the example spring-session, who keeps cookies and follows no redirects. */
final class Browser {

    private static final Pattern CSRF_TOKEN = Pattern.compile("name=\"_csrf\"[^>]* value=\"([^\"]+)\"");

    private final URI site;
    private final CookieManager cookies = new CookieManager();
    private final HttpClient http =
            HttpClient.newBuilder().cookieHandler(cookies).build();

    Browser(URI site) {
        this.site = site;
    }

    /** Asks for a protected page first, so that the session also holds the request to return to. */
    Browser logIn() throws IOException, InterruptedException {
        assertThat(get("/").statusCode()).isEqualTo(302);
        Matcher token = CSRF_TOKEN.matcher(get("/login").body());
        assertThat(token.find()).as("the login form has a token").isTrue();
        HttpResponse<String> answer = send(HttpRequest.newBuilder(site.resolve("/login"))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("username=ada&password=example&_csrf=" + token.group(1))));
        assertThat(answer.headers().firstValue("Location")).hasValue(site + "/?continue");
        return this;
    }

    HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(site.resolve(path)));
    }

    String sessionId() {
        String cookie = cookies.getCookieStore().getCookies().get(0).getValue();
        return new String(Base64.getDecoder().decode(cookie), StandardCharsets.UTF_8);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.header("Accept", "text/html, */*;q=0.8").build(), BodyHandlers.ofString());
    }
}
