package io.throughline.bench.compare.topology;

import io.throughline.localpostgres.internal.PortClaims;
import java.util.List;

/** Ports of this machine that nobody listens on now. Stateless. */
public final class FreeAddresses {

    private FreeAddresses() {}

    /** {@code host:port} of so many. */
    public static List<String> take(int count) {
        return PortClaims.untilExit(count).stream()
                .map(port -> "127.0.0.1:" + port)
                .toList();
    }
}
