package io.throughline.member.init;

import io.throughline.mapstore.GridConfigException;
import io.throughline.member.config.HazelcastYaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** What the command line of {@code up} or {@code init} says about undeclared maps. */
public enum MapChoice {
    UNCHANGED,
    ANY_MAP,
    DROP_IN;

    public static final String NOT_BOTH =
            "Choose either --drop-in or --any-map. Both store every map. With --drop-in an entry that is"
                    + " evicted or expires is gone, and with --any-map it only leaves memory.";

    public static MapChoice of(boolean anyMap, boolean dropIn) {
        return dropIn ? DROP_IN : anyMap ? ANY_MAP : UNCHANGED;
    }

    /**
     * Returns the text of a throughline.yaml with this choice.
     *
     * @param template whether the text is still as this project wrote it for a new grid
     * @param hazelcastYaml the grid's, which need not exist
     * @throws GridConfigException if the text cannot be changed, or the change would delete rows
     */
    public String setIn(String yaml, boolean template, Path hazelcastYaml) {
        return switch (this) {
            case UNCHANGED -> yaml;
            case ANY_MAP -> AnyMap.setIn(yaml);
            case DROP_IN -> DropIn.isSetIn(yaml) ? yaml : dropIn(yaml, template, hazelcastYaml);
        };
    }

    private static String dropIn(String yaml, boolean template, Path hazelcastYaml) {
        List<String> entries = Files.exists(hazelcastYaml)
                ? DropIn.timesThatWouldEndRows(template ? "" : yaml, HazelcastYaml.parse(hazelcastYaml))
                : List.of();
        if (!entries.isEmpty()) {
            throw new GridConfigException("--drop-in was not applied, because it would delete rows. " + hazelcastYaml
                    + " has a time-to-live-seconds or max-idle-seconds for " + String.join(", ", entries)
                    + ". Today those times only remove an entry from memory, and with --drop-in they would delete its row."
                    + " Remove these entries or their times, and run this command again. Afterwards, add the times that"
                    + " are meant to delete rows.");
        }
        return template ? DropIn.setInTemplate(yaml) : DropIn.setIn(yaml);
    }
}
