package com.example.customers;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import java.util.Objects;

/** Keeps customers in a Hazelcast map. It works with any Hazelcast cluster, and knows nothing of Throughline. */
public final class Customers {

    private static final String USAGE = "usage: add ID NAME | show ID | reward ID POINTS";

    private Customers() {}

    public static void main(String[] arguments) {
        if (!String.join(" ", arguments).matches("add \\d+ \\S+|show \\d+|reward \\d+ \\d+")) {
            System.err.println(USAGE);
            System.exit(2);
        }
        HazelcastInstance hazelcast = HazelcastClient.newHazelcastClient();
        try {
            Customer customer = run(hazelcast.getMap("customers"), arguments);
            System.out.println(Objects.toString(customer, "no such customer"));
        } finally {
            hazelcast.shutdown();
        }
    }

    private static Customer run(IMap<Long, Customer> customers, String[] arguments) {
        long id = Long.parseLong(arguments[1]);
        return switch (arguments[0]) {
            case "add" -> {
                Customer customer = new Customer(arguments[2], 0);
                customers.set(id, customer);
                yield customer;
            }
            case "reward" -> customers.executeOnKey(id, new AddPoints(Integer.parseInt(arguments[2])));
            default -> customers.get(id);
        };
    }
}
