import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.cp.lock.FencedLock;
import com.hazelcast.map.IMap;
import com.hazelcast.nio.serialization.genericrecord.GenericRecord;
import com.hazelcast.nio.serialization.genericrecord.GenericRecordBuilder;
import io.throughline.client.ResilientGrid;
import io.throughline.client.ResilientKeyedMap;
import io.throughline.client.ResilientMap;
import io.throughline.mapstore.CompositeKey;
import io.throughline.mapstore.hazelcast.locks.StoredSubsystem;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Writes entries with a release's own clients. The arguments are throughline.yaml, and the only member's address and process id. */
final class Writes {

    private static final Duration DECADES = Duration.ofDays(40 * 365);

    public static void main(String[] arguments) throws Exception {
        ClientConfig config = new ClientConfig().setClusterName("throughline");
        config.getNetworkConfig().addAddress(arguments[1]).getAutoDetectionConfig().setEnabled(false);
        HazelcastInstance client = HazelcastClient.newHazelcastClient(config);
        try (ResilientGrid grid = ResilientGrid.open(client, Path.of(arguments[0]))) {
            writePlainly(client);
            countAndLock(client);
            writeResiliently(grid, arguments[2]);
        } finally {
            client.shutdown();
        }
    }

    private static void writePlainly(HazelcastInstance client) {
        client.getMap("kv").set("deleted", "text");
        client.getMap("documents").set("deleted", new HazelcastJsonValue("{}"));
        client.getMap("blobs").set("deleted", new byte[] {1});
        List.of("kv", "documents", "blobs").forEach(map -> client.getMap(map).delete("deleted"));

        GenericRecord address = GenericRecordBuilder.compact("Address").setString("city", "London").build();
        GenericRecord ada = GenericRecordBuilder.compact("Person")
                .setString("name", "Ada")
                .setGenericRecord("address", address)
                .build();
        client.getMap("objects").set(17L, ada);
        client.getMap("objects").set(17, LocalDate.of(1815, 12, 10));
        client.getMap("objects").set(GenericRecordBuilder.compact("Seat").setInt32("row", 7).build(), "taken");

        client.getMap("orders-2025").set(1L, "delivered");
        client.getMap("orders-2026").set(1L, "open");
        client.getMap("orders-2026").set(2L, "cancelled");
        client.getMap("carts").set("anna", new ArrayList<>(List.of("tea", "milk")));
        client.getMap("devices").set(new UUID(1, 2), "printer");
        client.getMap("codes").set("permanent", "for ever");
        client.getMap("codes").set("lasting", "for decades", DECADES.toDays(), TimeUnit.DAYS);
        client.getMap("prices").set(1, "9.90");
        client.getMap("prices").set(2, "4.50");
        client.getMap("customers").set(1L, new HazelcastJsonValue("{\"name\": \"Ada\"}"));
        client.getMap("products").set("tea", GenericRecordBuilder.compact("Product").setInt32("stock", 12).build());
        client.getMap("deliveries").set(delivery("Z\u00fcrich, \"Nord\""), parcels(1));

        IMap<String, String> notes = client.getMap("notes");
        notes.set("permanent", "for ever");
        notes.set("lasting", "for decades", DECADES.toDays(), TimeUnit.DAYS);
        notes.set("idle", "while it is read", 0, TimeUnit.DAYS, DECADES.toDays(), TimeUnit.DAYS);
        notes.set("long".repeat(600), "has a long key");
        notes.set("evicted", "for a while");
        notes.evict("evicted");
    }

    /** The jar grid-locks gives an application this same subsystem, but it is not in the archive's folder lib. */
    private static void countAndLock(HazelcastInstance client) {
        try (StoredSubsystem subsystem = new StoredSubsystem(client)) {
            subsystem.getAtomicLong("invoices").addAndGet(41);
            subsystem.getAtomicLong("invoices@shop").set(-7);
            subsystem.getAtomicReference("opening").set(LocalDate.of(2026, 1, 31));
            FencedLock lock = subsystem.getLock("billing");
            for (int fence = 1; fence <= 3; fence++) {
                lock.lock();
                lock.unlock();
            }
        }
    }

    /** While the member is paused, the resilient maps write directly to the shards. */
    private static void writeResiliently(ResilientGrid grid, String member) throws Exception {
        ResilientMap<String> kv = grid.map("kv");
        ResilientMap<String> codes = grid.map("codes");
        ResilientMap<String> notes = grid.map("notes");
        ResilientMap<Object> objects = grid.map("objects");
        ResilientKeyedMap<Long, String> orders = grid.map("orders-2026", Long.class);
        ResilientKeyedMap<Long, HazelcastJsonValue> customers = grid.map("customers", Long.class);
        ResilientMap<HazelcastJsonValue> deliveries = grid.map("deliveries");
        deliveries.put(delivery("attempt"), parcels(2));
        deliveries.put(delivery("gone"), parcels(0));
        deliveries.putAllDirect(Map.of(delivery("bulk"), parcels(3)));
        for (int i = 0; i < 4; i++) {
            kv.put("attempt-" + i, "through the cache");
            kv.put("gone-" + i, "for a while");
        }
        kv.replace("attempt-1", "through the cache", "decided by the shard");
        kv.remove("gone-0");
        kv.putIfAbsent("attempt-4", "was absent");

        signal("-STOP", member);
        kv.put("attempt-2", "past the cache");
        kv.remove("gone-1");
        kv.put("attempt-5", "past the cache, and new");
        codes.put("direct", "past the cache", DECADES);
        notes.put("direct", "past the cache");
        objects.put("direct", 1.5);
        orders.remove(2L);
        customers.put(2L, new HazelcastJsonValue("{\"name\": \"Grace\", \"balance\": 7.5}"));
        deliveries.put(delivery("direct"), parcels(4));
        deliveries.remove(delivery("gone"));
        signal("-CONT", member);
        kv.put("attempt-3", "through the cache again");
    }

    private static String delivery(String depot) {
        return CompositeKey.of(17, depot, LocalDate.of(2026, 1, 31));
    }

    private static HazelcastJsonValue parcels(int count) {
        return new HazelcastJsonValue("{\"parcels\": " + count + "}");
    }

    private static void signal(String signal, String process) throws Exception {
        if (new ProcessBuilder("kill", signal, process).inheritIO().start().waitFor() != 0) {
            throw new IllegalStateException("kill " + signal + " " + process + " failed");
        }
    }
}
