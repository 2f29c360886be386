package io.throughline.member;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.localmembers.MemberProcess;
import io.throughline.localmembers.MemberProcessBuilder;
import io.throughline.localpostgres.earlier.EarlierRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A member of this version and one of 0.5.0 do not share a cluster. The one that comes second ends, and the first keeps serving. */
@ExtendWith(SharedGrid.Once.class)
@Tag("faults")
class OlderMemberTest {

    private final GridFolder folder = GridFolder.create(2);
    private final List<MemberProcess> members = new ArrayList<>();
    private final Map<String, String> written = new HashMap<>();
    private final SeparateGrid grid;

    OlderMemberTest(SharedGrid beside) {
        this.grid = SeparateGrid.create(beside, "older", folder, yaml -> yaml);
    }

    @AfterEach
    void remove_the_grid() {
        members.forEach(MemberProcess::kill);
        grid.close();
    }

    @Test
    void the_second_member_is_refused_with_the_procedure_whichever_version_is_first()
            throws IOException, InterruptedException {
        List<Path> release = EarlierRelease.VERSION_0_5_0.classPath();
        Files.writeString(folder.configDirectory().resolve("throughline.yaml"), "members: 1\n", APPEND);

        assertOnlyTheFirstServes(folder.member(1).classPath(release), folder.member(2));
        assertOnlyTheFirstServes(folder.member(2), folder.member(1).classPath(release));
    }

    private void assertOnlyTheFirstServes(MemberProcessBuilder first, MemberProcessBuilder second) {
        try (MemberProcess serving = start(first).awaitReady(PATIENCE)) {
            HazelcastInstance client = HazelcastClient.newHazelcastClient(SharedGrid.clientConfig(folder));
            try {
                IMap<String, String> kv = client.getMap("kv");
                writeMore(kv);

                MemberProcess refused = start(second);
                assertThat(refused.exitCode()).succeedsWithin(PATIENCE).isNotEqualTo(0);
                assertThat(refused.log()).content().contains("0.5.0 or earlier", "Stop everything, migrate, and start");

                serving.awaitReady(PATIENCE);
                writeMore(kv);
                kv.evictAll();
                assertThat(kv.getAll(written.keySet())).isEqualTo(written);
            } finally {
                client.shutdown();
            }
        }
    }

    private MemberProcess start(MemberProcessBuilder builder) {
        MemberProcess member = builder.start();
        members.add(member);
        return member;
    }

    private void writeMore(IMap<String, String> kv) {
        for (int i = 0; i < 100; i++) {
            String key = "key-" + written.size();
            kv.set(key, "of " + key);
            written.put(key, "of " + key);
        }
    }
}
