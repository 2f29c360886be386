package io.throughline.localpostgres.handmade;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** Settings that an administrator may put on a role or a database. The tests of every language read them from the same file. */
public final class UnusualSettings {

    /** @param session how the value begins in a session of Throughline */
    private record Setting(String name, String preferred, String session) {}

    private static final List<Setting> ALL = read();

    private UnusualSettings() {}

    private static List<Setting> read() {
        try {
            return Files.readAllLines(Path.of("../clients/vectors/sessions.tsv")).stream()
                    .skip(1)
                    .map(line -> line.split("\t", -1))
                    .map(fields -> new Setting(fields[0], fields[1], fields[2]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns SQL that makes all settings that the server knows.
     *
     * @param target such as {@code ROLE throughline} or {@code DATABASE shop}
     */
    public static String on(String target) {
        return forEach("ALTER " + target + " SET %s = '%s'");
    }

    /** Returns SQL that undoes {@link #on}. */
    public static String off(String target) {
        return forEach("ALTER " + target + " RESET %s");
    }

    private static String forEach(String statement) {
        return ALL.stream()
                .map(setting -> "IF current_setting('" + setting.name() + "', true) IS NOT NULL THEN "
                        + statement.formatted(setting.name(), setting.preferred()) + "; END IF;")
                .collect(joining("\n", "DO $$ BEGIN ", " END $$"));
    }

    /** Checks a session that began after {@link #on}. */
    public static void assertSetUp(Connection session) throws SQLException {
        for (Setting setting : ALL) {
            try (Statement statement = session.createStatement();
                    ResultSet row = statement.executeQuery("SHOW " + setting.name())) {
                row.next();
                assertThat(row.getString(1)).as(setting.name()).startsWith(setting.session());
            }
        }
    }
}
