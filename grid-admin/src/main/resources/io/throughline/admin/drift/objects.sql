-- Describes one shard as rows of ShardObject. It continues a WITH that defines "ours", and its parameter has the subjects of all shards.
-- Definitions use PostgreSQL's pretty form, in which a condition keeps its text when it is parsed again. Statements use the exact form.
-- Columns that PostgreSQL 15 lacks are read through to_jsonb.
, wanted AS (
    SELECT unnest(?::text[]) AS subject
), subjects AS MATERIALIZED (
    SELECT catalog, id, type, identity
    FROM (SELECT classid, objid FROM pg_depend
          WHERE objid >= 16384 AND classid IN (SELECT split_part(subject, ' ', 1)::regclass FROM wanted)
          UNION SELECT tableoid, oid FROM pg_namespace) AS candidates (catalog, id), pg_identify_object(catalog, id, 0)
    WHERE catalog::regclass || ' ' || identity IN (TABLE wanted)
), roles AS (
    SELECT *, quote_ident(rolname) AS role, 'the role ' || quote_ident(rolname) AS label FROM pg_roles WHERE 'pg_authid ' || rolname IN (TABLE wanted)
), tables AS MATERIALIZED (
    -- A user's table only has to exist, because it may well be another kind of table on each shard.
    SELECT pg_class.*, oid::regclass::text AS name, 'the table ' || oid::regclass AS label, 'ALTER TABLE ' || oid::regclass AS altered, is_ours,
        CASE WHEN is_ours THEN 'SAME' ELSE 'PART' END AS weight, CASE WHEN is_ours THEN 'TUNING' ELSE 'PART' END AS tuning
    FROM (SELECT oid, true FROM ours UNION SELECT id, false FROM subjects WHERE catalog = 'pg_class'::regclass AND type <> 'sequence')
        AS listed (id, is_ours) JOIN pg_class ON oid = id
), columns AS MATERIALIZED (
    SELECT pg_attribute.*, label, altered, weight, tuning, is_ours, name AS table_name, typstorage,
        format('the column %I of %s', attname, name) AS phrase, format('%s ALTER %I', altered, attname) AS column_altered,
        format_type(atttypid, atttypmod) || CASE WHEN attcollation <> typcollation THEN ' COLLATE ' || attcollation::regcollation ELSE '' END AS type,
        pg_get_expr(adbin, adrelid) AS expression, pg_get_expr(adbin, adrelid, true) AS pretty
    FROM tables JOIN pg_attribute ON attrelid = tables.oid JOIN pg_type ON pg_type.oid = atttypid
        LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
    WHERE attnum > 0 AND NOT attisdropped
), functions AS MATERIALIZED (
    SELECT pg_proc.*, identity, 'the function ' || identity AS label, CASE WHEN prokind <> 'a' THEN rtrim(pg_get_functiondef(oid), E'\n') END AS source
    FROM subjects JOIN pg_proc ON catalog = pg_proc.tableoid AND oid = id
), schemas AS (
    SELECT *, oid IN (SELECT relnamespace FROM ours) AS is_ours, quote_ident(nspname) AS name, 'the schema ' || quote_ident(nspname) AS label
    FROM pg_namespace WHERE oid IN (SELECT relnamespace FROM ours UNION SELECT id FROM subjects WHERE catalog = 'pg_namespace'::regclass)
), owned (label, class, name, owner, rights, is_ours, runs_as_owner) AS (
    SELECT label, 'TABLE', name, relowner, coalesce(relacl, acldefault('r', relowner)), is_ours, false FROM tables
    UNION ALL
    SELECT label, 'SCHEMA', name, nspowner, coalesce(nspacl, acldefault('n', nspowner)), is_ours, false FROM schemas
    UNION ALL
    SELECT label, 'ROUTINE', identity, proowner, coalesce(proacl, acldefault('f', proowner)), false, prosecdef FROM functions
    UNION ALL
    SELECT 'the sequence ' || identity, 'SEQUENCE', identity, relowner, coalesce(relacl, acldefault('s', relowner)), false, false
    FROM subjects JOIN pg_class ON oid = id WHERE type = 'sequence'
), known_roles AS (
    SELECT oid FROM roles UNION SELECT relowner FROM ours UNION SELECT 0
), publications AS (
    SELECT *, quote_ident(pubname) AS name, 'the publication ' || quote_ident(pubname) AS label
    FROM pg_publication WHERE 'pg_publication ' || pubname IN (TABLE wanted)
), objects (kind, parent, name, weight, definition, make, change, remove, place) AS (
    -- Rights to create roles or databases, and limits other than 0, do not change what a role can do with the tables.
    SELECT 'ROLE', '', label, 'NEEDED', attributes || CASE rolconnlimit WHEN 0 THEN ' CONNECTION LIMIT 0' ELSE '' END,
        format('CREATE ROLE %s %s CONNECTION LIMIT %s', role, attributes, rolconnlimit)
            || coalesce(E';\nCOMMENT ON ROLE ' || role || ' IS ' || quote_literal(shobj_description(oid, 'pg_authid')), ''),
        format('ALTER ROLE %s %s CONNECTION LIMIT %s', role, attributes, rolconnlimit), NULL::text, 0::bigint
    FROM roles, concat_ws(' ', CASE WHEN rolcanlogin THEN 'LOGIN' ELSE 'NOLOGIN' END, CASE WHEN rolinherit THEN 'INHERIT' ELSE 'NOINHERIT' END,
        'VALID UNTIL ' || quote_literal(coalesce(rolvaliduntil, 'infinity'))) AS attributes
    WHERE NOT starts_with(rolname, 'pg_')
    UNION ALL
    -- These stand apart, because only a superuser may name them in ALTER ROLE.
    SELECT 'ROLE_POWER', label, format('the attribute %s of %s', attribute, label), 'SAME', '',
        format('ALTER ROLE %s %s', role, attribute), NULL, format('ALTER ROLE %s NO%s', role, attribute), 0
    FROM roles, LATERAL (VALUES ('SUPERUSER', rolsuper), ('BYPASSRLS', rolbypassrls)) AS attributes (attribute, given) WHERE given
    UNION ALL
    -- The preparation of each server decides about synchronous_commit. PostgreSQL stores a list of names with its quotes.
    SELECT 'ROLE_SETTING', label, format('the setting %s of %s%s', name, label, CASE WHEN setdatabase <> 0 THEN ' in this database' END),
        CASE WHEN name ~ '\.' OR lower(name) IN ('search_path', 'role', 'row_security', 'session_replication_role', 'timezone', 'datestyle',
            'intervalstyle', 'default_transaction_read_only', 'default_transaction_isolation') THEN 'SAME' ELSE 'PART' END,
        value, made, made, format('%s RESET %I', altered, name), 0
    FROM roles JOIN pg_db_role_setting ON setrole = roles.oid LEFT JOIN pg_database ON pg_database.oid = setdatabase, unnest(setconfig) AS setting,
        split_part(setting, '=', 1) AS name, substr(setting, length(name) + 2) AS value,
        concat('ALTER ROLE ', role, ' IN DATABASE ' || quote_ident(datname)) AS altered,
        format('%s SET %I = %s', altered, name, CASE WHEN name ~ '^(search_path|temp_tablespaces|.*_preload_libraries)$'
            THEN regexp_replace(value, '^("")?$', '''''') ELSE quote_literal(value) END) AS made
    WHERE (setdatabase = 0 OR datname = current_database()) AND name <> 'synchronous_commit'
    UNION ALL
    SELECT 'ROLE_SETTING', label, format('the right of %s to connect', label), 'NEEDED', '',
        format('GRANT CONNECT ON DATABASE %I TO %s', current_database(), role), NULL, NULL, 0
    FROM roles WHERE rolcanlogin AND has_database_privilege(oid, current_database(), 'CONNECT')
    UNION ALL
    -- subjects.sql says why administrators are left out. Providers differ in the role through which members see the standbys.
    SELECT 'MEMBERSHIP', 'the role ' || roleid::regrole, format('the membership of %s in %s', role, roleid::regrole), 'SAME',
        concat_ws(', ', CASE WHEN bool_or(inherits) THEN 'inherited' ELSE 'not inherited' END,
            CASE WHEN bool_or(admin_option) THEN 'ADMIN' END, CASE WHEN NOT bool_or(sets) THEN 'no SET' END),
        format('GRANT %s TO %s%s', roleid::regrole, role, ' WITH ' || nullif(concat_ws(', ', CASE WHEN bool_or(admin_option) THEN 'ADMIN OPTION' END,
            'INHERIT ' || nullif(bool_or(inherits), rolinherit), CASE WHEN NOT bool_or(sets) THEN 'SET false' END), '')), NULL,
        string_agg(format('REVOKE %s FROM %s%s', roleid::regrole, role,
            CASE WHEN later ->> 'set_option' IS NOT NULL THEN ' GRANTED BY ' || grantor::regrole END), E';\n'), 0
    FROM roles JOIN pg_auth_members AS membership ON member = roles.oid, to_jsonb(membership) AS later,
        LATERAL (SELECT coalesce((later ->> 'inherit_option')::boolean, rolinherit), coalesce((later ->> 'set_option')::boolean, true)) AS options (inherits, sets)
    WHERE NOT rolsuper AND roleid::regrole NOT IN ('pg_monitor', 'pg_read_all_stats')
      AND (roleid IN (SELECT oid FROM roles) OR roleid::regrole IN ('pg_read_all_data', 'pg_write_all_data'))
    GROUP BY roleid, role, rolinherit HAVING NOT bool_or(admin_option AND rolcreaterole)
    UNION ALL
    SELECT 'SCHEMA', '', label, 'NEEDED', '', CASE WHEN NOT is_ours THEN 'CREATE SCHEMA ' || name END, NULL, NULL, 0 FROM schemas
    UNION ALL
    SELECT 'EXTENSION', '', 'the extension ' || identity, 'NEEDED', 'in ' || extnamespace::regnamespace,
        format('CREATE EXTENSION %s SCHEMA %s', identity, extnamespace::regnamespace), NULL, NULL, id::bigint
    FROM subjects JOIN pg_extension ON catalog = pg_extension.tableoid AND oid = id
    UNION ALL
    SELECT 'TYPE', '', 'the type ' || identity, 'NEEDED', coalesce(body, ''),
        CASE typtype WHEN 'd' THEN 'CREATE DOMAIN ' ELSE 'CREATE TYPE ' END || identity || ' AS ' || body, NULL, NULL, id::bigint
    FROM subjects JOIN pg_type ON catalog = pg_type.tableoid AND oid = id, LATERAL (SELECT CASE typtype
        WHEN 'd' THEN concat(format_type(typbasetype, typtypmod), ' COLLATE ' || nullif(nullif(typcollation, 0), 100)::regcollation,
            ' DEFAULT ' || pg_get_expr(typdefaultbin, 0), CASE WHEN typnotnull THEN ' NOT NULL' END)
        WHEN 'e' THEN (SELECT format('ENUM (%s)', string_agg(quote_literal(enumlabel), ', ' ORDER BY enumsortorder)) FROM pg_enum WHERE enumtypid = id)
        WHEN 'c' THEN (SELECT format('(%s)', string_agg(format('%I %s', attname, format_type(atttypid, atttypmod)), ', ' ORDER BY attnum))
            FROM pg_attribute WHERE attrelid = typrelid AND NOT attisdropped) END) AS made (body)
    UNION ALL
    SELECT 'SEQUENCE', '', 'the sequence ' || identity, 'NEEDED', '',
        format('CREATE SEQUENCE %s AS %s INCREMENT %s MINVALUE %s MAXVALUE %s START %s%s', identity, seqtypid::regtype, seqincrement, seqmin, seqmax,
            seqstart, CASE WHEN seqcycle THEN ' CYCLE' END), NULL, NULL, id::bigint
    FROM subjects JOIN pg_sequence ON seqrelid = id WHERE type = 'sequence'
    UNION ALL
    SELECT CASE WHEN EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_proc'::regclass AND objid = functions.oid AND refclassid = 'pg_class'::regclass)
            THEN 'FUNCTION_ON_COLUMNS' ELSE 'FUNCTION' END, '', label, 'NEEDED', source, source, source, NULL, oid::bigint
    FROM functions
    UNION ALL
    -- Everybody may call a new function.
    SELECT 'GRANT', label, 'the protection of ' || label, 'PART', '', format('REVOKE ALL ON ROUTINE %s FROM PUBLIC', identity), NULL, NULL, 0
    FROM functions WHERE NOT has_function_privilege('public', oid, 'EXECUTE')
    UNION ALL
    SELECT 'TABLE', '', label, 'NEEDED', '',
        CASE WHEN NOT is_ours AND relkind = 'r' AND NOT (relrowsecurity OR relhasrules)
            AND NOT EXISTS (SELECT FROM pg_inherits WHERE tables.oid IN (inhrelid, inhparent))
            AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = tables.oid AND NOT tgisinternal)
            AND NOT EXISTS (SELECT FROM pg_constraint WHERE conrelid = tables.oid AND contype = 'f')
        THEN format('CREATE %sTABLE %s ()', CASE relpersistence WHEN 'u' THEN 'UNLOGGED ' END, name) END, NULL, NULL, oid::bigint
    FROM tables
    UNION ALL
    -- No statement drops a column or changes its type, because values would be lost. Existing rows need the default at once.
    SELECT 'COLUMN', label, phrase, weight, type || format(generated, pretty),
        format('%s ADD %I %s%s', altered, attname, type,
            CASE WHEN generated = '' THEN ' DEFAULT (' || expression || ')' ELSE format(generated, expression) END), NULL, NULL, attnum
    FROM columns, concat(CASE attgenerated WHEN 's' THEN ' GENERATED ALWAYS AS (%s) STORED' WHEN 'v' THEN ' GENERATED ALWAYS AS (%s) VIRTUAL' END,
        CASE attidentity WHEN 'a' THEN ' GENERATED ALWAYS AS IDENTITY' WHEN 'd' THEN ' GENERATED BY DEFAULT AS IDENTITY' END) AS generated
    UNION ALL
    SELECT 'TABLE_SETTING', label, 'the default of ' || phrase, weight, pretty,
        column_altered || ' SET DEFAULT ' || expression, NULL, column_altered || ' DROP DEFAULT', attnum
    FROM columns WHERE is_ours AND expression IS NOT NULL AND attgenerated = ''
    UNION ALL
    -- PostgreSQL 18 also has these in pg_constraint, where they can be NOT VALID.
    SELECT 'TABLE_SETTING', label, 'NOT NULL on ' || phrase, weight, '',
        CASE WHEN EXISTS (SELECT FROM pg_constraint WHERE conrelid = attrelid AND contype = 'n' AND conkey[1] = attnum AND NOT convalidated)
            THEN format('%s ADD NOT NULL %I NOT VALID', altered, attname) ELSE column_altered || ' SET NOT NULL' END,
        NULL, column_altered || ' DROP NOT NULL', attnum
    FROM columns WHERE attnotnull
    UNION ALL
    -- A constraint checks new rows whether or not it has been validated.
    SELECT CASE contype WHEN 'f' THEN 'FOREIGN_KEY' ELSE 'CONSTRAINT' END, label, format('the constraint %I of %s', conname, name), weight,
        regexp_replace(pg_get_constraintdef(pg_constraint.oid, true), ' NOT VALID$', '') || CASE WHEN disabled THEN ', with disabled triggers' ELSE '' END,
        CASE WHEN NOT disabled THEN format('%s ADD CONSTRAINT %I %s', altered, conname, pg_get_constraintdef(pg_constraint.oid)) END, NULL,
        format('%s DROP CONSTRAINT %I', altered, conname), 0
    FROM (SELECT oid, 0, label, name, altered, weight FROM tables
          UNION ALL SELECT 0, id, 'the type ' || identity, identity, 'ALTER DOMAIN ' || identity, 'SAME' FROM subjects WHERE catalog = 'pg_type'::regclass
         ) AS constrained (relation, domain, label, name, altered, weight) JOIN pg_constraint ON conrelid = relation AND contypid = domain,
        LATERAL (SELECT EXISTS (SELECT FROM pg_trigger WHERE tgconstraint = pg_constraint.oid AND tgenabled <> 'O')) AS state (disabled)
    -- The constraint of sql/expiry/wait_for_members.sql names the members that each shard knew, and a later migration removes it.
    WHERE contype NOT IN ('n', 't') AND conname <> 'writer_needs_restarted_members'
    UNION ALL
    -- A unique index whose concurrent build has failed can still reject rows. Other invalid indexes only occupy their names.
    SELECT 'INDEX', label, 'the index ' || indexrelid::regclass,
        CASE WHEN indisunique AND indisready THEN weight WHEN indisvalid AND is_ours THEN 'NEEDED' ELSE 'PART' END,
        concat(CASE WHEN NOT indisvalid THEN 'invalid ' END, CASE WHEN indisunique THEN 'UNIQUE ' END,
            regexp_replace(substring(pg_get_indexdef(indexrelid, 0, true) FROM ' (USING .*)'), ' WITH \([^)]*\)', '')),
        CASE WHEN indisvalid THEN pg_get_indexdef(indexrelid) WHEN NOT is_ours THEN '' END, NULL, 'DROP INDEX ' || indexrelid::regclass, 0
    FROM tables JOIN pg_index ON indrelid = tables.oid
    WHERE NOT EXISTS (SELECT FROM pg_constraint WHERE conrelid = indrelid AND conindid = indexrelid AND contype <> 'f')
    UNION ALL
    SELECT 'HOOK', label, format('the %s %I of %s', lower(class), hook, name), 'SAME', pretty || coalesce(', ' || state, ''),
        exact || coalesce(E';\n' || altered || ' ' || state || ' ' || class || ' ' || quote_ident(hook), ''), NULL,
        format('DROP %s %I ON %s', class, hook, name), 0
    FROM tables, LATERAL (
        SELECT 'TRIGGER', tgname, tgenabled, pg_get_triggerdef(pg_trigger.oid, true), pg_get_triggerdef(pg_trigger.oid)
        FROM pg_trigger JOIN pg_proc ON pg_proc.oid = tgfoid
        WHERE tgrelid = tables.oid AND NOT tgisinternal AND pronamespace IS DISTINCT FROM to_regnamespace('throughline')
        UNION ALL
        SELECT 'RULE', rulename, ev_enabled, pg_get_ruledef(oid, true), rtrim(pg_get_ruledef(oid), ';') FROM pg_rewrite WHERE ev_class = tables.oid
        ) AS hooks (class, hook, enabled, pretty, exact),
        LATERAL (SELECT CASE enabled WHEN 'D' THEN 'DISABLE' WHEN 'R' THEN 'ENABLE REPLICA' WHEN 'A' THEN 'ENABLE ALWAYS' END) AS states (state)
    WHERE is_ours
    UNION ALL
    SELECT 'HOOK', label, format('the policy %I of %s', polname, name), 'SAME',
        concat(head, ' USING (' || pg_get_expr(polqual, polrelid, true) || ')', ' WITH CHECK (' || pg_get_expr(polwithcheck, polrelid, true) || ')'),
        concat(format('CREATE POLICY %I ON %s %s', polname, name, head),
            ' USING (' || pg_get_expr(polqual, polrelid) || ')', ' WITH CHECK (' || pg_get_expr(polwithcheck, polrelid) || ')'), NULL,
        format('DROP POLICY %I ON %s', polname, name), 0
    FROM tables JOIN pg_policy ON polrelid = tables.oid, format('AS %s FOR %s TO %s', CASE WHEN polpermissive THEN 'PERMISSIVE' ELSE 'RESTRICTIVE' END,
        CASE polcmd WHEN 'r' THEN 'SELECT' WHEN 'a' THEN 'INSERT' WHEN 'w' THEN 'UPDATE' WHEN 'd' THEN 'DELETE' ELSE 'ALL' END,
        (SELECT string_agg(role COLLATE "C", ', ' ORDER BY role COLLATE "C")
         FROM unnest(polroles) AS id, coalesce(nullif(id, 0)::regrole::text, 'PUBLIC') AS role)) AS head
    WHERE is_ours
    UNION ALL
    SELECT 'HOOK', label, phrase || ' ' || name, 'SAME', '', altered || make, NULL, altered || remove, 0
    FROM tables, LATERAL (VALUES
        (relrowsecurity, 'row security on', ' ENABLE ROW LEVEL SECURITY', ' DISABLE ROW LEVEL SECURITY'),
        (relforcerowsecurity, 'forced row security on', ' FORCE ROW LEVEL SECURITY', ' NO FORCE ROW LEVEL SECURITY'),
        (relpersistence = 'u', 'UNLOGGED on', NULL, ' SET LOGGED'),
        (relkind = 'p', 'partitioning of', NULL, NULL)) AS switches (given, phrase, make, remove)
    WHERE is_ours AND given
    UNION ALL
    SELECT 'HOOK', label, 'the replica identity of ' || name, 'SAME', concat(mode, substring(pg_get_indexdef(indexrelid, 0, true) FROM ' USING .*')),
        concat(altered, ' REPLICA IDENTITY ', mode, ' ' || (SELECT quote_ident(relname) FROM pg_class WHERE oid = indexrelid)), NULL,
        altered || ' REPLICA IDENTITY DEFAULT', 0
    FROM tables LEFT JOIN pg_index ON indrelid = tables.oid AND indisreplident,
        LATERAL (SELECT CASE WHEN relreplident = 'f' THEN 'FULL' WHEN indisreplident THEN 'USING INDEX' ELSE 'NOTHING' END) AS identity (mode)
    WHERE is_ours AND relreplident <> 'd'
    UNION ALL
    SELECT 'OWNER', label, 'the owner of ' || label, CASE WHEN is_ours OR runs_as_owner THEN 'NEEDED' ELSE 'PART' END, owner::regrole::text, made, made, NULL, 0
    FROM owned, format('ALTER %s %s OWNER TO %s', class, name, owner::regrole) AS made
    WHERE is_ours OR owner IN (TABLE known_roles)
    UNION ALL
    -- On a user's objects, only the rights count with which the tables' writers use them. PostgreSQL 15 and 16 have no MAINTAIN.
    -- Only its grantor can revoke a right, and only while it has the grant option.
    SELECT 'GRANT', label, format('the grant of %s to %s', granted, role), CASE WHEN is_ours THEN 'SAME' ELSE 'NEEDED' END,
        CASE WHEN is_ours AND bool_or(is_grantable) THEN 'WITH GRANT OPTION' ELSE '' END,
        format('GRANT %s TO %s%s', granted, role, CASE WHEN is_ours AND bool_or(is_grantable) THEN ' WITH GRANT OPTION' END), NULL,
        string_agg(CASE WHEN grantor = owner THEN revoked ELSE format('SET LOCAL ROLE %s; %s; RESET ROLE', grantor::regrole, revoked) END, E';\n'),
        bool_or(grantor <> owner)::int + (NOT bool_or(is_grantable))::int
    FROM owned, LATERAL (
            SELECT rights, '' UNION ALL
            SELECT attacl, format(' (%I)', attname) FROM columns WHERE columns.label = owned.label AND attacl IS NOT NULL) AS lists (list, of_column),
        aclexplode(list), coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC') AS role,
        format('%s%s ON %s%s', privilege_type, of_column, nullif(class, 'TABLE') || ' ', name) AS granted,
        format('REVOKE %s FROM %s CASCADE', granted, role) AS revoked
    WHERE CASE WHEN is_ours THEN grantee <> owner AND privilege_type <> 'MAINTAIN'
        ELSE grantee IN (TABLE known_roles) AND privilege_type IN ('SELECT', 'INSERT', 'UPDATE', 'DELETE', 'USAGE', 'EXECUTE') END
    GROUP BY label, granted, role, is_ours
    UNION ALL
    SELECT 'PUBLICATION', '', label, 'NEEDED', concat(scope, options), format('CREATE PUBLICATION %s %sWITH (%s)', name, scope, options),
        NULL, NULL, 0
    FROM publications, concat(CASE WHEN puballtables THEN 'FOR ALL TABLES ' END) AS scope, format('publish = %L', concat_ws(', ',
        CASE WHEN pubinsert THEN 'insert' END, CASE WHEN pubupdate THEN 'update' END, CASE WHEN pubdelete THEN 'delete' END,
        CASE WHEN pubtruncate THEN 'truncate' END)) AS options
    UNION ALL
    SELECT 'PUBLICATION', publications.label, format('%s in %s', member, publications.label), 'NEEDED', filter,
        format('ALTER PUBLICATION %s ADD %s%s', publications.name, member, filter), NULL, format('ALTER PUBLICATION %s DROP %s', publications.name, member), 1
    FROM publications, LATERAL (
        SELECT 'TABLE ' || prrelid::regclass, concat(
            ' (' || (SELECT string_agg(quote_ident(attname), ', ' ORDER BY attname) FROM columns WHERE attrelid = prrelid AND attnum = ANY (prattrs)) || ')',
            ' WHERE (' || pg_get_expr(prqual, prrelid, true) || ')')
        FROM pg_publication_rel WHERE prpubid = publications.oid AND prrelid IN (SELECT oid FROM ours)
        UNION ALL
        SELECT 'TABLES IN SCHEMA ' || pnnspid::regnamespace, '' FROM pg_publication_namespace
        WHERE pnpubid = publications.oid AND pnnspid IN (SELECT relnamespace FROM ours)) AS members (member, filter)
    UNION ALL
    SELECT 'TABLE_SETTING', label, format('the option %s of %s', option, name), tuning, option_value, made, made, format('%s RESET (%s)', altered, option), 0
    FROM tables, LATERAL (SELECT '', reloptions UNION ALL SELECT 'toast.', reloptions FROM pg_class WHERE oid = tables.reltoastrelid) AS lists (prefix, list),
        pg_options_to_table(list), concat(prefix, option_name) AS option, format('%s SET (%s = %L)', altered, option, option_value) AS made
    UNION ALL
    SELECT 'TABLE_SETTING', label, format('%s of %s', setting, phrase), tuning, value, made, made, '', attnum
    FROM columns, LATERAL (VALUES
        ('STORAGE', CASE nullif(attstorage, typstorage) WHEN 'p' THEN 'PLAIN' WHEN 'e' THEN 'EXTERNAL' WHEN 'm' THEN 'MAIN' WHEN 'x' THEN 'EXTENDED' END),
        ('COMPRESSION', CASE attcompression WHEN 'p' THEN 'pglz' WHEN 'l' THEN 'lz4' END),
        ('STATISTICS', nullif(attstattarget, -1)::text)) AS settings (setting, value), format('%s SET %s %s', column_altered, setting, value) AS made
    WHERE value IS NOT NULL
    UNION ALL
    SELECT 'HOOK', label, format('the statistics %s.%I', stxnamespace::regnamespace, stxname), tuning, made, made, NULL,
        format('DROP STATISTICS %s.%I', stxnamespace::regnamespace, stxname), 0
    FROM tables JOIN pg_statistic_ext ON stxrelid = tables.oid, pg_get_statisticsobjdef(pg_statistic_ext.oid) AS made
    WHERE is_ours AND stxname <> 'upgrade_this_program'
    UNION ALL
    -- The remaining objects have no statements, so they stop a move until the operator has made the shards agree.
    SELECT 'OTHER', '', format('the %s %s', type, identity), 'NEEDED', '', NULL, NULL, NULL, 0 FROM subjects
    WHERE catalog::regclass NOT IN ('pg_class', 'pg_proc', 'pg_type', 'pg_namespace', 'pg_extension')
    UNION ALL
    SELECT 'OTHER', label, format('the inheritance of %s from %s', inhrelid::regclass, inhparent::regclass), 'SAME', '', NULL, NULL, NULL, 0
    FROM tables JOIN pg_inherits ON tables.oid IN (inhrelid, inhparent) WHERE is_ours
    UNION ALL
    SELECT 'OTHER', label, format('the foreign key %I of %s to %s', conname, conrelid::regclass, name), 'SAME', '', NULL, NULL, NULL, 0
    FROM tables JOIN pg_constraint ON confrelid = tables.oid WHERE is_ours AND conrelid NOT IN (SELECT oid FROM ours)
    UNION ALL
    -- An extension or a later PostgreSQL can attach objects that this query does not know.
    SELECT 'OTHER', label, format('the %s %s on %s', type, identity, tables.name), 'SAME', '', NULL, NULL, NULL, 0
    FROM tables JOIN pg_depend ON refclassid = 'pg_class'::regclass AND refobjid = tables.oid, pg_identify_object(classid, objid, 0)
    WHERE is_ours AND classid::regclass NOT IN ('pg_class', 'pg_type', 'pg_proc', 'pg_attrdef', 'pg_constraint', 'pg_trigger', 'pg_policy', 'pg_rewrite',
        'pg_statistic_ext', 'pg_publication_rel')
)
SELECT kind, parent, name, weight, coalesce(definition, '') AS definition, make, change, remove, place FROM objects
