package com.example.shop;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import com.hazelcast.query.Predicates;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Reads, changes and searches the table {@code customers} with Hazelcast's own client. Its optional argument is a member's address. */
public final class Shop {

    private Shop() {}

    public static void main(String[] arguments) {
        Logger.getLogger("").setLevel(Level.WARNING);
        ClientConfig config = new ClientConfig().setClusterName("throughline");
        config.getNetworkConfig().addAddress(arguments.length > 0 ? arguments[0] : "127.0.0.1:5701");
        config.getConnectionStrategyConfig().getConnectionRetryConfig().setClusterConnectTimeoutMillis(30_000);
        HazelcastInstance hazelcast = HazelcastClient.newHazelcastClient(config);
        try {
            run(hazelcast.getMap("customers"));
        } finally {
            hazelcast.shutdown();
        }
    }

    private static void run(IMap<Long, HazelcastJsonValue> customers) {
        System.out.println("get:     " + customers.get(17L));

        // The other columns keep their values. PostgreSQL rounds the limit to the column's two decimal places.
        customers.set(17L, new HazelcastJsonValue("{\"city\": \"Lisbon\", \"credit_limit\": 2500.499}"));
        System.out.println("changed: " + customers.get(17L));

        // The table has a constraint against negative limits.
        try {
            customers.set(17L, new HazelcastJsonValue("{\"credit_limit\": -1}"));
        } catch (HazelcastException failure) {
            if (!String.valueOf(failure.getMessage()).contains("DATABASE_REFUSED")) {
                throw failure;
            }
            System.out.println("refused: " + failure.getMessage());
        }

        // PostgreSQL finds the row with the index of the column email.
        for (HazelcastJsonValue found : customers.values(Predicates.equal("email", "customer4711@example.com"))) {
            System.out.println("found:   " + found);
        }
    }
}
