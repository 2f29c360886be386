package io.throughline.cli.terminal;

/** Messages of others, which end in a full stop or don't, where another sentence follows. */
public final class Sentence {

    private Sentence() {}

    /** With an end of its own, or a full stop. A semicolon ends SQL, which must run as it is printed. */
    public static String of(String text) {
        String stripped = text.strip();
        return stripped.matches("(?s).*[.!?…;]") ? stripped : stripped + ".";
    }
}
