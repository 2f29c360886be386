package io.throughline.member.init;

import static java.util.stream.Collectors.joining;

import io.throughline.mapstore.config.ChannelBinding;
import io.throughline.mapstore.config.ConnectionsConfig;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.Tls;
import io.throughline.mapstore.internal.Administrator;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The servers of one shard, and how an administrator logs in there. What the URL doesn't say is null. Immutable.
 *
 * @param rootCertificate the file that {@code sslrootcert} names, or the word {@code system}
 */
public record PostgresUrl(
        List<HostAndPort> hosts,
        @Nullable String user,
        @Nullable Secret password,
        @Nullable String database,
        @Nullable Tls tls,
        @Nullable Path rootCertificate,
        @Nullable ChannelBinding channelBinding,
        @Nullable Duration connectTimeout) {

    static final Path SYSTEM_ROOTS = Path.of(ConnectionsConfig.SYSTEM_ROOTS);

    public PostgresUrl {
        hosts = List.copyOf(hosts);
    }

    /**
     * Reads a {@code postgresql://} or {@code postgres://} URL as libpq does, and one with the prefix {@code jdbc:} as pgjdbc does.
     *
     * @throws IllegalArgumentException with what is wrong; the message never quotes a value, as that may be part of a password
     */
    public static PostgresUrl parse(String text) {
        return UrlSyntax.parse(text);
    }

    public static PostgresUrl of(List<HostAndPort> hosts) {
        return new PostgresUrl(hosts, null, null, null, null, null, null, null);
    }

    public PostgresUrl withUser(String other) {
        return new PostgresUrl(hosts, other, password, database, tls, rootCertificate, channelBinding, connectTimeout);
    }

    public PostgresUrl withPassword(Secret other) {
        return new PostgresUrl(hosts, user, other, database, tls, rootCertificate, channelBinding, connectTimeout);
    }

    /** Says what these settings have in place of the URL's system authorities, channel binding or connect timeout. */
    public Optional<String> contradiction(ConnectionsConfig kept) {
        if (rootCertificate != null && rootCertificate.equals(SYSTEM_ROOTS) != kept.trustsSystemRoots()) {
            return Optional.of(
                    "the root-certificate " + (kept.trustsSystemRoots() ? SYSTEM_ROOTS : kept.rootCertificate()));
        }
        if (channelBinding != null && channelBinding != kept.channelBinding()) {
            return Optional.of("the channel-binding " + kept.channelBinding().key());
        }
        return connectTimeout == null || connectTimeout.equals(kept.connectTimeout())
                ? Optional.empty()
                : Optional.of("the connect-timeout " + kept.connectTimeout().toSeconds() + "s");
    }

    /** The URL's user, or {@code postgres}. */
    public String administrator() {
        return user == null ? "postgres" : user;
    }

    public Administrator login() {
        return new Administrator(
                new Credentials(administrator(), Objects.requireNonNullElse(password, new Secret(""))),
                database,
                "--password-file");
    }

    /** For people to read: without the password and the parameters, and not percent-encoded. */
    @Override
    public String toString() {
        return "postgresql://" + (user == null ? "" : user + "@")
                + hosts.stream().map(HostAndPort::toString).collect(joining(","))
                + (database == null ? "" : "/" + database);
    }
}
