package com.example.shopping;

import com.hazelcast.map.EntryProcessor;
import java.util.Map;

/** The member has these classes, but their package is not allowed, although its name begins like the allowed one. */
public class Cart implements EntryProcessor<String, String, String> {

    public static Object lambda() {
        return (EntryProcessor<String, String, String>) entry -> entry.setValue("foreign");
    }

    public String process(Map.Entry<String, String> entry) {
        return entry.setValue("foreign");
    }

    public static class Reflective extends Cart {}
}
