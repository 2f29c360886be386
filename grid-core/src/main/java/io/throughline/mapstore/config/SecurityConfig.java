package io.throughline.mapstore.config;

import io.throughline.tls.pem.TlsFiles;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The block {@code security} of throughline.yaml (docs/operations/security.md).
 *
 * @param plainClients the addresses from which clients may log in without TLS
 * @param structures the rights for what has no table
 */
public record SecurityConfig(
        Mode mode, Certificates tls, List<AddressRange> plainClients, List<StructureRights> structures) {

    /** The stages through which a running grid becomes secure. Only the last one protects anything. */
    public enum Mode {
        /** Members take TLS and logins, but need neither, and connect to each other without TLS. */
        ACCEPT,
        /** Members also connect to each other with TLS. */
        PREFER,
        /** Members need a certificate, and clients need TLS and a login. */
        REQUIRE;

        public String key() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * A member's PEM files. Reading throughline.yaml does not open them, because clients read that file too.
     *
     * @param memberName the DNS name that only the certificates of this grid's members carry
     */
    public record Certificates(Path authority, Path certificate, Path key, String memberName) {

        /** @throws io.throughline.tls.pem.TlsFileException if a member could not use the files */
        public TlsFiles open() {
            return TlsFiles.ofMember(authority, certificate, key, memberName);
        }
    }

    /**
     * The PostgreSQL roles that may use a queue, a map that stays in memory, or another structure.
     *
     * @param name a name, or a pattern with one wildcard
     */
    public record StructureRights(String name, Set<String> readers, Set<String> writers) {
        public StructureRights {
            readers = Set.copyOf(readers);
            writers = Set.copyOf(writers);
        }
    }

    public SecurityConfig {
        plainClients = List.copyOf(plainClients);
        structures = List.copyOf(structures);
    }

    public boolean isRequired() {
        return mode == Mode.REQUIRE;
    }

    /** Tells whether {@code plain-clients} has this address. */
    public boolean excusesFromTls(InetAddress client) {
        return plainClients.stream().anyMatch(range -> range.contains(client));
    }
}
