package io.throughline.torture.model.combining;

import io.throughline.torture.model.Property;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * One key, and the puts of resilient clients on it. A put is known by its number.
 *
 * @param now the time, in steps that are longer than the margin with which a client judges a row's times
 * @param queue the deliveries that wait behind the run
 * @param unanswered the stored deliveries of the run, which have yet to take their turns
 * @param disturbed whether the one fault of a search has happened
 */
record AttemptState(
        int now,
        List<Put> puts,
        List<Integer> queue,
        List<Integer> unanswered,
        Row row,
        boolean disturbed,
        List<Property> broken) {

    static final AttemptState BEGIN =
            new AttemptState(0, List.of(), List.of(), List.of(), new Row(-1, List.of()), false, List.of());

    /** How a put reaches the key's owner. */
    enum Way {
        ATTEMPT,
        /** Another member passes the attempt on, and repeats it if the owner dies. */
        FORWARDED,
        PLAIN
    }

    enum Fact {
        /** Its caller has an answer. */
        ENDED,
        /** Gets, events and backups show its value, or will. */
        SHOWN,
        /** Another write has taken effect since it was sent. */
        OVERWRITTEN,
        /** A commit that skipped values has pushed its id out of the row, or has never recorded it. */
        FORGOTTEN_BY_A_RUN,
        /** It has been delivered again, as it can be without runs. A row that has forgotten it then takes it twice. */
        DELIVERED_TWICE
    }

    /** A put that is sent later has a later deadline, so its number stands for its deadline. */
    @SuppressWarnings("EnumOrdinal") // A set of bits keeps the states small.
    record Put(Way way, int sent, int facts) {

        boolean is(Fact fact) {
            return (facts & 1 << fact.ordinal()) != 0;
        }

        /** Facts that no longer matter are dropped, so that fewer states differ. */
        Put with(Fact fact) {
            Put next = new Put(way, sent, facts | 1 << fact.ordinal());
            if (next.is(Fact.ENDED)) {
                return next.without(Fact.OVERWRITTEN).without(Fact.FORGOTTEN_BY_A_RUN);
            }
            return next.is(Fact.SHOWN) ? next.without(Fact.OVERWRITTEN) : next;
        }

        private Put without(Fact fact) {
            return new Put(way, sent, facts & ~(1 << fact.ordinal()));
        }
    }

    record Taken(int put, int time) {}

    /** @param attempts the newest first */
    record Row(int notBefore, List<Taken> attempts) {

        /** The product remembers four. With two, three puts are enough to make a row forget. */
        static final int REMEMBERED = 2;

        boolean remembers(int put) {
            return attempts.stream().anyMatch(taken -> taken.put() == put);
        }

        Row recording(int put, int time) {
            List<Taken> next = new ArrayList<>(attempts);
            next.add(0, new Taken(put, time));
            return new Row(notBefore, List.copyOf(next.subList(0, Math.min(REMEMBERED, next.size()))));
        }

        Row sealing(int put) {
            return new Row(Math.max(notBefore, put), attempts);
        }

        boolean mayHaveForgotten(Put put) {
            return attempts.size() == REMEMBERED && attempts.get(REMEMBERED - 1).time() >= put.sent();
        }

        boolean hasWriteAfter(Put put) {
            return attempts.stream().anyMatch(taken -> taken.time() > put.sent());
        }
    }

    Put put(int number) {
        return puts.get(number);
    }

    AttemptState later() {
        return new AttemptState(now + 1, puts, queue, unanswered, row, disturbed, broken);
    }

    AttemptState send(Way way) {
        return new AttemptState(now, plus(puts, new Put(way, now, 0)), queue, unanswered, row, disturbed, broken)
                .enqueue(puts.size());
    }

    AttemptState enqueue(int put) {
        return withQueues(plus(queue, put), unanswered);
    }

    AttemptState withQueues(List<Integer> waiting, List<Integer> stored) {
        return new AttemptState(now, puts, List.copyOf(waiting), List.copyOf(stored), row, disturbed, broken);
    }

    AttemptState withRow(UnaryOperator<Row> change) {
        return new AttemptState(now, puts, queue, unanswered, change.apply(row), disturbed, broken);
    }

    AttemptState disturb() {
        return new AttemptState(now, puts, queue, unanswered, row, true, broken);
    }

    AttemptState note(int put, Fact fact) {
        List<Put> next = new ArrayList<>(puts);
        next.set(put, put(put).with(fact));
        return new AttemptState(now, List.copyOf(next), queue, unanswered, row, disturbed, broken);
    }

    AttemptState breaksIf(boolean condition, Property promise) {
        return condition ? new AttemptState(now, puts, queue, unanswered, row, disturbed, plus(broken, promise)) : this;
    }

    /** Lets a put take effect, which overwrites all others that have been sent. */
    AttemptState show(int put) {
        AttemptState next = note(put, Fact.SHOWN);
        for (int other = 0; other < puts.size(); other++) {
            next = other == put ? next : next.note(other, Fact.OVERWRITTEN);
        }
        return next;
    }

    AttemptState acknowledge(int put) {
        Put known = put(put);
        return breaksIf(!known.is(Fact.ENDED) && !known.is(Fact.SHOWN) && !known.is(Fact.OVERWRITTEN), Property.DURABLE)
                .note(put, Fact.ENDED);
    }

    private static <T> List<T> plus(List<T> list, T last) {
        List<T> longer = new ArrayList<>(list);
        longer.add(last);
        return List.copyOf(longer);
    }
}
