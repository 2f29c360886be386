package io.throughline.mapstore.hazelcast.locks;

import java.util.ArrayList;
import java.util.List;

/**
 * The stored form of an object: {@code 1 STATE WRITE…}, with spaces between the parts. The 1 is the format. Each write is {@code
 * caller:number:version}, the newest comes first, and only the last write of each caller is listed. Immutable.
 */
record ObjectEntry(String state, List<Write> writes) {

    /** How many callers an entry remembers. This is a part of the format. */
    static final int CALLERS = 32;

    /**
     * @param number differs for each write that the caller has tried
     * @param version counts the entry's writes
     */
    record Write(String caller, long number, long version) {}

    static ObjectEntry initial(String state) {
        return new ObjectEntry(state, List.of());
    }

    /** @throws IllegalArgumentException if the text has another form */
    static ObjectEntry parse(String text) {
        String[] parts = text.split(" ", -1);
        if (parts.length < 2 || !parts[0].equals("1")) {
            throw new IllegalArgumentException("it does not have format 1");
        }
        List<Write> writes = new ArrayList<>();
        for (int index = 2; index < parts.length; index++) {
            String[] fields = parts[index].split(":", -1);
            if (fields.length != 3) {
                throw new IllegalArgumentException("its list of writes is malformed");
            }
            writes.add(new Write(fields[0], Long.parseLong(fields[1]), Long.parseLong(fields[2])));
        }
        return new ObjectEntry(parts[1], writes);
    }

    String text() {
        StringBuilder text = new StringBuilder("1 ").append(state);
        writes.forEach(write -> text.append(" " + write.caller() + ":" + write.number() + ":" + write.version()));
        return text.toString();
    }

    long version() {
        return writes.isEmpty() ? 0 : writes.get(0).version();
    }

    ObjectEntry next(String newState, String caller, long number) {
        List<Write> kept = new ArrayList<>();
        kept.add(new Write(caller, number, version() + 1));
        for (Write write : writes) {
            if (kept.size() < CALLERS && !write.caller().equals(caller)) {
                kept.add(write);
            }
        }
        return new ObjectEntry(newState, kept);
    }

    /** Returns a write with the number 0 if the entry lists none of the caller. */
    Write lastWriteOf(String caller) {
        return writes.stream()
                .filter(write -> write.caller().equals(caller))
                .findFirst()
                .orElse(new Write(caller, 0, 0));
    }

    /** Tells whether the caller who wrote a version may have dropped out of the list. */
    boolean mayHaveForgotten(long version) {
        return writes.size() >= CALLERS && writes.get(writes.size() - 1).version() > version;
    }
}
