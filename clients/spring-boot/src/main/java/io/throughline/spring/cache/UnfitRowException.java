package io.throughline.spring.cache;

import java.io.IOException;

/** A row can be read, but another version of its class has written it. The message says how they differ. */
final class UnfitRowException extends IOException {

    UnfitRowException(String difference) {
        super(difference + ", so another version of the class has written it");
    }
}
