package io.throughline.mapstore.config.reader;

import io.throughline.mapstore.config.AddressRange;
import io.throughline.mapstore.config.SecurityConfig;
import io.throughline.mapstore.config.SecurityConfig.Certificates;
import io.throughline.mapstore.config.SecurityConfig.StructureRights;
import io.throughline.mapstore.config.reader.Key.Texts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the block {@code security}. Stateless. */
final class SecurityReader {

    /** The words of the key {@code mode}. */
    enum StatedMode {
        OFF,
        ACCEPT,
        PREFER,
        REQUIRE
    }

    private SecurityReader() {}

    /**
     * Returns null if the file has no such block, or its mode is off.
     *
     * @param folder paths are relative to it
     */
    static @Nullable SecurityConfig read(Section root, Path folder) {
        if (!root.has(Keys.SECURITY)) {
            return null;
        }
        Section section = root.section(Keys.SECURITY);
        StatedMode mode = section.get(Keys.MODE);
        Certificates certificates = certificates(section.section(Keys.MEMBER_TLS), folder);
        List<AddressRange> plainClients = plainClients(section);
        List<StructureRights> structures = structures(section);
        section.refuseUnknownKeys();
        return mode == StatedMode.OFF
                ? null
                : new SecurityConfig(SecurityConfig.Mode.valueOf(mode.name()), certificates, plainClients, structures);
    }

    private static Certificates certificates(Section section, Path folder) {
        Certificates files = new Certificates(
                folder.resolve(section.get(Keys.AUTHORITY)).normalize(),
                folder.resolve(section.get(Keys.CERTIFICATE)).normalize(),
                folder.resolve(section.get(Keys.PRIVATE_KEY)).normalize(),
                section.get(Keys.MEMBER_NAME));
        section.refuseUnknownKeys();
        return files;
    }

    private static List<AddressRange> plainClients(Section section) {
        List<AddressRange> ranges = new ArrayList<>();
        for (Section.Item item : section.itemsIfAny(Keys.PLAIN_CLIENTS)) {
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
        section.named(Keys.STRUCTURES, true).forEach((name, rights) -> {
            structures.add(new StructureRights(name, roles(rights, Keys.READERS), roles(rights, Keys.WRITERS)));
            rights.refuseUnknownKeys();
        });
        return structures;
    }

    private static Set<String> roles(Section section, Texts key) {
        return section.itemsIfAny(key).stream().map(Section.Item::text).collect(Collectors.toSet());
    }
}
