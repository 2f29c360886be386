package io.throughline.admin;

import io.throughline.admin.users.ListedUser;
import io.throughline.admin.users.UserChanges;
import io.throughline.admin.users.UserRight;
import io.throughline.admin.users.UserRoles;
import io.throughline.admin.users.UserTransaction;
import io.throughline.admin.users.UsersCheck;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.internal.Administrator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Changes the users of a secure grid on all of its shards (docs/operations/security.md). Every change can be repeated after a failure, which
 * is a {@link io.throughline.mapstore.StartRefusedException} with a message for the operator. Thread-safe.
 */
public final class GridUsers {

    private final GridConfig config;
    private final Function<ShardConfig, Administrator> logins;
    private final boolean dryRun;

    /** @param administrators gives PostgreSQL's administrator of each shard, who need not be a superuser */
    public GridUsers(GridConfig config, Function<ShardConfig, Administrator> administrators) {
        this(config, administrators, false);
    }

    private GridUsers(GridConfig config, Function<ShardConfig, Administrator> logins, boolean dryRun) {
        this.config = config;
        this.logins = logins;
        this.dryRun = dryRun;
    }

    /** Returns an instance that only plans. It needs no administrator, because the members' role can read the catalog. */
    public static GridUsers dryRun(GridConfig config) {
        return new GridUsers(
                config, shard -> new Administrator(config.database().credentials(), null), true);
    }

    /** Returns the users in the order of their names, with the rights that members find. */
    public static List<ListedUser> list(GridConfig config) {
        return UsersCheck.list(config);
    }

    /** Returns SQL that drops the groups and users that Throughline has made, once the schema throughline is gone. */
    public static String removalScript(GridConfig config) {
        return new UserRoles(config).removalScript();
    }

    /** Returns the name of the grid's first administrator. */
    public static String administrator(GridConfig config) {
        return new UserRoles(config).administrator();
    }

    /** Says in sentences what {@link #setUp} does. It asks no server. */
    public static List<String> describeSetUp(GridConfig config) {
        UserRoles roles = new UserRoles(config);
        String create = "Create the groups " + String.join(", ", roles.groups()) + " and the administrator "
                + roles.administrator() + ", if they are missing.";
        return List.of(
                create,
                "Grant pg_read_all_stats and pg_signal_backend to the owner of the tables, whose functions show users"
                        + " any standbys and end the sessions of stalled resilient clients.");
    }

    /** Continues {@link ShardServers#script} with the groups and the first administrator. It has the password's verifier only. */
    public static String script(GridConfig config, Secret administratorPassword) {
        return new UserRoles(config).script(administratorPassword);
    }

    /**
     * Creates the groups and their grants. The database and the members' role must exist, and the migration may come later.
     *
     * @param administratorPassword null leaves out the first administrator
     */
    public UserChanges setUp(@Nullable Secret administratorPassword) {
        return change(transaction -> setUp(transaction, administratorPassword));
    }

    /**
     * As {@link #setUp}, and takes the columns that maps omit from the users that Throughline has made. Members and resilient clients up to
     * release 0.6.0 refuse the writes of such a user.
     */
    public UserChanges repair(@Nullable Secret administratorPassword) {
        return change(transaction -> {
            setUp(transaction, administratorPassword);
            transaction.narrowGrants();
        });
    }

    private void setUp(UserTransaction transaction, @Nullable Secret administratorPassword) {
        transaction.createGroups();
        transaction.allowEndingStalledClients();
        if (administratorPassword != null) {
            transaction.add(
                    administrator(config), administratorPassword, false, List.of(UserRight.of(Right.ADMINISTER)));
        }
    }

    /**
     * Creates a user or adds to its rights, and creates the groups if they are missing. {@link Right#WRITE} includes deleting keys.
     *
     * @param password null keeps the password of a role that exists
     */
    public UserChanges add(String name, @Nullable Secret password, List<UserRight> rights) {
        return add(name, password, false, rights);
    }

    /** @param resetPassword whether a role that Throughline did not make gets the password too */
    public UserChanges add(String name, @Nullable Secret password, boolean resetPassword, List<UserRight> rights) {
        return change(transaction -> {
            transaction.createGroups();
            transaction.add(name, password, resetPassword, rights);
        });
    }

    /** Takes rights away, together with those that rest on them and those that came only with them. */
    public UserChanges revoke(String name, List<UserRight> rights) {
        return change(transaction -> transaction.revoke(name, rights));
    }

    /** Takes a user out of the groups. Its role is dropped only if Throughline has made it and nothing else uses it. */
    public UserChanges remove(String name) {
        return change(transaction -> transaction.remove(name));
    }

    private UserChanges change(Consumer<UserTransaction> change) {
        try (UserTransaction transaction = new UserTransaction(config, dryRun)) {
            transaction.begin(logins);
            change.accept(transaction);
            return transaction.commit();
        }
    }
}
