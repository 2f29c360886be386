package io.throughline.mapstore.config;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An IP address, or a network such as {@code 10.0.3.0/24}. */
public record AddressRange(InetAddress address, int prefixBits) {

    private static final String OCTET = "(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern FORM =
            Pattern.compile("(?:(" + OCTET + "(?:\\." + OCTET + "){3})|([0-9a-fA-F]*:[0-9a-fA-F:]+))(?:/(\\d{1,3}))?");

    /** Returns nothing for any other text. It looks up no host name. */
    public static Optional<AddressRange> parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            // The JDK takes a text in brackets as an IPv6 literal only.
            InetAddress address =
                    InetAddress.getAllByName(parts.group(1) == null ? "[" + parts.group(2) + "]" : parts.group(1))[0];
            int bits = address.getAddress().length * Byte.SIZE;
            int prefix = parts.group(3) == null ? bits : Integer.parseInt(parts.group(3));
            return prefix <= bits ? Optional.of(new AddressRange(address, prefix)) : Optional.empty();
        } catch (UnknownHostException malformed) {
            return Optional.empty();
        }
    }

    boolean contains(InetAddress other) {
        byte[] own = address.getAddress();
        byte[] given = other.getAddress();
        return own.length == given.length
                && new BigInteger(1, own).xor(new BigInteger(1, given)).bitLength()
                        <= own.length * Byte.SIZE - prefixBits;
    }

    @Override
    public String toString() {
        return address.getHostAddress() + "/" + prefixBits;
    }
}
