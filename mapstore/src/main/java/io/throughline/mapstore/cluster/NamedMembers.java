package io.throughline.mapstore.cluster;

import com.hazelcast.config.NetworkConfig;
import com.hazelcast.config.TcpIpConfig;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A member list that looks up its host names each time Hazelcast reads it, for a join or in search of a split cluster.
 *
 * <p>With {@code interfaces}, Hazelcast drops every name whose address is not among them ({@code TcpIpJoiner.getPossibleAddresses}), so each
 * member would form a cluster of its own. It keeps every IP address.
 */
public final class NamedMembers extends TcpIpConfig {

    private static final Pattern NAME = Pattern.compile("(?<host>[\\w.-]*[A-Za-z][\\w.-]*)(?<port>:\\d+|)");

    private final boolean ipv6;

    private NamedMembers(TcpIpConfig listed, boolean ipv6) {
        this.ipv6 = ipv6;
        setEnabled(listed.isEnabled());
        setConnectionTimeoutSeconds(listed.getConnectionTimeoutSeconds());
        setRequiredMember(listed.getRequiredMember());
        setMembers(listed.getMembers());
    }

    /** Changes nothing unless Hazelcast could drop a name. */
    public static void install(NetworkConfig network) {
        TcpIpConfig listed = network.getJoin().getTcpIpConfig();
        if (network.getInterfaces().isEnabled() && listed.getMembers().stream().anyMatch(NAME.asMatchPredicate())) {
            boolean ipv6 = network.getInterfaces().getInterfaces().stream().anyMatch(own -> own.contains(":"));
            network.getJoin().setTcpIpConfig(new NamedMembers(listed, ipv6));
        }
    }

    @Override
    public List<String> getMembers() {
        return super.getMembers().stream().flatMap(this::addressesOf).toList();
    }

    private Stream<String> addressesOf(String member) {
        Matcher name = NAME.matcher(member);
        if (!name.matches()) {
            return Stream.of(member);
        }
        try {
            List<InetAddress> all = List.of(InetAddress.getAllByName(name.group("host")));
            List<InetAddress> likeOwn = all.stream()
                    .filter(address -> (address instanceof Inet6Address) == ipv6)
                    .toList();
            return (likeOwn.isEmpty() ? all : likeOwn).stream().map(address -> text(address) + name.group("port"));
        } catch (UnknownHostException notYet) {
            return Stream.of(member); // Hazelcast warns of it. A container has no name until it runs.
        }
    }

    private static String text(InetAddress address) {
        return address instanceof Inet6Address ? "[" + address.getHostAddress() + "]" : address.getHostAddress();
    }
}
