package io.throughline.mapstore.config.reader;

import io.throughline.mapstore.config.AddressRange;
import io.throughline.mapstore.config.SecurityConfig;
import io.throughline.mapstore.config.SecurityConfig.Certificates;
import io.throughline.mapstore.config.SecurityConfig.Mode;
import io.throughline.mapstore.config.SecurityConfig.StructureRights;
import io.throughline.mapstore.config.text.Form;
import io.throughline.mapstore.config.text.Forms;
import io.throughline.tls.GridTls;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the block {@code security}. Stateless. */
final class SecurityReader {

    private static final Form DNS_NAME = Form.of("[A-Za-z0-9][A-Za-z0-9.-]{0,252}", "a DNS name without a wildcard");

    private SecurityReader() {}

    /**
     * Returns null if the file has no such block.
     *
     * @param folder paths are relative to it
     */
    static @Nullable SecurityConfig read(Section root, Path folder) {
        if (!root.has("security")) {
            return null;
        }
        Section section = root.section("security");
        SecurityConfig security = new SecurityConfig(
                section.choice("mode", Mode.REQUIRE),
                certificates(section.section("tls"), folder),
                plainClients(section),
                structures(section));
        section.refuseUnknownKeys();
        return security;
    }

    private static Certificates certificates(Section section, Path folder) {
        Certificates files = new Certificates(
                folder.resolve(section.text("authority", "tls/ca.pem", Forms.FILE))
                        .normalize(),
                folder.resolve(section.text("certificate", "tls/member.pem", Forms.FILE))
                        .normalize(),
                folder.resolve(section.text("key", "tls/member.key", Forms.FILE))
                        .normalize(),
                section.text("member-name", GridTls.DEFAULT_MEMBER_NAME, DNS_NAME));
        section.refuseUnknownKeys();
        return files;
    }

    private static List<AddressRange> plainClients(Section section) {
        List<AddressRange> ranges = new ArrayList<>();
        for (Section.Item item : items(section, "plain-clients", "IP addresses")) {
            AddressRange.parse(item.text())
                    .ifPresentOrElse(
                            ranges::add,
                            () -> item.problem("is \"" + item.text()
                                    + "\"; expected: an IP address, or a network such as 10.0.3.0/24"));
        }
        return ranges;
    }

    private static List<StructureRights> structures(Section section) {
        List<StructureRights> structures = new ArrayList<>();
        section.named("structures", "structure", Forms.MAP_OR_PATTERN, true).forEach((name, rights) -> {
            structures.add(new StructureRights(name, roles(rights, "read"), roles(rights, "write")));
            rights.refuseUnknownKeys();
        });
        return structures;
    }

    private static Set<String> roles(Section section, String key) {
        return items(section, key, "PostgreSQL roles").stream()
                .map(Section.Item::text)
                .collect(Collectors.toSet());
    }

    private static List<Section.Item> items(Section section, String key, String what) {
        return section.has(key) ? section.items(key, "list " + what + " in [ ], or leave it out") : List.of();
    }
}
