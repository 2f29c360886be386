package io.throughline.admin.setup;

/**
 * One statement that a server still needs.
 *
 * @param statement may hold a password if the change is permitted, so it is shown only for a change that is not
 * @param sentence says what the statement does; empty if the sentence of the change before it covers it
 * @param permitted whether the administrator has the right to run it
 * @param required whether nothing else is worth doing without it
 */
public record ServerChange(String statement, String sentence, boolean permitted, boolean required) {

    boolean changesSetting() {
        return statement.startsWith("ALTER SYSTEM");
    }

    boolean concernsStandbys() {
        return permitted
                && statement.matches("(?s).*(primary_\\w+ =|synchronous_standby_names =|replication_slot\\().*");
    }

    /** PostgreSQL logs the new value of each setting that a reload changes. */
    boolean logsPassword() {
        return statement.startsWith("ALTER SYSTEM SET primary_conninfo");
    }

    /** The statement without a password's verifier, for a person who is to run it. */
    String shown() {
        return statement.replaceFirst(" PASSWORD .*", " PASSWORD '…'");
    }
}
