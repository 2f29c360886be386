package io.throughline.mapstore.admin;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.DataSerializable;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.MapPatterns;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Asks a member whether a map is stored, which throughline.yaml alone does not tell in a drop-in grid. Stateless. */
public final class MapStorage {

    private static final long PATIENCE_SECONDS = 30;

    private MapStorage() {}

    /**
     * Returns sentences, without the last full stop, if the application's settings keep the map in memory. It asks only where they can.
     *
     * @throws HazelcastException if no member answers
     */
    public static Optional<String> whyNotStored(HazelcastInstance client, GridConfig grid, String map) {
        if (grid.map(map).filter(MapPatterns::yields).isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(client.getExecutorService(GridInventory.EXECUTOR)
                    .submitToKeyOwner(new Ask(map), map)
                    .get(PATIENCE_SECONDS, TimeUnit.SECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unanswered(map, e);
        } catch (ExecutionException | TimeoutException e) {
            throw unanswered(map, e);
        }
    }

    private static HazelcastException unanswered(String map, Exception cause) {
        return new HazelcastException("no member has said whether map '" + map + "' is stored (" + cause + ")", cause);
    }

    /** Other releases send it too, so its name and its field must stay. */
    static final class Ask implements Callable<@Nullable String>, HazelcastInstanceAware, DataSerializable {

        private String map = "";
        private @Nullable HazelcastInstance member;

        Ask() {}

        Ask(String map) {
            this.map = map;
        }

        @Override
        public void setHazelcastInstance(HazelcastInstance instance) {
            member = instance;
        }

        @Override
        public @Nullable String call() {
            return Throughline.of(Objects.requireNonNull(member))
                    .map(Throughline::config)
                    .filter(grid -> grid.whyLeftInMemory(map).isPresent())
                    .map(grid -> grid.missing(map))
                    .orElse(null);
        }

        @Override
        public void writeData(ObjectDataOutput out) throws IOException {
            out.writeString(map);
        }

        @Override
        public void readData(ObjectDataInput in) throws IOException {
            map = Objects.requireNonNull(in.readString());
        }
    }
}
