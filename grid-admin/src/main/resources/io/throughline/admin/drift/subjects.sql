-- Names what the maps' tables of one shard refer to, directly or not, as "catalog identity". It continues a WITH that defines "ours".
-- Objects that initdb has made have an oid below 16384.
, searched AS (
    -- The schemas in which a function may find a name that it does not qualify.
    SELECT oid FROM pg_namespace
    WHERE nspname = 'public' OR oid IN (SELECT relnamespace FROM ours) OR EXISTS (
        SELECT FROM pg_db_role_setting, unnest(setconfig) AS setting
        WHERE starts_with(setting, 'search_path=') AND quote_ident(nspname) = ANY (string_to_array(substr(setting, 13), ', ')))
), reached (catalog, id) AS (
    SELECT 'pg_class'::regclass::oid, oid FROM ours
    UNION
    SELECT next.* FROM reached,
        LATERAL (SELECT EXISTS (SELECT FROM pg_depend WHERE classid = catalog AND objid = id AND deptype = 'e')) AS object (of_extension),
        LATERAL (
            -- What the object needs. An extension stands for all of its objects.
            SELECT refclassid, refobjid FROM pg_depend
            WHERE classid = catalog AND objid = id AND deptype IN ('n', 'i', 'e') AND (deptype = 'e' OR NOT of_extension)
              AND (refobjid >= 16384 OR refclassid = 'pg_namespace'::regclass)
            UNION ALL
            -- Its parts. Of a user's table, only those count that objects.sql can make.
            SELECT classid, objid FROM pg_depend
            WHERE refclassid = catalog AND refobjid = id AND deptype IN ('a', 'i') AND NOT of_extension AND CASE classid
                WHEN 'pg_attrdef'::regclass THEN true
                WHEN 'pg_class'::regclass THEN EXISTS (SELECT FROM pg_class WHERE oid = objid AND relkind IN ('i', 'c'))
                WHEN 'pg_constraint'::regclass THEN id IN (SELECT oid FROM ours) OR EXISTS (SELECT FROM pg_constraint WHERE oid = objid AND contype <> 'f')
                ELSE id IN (SELECT oid FROM ours) AND classid IN ('pg_trigger'::regclass, 'pg_policy'::regclass, 'pg_rewrite'::regclass) END
            UNION ALL
            -- PostgreSQL does not record what a function's text uses, so this looks for the names of tables and of called functions.
            SELECT named.catalog, named.id
            FROM pg_proc AS caller,
                regexp_replace(prosrc, '--[^\n]*|/\*([^*]|\*+[^*/])*\*+/', ' ', 'g') AS body,
                regexp_matches(body, '(\m(?:from|into|update|join|table|using)\s+(?:only\s+)?|\mnextval\s*\(\s*'')?(?:("[^"]+"|\w+)\.)?("[^"]+"|\w+)(\s*\()?', 'gi') AS word,
                LATERAL (SELECT CASE WHEN word[2] ~ '^"' THEN btrim(word[2], '"') ELSE lower(word[2]) END::name,
                                CASE WHEN word[3] ~ '^"' THEN btrim(word[3], '"') ELSE lower(word[3]) END::name) AS given (schema, name),
                LATERAL (SELECT tableoid, oid, relnamespace FROM pg_class WHERE relname = name AND word[1] IS NOT NULL AND relkind NOT IN ('i', 'I')
                         UNION ALL
                         SELECT tableoid, oid, pronamespace FROM pg_proc WHERE proname = name AND word[4] IS NOT NULL) AS named (catalog, id, namespace)
                JOIN pg_namespace ON pg_namespace.oid = namespace
            WHERE reached.catalog = 'pg_proc'::regclass AND caller.oid = reached.id AND NOT of_extension AND named.id >= 16384
              AND coalesce(nspname = schema, namespace = caller.pronamespace OR namespace IN (TABLE searched)
                  OR strpos(caller.proconfig::text, nspname) > 0)
        ) AS next (catalog, id)
    -- Migrations keep the grid's own schema, and its triggers differ between shards that have and have not seen a move.
    WHERE (pg_identify_object(next.catalog, next.id, 0)).schema IS DISTINCT FROM 'throughline'
), memberships AS (
    -- Each server has its own administrators. Since PostgreSQL 16, they are members of the roles that they have created.
    SELECT roleid, member FROM pg_auth_members JOIN pg_roles ON pg_roles.oid = member
    WHERE NOT rolsuper GROUP BY 1, 2 HAVING NOT bool_or(admin_option AND rolcreaterole)
), of_grid AS (
    SELECT grantee, pg_get_userbyid(grantee) ~ '_users$' AS has_users FROM pg_class, aclexplode(relacl)
    WHERE relname = 'grid' AND relnamespace = to_regnamespace('throughline') AND grantee <> relowner
), entitled (id, is_user) AS (
    SELECT * FROM of_grid
    UNION
    SELECT grantee, false FROM ours, LATERAL (
        SELECT relacl UNION ALL SELECT attacl FROM pg_attribute WHERE attrelid = ours.oid AND NOT attisdropped
        UNION ALL SELECT nspacl FROM pg_namespace WHERE oid = relnamespace) AS lists (rights), aclexplode(rights)
    WHERE grantee <> relowner
    UNION
    SELECT unnest(polroles), false FROM ours JOIN pg_policy ON polrelid = ours.oid
    UNION
    SELECT member, is_user FROM entitled JOIN memberships ON roleid = id WHERE id >= 16384 AND id NOT IN (SELECT relowner FROM ours)
), groups (id) AS (
    -- Any group of a user can give it a right in the grid. Those of the members' role depend on the provider.
    SELECT id FROM entitled WHERE is_user
    UNION
    SELECT roleid FROM groups JOIN memberships ON member = id
    WHERE id >= 16384 AND id NOT IN (SELECT grantee FROM of_grid UNION ALL SELECT relowner FROM ours)
), members_groups (id) AS (
    SELECT grantee FROM of_grid
    UNION
    SELECT roleid FROM members_groups JOIN memberships ON member = id WHERE roleid >= 16384
), helping (id) AS (
    -- Such a group counts if it lets the members use a table, function or schema that a trigger or a constraint needs.
    SELECT pg_roles.oid FROM members_groups JOIN pg_roles ON pg_roles.oid = members_groups.id
    WHERE NOT rolsuper AND EXISTS (
        SELECT FROM reached, LATERAL (
            SELECT coalesce(relacl, acldefault('r', relowner)) FROM pg_class WHERE catalog = tableoid AND oid = reached.id
            UNION ALL SELECT attacl FROM pg_attribute WHERE catalog = 'pg_class'::regclass AND attrelid = reached.id AND NOT attisdropped
            UNION ALL SELECT proacl FROM pg_proc WHERE catalog = tableoid AND oid = reached.id
            UNION ALL SELECT nspacl FROM pg_namespace WHERE catalog = tableoid AND oid = reached.id) AS lists (rights), aclexplode(rights)
        WHERE grantee >= 16384 AND pg_has_role(pg_roles.oid, grantee, 'USAGE'))
)
SELECT catalog::regclass || ' ' || identity FROM reached, pg_identify_object(catalog, id, 0)
WHERE catalog::regclass NOT IN ('pg_attrdef', 'pg_constraint', 'pg_trigger', 'pg_policy', 'pg_rewrite')
  AND type NOT IN ('index', 'composite type') AND NOT (catalog = 'pg_class'::regclass AND id IN (SELECT oid FROM ours))
  AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = catalog AND objid = id AND objsubid = 0 AND deptype IN ('e', 'i') AND refobjid <> id)
UNION
SELECT 'pg_authid ' || rolname FROM pg_roles
WHERE oid NOT IN (SELECT relowner FROM ours) AND (oid IN (SELECT id FROM entitled UNION SELECT id FROM groups UNION SELECT id FROM helping) OR NOT rolsuper AND oid IN (
    SELECT proowner FROM reached JOIN pg_proc ON catalog = pg_proc.tableoid AND pg_proc.oid = id WHERE prosecdef))
UNION
SELECT 'pg_publication ' || pubname FROM pg_publication AS publication, ours
WHERE puballtables OR EXISTS (SELECT FROM pg_publication_rel WHERE prpubid = publication.oid AND prrelid = ours.oid)
   OR EXISTS (SELECT FROM pg_publication_namespace WHERE pnpubid = publication.oid AND pnnspid = relnamespace)
