package shop.grid;

import com.hazelcast.core.HazelcastInstance;
import io.throughline.client.ResilientGrid;
import io.throughline.spring.ThroughlineProperties;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.boot.CommandLineRunner;
import org.springframework.stereotype.Component;
import shop.Shop;

/** Writes an entry through each kind of map, and reads what this application and those before it have written. */
@Component
record Visits(HazelcastInstance hazelcast, ResilientGrid resilient, ThroughlineProperties properties)
        implements CommandLineRunner {

    @Override
    public void run(String... arguments) {
        String mode = properties.mode().name();
        Map<String, String> visits = hazelcast.getMap("visits");
        visits.put(mode, "plain");
        resilient.map("words").put(mode, "resilient");
        Shop.fact("grid " + new TreeMap<>(visits) + " "
                + resilient.map("words").get(mode).value());
    }
}
