package io.throughline.admin.users;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.UserGroup;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Finds every way by which a role still has a privilege or a group on one shard, and the statements that end those ways. */
record LeftoverRights(Connection connection, UserRoles roles, String user) {

    /** The role may have been dropped, and then nothing is found. */
    private static final String GIVEN = """
            WITH given (role, users) AS (VALUES (to_regrole(?)::oid, to_regrole(quote_ident(?))::oid)),
            """;

    /**
     * Ends the memberships that lead to a source. A user must stay in the group of users, so what comes through that group is taken from
     * the group. Since PostgreSQL 16, each grantor's membership is a row of its own.
     */
    private static final String MEMBERSHIPS = """
            SELECT format('REVOKE %s FROM %s', roleid::regrole, member::regrole)
                || CASE WHEN current_setting('server_version_num')::int >= 160000 THEN ' GRANTED BY ' || grantor::regrole ELSE '' END
            FROM given, pg_auth_members, sources
            WHERE (member = role OR member = users AND pg_has_role(role, users, 'USAGE')) AND (source <> users OR ends_login)
              AND (roleid <> users OR source = users)
              AND pg_has_role(member, roleid, 'USAGE') AND pg_has_role(roleid, source, 'USAGE') AND source NOT IN (member, role)
            """;

    private static final String OF_GROUP = GIVEN + """
            sources (source, ends_login) AS (SELECT oid, true FROM pg_roles WHERE rolname IN (?, ?))
            """ + MEMBERSHIPS + "GROUP BY 1 ORDER BY 1";

    /** Only the role that has made a grant can revoke it, and the owner and superusers act as the owner. */
    private static final String OF_PRIVILEGE = GIVEN + """
            asked (relation, name, privilege) AS (VALUES (?::oid, ?, ?)),
            entries AS (
                SELECT grantor, grantee, relowner FROM asked JOIN pg_class ON oid = relation, LATERAL (
                    SELECT coalesce(relacl, acldefault('r', relowner))
                    UNION ALL SELECT attacl FROM pg_attribute WHERE attrelid = relation AND NOT attisdropped) AS lists (acl), aclexplode(acl)
                WHERE privilege_type = privilege),
            sources (source, ends_login) AS (
                SELECT grantee, false FROM entries WHERE grantee <> 0
                UNION
                SELECT oid, false FROM asked, pg_roles
                WHERE rolname = CASE privilege WHEN 'SELECT' THEN 'pg_read_all_data' WHEN 'TRUNCATE' THEN NULL ELSE 'pg_write_all_data' END)
            SELECT format(CASE grantor WHEN relowner THEN '%2$s' ELSE 'SET ROLE %1$s; %2$s; RESET ROLE' END, grantor::regrole,
                format('REVOKE %s ON %s FROM %s', privilege, name, coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC')))
            FROM given, asked, entries WHERE grantee IN (0, role) OR grantee = users AND pg_has_role(role, users, 'USAGE')
            UNION
            SELECT format('ALTER ROLE %I NOSUPERUSER', rolname) FROM given JOIN pg_roles ON oid = role WHERE rolsuper
            UNION
            """ + MEMBERSHIPS + "ORDER BY 1";

    private static final String HOLDS = """
            SELECT CASE WHEN privilege IN ('DELETE', 'TRUNCATE') THEN has_table_privilege(role, relation, privilege)
                ELSE has_any_column_privilege(role, relation, privilege) END IS TRUE
            FROM (VALUES (to_regrole(?)::oid, ?::oid, ?)) AS given (role, relation, privilege)""";

    /** A privilege on a single column counts too. */
    boolean holds(TableRights table, String privilege) throws SQLException {
        return Queries.holds(
                connection, HOLDS, role(), Long.toString(table.table().oid()), privilege);
    }

    List<String> toEnd(TableRights table, String privilege) throws SQLException {
        return Queries.column(
                connection,
                OF_PRIVILEGE,
                role(),
                roles.of(UserGroup.USERS),
                Long.toString(table.table().oid()),
                table.table().name(),
                privilege);
    }

    /**
     * Returns nothing if the role lacks the group.
     *
     * @param also a further group that gives the same right
     */
    List<String> toEnd(UserGroup group, UserGroup also) throws SQLException {
        return Queries.column(connection, OF_GROUP, role(), roles.of(UserGroup.USERS), roles.of(group), roles.of(also));
    }

    private String role() {
        return TableShape.quoted(user);
    }
}
