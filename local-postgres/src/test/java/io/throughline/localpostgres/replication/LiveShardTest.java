package io.throughline.localpostgres.replication;

import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.localpostgres.LocalShardsConfig;
import io.throughline.localpostgres.Node;
import io.throughline.localpostgres.Role;
import io.throughline.localpostgres.account.Account;
import io.throughline.localpostgres.binaries.Binaries;
import io.throughline.localpostgres.binaries.BinaryCache;
import io.throughline.localpostgres.binaries.Platform;
import io.throughline.localpostgres.folder.GridFolder;
import io.throughline.localpostgres.folder.PasswordFiles;
import io.throughline.localpostgres.folder.ShardRecord;
import io.throughline.localpostgres.folder.StateFile;
import io.throughline.localpostgres.internal.PortClaims;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveShardTest {

    private static final String SHARD = "shard-1";

    @Test
    void a_snapshot_has_one_primary_also_during_a_promotion(@TempDir Path directory) throws Exception {
        Site site = siteWithoutServers(directory);
        LiveShard shard = new LiveShard(site, SHARD);
        CompletableFuture<?> promotions = CompletableFuture.runAsync(() -> {
            for (int turn = 1; turn <= 100; turn++) {
                String next = "node-" + (turn % 3 + 1);
                site.state()
                        .change(
                                SHARD,
                                old -> old.promoted(next, old.floor())
                                        .cloned(old.primary().name()));
            }
        });
        try {
            do {
                assertThat(shard.snapshot().nodes()).extracting(Node::role).containsOnlyOnce(Role.PRIMARY);
            } while (!promotions.isDone());
        } finally {
            resultOf(promotions);
        }
    }

    private static Site siteWithoutServers(Path directory) {
        LocalShardsConfig config = LocalShardsConfig.in(directory);
        GridFolder folder = new GridFolder(directory);
        Account account = Account.current();
        Platform platform = Platform.current();
        folder.open(account);
        Binaries binaries = new BinaryCache(config.binaryCache(), platform, account, config.progress()).open();
        StateFile state = StateFile.create(
                folder.state(), binaries.version(), List.of(ShardRecord.unmade(SHARD, List.of(1, 2, 3))));
        return new Site(
                config,
                folder,
                state,
                PasswordFiles.open(folder.secrets(), false),
                binaries,
                account,
                platform,
                new PortClaims());
    }
}
