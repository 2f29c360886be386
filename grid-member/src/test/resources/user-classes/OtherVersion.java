package com.hazelcast.map.other;

/** A class that only the Hazelcast in a user's fat jar has. */
public class OtherVersion {}
