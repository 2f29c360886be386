package io.throughline.mapstore.feature.nearcache;

import com.hazelcast.internal.nearcache.impl.invalidation.Invalidator;
import io.throughline.mapstore.config.Patch;
import io.throughline.mapstore.store.Feature;
import io.throughline.mapstore.store.MemberCore;

/** Sends invalidations at once, and reports Near Caches with unknown settings. */
public record NearCacheSupport(MemberCore core) implements Feature {

    @Override
    public void install() {
        core.patches()
                .install(Patch.NEAR_CACHE_INVALIDATIONS, hooks -> hooks.maps().wrapInvalidator(this::prompt));
    }

    private Invalidator prompt(Invalidator hazelcasts) {
        return new PromptInvalidator(core.member().engine(), core.config().storedMaps(), hazelcasts);
    }

    @Override
    public void start() {
        // A plain map promises of a Near Cache what Hazelcast does.
        NearCacheWatch.start(
                core.member(),
                name -> core.config().map(name).filter(map -> !map.isPlain()).isPresent(),
                core.meters());
    }
}
