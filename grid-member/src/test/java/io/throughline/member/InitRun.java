package io.throughline.member;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * How one {@code grid-member init} in this JVM ended.
 *
 * @param output standard output
 * @param remarks standard error
 */
record InitRun(int status, String output, String remarks) {

    static InitRun of(Path folder, String... options) {
        List<String> arguments = new ArrayList<>(List.of("init", "--config", folder.toString()));
        arguments.addAll(List.of(options));
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ByteArrayOutputStream remarks = new ByteArrayOutputStream();
        PrintStream outBefore = System.out;
        PrintStream errBefore = System.err;
        System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
        System.setErr(new PrintStream(remarks, true, StandardCharsets.UTF_8));
        try {
            int status = MemberCommand.commandLine().execute(arguments.toArray(String[]::new));
            return new InitRun(
                    status, output.toString(StandardCharsets.UTF_8), remarks.toString(StandardCharsets.UTF_8));
        } finally {
            System.setOut(outBefore);
            System.setErr(errBefore);
        }
    }
}
