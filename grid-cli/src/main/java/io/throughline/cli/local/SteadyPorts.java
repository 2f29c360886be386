package io.throughline.cli.local;

import io.throughline.localpostgres.internal.PortClaims;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Ports that a member gets again at each of its starts, unless another program has taken one in between. Thread-safe. */
final class SteadyPorts implements AutoCloseable {

    private final Map<String, PortClaims> claims = new HashMap<>();
    private final Map<String, Integer> taken = new HashMap<>();

    /** @param first where the search for a free port begins */
    synchronized int take(String purpose, int first) {
        PortClaims claim = claims.computeIfAbsent(purpose, absent -> new PortClaims());
        Integer port = taken.get(purpose);
        if (port == null || claim.anyInUse()) {
            claim.close();
            port = claim.take(1, List.of(), first).get(0);
            taken.put(purpose, port);
        }
        return port;
    }

    @Override
    public synchronized void close() {
        claims.values().forEach(PortClaims::close);
        taken.clear();
    }
}
