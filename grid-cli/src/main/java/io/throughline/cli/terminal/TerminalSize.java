package io.throughline.cli.terminal;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How much a terminal shows. */
public record TerminalSize(int columns, int lines) {

    /** Where nobody says. */
    public static final TerminalSize USUAL = new TerminalSize(80, 24);

    private static final Pattern SIZE = Pattern.compile("([1-9]\\d*) ([1-9]\\d*)\\s*");

    /** Asked anew each time, as windows change. */
    public static TerminalSize now() {
        Matcher size = SIZE.matcher(Stty.run("size").orElse(""));
        return size.matches()
                ? new TerminalSize(Integer.parseInt(size.group(2)), Integer.parseInt(size.group(1)))
                : USUAL;
    }
}
