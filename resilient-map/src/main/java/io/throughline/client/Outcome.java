package io.throughline.client;

import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.ThroughlineException;
import io.throughline.mapstore.UnknownOutcomeException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What became of one key in {@link ResilientMap#putEach} or {@link ResilientMap#getEach}. One of both is null.
 *
 * @param answer what {@code put} or {@code get} returns
 * @param failure what it throws: {@link RefusedException}, or {@link UnknownOutcomeException} where it may be stored, now or later
 */
public record Outcome<T>(@Nullable T answer, @Nullable ThroughlineException failure) {

    /** The answer, or else the failure. */
    public T orThrow() {
        if (failure != null) {
            throw failure;
        }
        return Objects.requireNonNull(answer);
    }
}
