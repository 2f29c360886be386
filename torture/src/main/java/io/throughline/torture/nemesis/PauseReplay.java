package io.throughline.torture.nemesis;

import io.throughline.localpostgres.LocalShards;
import io.throughline.localpostgres.Node;
import io.throughline.localpostgres.Shard;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A standby goes on receiving, acknowledges commits, and shows none of them: nobody may be told what it shows. */
final class PauseReplay implements FaultInjector {

    private final LocalShards shards;
    private @Nullable Node struck;

    PauseReplay(LocalShards shards) {
        this.shards = shards;
    }

    /** Both may be down, or being cloned; then it strikes nobody. */
    @Override
    public String begin(int target) {
        List<Shard> all = shards.shards();
        Shard shard = all.get(target % all.size());
        List<Node> standbys = shard.standbys();
        if (standbys.isEmpty()) {
            throw new IllegalStateException(shard.name() + " has no standby");
        }
        Node standby = standbys.get(target / all.size() % standbys.size());
        struck = standby;
        if (!order(standby, "pause")) {
            throw new IllegalStateException(standby.id() + " does not answer");
        }
        return standby.id();
    }

    /** One that has ended or was promoted meanwhile replays, or has no need to. */
    @Override
    public void heal() {
        Node standby = struck;
        if (standby != null) {
            order(standby, "resume");
            struck = null;
        }
    }

    private boolean order(Node standby, String order) {
        try (Connection connection = shards.connect(standby);
                Statement statement = connection.createStatement()) {
            return statement.execute("SELECT pg_wal_replay_" + order + "()");
        } catch (SQLException e) {
            return false;
        }
    }
}
