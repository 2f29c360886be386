package io.throughline.cli.terminal;

import java.io.Console;
import java.util.Optional;

/** Asks the person at the terminal. */
public final class Prompt {

    private final Console console;

    private Prompt(Console console) {
        this.console = console;
    }

    /** Empty unless both standard input and standard output are a terminal. */
    // From Java 22 on, only the console of java.base is null without a terminal (release notes of JDK 22).
    @SuppressWarnings("SystemConsoleNull")
    public static Optional<Prompt> onTerminal() {
        System.setProperty("jdk.console", "java.base");
        return Optional.ofNullable(System.console()).map(Prompt::new);
    }

    /** Any answer other than y or yes means no. */
    public boolean confirms(String question) {
        String answer = console.readLine("%s [y/N] ", question);
        return answer != null && answer.strip().matches("(?i)y(es)?");
    }

    /** Doesn't show what is typed. Returns an empty string if the input ends. */
    public String password(String question) {
        char[] answer = console.readPassword("%s: ", question);
        return answer == null ? "" : new String(answer);
    }
}
