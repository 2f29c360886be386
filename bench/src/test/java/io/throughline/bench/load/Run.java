package io.throughline.bench.load;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.throughline.cli.GridMain;
import io.throughline.cli.local.LocalGrid;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/** What {@code ./grid load} came to. */
record Run(int exitCode, String out, String err) {

    private static final String LOAD_IS_OVER = "The load is over";

    static Run load(LocalGrid grid, String... options) {
        return load(grid, () -> {}, options);
    }

    /** @param beforeTheProof runs when the load is over and no row has been read yet */
    static Run load(LocalGrid grid, Runnable beforeTheProof, String... options) {
        return load(List.of("--dir", grid.directory().toString()), beforeTheProof, options);
    }

    /** @param folder the option that names the grid */
    static Run load(List<String> folder, Runnable beforeTheProof, String... options) {
        return grid(
                Stream.of(List.of("load"), folder, List.of(options))
                        .flatMap(List::stream)
                        .toList(),
                beforeTheProof);
    }

    static Run grid(List<String> arguments, Runnable beforeTheProof) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine command = GridMain.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err) {
                    @Override
                    public void println(String line) {
                        super.println(line);
                        if (line.startsWith(LOAD_IS_OVER)) {
                            beforeTheProof.run();
                        }
                    }
                });
        int exitCode = command.execute(arguments.toArray(String[]::new));
        return new Run(exitCode, out.toString(), err.toString());
    }

    /** Of a run with {@code --json}. */
    JsonNode json() {
        try {
            return new ObjectMapper().readTree(out);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("not JSON: " + out + err, e);
        }
    }
}
