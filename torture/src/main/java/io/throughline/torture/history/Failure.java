package io.throughline.torture.history;

import java.util.List;

/**
 * A resilient client's call that failed, although it was valid.
 *
 * @param operations those of its keys that failed
 */
public record Failure(List<Operation> operations, String error) {}
