package io.throughline.admin.users;

import io.throughline.admin.setup.PreparationStep;
import io.throughline.admin.setup.ServerChange;
import io.throughline.admin.setup.ServerPreparation;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.MigrationConfig;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.UserGroup;
import io.throughline.mapstore.schema.GroupGrants;
import io.throughline.mapstore.schema.SqlFiles;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.postgresql.util.PasswordUtil;

/** The roles that a secure grid has beside its users, which are all named after the members' role. */
public record UserRoles(GridConfig config) {

    /** PostgreSQL cuts a longer name without an error. */
    static final int LONGEST_NAME = 63;

    /** What the groups add to the name of the members' role, between commas. */
    static final String SUFFIXES =
            Stream.of(UserGroup.values()).map(group -> group.role("")).collect(Collectors.joining(","));

    /** @throws StartRefusedException if PostgreSQL would cut the name of a group */
    public UserRoles {
        for (UserGroup group : UserGroup.values()) {
            String name = group.role(config.database().credentials().user());
            if (name.getBytes(StandardCharsets.UTF_8).length > LONGEST_NAME) {
                throw new StartRefusedException("database.user in " + config.file()
                        + " is too long for a secure grid, because PostgreSQL would cut the name of the group " + name
                        + " to " + LONGEST_NAME + " bytes. Give the members' role a shorter name.");
            }
        }
    }

    String member() {
        return config.database().credentials().user();
    }

    String of(UserGroup group) {
        return group.role(member());
    }

    public List<String> groups() {
        return Stream.of(UserGroup.values()).map(this::of).toList();
    }

    public String administrator() {
        return member() + "_admin";
    }

    /** Returns the comment's first line, by which the roles that Throughline has made are known. Stored roles have it, so it must not change. */
    String mark() {
        return "Made by Throughline for the grid of " + member();
    }

    /** Returns the role that owns the grid's tables, or that will. */
    String owner(Connection connection) throws SQLException {
        return Queries.column(
                        connection, "SELECT pg_get_userbyid(nspowner) FROM pg_namespace WHERE nspname = 'throughline'")
                .stream()
                .findFirst()
                .orElseGet(this::configuredOwner);
    }

    private String configuredOwner() {
        MigrationConfig migration = config.migration();
        return migration == null ? member() + "_owner" : migration.credentials().user();
    }

    private Map<String, String> values() {
        return new TreeMap<>(Map.of(
                "database",
                config.database().name(),
                "member",
                member(),
                "mark",
                mark(),
                "users",
                of(UserGroup.USERS),
                "admins",
                of(UserGroup.ADMINS),
                "groups",
                SUFFIXES));
    }

    /** Returns the statements that the groups still need on one shard. */
    List<String> missing(Connection connection) throws SQLException {
        return Stream.concat(
                        PreparationStep.GROUPS.missing(connection, values()).stream()
                                .map(ServerChange::statement),
                        GroupGrants.missing(connection, config).stream())
                .toList();
    }

    /** Returns the grant, if it is missing, with which {@code throughline.wal_senders} sees the standbys. */
    List<ServerChange> missingStatistics(Connection connection) throws SQLException {
        String owner = owner(connection);
        return config.durability() == Durability.STANDBYS
                        && Queries.holds(connection, "SELECT to_regrole(quote_ident(?)) IS NOT NULL", owner)
                ? PreparationStep.STATISTICS.missing(connection, Map.of("member", owner))
                : List.of();
    }

    /** Returns the missing grants with which members end users' stalled sessions, except that of {@link #missingStatistics}. */
    List<ServerChange> missingForStalledClients(Connection connection) throws SQLException {
        List<String> statistics = missingStatistics(connection).stream()
                .map(ServerChange::statement)
                .toList();
        return PreparationStep.STALLED_CLIENTS.missing(connection, Map.of("owner", owner(connection))).stream()
                .filter(grant -> !statistics.contains(grant.statement()))
                .toList();
    }

    static String verifier(Secret password) {
        try {
            return PasswordUtil.encodeScramSha256(password.value().toCharArray());
        } catch (IllegalArgumentException prohibited) {
            // Its message would quote a part of the password.
            throw new StartRefusedException(
                    "The password has a character that SCRAM forbids. Choose another password.");
        }
    }

    /** Continues {@link ServerPreparation#script}. */
    public String script(Secret password) {
        Map<String, String> values = values();
        values.put("admin", administrator());
        values.put("admin_password", verifier(password));
        StringBuilder script = new StringBuilder("\n");
        values.forEach((name, value) -> script.append(setting(name, value)));
        script.append(PreparationStep.GROUPS.script()).append(PreparationStep.FIRST_USER.script());
        if (config.durability() == Durability.STANDBYS) {
            script.append(
                            "\n-- Users see the standbys through a function of the owner, which so needs the members' right.\n")
                    .append(setting("member", configuredOwner()))
                    .append(PreparationStep.STATISTICS.script());
        }
        script.append(setting("owner", configuredOwner())).append(PreparationStep.STALLED_CLIENTS.script());
        return script.toString();
    }

    /** The script knows the maps' tables by the rights of the members' role, so that role must still have them. */
    public String removalScript() {
        return SqlFiles.script(
                "users/remove.sql",
                Map.of("mark", ServerPreparation.literal(mark()), "member", ServerPreparation.literal(member())));
    }

    private static String setting(String name, String value) {
        return "SET throughline." + name + " = " + ServerPreparation.literal(value) + ";\n";
    }
}
