import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A cluster with counters, until its input ends. The arguments are its members' ports. Three members are CP members. */
public class OlderCluster {

    public static void main(String[] ports) throws Exception {
        List<CompletableFuture<HazelcastInstance>> members = Stream.of(ports)
                .map(port -> CompletableFuture.supplyAsync(() -> member(port, ports), task -> new Thread(task).start()))
                .toList();
        HazelcastInstance member = members.get(0).join();
        member.getCPSubsystem().getAtomicLong("next-order").set(41);
        member.getCPSubsystem().getAtomicLong("invoices@shop").set(-7);
        System.out.println("ready");
        System.in.read();
        Runtime.getRuntime().halt(0);
    }

    private static HazelcastInstance member(String port, String[] ports) {
        Config config = new Config()
                .setProperty("hazelcast.logging.type", "none")
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.socket.bind.any", "false");
        config.getCPSubsystemConfig().setCPMemberCount(ports.length == 3 ? 3 : 0);
        config.getNetworkConfig().setPort(Integer.parseInt(port)).setPortAutoIncrement(false);
        config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        config.getNetworkConfig()
                .getJoin()
                .getTcpIpConfig()
                .setEnabled(true)
                .setMembers(Stream.of(ports).map(each -> "127.0.0.1:" + each).toList());
        return Hazelcast.newHazelcastInstance(config);
    }
}
