package com.example.customers;

import com.hazelcast.map.EntryProcessor;
import java.util.Map;

/** Adds points to a customer on the member that owns the entry, and returns the result, or null if there is no such customer. */
record AddPoints(int points) implements EntryProcessor<Long, Customer, Customer> {

    @Override
    public Customer process(Map.Entry<Long, Customer> entry) {
        Customer before = entry.getValue();
        if (before == null) {
            return null;
        }
        Customer after = new Customer(before.name(), before.points() + points);
        entry.setValue(after);
        return after;
    }
}
