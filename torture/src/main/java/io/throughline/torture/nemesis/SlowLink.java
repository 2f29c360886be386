package io.throughline.torture.nemesis;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.localmembers.MemberNetwork;
import io.throughline.torture.grid.TortureGrid;
import io.throughline.torture.grid.TortureUser;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Slows the network between the members down, and sets a value whose two backups then hold up the owner's beats for about 4 s. */
final class SlowLink implements FaultInjector {

    private static final long BITS_PER_SECOND = 50_000_000;
    private static final int VALUE_BYTES = 12_000_000;
    private static final int PATIENCE_SECONDS = 15;

    private record Struck(HazelcastInstance client, CompletableFuture<?> done) {}

    private final TortureGrid grid;
    private final MemberNetwork network;
    private @Nullable Struck struck;

    SlowLink(TortureGrid grid, MemberNetwork network) {
        this.grid = grid;
        this.network = network;
    }

    @Override
    public String begin(int target) {
        HazelcastInstance client = HazelcastClient.newHazelcastClient(
                grid.login(TortureUser.RESILIENT).applyTo(grid.local().clientConfig()));
        struck = new Struck(client, CompletableFuture.completedFuture(null));
        var large = client.<String, byte[]>getMap("large");
        network.limitTo(BITS_PER_SECOND);
        String key = "key-" + target;
        struck = new Struck(
                client,
                large.setAsync(key, new byte[VALUE_BYTES])
                        .thenCompose(stored -> large.deleteAsync(key))
                        .toCompletableFuture());
        return "the links between all members";
    }

    /** Another fault may fail the call or hold it up, which says nothing about this one. */
    @Override
    public void heal() {
        network.limitTo(0);
        Struck now = struck;
        if (now != null) {
            struck = null;
            now.done()
                    .orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
                    .handle((answer, failure) -> true)
                    .join();
            now.client().shutdown();
        }
    }
}
