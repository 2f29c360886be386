package io.throughline.mapstore.feature.nearcache;

import com.hazelcast.internal.nearcache.impl.invalidation.Invalidator;
import io.micrometer.core.instrument.Gauge;
import io.throughline.mapstore.config.Patch;
import io.throughline.mapstore.hazelcast.hook.ClientMessages;
import io.throughline.mapstore.store.Feature;
import io.throughline.mapstore.store.MemberCore;
import java.time.Duration;

/** Sends invalidations at once, and empties the Near Caches that would never forget an old answer by themselves. */
public final class NearCacheSupport implements Feature {

    private final MemberCore core;
    private final NearCacheWatch watch;

    public NearCacheSupport(MemberCore core) {
        this.core = core;
        this.watch = new NearCacheWatch(core.member().engine(), core.config().storedMaps());
    }

    @Override
    public void install() {
        core.patches().install(Patch.NEAR_CACHE_INVALIDATIONS, hooks -> {
            hooks.maps().wrapInvalidator(this::prompt);
            hooks.messages()
                    .add(
                            ClientMessages.Stage.LOCK_ANSWERS,
                            new LockAnswers(
                                    core.member().engine(), core.config().storedMaps()));
        });
    }

    private Invalidator prompt(Invalidator hazelcasts) {
        return new PromptInvalidator(
                core.member().engine(), core.config().storedMaps(), hazelcasts, watch::findClients);
    }

    @Override
    public void start() {
        Gauge.builder("throughline.near.caches.undeclared", watch, NearCacheWatch::undeclaredCount)
                .description("Near Caches of connected clients that have not declared the supported settings")
                .strongReference(true)
                .register(core.meters());
        core.member().repeat("watches Near Caches", watch::checkProgress, Duration.ofSeconds(1));
    }
}
