import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.cp.IAtomicLong;
import com.hazelcast.cp.lock.FencedLock;
import io.throughline.mapstore.hazelcast.locks.StoredSubsystem;
import java.util.Scanner;

/** Makes one call for each line that test_locks.py sends, and prints {@code answer NUMBER}. Arguments: members, the objects' name. */
public final class LockingClient {

    public static void main(String[] arguments) {
        ClientConfig config = new ClientConfig().setClusterName("throughline");
        config.getNetworkConfig().addAddress(arguments[0].split(","));
        config.setProperty("hazelcast.logging.type", "none");
        HazelcastInstance hazelcast = HazelcastClient.newHazelcastClient(config);
        try (StoredSubsystem subsystem = new StoredSubsystem(hazelcast);
                Scanner calls = new Scanner(System.in)) {
            IAtomicLong counter = subsystem.getAtomicLong(arguments[1]);
            FencedLock lock = subsystem.getLock(arguments[1]);
            while (calls.hasNextLine()) {
                long answer = switch (calls.nextLine()) {
                    case "increment" -> counter.incrementAndGet();
                    case "lock" -> lock.lockAndGetFence();
                    case "try" -> lock.tryLockAndGetFence();
                    case "count" -> lock.getLockCount();
                    case "unlock" -> {
                        lock.unlock();
                        yield 0;
                    }
                    default -> throw new IllegalArgumentException("unknown call");
                };
                System.out.println("answer " + answer);
            }
        } finally {
            hazelcast.shutdown();
        }
    }
}
