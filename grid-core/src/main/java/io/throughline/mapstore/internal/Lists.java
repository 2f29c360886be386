package io.throughline.mapstore.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Loops for the code that runs once for each batch. Most batches are short, and setting up a stream then costs several times the work
 * that it does. Stateless.
 */
public final class Lists {

    private Lists() {}

    /** Asks once about each item, in their order. */
    public static <T> List<T> filter(List<T> items, Predicate<? super T> kept) {
        List<T> result = new ArrayList<>(items.size());
        for (int index = 0; index < items.size(); index++) {
            T item = items.get(index);
            if (kept.test(item)) {
                result.add(item);
            }
        }
        return result;
    }

    public static <T, R> List<R> map(List<T> items, Function<? super T, ? extends R> function) {
        List<R> result = new ArrayList<>(items.size());
        for (int index = 0; index < items.size(); index++) {
            result.add(function.apply(items.get(index)));
        }
        return result;
    }

    public static <T> int count(List<T> items, Predicate<? super T> counted) {
        int count = 0;
        for (int index = 0; index < items.size(); index++) {
            count += counted.test(items.get(index)) ? 1 : 0;
        }
        return count;
    }
}
