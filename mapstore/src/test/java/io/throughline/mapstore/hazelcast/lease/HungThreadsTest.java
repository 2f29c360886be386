package io.throughline.mapstore.hazelcast.lease;

import static io.throughline.localpostgres.patience.Patience.await;

import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.spi.impl.PartitionSpecificRunnable;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
@Tag("slow")
class HungThreadsTest {

    private record Blocking(CompletableFuture<Boolean> until) implements PartitionSpecificRunnable {

        @Override
        public int getPartitionId() {
            return 0;
        }

        @Override
        public void run() {
            until.join();
        }
    }

    @Test
    void a_thread_that_hangs_in_the_first_second_of_the_watch_is_found(GridDatabase database) {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1, yaml -> yaml)) {
            Node node = ((HazelcastInstanceProxy) grid.member(0)).getOriginal().node;
            HungThreads threads = new HungThreads();
            try {
                threads.watch(node, ended::isDone);
                node.getNodeEngine().getOperationService().execute(new Blocking(ended));

                await().until(() -> threads.hang().isPresent());
            } finally {
                ended.complete(true);
            }
        }
    }
}
