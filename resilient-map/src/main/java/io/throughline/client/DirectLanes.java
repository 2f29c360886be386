package io.throughline.client;

import io.throughline.mapstore.config.FallbackConfig;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A lane for each shard. That of a removed shard stays for latecomers, and has no threads while it is idle. Thread-safe. */
final class DirectLanes implements AutoCloseable {

    private final FallbackConfig config;
    private final Map<String, DirectLane> lanes = new ConcurrentHashMap<>();
    private boolean closed;

    DirectLanes(FallbackConfig config) {
        this.config = config;
    }

    DirectLane of(String shard) {
        DirectLane lane = lanes.get(shard);
        return lane == null ? add(shard) : lane;
    }

    private synchronized DirectLane add(String shard) {
        return lanes.computeIfAbsent(shard, name -> {
            DirectLane lane = new DirectLane(name, config, this);
            if (closed) {
                lane.close();
            }
            return lane;
        });
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        lanes.values().forEach(DirectLane::close);
    }
}
