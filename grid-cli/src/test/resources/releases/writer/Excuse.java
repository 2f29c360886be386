import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Pauses a member until another one has excused it, which leaves a backup claim. The arguments are an address and that process id. */
final class Excuse {

    public static void main(String[] arguments) throws Exception {
        ClientConfig config = new ClientConfig().setClusterName("throughline");
        config.getNetworkConfig().addAddress(arguments[0]).getAutoDetectionConfig().setEnabled(false);
        HazelcastInstance client = HazelcastClient.newHazelcastClient(config);
        try {
            IMap<String, String> kv = client.getMap("kv");
            List<String> keys = IntStream.range(0, 30).mapToObj(i -> "excuse-" + i).toList();
            keys.forEach(key -> kv.set(key, "with all backups"));

            new ProcessBuilder("kill", "-STOP", arguments[1]).inheritIO().start().waitFor();
            CompletableFuture<?>[] puts = keys.stream()
                    .map(key -> kv.setAsync(key, "without one backup").toCompletableFuture())
                    .toArray(CompletableFuture<?>[]::new);
            CompletableFuture.anyOf(puts).join();
            new ProcessBuilder("kill", "-CONT", arguments[1]).inheritIO().start().waitFor();

            CompletableFuture.allOf(puts).join();
            keys.forEach(kv::delete);
        } finally {
            client.shutdown();
        }
    }
}
