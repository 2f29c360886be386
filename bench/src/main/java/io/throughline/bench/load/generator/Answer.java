package io.throughline.bench.load.generator;

import org.jspecify.annotations.Nullable;

/**
 * What a put or a get returned.
 *
 * @param value what a get found; null for a put, and if there is no entry
 * @param direct whether the client went to the shard itself
 */
public record Answer(@Nullable String value, boolean direct) {}
