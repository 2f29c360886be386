package io.throughline.mapstore.feature.refresh;

import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.store.BackgroundLoads;
import io.throughline.mapstore.store.Feature;
import io.throughline.mapstore.store.MapFeature;
import io.throughline.mapstore.store.MapWiring;
import org.jspecify.annotations.Nullable;

/** Gives each map with {@code refresh-ahead} its {@link RefreshAhead}. Thread-safe. */
public record Refreshing(MemberInternals member) implements Feature {

    @Override
    public @Nullable MapFeature forMap(MapWiring map) {
        double share = map.table().config().refreshAhead();
        return share == 0 ? null : new RefreshAhead(member, map.table().map(), share, new BackgroundLoads(map)::read);
    }
}
