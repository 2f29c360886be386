package io.throughline.admin;

import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.shard.Succession;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** Tells a shard's former primaries as a member does, for other modules that ask each host themselves. Thread-safe. */
public final class FormerPrimaries {

    private final Succession succession;

    public FormerPrimaries(ShardConfig shard) {
        this.succession = new Succession(shard);
    }

    /** @param connection outside a transaction */
    public void read(HostAndPort host, Connection connection) throws SQLException {
        succession.read(host, connection);
    }

    /** Returns a sentence with the evidence if this host is one. Read all hosts that answer first. */
    public Optional<String> verdictOn(HostAndPort host) {
        return succession.asFormerPrimary(host).map(verdict -> "it " + verdict);
    }
}
