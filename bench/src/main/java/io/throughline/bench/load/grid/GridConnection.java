package io.throughline.bench.load.grid;

import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.bench.load.format.KeyForm;
import io.throughline.bench.load.format.TextObject;
import io.throughline.bench.load.format.ValueForm;
import io.throughline.bench.load.generator.Target;
import io.throughline.bench.load.ledger.KeyNames;
import io.throughline.cli.client.GridClients;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.client.ResilientGrid;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.row.KeyType;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The clients of a grid under load. Thread-safe. */
public final class GridConnection implements AutoCloseable {

    private final HazelcastInstance writer;
    private final HazelcastInstance reader;
    private final @Nullable ResilientGrid resilient;
    private final MeterRegistry meters = new SimpleMeterRegistry();

    /** @param settings those of a resilient client, or null for stock clients */
    private GridConnection(HazelcastInstance writer, HazelcastInstance reader, @Nullable Path settings) {
        this.writer = writer;
        this.reader = reader;
        this.resilient = settings == null ? null : ResilientGrid.open(writer, settings, meters);
    }

    /**
     * @param stockSettings whether the clients keep Hazelcast's defaults. A shorter heartbeat would hide how long most users' clients
     *     wait for a frozen member
     * @throws CommandFailed if no member answers
     */
    public static GridConnection open(GridUnderLoad grid, boolean stockSettings) {
        HazelcastInstance writer = client(grid, stockSettings, false);
        if (grid.client() == LoadingClient.RESILIENT) {
            // The first client has shown that a member answers. It would shut down for good if all members were away
            // for seconds.
            writer.shutdown();
            return resilient(grid, client(grid, stockSettings, true));
        }
        try {
            return new GridConnection(writer, client(grid, stockSettings, false), null);
        } catch (RuntimeException failed) {
            writer.shutdown();
            throw failed;
        }
    }

    private static GridConnection resilient(GridUnderLoad grid, HazelcastInstance writer) {
        try {
            return new GridConnection(writer, writer, grid.config().file());
        } catch (RuntimeException failed) {
            writer.shutdown();
            throw failed;
        }
    }

    private static HazelcastInstance client(GridUnderLoad grid, boolean stockSettings, boolean outlastsMembers) {
        ClientConfig config =
                stockSettings ? GridClients.stockConfig(grid.addresses()) : GridClients.config(grid.addresses());
        config.setClusterName(grid.cluster());
        if (outlastsMembers) {
            config.getConnectionStrategyConfig()
                    .getConnectionRetryConfig()
                    .setClusterConnectTimeoutMillis(-1)
                    .setMaxBackoffMillis(2_000);
        }
        config.getSerializationConfig().getCompactSerializationConfig().addSerializer(new TextObject.Serializer());
        // Every operation is to have an answer before the load stops waiting for it.
        config.setProperty("hazelcast.client.invocation.timeout.seconds", "30");
        return grid.access().connect(config, grid.advice());
    }

    public Target target(GridMapConfig map) {
        KeyForm keys = KeyForm.of(map.keyFormat());
        ValueForm values = ValueForm.of(map.valueFormat());
        if (values == ValueForm.ANY) {
            TextObject.introduceTo(reader);
        }
        return resilient == null
                ? new MapTarget(writer, reader, map.name(), keys, values)
                : new ResilientTarget(resilient.map(map.name(), keyType(map.keyFormat())), keys, values);
    }

    @SuppressWarnings("unchecked") // the map checks the class of each key
    private static Class<Object> keyType(KeyFormat format) {
        return format == KeyFormat.ANY
                ? Object.class
                : (Class<Object>) KeyType.of(format).javaType();
    }

    /** Returns how many calls of a resilient client have waited for their member in vain so far. */
    public long timeouts() {
        return (long) meters.counter("throughline.client.timeouts").count();
    }

    /** Of each key. */
    public short[] partitions(KeyNames names, KeyForm keys) {
        short[] partitions = new short[names.count()];
        for (int key = 0; key < partitions.length; key++) {
            partitions[key] = (short) writer.getPartitionService()
                    .getPartition(keys.key(names.name(key)))
                    .getPartitionId();
        }
        return partitions;
    }

    /** What has no answer yet fails then. */
    @Override
    public void close() {
        if (resilient != null) {
            resilient.close();
        }
        writer.shutdown();
        reader.shutdown();
    }
}
