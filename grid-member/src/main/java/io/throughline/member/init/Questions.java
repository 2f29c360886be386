package io.throughline.member.init;

import io.throughline.member.process.ExitCode;
import io.throughline.member.process.MemberStartException;
import java.io.Console;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Prompts on the terminal for a value that no option gave. Without a terminal it fails and names the option. Stateless. */
public final class Questions {

    private Questions() {}

    /**
     * @param option would have answered it
     * @param reader throws IllegalArgumentException with what is wrong about an answer, which is then asked for again
     * @throws MemberStartException if there is no terminal
     */
    public static <T> T ask(String option, String question, Function<String, T> reader) {
        Console console = terminal(option);
        while (true) {
            String answer = answered(option, console.readLine("%s: ", question));
            try {
                return reader.apply(answer.strip());
            } catch (IllegalArgumentException e) {
                console.printf("%s%n", e.getMessage());
            }
        }
    }

    /** As {@link #ask}, without showing what is typed. */
    public static String password(String option, String question) {
        char[] answer = terminal(option).readPassword("%s: ", question);
        return answered(option, answer == null ? null : new String(answer));
    }

    // From Java 22 on there is a console without a terminal, too, unless it is java.base's (release notes of JDK 22).
    @SuppressWarnings("SystemConsoleNull")
    private static Console terminal(String option) {
        System.setProperty("jdk.console", "java.base");
        Console console = System.console();
        if (console == null) {
            throw new MemberStartException(
                    ExitCode.USAGE,
                    option + " is missing, and there is no terminal to ask on (grid-member init --help)");
        }
        return console;
    }

    private static String answered(String option, @Nullable String answer) {
        if (answer == null) {
            throw new MemberStartException(ExitCode.USAGE, option + " is missing, and nobody answered");
        }
        return answer;
    }
}
