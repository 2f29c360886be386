package io.throughline.member.init;

import io.throughline.mapstore.config.ChannelBinding;
import io.throughline.mapstore.config.ConnectionsConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.Tls;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads libpq's connection URIs ("Connection URIs" in PostgreSQL's manual). Neither pgjdbc's parser nor {@link java.net.URI} fits:
 * the first knows no {@code user:password@}, reads a plus as a space and logs what it rejects, and the second knows one host only.
 *
 * <p>No message quotes a value. A password with a character that should have been encoded ends up in the host, the port or the database.
 */
final class UrlSyntax {

    private static final Pattern URL =
            Pattern.compile("postgres(?:ql)?://(?:(?<user>[^:@/]*)(?::(?<password>[^@/]*))?@)?"
                    + "(?<hosts>[^@/?]*)(?:/(?<database>[^@?]*))?(?:\\?(?<parameters>[^@]*))?");
    private static final Pattern HOST = Pattern.compile("(?:\\[(?<six>[^]]+)]|(?<name>[^:\\[\\]]*))(?::(?<port>.*))?");
    private static final Pattern PARAMETER = Pattern.compile("(?<name>[A-Za-z_][\\w-]*)=(?<value>[^=]*)");

    private static final List<String> KNOWN = List.of(
            "sslmode",
            "sslrootcert",
            "channel_binding",
            "connect_timeout",
            "host",
            "port",
            "user",
            "password",
            "dbname",
            "target_session_attrs");

    private static final String ENCODE =
            "In a user name or a password, write @ as %40, / as %2F, & as %26 and % as %25";
    private static final String DEFAULT_PORT = "5432";

    /** By libpq's names. As there, a parameter replaces what stands before it, and an empty value is no value. */
    private final Map<String, String> values = new HashMap<>();

    private UrlSyntax() {}

    static PostgresUrl parse(String typed) {
        String text = typed.startsWith(JdbcUrl.PREFIX) ? JdbcUrl.forLibpq(typed) : typed;
        if (!text.startsWith("postgresql://") && !text.startsWith("postgres://")) {
            throw new IllegalArgumentException(
                    "the URL must begin with postgresql://, postgres:// or jdbc:postgresql://, as in"
                            + " postgresql://admin@db.example.com:5432/shop");
        }
        Matcher url = URL.matcher(text.strip());
        if (!url.matches()) {
            throw new IllegalArgumentException(
                    "the URL has an @ that does not end the user name or password. " + ENCODE);
        }
        UrlSyntax syntax = new UrlSyntax();
        syntax.put("user", url.group("user"));
        syntax.put("password", url.group("password"));
        syntax.put("dbname", url.group("database"));
        syntax.readHosts(url.group("hosts"));
        syntax.readParameters(url.group("parameters"));
        return syntax.url();
    }

    private void put(String name, @Nullable String encoded) {
        if (encoded == null || encoded.isEmpty()) {
            values.remove(name);
        } else {
            values.put(name, decoded(encoded, name));
        }
    }

    private void readHosts(String text) {
        List<String> hosts = new ArrayList<>();
        List<String> ports = new ArrayList<>();
        for (String item : text.split(",", -1)) {
            Matcher host = HOST.matcher(item);
            if (!host.matches()) {
                throw badHost(hosts.size());
            }
            hosts.add(host.group("six") == null ? host.group("name") : host.group("six"));
            ports.add(host.group("port") == null ? "" : host.group("port"));
        }
        put("host", String.join(",", hosts));
        put("port", String.join(",", ports));
    }

