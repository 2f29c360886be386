package io.throughline.member.config;

import io.throughline.member.process.ExitCode;
import io.throughline.member.process.MemberStartException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Turns the host name of {@code --address} into an IP address, because Hazelcast ignores a name among its interfaces. Stateless. */
final class OwnAddress {

    private OwnAddress() {}

    /** @throws MemberStartException if the name is unknown, or leads to an address that the other members cannot reach */
    static String of(String given, List<String> members) {
        if (given.matches("[0-9.*-]+|.*:.*")) {
            return given;
        }
        InetAddress own = addressesOf(given)
                .min(Comparator.comparing(InetAddress::isLoopbackAddress))
                .orElseThrow(() -> new MemberStartException(
                        ExitCode.CONFIG,
                        "this machine has no address " + given + ", which is an unknown host; correct --address"));
        // Debian's /etc/hosts gives a machine's own name the address 127.0.1.1.
        if (own.isLoopbackAddress() && members.stream().anyMatch(OwnAddress::isElsewhere)) {
            throw new MemberStartException(
                    ExitCode.CONFIG,
                    "--address " + given + " is " + own.getHostAddress()
                            + " on this machine, which the other members cannot reach. Correct /etc/hosts, or give the IP address");
        }
        return own.getHostAddress();
    }

    private static boolean isElsewhere(String member) {
        return addressesOf(member.replaceFirst(":\\d+$", "")).anyMatch(address -> !address.isLoopbackAddress());
    }

    private static Stream<InetAddress> addressesOf(String host) {
        try {
            return Stream.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException e) {
            return Stream.empty();
        }
    }
}
