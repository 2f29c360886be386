package io.throughline.torture.model.combining;

/**
 * A call on the key. A put writes its name, and a processor appends its name, so each value shows where it has come from.
 *
 * @param repeated whether this is its second delivery
 */
record Call(String name, Kind kind, boolean repeated) {

    static final String ABSENT = "";

    enum Kind {
        SET,
        PUT,
        PROCESSOR,
        GET,
        INVALID_SET,
        /** It stands for all calls that do not combine. */
        DELETE
    }

    boolean reads() {
        return kind == Kind.PUT || kind == Kind.PROCESSOR || kind == Kind.GET;
    }

    boolean writes() {
        return kind != Kind.GET && kind != Kind.INVALID_SET;
    }

    boolean isProcessor() {
        return kind == Kind.PROCESSOR;
    }

    String output(String input) {
        return switch (kind) {
            case SET, PUT -> name;
            case PROCESSOR -> input + name;
            case GET, INVALID_SET -> input;
            case DELETE -> ABSENT;
        };
    }

    @Override
    public String toString() {
        return kind + " " + name;
    }
}
