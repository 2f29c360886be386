package com.example.customers;

/** Hazelcast serializes a record in its Compact format, without any configuration. */
public record Customer(String name, int points) {}
