package io.throughline.localmembers;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds the command line for another JVM that uses the same Java installation as this one. Stateless. */
public final class JavaCommand {

    private JavaCommand() {}

    /**
     * @param options of the JVM, such as {@code JvmFlags.member()}; what comes later wins
     * @param classPath empty for this JVM's own
     */
    public static List<String> of(List<String> options, List<String> classPath, Class<?> main, List<String> arguments) {
        return of(options, classPath, main.getName(), arguments);
    }

    /** Takes the name of a main class that the caller must not depend on. */
    public static List<String> of(List<String> options, List<String> classPath, String main, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options);
        command.add("-cp");
        command.add(
                classPath.isEmpty()
                        ? System.getProperty("java.class.path")
                        : String.join(File.pathSeparator, classPath));
        command.add(main);
        command.addAll(arguments);
        return command;
    }
}
