package io.throughline.member.init;

import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.HostAndPort;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Stream;

/** Reads the values of init's options. Each method throws an IllegalArgumentException that says what is wrong. Stateless. */
public final class OptionValues {

    private OptionValues() {}

    public static Durability durability(String text) {
        return Stream.of(Durability.values())
                .filter(kind -> kind.key().equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(text + " is none of standbys, provider and single"));
    }

    /** Whatever may hold a password goes to the parser that quotes nothing. */
    public static PostgresUrl shard(String text) {
        return text.matches("(?s).*[/@=].*") ? PostgresUrl.parse(text) : PostgresUrl.of(hosts(text));
    }

    private static List<HostAndPort> hosts(String text) {
        return Stream.of(text.split(",", -1))
                .map(String::strip)
                .map(HostAndPort::parse)
                .toList();
    }

    public static List<HostAndPort> members(String text) {
        List<HostAndPort> members = hosts(text);
        // Compared as addresses, as IPv6 has many spellings. Twice the same would count as two in every majority.
        List<InetSocketAddress> places = members.stream()
                .map(member -> new InetSocketAddress(member.host(), member.port()))
                .toList();
        for (int i = 0; i < places.size(); i++) {
            if (places.indexOf(places.get(i)) < i) {
                throw new IllegalArgumentException(
                        members.get(i) + " is named twice; each member has its own address:port");
            }
        }
        return members;
    }
}
