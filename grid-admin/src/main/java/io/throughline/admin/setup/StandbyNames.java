package io.throughline.admin.setup;

import io.throughline.mapstore.config.HostAndPort;
import java.util.Locale;
import java.util.regex.Pattern;

/** The names of standbys and of their replication slots. */
final class StandbyNames {

    private static final String PREFIX = "throughline_";

    /** PostgreSQL's limit for both kinds of name. */
    private static final int LONGEST = 63;

    /** The name of a standby that nobody has named: PostgreSQL's default, or Debian's cluster_name, such as 15/main. */
    private static final Pattern DEFAULT = Pattern.compile("walreceiver|\\d+/.*|");

    private StandbyNames() {}

    /** The name that a host gets, both as a standby and for its slot. */
    static String of(HostAndPort host) {
        String name = PREFIX + host.host().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "_") + "_" + host.port();
        return name.length() <= LONGEST
                ? name
                : name.substring(0, LONGEST - 9) + "_" + "%08x".formatted(name.hashCode());
    }

    static boolean isGenerated(String name) {
        return name.startsWith(PREFIX);
    }

    static boolean isDefault(String name) {
        return DEFAULT.matcher(name).matches();
    }
}