    private void readParameters(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            return;
        }
        for (String item : text.replaceFirst("&$", "").split("&", -1)) {
            Matcher parameter = PARAMETER.matcher(item);
            if (!parameter.matches()) {
                throw new IllegalArgumentException("the URL has a parameter that is not name=value. " + ENCODE);
            }
            String name = parameter.group("name");
            if (item.equals("ssl=true")) {
                put("sslmode", "require"); // libpq reads this spelling of JDBC's in the same way
            } else if (KNOWN.contains(name)) {
                put(name, parameter.group("value"));
            } else {
                throw new IllegalArgumentException("the URL has the parameter " + name
                        + ", which Throughline does not support. Remove it. These are supported: "
                        + String.join(", ", KNOWN));
            }
        }
    }

    private PostgresUrl url() {
        if (!List.of("any", "primary", "read-write").contains(values.getOrDefault("target_session_attrs", "any"))) {
            throw new IllegalArgumentException("the URL's target_session_attrs asks for a standby, but a grid needs the"
                    + " primary. Remove the parameter");
        }
        String password = values.get("password");
        Path rootCertificate = rootCertificate();
        Tls tls = tls();
        if (PostgresUrl.SYSTEM_ROOTS.equals(rootCertificate)) {
            if (tls != null && tls != Tls.VERIFY_FULL) {
                throw new IllegalArgumentException(
                        "the URL trusts the system's authorities, which sign anyone's certificate, so it needs sslmode=verify-full");
            }
            tls = Tls.VERIFY_FULL;
        }
        return new PostgresUrl(
                hosts(),
                values.get("user"),
                password == null ? null : new Secret(password),
                values.get("dbname"),
                // libpq checks the server's certificate whenever it has a root certificate. pgjdbc must be told to.
                rootCertificate != null && tls != Tls.DISABLE && tls != Tls.VERIFY_FULL ? Tls.VERIFY_CA : tls,
                rootCertificate,
                channelBinding(tls),
                connectTimeout());
    }

    private @Nullable ChannelBinding channelBinding(@Nullable Tls tls) {
        String word = values.get("channel_binding");
        if (word == null) {
            return null;
        }
        if (word.equals("require") && tls == Tls.DISABLE) {
            throw new IllegalArgumentException(
                    "the URL requires channel binding, which needs TLS. Remove sslmode=disable");
        }
        return Stream.of(ChannelBinding.values())
                .filter(binding -> binding.key().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the URL's channel binding is none of disable, prefer and require"));
    }

    private @Nullable Duration connectTimeout() {
        String text = values.get("connect_timeout");
        if (text == null) {
            return null;
        }
        int seconds = text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0;
        if (seconds < 1 || seconds > ConnectionsConfig.MAX_CONNECT_SECONDS) {
            throw new IllegalArgumentException(
                    "the URL's connect timeout must be 1 to " + ConnectionsConfig.MAX_CONNECT_SECONDS
                            + " seconds, because members have to give up on a silent host. Change or remove it");
        }
        return Duration.ofSeconds(seconds);
    }

    private List<HostAndPort> hosts() {
        String[] names = values.getOrDefault("host", "").split(",", -1);
        String[] ports = values.getOrDefault("port", "").split(",", -1);
        if (ports.length != 1 && ports.length != names.length) {
            throw new IllegalArgumentException("the URL has " + ports.length + " ports for " + names.length + " hosts");
        }
        List<HostAndPort> hosts = new ArrayList<>();
        for (int index = 0; index < names.length; index++) {
            String name = names[index];
            String port = ports[ports.length == 1 ? 0 : index];
            if (name.isEmpty() || name.startsWith("/")) {
                throw new IllegalArgumentException("the URL names no host, or a Unix socket. Members connect by TCP, so"
                        + " name a host, as in postgresql://localhost/shop");
            }
            try {
                hosts.add(HostAndPort.parse(
                        (name.contains(":") ? "[" + name + "]" : name) + ":" + (port.isEmpty() ? DEFAULT_PORT : port)));
            } catch (IllegalArgumentException quotesTheText) {
                throw badHost(index);
            }
        }
        return hosts;
    }

    private static IllegalArgumentException badHost(int index) {
        return new IllegalArgumentException("host number " + (index + 1) + " of the URL is not HOST or HOST:PORT with a"
                + " port from 1 to 65535. Put an IPv6 address in brackets, as in [::1]:5432");
    }

    private @Nullable Tls tls() {
        String mode = values.get("sslmode");
        if (mode == null) {
            return null;
        }
        // "allow" accepts a connection with or without TLS, as "prefer" does, but tries them in the other order.
        return Stream.of(Tls.values())
                .filter(tls -> tls.sslmode().equals(mode.equals("allow") ? "prefer" : mode))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the URL's sslmode is none of disable, allow, prefer, require, verify-ca and verify-full"));
    }

    private @Nullable Path rootCertificate() {
        String file = values.get("sslrootcert");
        try {
            return file == null ? null : Path.of(file);
        } catch (InvalidPathException quotesTheText) {
            throw new IllegalArgumentException("the URL's sslrootcert is no possible file name on this system");
        }
    }

    private static String decoded(String text, String name) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        String[] parts = text.split("%", -1);
        bytes.writeBytes(parts[0].getBytes(StandardCharsets.UTF_8));
        for (int index = 1; index < parts.length; index++) {
            if (!parts[index].matches("(?s)(?!00)\\p{XDigit}{2}.*")) {
                throw new IllegalArgumentException(
                        "the URL's " + name + " has a % that does not encode a character. " + ENCODE);
            }
            bytes.write(HexFormat.fromHexDigits(parts[index], 0, 2));
            bytes.writeBytes(parts[index].substring(2).getBytes(StandardCharsets.UTF_8));
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes.toByteArray()))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("the URL's " + name + " is not percent-encoded UTF-8. " + ENCODE, e);
        }
    }
}
