package io.throughline.mapstore.config;

/**
 * Where a PostgreSQL node listens.
 *
 * @param host a name, an IPv4 address, or an IPv6 address without brackets
 * @param port 1 to 65,535
 */
public record HostAndPort(String host, int port) {

    /**
     * Reads what {@link #toString} writes. Looks nothing up.
     *
     * @throws IllegalArgumentException with what is wrong and what would be right
     */
    public static HostAndPort parse(String text) {
        return HostSyntax.parse(text);
    }

    /** Tells by the host's spelling whether it is this machine. It looks nothing up, because a name's answer can be forged. */
    public boolean isLoopback() {
        return host.matches("(?i)localhost|127(\\.\\d{1,3}){3}|::1|(0:){7}1");
    }

    /** The host as a URL spells it, with an IPv6 address in brackets. */
    public String hostInUrl() {
        return host.contains(":") ? "[" + host + "]" : host;
    }

    /** As it stands in throughline.yaml: {@code db1.example:5432}, {@code [::1]:5432}. */
    @Override
    public String toString() {
        return hostInUrl() + ":" + port;
    }
}
