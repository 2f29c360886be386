package io.throughline.cli.transfer;

/** Makes text from a file fit for a message: short, on one line, and without characters that control a terminal. */
public final class Excerpt {

    private static final int LONGEST = 200;

    private Excerpt() {}

    public static String of(String text) {
        String shown = text.length() > LONGEST ? text.substring(0, LONGEST) + "…" : text;
        return shown.replaceAll("[\\p{Cc}&&[^\t]]", "\uFFFD");
    }
}
