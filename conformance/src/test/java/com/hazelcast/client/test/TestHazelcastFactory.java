package com.hazelcast.client.test;

import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.test.TestHazelcastInstanceFactory;
import io.throughline.conformance.Cluster;

/**
 * Hazelcast's tests get their members and clients from a class of this name. This one comes before theirs on the class path, and hands
 * out the running instances of the {@link Cluster} under test. It ignores the settings that a test asks for.
 */
public class TestHazelcastFactory extends TestHazelcastInstanceFactory {

    private final Cluster cluster = Cluster.underTest();
    private int handedOut;

    @Override
    public HazelcastInstance newHazelcastInstance(Config ignored) {
        return cluster.member(handedOut++);
    }

    public HazelcastInstance newHazelcastClient() {
        return cluster.client();
    }

    public HazelcastInstance newHazelcastClient(ClientConfig ignored) {
        return cluster.client();
    }

    @Override
    public void shutdownAll() {
        // The next test needs the instances.
    }

    @Override
    public void terminateAll() {
        // The next test needs the instances.
    }
}
