package io.throughline.spring.cache;

/** A result would not come back from its row as it is. The message says why. */
final class NotCacheableException extends Exception {

    NotCacheableException(String reason) {
        super(reason, null, false, false);
    }
}
