package io.throughline.mapstore.config.reader;

import io.throughline.mapstore.config.AllowedName;
import io.throughline.mapstore.config.text.Form;
import java.util.List;
import java.util.Optional;

/** Reads {@code allowed-packages}. {@link AllowedName} decides which names are too wide. */
final class AllowedPackagesReader {

    private static final Form PACKAGE = Form.of(
            "(?!.*\\.(\\.|$))(?!.*\\.\\d)[\\p{L}_][\\p{L}\\d_.$]*",
            "a package name without wildcards, such as com.example.orders, which includes its subpackages, or the full name of a class");

    private AllowedPackagesReader() {}

    static List<String> read(Section root) {
        List<Section.Item> items = root.itemsIfAny(Keys.ALLOWED_PACKAGES);
        items.forEach(item -> objection(item.text()).ifPresent(item::problem));
        return items.stream().map(Section.Item::text).distinct().toList();
    }

    private static Optional<String> objection(String name) {
        return PACKAGE.objection(name)
                .or(() -> new AllowedName(name)
                        .excess()
                        .map(excess -> "is \"" + name + "\", which covers " + excess
                                + ". A client could use such classes to run code on the members. Name only your own"
                                + " packages, such as com.example.orders, and single classes of libraries that only hold"
                                + " data. docs/guides/drop-in.md#libraries says what each library needs"));
    }
}
