package io.throughline.mapstore.internal;

import io.throughline.mapstore.config.Credentials;
import org.jspecify.annotations.Nullable;

/**
 * The role that prepares the servers of a shard. It needs CREATEROLE and CREATEDB, and need not be a superuser.
 *
 * @param database where it logs in first; if null or missing on the server, {@code postgres} and then the grid's database are tried
 * @param passwordOption the option with which the user gives the password, or null if the command has none
 */
public record Administrator(
        Credentials credentials,
        @Nullable String database,
        @Nullable String passwordOption) {

    public Administrator(Credentials credentials, @Nullable String database) {
        this(credentials, database, null);
    }

    public Administrator withPasswordOption(String option) {
        return new Administrator(credentials, database, option);
    }
}
