package io.throughline.mapstore.row;

/** A column holds bytes that Throughline cannot have written. The message is a clause about the key's row. */
public final class DamagedValueException extends IllegalArgumentException {

    DamagedValueException(String fault) {
        super(fault);
    }
}
