package io.throughline.bench.compare.loader;

import io.throughline.bench.compare.peers.MainThread;
import io.throughline.mapstore.json.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * A load generator. It reads its setup as a line of JSON, then on each line a step, or one of the words below, and answers
 * each with a line of JSON. It ends with its standard input.
 */
public final class LoaderMain {

    /** Puts and gets what is to be in memory. */
    public static final String REMEMBER = "remember";

    /** Fills a map with {@code keep-for}. The next line has the calls per second of {@link Workload#ZIPF}. */
    public static final String FILL = "fill";

    /** The last order. */
    public static final String PROVE = "prove";

    private LoaderMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        MainThread.endsItsJvm();
        PrintStream answers = System.out;
        // Nothing but answers goes there.
        System.setOut(System.err);
        BufferedReader orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (Loader loader = new Loader(Json.MAPPER.readValue(orders.readLine(), LoaderSetup.class))) {
            answers.println("{}");
            for (String line = orders.readLine(); line != null; line = orders.readLine()) {
                Object answer = switch (line) {
                    case REMEMBER -> loader.remember();
                    case FILL -> loader.fill(Json.MAPPER.readValue(orders.readLine(), Double.class));
                    case PROVE -> loader.prove();
                    default -> loader.run(Json.MAPPER.readValue(line, StepOrder.class));
                };
                answers.println(Json.MAPPER.writeValueAsString(answer));
            }
        }
        // Hazelcast leaves threads behind for a while.
        System.exit(0);
    }
}
