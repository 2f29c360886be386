package io.throughline.member.init;

import io.throughline.mapstore.config.SecurityConfig.Certificates;
import io.throughline.tls.issuing.Authority;
import io.throughline.tls.issuing.CertifiedKey;
import io.throughline.tls.issuing.WholeFile;
import io.throughline.tls.pem.PemFile;
import io.throughline.tls.pem.TlsFileException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes and renews the PEM files of a grid. Each method returns sentences about what it has done, can be repeated after a failure, and
 * throws an IllegalArgumentException or an UncheckedIOException with the way out.
 *
 * @param authorityKey has the authority's key and its certificate. It is opened only to sign.
 */
public record CertificateFiles(Certificates files, Path authorityKey) {

    /** The types dNSName and iPAddress of RFC 5280. */
    private static final Set<Object> HOST_TYPES = Set.of(2, 7);

    /** Returns the usual files of a folder. */
    public static Certificates in(Path folder, String memberName) {
        return new Certificates(
                folder.resolve("ca.pem"), folder.resolve("member.pem"), folder.resolve("member.key"), memberName);
    }

    /** Issues the members' certificate if there is none, and otherwise only checks the files. */
    public List<String> provide(List<String> hosts, Duration validity) {
        if (!Files.exists(files.certificate())) {
            return issue(hosts, validity);
        }
        String kept = "Kept " + files.certificate() + ", which is valid until " + checkedEnd() + ".";
        List<String> lacking = lacking(hosts);
        return lacking.isEmpty()
                ? List.of(kept)
                : List.of(
                        kept,
                        "It does not name " + String.join(", ", lacking)
                                + ", so clients that check host names may refuse it (docs/operations/security.md).");
    }

    /** Returns the hosts that the members' certificate does not name. */
    public List<String> lacking(List<String> hosts) {
        List<String> present = presentNames();
        return hosts.stream()
                .filter(host -> present.stream().noneMatch(name -> Authority.isSameName(name, host)))
                .toList();
    }

    /** Issues the members' certificate anew, with its earlier names and these hosts. */
    public List<String> issue(List<String> hosts, Duration validity) {
        List<String> names = new ArrayList<>();
        for (String name : Authority.memberNames(
                files.memberName(),
                Stream.concat(presentNames().stream(), hosts.stream()).toList())) {
            if (names.stream().noneMatch(known -> Authority.isSameName(known, name))) {
                names.add(name);
            }
        }
        List<String> done = new ArrayList<>();
        if (Stream.of(files.authority(), files.certificate(), files.key()).noneMatch(Files::exists)) {
            done.addAll(addAuthority());
        }
        Authority authority = trustedAuthority();
        // The holder of a lost key must not profit from the new authority's certificate, which every member shows.
        Optional<CertifiedKey> earlier = presentPair().filter(pair -> authority.hasIssued(pair.certificate()));
        if (files.certificate().equals(files.key())) {
            CertifiedKey pair = authority.issue(names, validity);
            WholeFile.writeSecret(files.key(), pair.certificatePem() + pair.keyPem());
        } else if (earlier.isPresent()) {
            WholeFile.write(
                    files.certificate(),
                    authority.renew(earlier.get(), names, validity).certificatePem());
        } else {
            authority.issue(names, validity).write(files.certificate(), files.key());
            done.add("Wrote the members' key " + files.key() + ".");
        }
        done.add("Wrote " + files.certificate() + " for " + String.join(", ", names) + ". It is valid until "
                + checkedEnd() + ".");
        return done;
    }

    /** Makes the authority if its key does not exist, and has it trusted beside the present ones. */
    public List<String> addAuthority() {
        if (!Files.exists(authorityKey)) {
            CertifiedKey made = Authority.create().own();
            try {
                WholeFile.writeSecret(authorityKey, made.certificatePem() + made.keyPem());
            } catch (UncheckedIOException e) {
                throw new IllegalArgumentException(e.getMessage() + ", or name another place with --authority-key", e);
            }
        }
        Authority authority = authority();
        boolean others = Files.exists(files.authority());
        if (others && isTrusted(authority)) {
            return List.of(files.authority() + " already has the authority of " + authorityKey
                    + ". For a new authority, name a new file with --authority-key.");
        }
        String before = others
                ? PemFile.read(files.authority()).certificates().stream()
                        .map(CertifiedKey::pemOf)
                        .collect(Collectors.joining())
                : "";
        WholeFile.write(files.authority(), before + authority.own().certificatePem());
        return List.of(
                "Wrote " + files.authority() + ", which members and clients need.",
                "The authority's key is " + authorityKey
                        + ". Only renewals need it, so keep it away from the members' machines.");
    }

    /** Leaves only the authority that has issued the members' certificate. */
    public List<String> dropOtherAuthorities() {
        Authority authority = trustedAuthority();
        if (presentPair()
                .filter(pair -> authority.hasIssued(pair.certificate()))
                .isEmpty()) {
            throw new IllegalArgumentException(files.certificate() + " does not come from the authority of "
                    + authorityKey + ", so members would refuse each other. Run this with --renew first");
        }
        authority.writeCertificate(files.authority());
        return List.of(files.authority() + " now has only the authority of " + authorityKey + ".");
    }

    private Authority authority() {
        if (!Files.exists(authorityKey)) {
            throw new IllegalArgumentException(
                    files.certificate() + " cannot be issued without the authority's key, and " + authorityKey
                            + " does not exist. Name the key with --authority-key. If you have an authority of your own, supply all of "
                            + files.authority() + ", the certificate and " + files.key());
        }
        return Authority.load(authorityKey, authorityKey);
    }

    private Authority trustedAuthority() {
        Authority authority = authority();
        if (!isTrusted(authority)) {
            throw new IllegalArgumentException(
                    files.authority() + " lacks the authority of " + authorityKey
                            + ", so nobody would trust its certificates. Name the right key, or run 'certificates --add-authority' first");
        }
        if (authority.own().certificate().getNotAfter().toInstant().isBefore(Instant.now())) {
            throw new IllegalArgumentException(
                    "the authority of " + authorityKey + " has expired. Replace it (docs/operations/security.md)");
        }
        return authority;
    }

    private boolean isTrusted(Authority authority) {
        return PemFile.read(files.authority())
                .certificates()
                .contains(authority.own().certificate());
    }

    private Instant checkedEnd() {
        return files.open().end();
    }

    private Optional<CertifiedKey> presentPair() {
        try {
            return Optional.of(CertifiedKey.load(files.certificate(), files.key()));
        } catch (TlsFileException missingOrNoPair) {
            return Optional.empty();
        }
    }

    private List<String> presentNames() {
        if (!Files.exists(files.certificate())) {
            return List.of();
        }
        try {
            return Stream.ofNullable(PemFile.read(files.certificate())
                            .certificates()
                            .get(0)
                            .getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> HOST_TYPES.contains(name.get(0)))
                    .map(name -> String.valueOf(name.get(1)))
                    .filter(Authority::isName)
                    .toList();
        } catch (CertificateParsingException e) {
            throw new IllegalArgumentException(
                    files.certificate() + " has damaged names. Remove the file to have it issued anew", e);
        }
    }
}
