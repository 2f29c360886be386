package com.example.shop;

import com.hazelcast.config.MapConfig;
import com.hazelcast.core.HazelcastInstance;

/** Reads a member's settings from an application's package, because Throughline's own classes also see what it has added. */
public final class Settings {

    private Settings() {}

    public static MapConfig copyOf(HazelcastInstance member, String map) {
        return new MapConfig(member.getConfig().findMapConfig(map));
    }
}
