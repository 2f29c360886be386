package io.throughline.member.init;

import static java.util.stream.Collectors.joining;

import io.throughline.mapstore.config.ConnectionsConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Rewrites a {@code jdbc:postgresql://} URL as the URL of libpq that means the same. No message quotes a value. Stateless. */
final class JdbcUrl {

    static final String PREFIX = "jdbc:";

    private static final Map<String, String> LIBPQ_NAMES =
            Map.of("channelBinding", "channel_binding", "connectTimeout", "connect_timeout");

    private JdbcUrl() {}

    /** pgjdbc reads a plus as a space, and takes @ and = in a parameter as they are ({@code Driver.parseURL}). */
    static String forLibpq(String url) {
        String[] parts = url.strip().substring(PREFIX.length()).split("\\?", 2);
        int database = parts[0].indexOf('/', parts[0].indexOf("//") + 2);
        if (database < 0 && parts.length > 1) {
            throw new IllegalArgumentException("a jdbc: URL needs a / between its host and its parameters");
        }
        Map<String, String> parameters = new LinkedHashMap<>();
        for (String item : parts.length > 1 ? parts[1].split("&", -1) : new String[0]) {
            String[] pair = item.split("=", 2);
            if (pair.length == 2 || item.equals("ssl")) {
                String value = pair.length == 2 ? pair[1] : "";
                parameters.put(
                        LIBPQ_NAMES.getOrDefault(pair[0], pair[0]),
                        value.replace("+", "%20").replace("@", "%40").replace("=", "%3D"));
            } else if (!item.isEmpty()) {
                throw new IllegalArgumentException(
                        "the URL has a parameter that is not name=value. In a password, write & as %26");
            }
        }
        translateSsl(parameters);
        translateSslFactory(parameters);
        String target = parameters.remove("targetServerType");
        if (target != null
                && !List.of("any", "primary", "master", "preferPrimary").contains(target)) {
            throw new IllegalArgumentException(
                    "the URL's targetServerType asks for a standby, but a grid needs the primary. Remove the parameter");
        }
        String server = database < 0
                ? parts[0]
                : parts[0].substring(0, database) + parts[0].substring(database).replace("+", "%20");
        return parameters.entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .collect(joining("&", server + "?", ""));
    }

    /** For pgjdbc, {@code ssl=true} means verify-full, and {@code sslmode} overrides it ({@code SslMode.of}). */
    private static void translateSsl(Map<String, String> parameters) {
        parameters.computeIfPresent("sslmode", (name, mode) -> mode.toLowerCase(Locale.ROOT));
        String ssl = parameters.remove("ssl");
        switch (ssl == null ? "false" : ssl.toLowerCase(Locale.ROOT)) {
            case "", "true" -> parameters.putIfAbsent("sslmode", "verify-full");
            case "require" -> parameters.putIfAbsent("sslmode", "require");
            case "false" -> {}
            default -> throw new IllegalArgumentException("the URL's ssl is none of true, false and require");
        }
    }

    private static void translateSslFactory(Map<String, String> parameters) {
        String factory = parameters.remove("sslfactory");
        switch (factory == null ? "" : factory) {
            case "", "org.postgresql.ssl.LibPQFactory" -> {}
            case "org.postgresql.ssl.DefaultJavaSSLFactory" ->
                parameters.put("sslrootcert", ConnectionsConfig.SYSTEM_ROOTS);
            case "org.postgresql.ssl.NonValidatingFactory" ->
                parameters.computeIfPresent("sslmode", (name, mode) -> mode.startsWith("verify-") ? "require" : mode);
            default ->
                throw new IllegalArgumentException(
                        "the URL's sslfactory is not supported. Use sslmode and sslrootcert instead");
        }
    }
}
