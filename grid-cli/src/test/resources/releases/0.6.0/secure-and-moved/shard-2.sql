SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET transaction_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE SCHEMA __throughline_locks;
ALTER SCHEMA __throughline_locks OWNER TO throughline_owner;
CREATE SCHEMA codes;
ALTER SCHEMA codes OWNER TO throughline_owner;
CREATE SCHEMA devices;
ALTER SCHEMA devices OWNER TO throughline_owner;
CREATE SCHEMA documents;
ALTER SCHEMA documents OWNER TO throughline_owner;
CREATE SCHEMA kv;
ALTER SCHEMA kv OWNER TO throughline_owner;
CREATE SCHEMA notes;
ALTER SCHEMA notes OWNER TO throughline_owner;
CREATE SCHEMA objects;
ALTER SCHEMA objects OWNER TO throughline_owner;
CREATE SCHEMA orders_any;
ALTER SCHEMA orders_any OWNER TO throughline_owner;
CREATE SCHEMA pictures;
ALTER SCHEMA pictures OWNER TO throughline_owner;
CREATE SCHEMA prices;
ALTER SCHEMA prices OWNER TO throughline_owner;
CREATE SCHEMA throughline;
ALTER SCHEMA throughline OWNER TO throughline_owner;
CREATE SCHEMA undeclared_maps;
ALTER SCHEMA undeclared_maps OWNER TO throughline_owner;
CREATE DOMAIN notes.serialized AS bytea;
ALTER DOMAIN notes.serialized OWNER TO throughline_owner;
CREATE DOMAIN objects.serialized AS bytea;
ALTER DOMAIN objects.serialized OWNER TO throughline_owner;
CREATE DOMAIN undeclared_maps.serialized AS bytea;
ALTER DOMAIN undeclared_maps.serialized OWNER TO throughline_owner;
CREATE FUNCTION __throughline_locks.upgrade_this_program() RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    application text := current_setting('application_name');
    earlier boolean;
BEGIN
    IF current_setting('throughline.follows_routes', true) = 'on' THEN
        RETURN true;
    ELSIF application NOT LIKE 'throughline %'
        AND current_setting('lock_timeout') = '100ms' AND current_setting('client_min_messages') = 'warning'
    THEN
        -- A client makes these six settings in every session, and each of its writes reads the row before it commits.
        -- The following four read as 0 behind a Unix socket, so only their source counts.
        earlier := bool_and(source = 'session') FROM pg_settings
            WHERE name IN ('tcp_keepalives_idle', 'tcp_keepalives_interval', 'tcp_keepalives_count', 'tcp_user_timeout');
    END IF;
    -- PgBouncer can append to a command's name. Another proxy may replace it, so the two queries of an export count as well.
    IF earlier OR split_part(application, ' - ', 1) = 'throughline grid'
        OR current_query() LIKE 'SELECT key FROM %.entries TABLESAMPLE SYSTEM (%) ORDER BY key'
        OR current_query() LIKE 'COPY (SELECT key, value% ORDER BY key) TO STDOUT (FORMAT binary)'
            AND current_setting('row_security') = 'off'
    THEN
        RAISE insufficient_privilege USING MESSAGE =
            'upgrade this program to Throughline 0.3.0 or later, because the rows of this grid can move between shards';
    END IF;
    RETURN true;
END
$$;
ALTER FUNCTION __throughline_locks.upgrade_this_program() OWNER TO throughline_owner;
CREATE FUNCTION codes.upgrade_this_program() RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    application text := current_setting('application_name');
    earlier boolean;
BEGIN
    IF current_setting('throughline.follows_routes', true) = 'on' THEN
        RETURN true;
    ELSIF application NOT LIKE 'throughline %'
        AND current_setting('lock_timeout') = '100ms' AND current_setting('client_min_messages') = 'warning'
    THEN
        -- A client makes these six settings in every session, and each of its writes reads the row before it commits.
        -- The following four read as 0 behind a Unix socket, so only their source counts.
        earlier := bool_and(source = 'session') FROM pg_settings
            WHERE name IN ('tcp_keepalives_idle', 'tcp_keepalives_interval', 'tcp_keepalives_count', 'tcp_user_timeout');
    END IF;
    -- PgBouncer can append to a command's name. Another proxy may replace it, so the two queries of an export count as well.
    IF earlier OR split_part(application, ' - ', 1) = 'throughline grid'
        OR current_query() LIKE 'SELECT key FROM %.entries TABLESAMPLE SYSTEM (%) ORDER BY key'
        OR current_query() LIKE 'COPY (SELECT key, value% ORDER BY key) TO STDOUT (FORMAT binary)'
            AND current_setting('row_security') = 'off'
    THEN
        RAISE insufficient_privilege USING MESSAGE =
            'upgrade this program to Throughline 0.3.0 or later, because the rows of this grid can move between shards';
    END IF;
    RETURN true;
END
$$;
ALTER FUNCTION codes.upgrade_this_program() OWNER TO throughline_owner;
CREATE FUNCTION devices.upgrade_this_program() RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    application text := current_setting('application_name');
    earlier boolean;
BEGIN
    IF current_setting('throughline.follows_routes', true) = 'on' THEN
        RETURN true;
    ELSIF application NOT LIKE 'throughline %'
        AND current_setting('lock_timeout') = '100ms' AND current_setting('client_min_messages') = 'warning'
    THEN
        -- A client makes these six settings in every session, and each of its writes reads the row before it commits.
        -- The following four read as 0 behind a Unix socket, so only their source counts.
        earlier := bool_and(source = 'session') FROM pg_settings
            WHERE name IN ('tcp_keepalives_idle', 'tcp_keepalives_interval', 'tcp_keepalives_count', 'tcp_user_timeout');
    END IF;
    -- PgBouncer can append to a command's name. Another proxy may replace it, so the two queries of an export count as well.
    IF earlier OR split_part(application, ' - ', 1) = 'throughline grid'
        OR current_query() LIKE 'SELECT key FROM %.entries TABLESAMPLE SYSTEM (%) ORDER BY key'
        OR current_query() LIKE 'COPY (SELECT key, value% ORDER BY key) TO STDOUT (FORMAT binary)'
            AND current_setting('row_security') = 'off'
    THEN
        RAISE insufficient_privilege USING MESSAGE =
            'upgrade this program to Throughline 0.3.0 or later, because the rows of this grid can move between shards';
    END IF;
    RETURN true;
END
$$;
ALTER FUNCTION devices.upgrade_this_program() OWNER TO throughline_owner;
CREATE FUNCTION documents.upgrade_this_program() RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    application text := current_setting('application_name');
    earlier boolean;
BEGIN
    IF current_setting('throughline.follows_routes', true) = 'on' THEN
        RETURN true;
    ELSIF application NOT LIKE 'throughline %'
        AND current_setting('lock_timeout') = '100ms' AND current_setting('client_min_messages') = 'warning'
    THEN
        -- A client makes these six settings in every session, and each of its writes reads the row before it commits.
        -- The following four read as 0 behind a Unix socket, so only their source counts.
        earlier := bool_and(source = 'session') FROM pg_settings
            WHERE name IN ('tcp_keepalives_idle', 'tcp_keepalives_interval', 'tcp_keepalives_count', 'tcp_user_timeout');
    END IF;
    -- PgBouncer can append to a command's name. Another proxy may replace it, so the two queries of an export count as well.
    IF earlier OR split_part(application, ' - ', 1) = 'throughline grid'
        OR current_query() LIKE 'SELECT key FROM %.entries TABLESAMPLE SYSTEM (%) ORDER BY key'
        OR current_query() LIKE 'COPY (SELECT key, value% ORDER BY key) TO STDOUT (FORMAT binary)'
            AND current_setting('row_security') = 'off'
    THEN
        RAISE insufficient_privilege USING MESSAGE =
            'upgrade this program to Throughline 0.3.0 or later, because the rows of this grid can move between shards';
    END IF;
    RETURN true;
END
$$;
ALTER FUNCTION documents.upgrade_this_program() OWNER TO throughline_owner;
CREATE FUNCTION kv.upgrade_this_program() RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    application text := current_setting('application_name');
    earlier boolean;
BEGIN
    IF current_setting('throughline.follows_routes', true) = 'on' THEN
        RETURN true;
    ELSIF application NOT LIKE 'throughline %'
        AND current_setting('lock_timeout') = '100ms' AND current_setting('client_min_messages') = 'warning'
    THEN
        -- A client makes these six settings in every session, and each of its writes reads the row before it commits.
        -- The following four read as 0 behind a Unix socket, so only their source counts.
        earlier := bool_and(source = 'session') FROM pg_settings
            WHERE name IN ('tcp_keepalives_idle', 'tcp_keepalives_interval', 'tcp_keepalives_count', 'tcp_user_timeout');
    END IF;
    -- PgBouncer can append to a command's name. Another proxy may replace it, so the two queries of an export count as well.
    IF earlier OR split_part(application, ' - ', 1) = 'throughline grid'
        OR current_query() LIKE 'SELECT key FROM %.entries TABLESAMPLE SYSTEM (%) ORDER BY key'
        OR current_query() LIKE 'COPY (SELECT key, value% ORDER BY key) TO STDOUT (FORMAT binary)'
            AND current_setting('row_security') = 'off'
    THEN
        RAISE insufficient_privilege USING MESSAGE =
            'upgrade this program to Throughline 0.3.0 or later, because the rows of this grid can move between shards';
    END IF;
    RETURN true;
END
$$;
ALTER FUNCTION kv.upgrade_this_program() OWNER TO throughline_owner;
CREATE FUNCTION notes.upgrade_this_program() RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    application text := current_setting('application_name');
    earlier boolean;
BEGIN
    IF current_setting('throughline.follows_routes', true) = 'on' THEN
        RETURN true;
    ELSIF application NOT LIKE 'throughline %'
        AND current_setting('lock_timeout') = '100ms' AND current_setting('client_min_messages') = 'warning'
    THEN
        -- A client makes these six settings in every session, and each of its writes reads the row before it commits.
        -- The following four read as 0 behind a Unix socket, so only their source counts.
        earlier := bool_and(source = 'session') FROM pg_settings
            WHERE name IN ('tcp_keepalives_idle', 'tcp_keepalives_interval', 'tcp_keepalives_count', 'tcp_user_timeout');
    END IF;
    -- PgBouncer can append to a command's name. Another proxy may replace it, so the two queries of an export count as well.
    IF earlier OR split_part(application, ' - ', 1) = 'throughline grid'
        OR current_query() LIKE 'SELECT key FROM %.entries TABLESAMPLE SYSTEM (%) ORDER BY key'
        OR current_query() LIKE 'COPY (SELECT key, value% ORDER BY key) TO STDOUT (FORMAT binary)'
            AND current_setting('row_security') = 'off'
    THEN
        RAISE insufficient_privilege USING MESSAGE =
            'upgrade this program to Throughline 0.3.0 or later, because the rows of this grid can move between shards';
    END IF;
    RETURN true;
END
$$;
ALTER FUNCTION notes.upgrade_this_program() OWNER TO throughline_owner;
CREATE FUNCTION objects.upgrade_this_program() RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    application text := current_setting('application_name');
    earlier boolean;
BEGIN
    IF current_setting('throughline.follows_routes', true) = 'on' THEN
        RETURN true;
    ELSIF application NOT LIKE 'throughline %'
        AND current_setting('lock_timeout') = '100ms' AND current_setting('client_min_messages') = 'warning'
    THEN
        -- A client makes these six settings in every session, and each of its writes reads the row before it commits.
        -- The following four read as 0 behind a Unix socket, so only their source counts.
        earlier := bool_and(source = 'session') FROM pg_settings
            WHERE name IN ('tcp_keepalives_idle', 'tcp_keepalives_interval', 'tcp_keepalives_count', 'tcp_user_timeout');
    END IF;
    -- PgBouncer can append to a command's name. Another proxy may replace it, so the two queries of an export count as well.
    IF earlier OR split_part(application, ' - ', 1) = 'throughline grid'
        OR current_query() LIKE 'SELECT key FROM %.entries TABLESAMPLE SYSTEM (%) ORDER BY key'
        OR current_query() LIKE 'COPY (SELECT key, value% ORDER BY key) TO STDOUT (FORMAT binary)'
            AND current_setting('row_security') = 'off'
    THEN
        RAISE insufficient_privilege USING MESSAGE =
            'upgrade this program to Throughline 0.3.0 or later, because the rows of this grid can move between shards';
    END IF;
    RETURN true;
END
$$;
ALTER FUNCTION objects.upgrade_this_program() OWNER TO throughline_owner;
CREATE FUNCTION orders_any.upgrade_this_program() RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    application text := current_setting('application_name');
    earlier boolean;
BEGIN
    IF current_setting('throughline.follows_routes', true) = 'on' THEN
        RETURN true;
    ELSIF application NOT LIKE 'throughline %'
        AND current_setting('lock_timeout') = '100ms' AND current_setting('client_min_messages') = 'warning'
    THEN
        -- A client makes these six settings in every session, and each of its writes reads the row before it commits.
        -- The following four read as 0 behind a Unix socket, so only their source counts.
        earlier := bool_and(source = 'session') FROM pg_settings
            WHERE name IN ('tcp_keepalives_idle', 'tcp_keepalives_interval', 'tcp_keepalives_count', 'tcp_user_timeout');
    END IF;
    -- PgBouncer can append to a command's name. Another proxy may replace it, so the two queries of an export count as well.
    IF earlier OR split_part(application, ' - ', 1) = 'throughline grid'
        OR current_query() LIKE 'SELECT key FROM %.entries TABLESAMPLE SYSTEM (%) ORDER BY key'
        OR current_query() LIKE 'COPY (SELECT key, value% ORDER BY key) TO STDOUT (FORMAT binary)'
            AND current_setting('row_security') = 'off'
    THEN
        RAISE insufficient_privilege USING MESSAGE =
            'upgrade this program to Throughline 0.3.0 or later, because the rows of this grid can move between shards';
    END IF;
    RETURN true;
END
$$;
ALTER FUNCTION orders_any.upgrade_this_program() OWNER TO throughline_owner;
CREATE FUNCTION pictures.upgrade_this_program() RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    application text := current_setting('application_name');
    earlier boolean;
BEGIN
    IF current_setting('throughline.follows_routes', true) = 'on' THEN
        RETURN true;
    ELSIF application NOT LIKE 'throughline %'
        AND current_setting('lock_timeout') = '100ms' AND current_setting('client_min_messages') = 'warning'
    THEN
        -- A client makes these six settings in every session, and each of its writes reads the row before it commits.
        -- The following four read as 0 behind a Unix socket, so only their source counts.
        earlier := bool_and(source = 'session') FROM pg_settings
            WHERE name IN ('tcp_keepalives_idle', 'tcp_keepalives_interval', 'tcp_keepalives_count', 'tcp_user_timeout');
    END IF;
    -- PgBouncer can append to a command's name. Another proxy may replace it, so the two queries of an export count as well.
    IF earlier OR split_part(application, ' - ', 1) = 'throughline grid'
        OR current_query() LIKE 'SELECT key FROM %.entries TABLESAMPLE SYSTEM (%) ORDER BY key'
        OR current_query() LIKE 'COPY (SELECT key, value% ORDER BY key) TO STDOUT (FORMAT binary)'
            AND current_setting('row_security') = 'off'
    THEN
        RAISE insufficient_privilege USING MESSAGE =
            'upgrade this program to Throughline 0.3.0 or later, because the rows of this grid can move between shards';
    END IF;
    RETURN true;
END
$$;
ALTER FUNCTION pictures.upgrade_this_program() OWNER TO throughline_owner;
CREATE FUNCTION prices.upgrade_this_program() RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    application text := current_setting('application_name');
    earlier boolean;
BEGIN
    IF current_setting('throughline.follows_routes', true) = 'on' THEN
        RETURN true;
    ELSIF application NOT LIKE 'throughline %'
        AND current_setting('lock_timeout') = '100ms' AND current_setting('client_min_messages') = 'warning'
    THEN
        -- A client makes these six settings in every session, and each of its writes reads the row before it commits.
        -- The following four read as 0 behind a Unix socket, so only their source counts.
        earlier := bool_and(source = 'session') FROM pg_settings
            WHERE name IN ('tcp_keepalives_idle', 'tcp_keepalives_interval', 'tcp_keepalives_count', 'tcp_user_timeout');
    END IF;
    -- PgBouncer can append to a command's name. Another proxy may replace it, so the two queries of an export count as well.
    IF earlier OR split_part(application, ' - ', 1) = 'throughline grid'
        OR current_query() LIKE 'SELECT key FROM %.entries TABLESAMPLE SYSTEM (%) ORDER BY key'
        OR current_query() LIKE 'COPY (SELECT key, value% ORDER BY key) TO STDOUT (FORMAT binary)'
            AND current_setting('row_security') = 'off'
    THEN
        RAISE insufficient_privilege USING MESSAGE =
            'upgrade this program to Throughline 0.3.0 or later, because the rows of this grid can move between shards';
    END IF;
    RETURN true;
END
$$;
ALTER FUNCTION prices.upgrade_this_program() OWNER TO throughline_owner;
CREATE FUNCTION throughline.adopt_routes(wanted uuid) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET lock_timeout TO '2s'
    AS $$
DECLARE
    adopted throughline.next_routes;
BEGIN
    IF EXISTS (SELECT FROM throughline.next_routes WHERE id = wanted) THEN
        LOCK throughline.writer IN EXCLUSIVE MODE;
        DELETE FROM throughline.next_routes
        WHERE id = wanted AND version > ALL (SELECT version FROM throughline.routes) RETURNING * INTO adopted;
        IF FOUND THEN
            -- Only a source waits for hold_partition. Nobody would serve the moved partitions while their receiver waited.
            IF EXISTS (SELECT FROM throughline.routes, unnest(served, adopted.served) AS partition (was, stays) WHERE was AND NOT stays) THEN
                LOCK throughline.routes IN EXCLUSIVE MODE;
            END IF;
            DELETE FROM throughline.routes;
            INSERT INTO throughline.routes SELECT adopted.*;
            -- The count is kept, or an adoption that is repeated after a failover would bring back an epoch that was raised since.
            UPDATE throughline.writer SET epoch = throughline.first_epoch() + epoch % 1000000000 WHERE NOT fenced;
            DELETE FROM throughline.shard_map WHERE shard = ANY (adopted.shards || adopted.removed);
            INSERT INTO throughline.shard_map (shard, partition_count, partitions)
            SELECT name, cardinality(adopted.owners),
                ARRAY(SELECT unnest(array_positions(adopted.owners, place::smallint)) - 1)
            FROM unnest(adopted.shards) WITH ORDINALITY AS listed (name, place);
        END IF;
    END IF;
    RETURN EXISTS (SELECT FROM throughline.routes WHERE id = wanted);
END
$$;
ALTER FUNCTION throughline.adopt_routes(wanted uuid) OWNER TO throughline_owner;
CREATE FUNCTION throughline.check_guard() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    IF NOT throughline.may_guard(NEW.table_name) THEN
        RAISE insufficient_privilege USING MESSAGE = format('permission denied for table %s', NEW.table_name);
    END IF;
    RETURN NEW;
END
$$;
ALTER FUNCTION throughline.check_guard() OWNER TO throughline_owner;
CREATE FUNCTION throughline.first_epoch() RETURNS bigint
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    RETURN (SELECT coalesce(max(version), 0) * 1000000000 FROM throughline.routes);
END
$$;
ALTER FUNCTION throughline.first_epoch() OWNER TO throughline_owner;
CREATE FUNCTION throughline.hold_partition(wanted integer) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    LOCK throughline.routes IN ROW SHARE MODE;
    IF current_setting('transaction_isolation') <> 'read committed' THEN
        -- This fails if the routes have changed since the transaction's snapshot. The exception releases the row's lock.
        BEGIN
            PERFORM FROM throughline.routes FOR SHARE;
            RAISE raise_exception;
        EXCEPTION WHEN raise_exception THEN
            NULL;
        END;
    END IF;
    RETURN throughline.require_partitions(ARRAY[wanted]);
END
$$;
ALTER FUNCTION throughline.hold_partition(wanted integer) OWNER TO throughline_owner;
CREATE FUNCTION throughline.may_guard(table_name text) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    parts name[] := parse_ident(table_name);
BEGIN
    RETURN EXISTS (
        SELECT FROM pg_class AS class JOIN pg_namespace AS schema ON schema.oid = relnamespace
        WHERE nspname = parts[1] AND relname = parts[2] AND relkind IN ('r', 'p') AND relpersistence <> 't'
          AND has_schema_privilege(schema.oid, 'USAGE') AND has_table_privilege(class.oid, 'SELECT')
          AND has_table_privilege(class.oid, 'INSERT, UPDATE, DELETE'));
END
$$;
ALTER FUNCTION throughline.may_guard(table_name text) OWNER TO throughline_owner;
CREATE FUNCTION throughline.missing_partitions() RETURNS integer[]
    LANGUAGE sql STABLE
    AS $$ SELECT '{}'::integer[] $$;
ALTER FUNCTION throughline.missing_partitions() OWNER TO throughline_owner;
CREATE FUNCTION throughline.note_change_807183ab0d573f34a32e9e0158b5008f() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET bytea_output TO 'hex'
    AS $$
DECLARE
    changed_maps text[];
    changed_keys text[];
BEGIN
    -- PostgreSQL lets their owner drop these two without CASCADE, and that must not fail a write.
    IF to_regclass('throughline.change') IS NULL OR to_regclass('throughline.change_read_at') IS NULL THEN
        PERFORM pg_advisory_xact_lock_shared(1953002095, 1717921124);
        RETURN NULL;
    END IF;
    -- Nothing is noted while no member reads the feed, so a grid that is down fills no disk. A member that starts
    -- waits for this lock, and so for every transaction that has noted nothing.
    IF (SELECT last_value FROM throughline.change_read_at) < date_part('epoch', clock_timestamp()) - 120 THEN
        IF pg_try_advisory_xact_lock_shared(1953002095, 1717921124) THEN
            IF (SELECT last_value FROM throughline.change_read_at) < date_part('epoch', clock_timestamp()) - 120 THEN
                RETURN NULL;
            END IF;
        END IF;
    END IF;
    BEGIN
        IF TG_LEVEL = 'ROW' THEN
            SELECT NULL, array_agg(format('%s', row.key)) INTO changed_maps, changed_keys FROM (SELECT (OLD).*) AS row;
        ELSIF TG_OP <> 'TRUNCATE' THEN
            SELECT NULL, array_agg(format('%s', row.key)) INTO changed_maps, changed_keys
            FROM (SELECT * FROM throughline_old LIMIT 50000 + 1) AS row;
            IF changed_keys IS NULL THEN
                RETURN NULL;
            ELSIF cardinality(changed_keys) > 50000 THEN
                changed_maps := NULL;
                changed_keys := NULL;
            END IF;
        END IF;
    EXCEPTION WHEN OTHERS THEN
        NULL; -- The key column has been renamed or dropped. The write must succeed, and any row may have changed.
    END;
    INSERT INTO throughline.change (table_name, maps, keys) VALUES ('"prices".entries', changed_maps, changed_keys);
    RETURN NULL;
END
$$;
ALTER FUNCTION throughline.note_change_807183ab0d573f34a32e9e0158b5008f() OWNER TO throughline_owner;
CREATE FUNCTION throughline.note_change_8fc17a46f7fd3c34b4ad9ac8d4e088ba() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET bytea_output TO 'hex'
    SET "DateStyle" TO 'iso'
    SET "TimeZone" TO 'UTC'
    AS $$
DECLARE
    changed_maps text[];
    changed_keys text[];
BEGIN
    -- PostgreSQL lets their owner drop these two without CASCADE, and that must not fail a write.
    IF to_regclass('throughline.change') IS NULL OR to_regclass('throughline.change_read_at') IS NULL THEN
        PERFORM pg_advisory_xact_lock_shared(1953002095, 1717921124);
        RETURN NULL;
    END IF;
    -- Nothing is noted while no member reads the feed, so a grid that is down fills no disk. A member that starts
    -- waits for this lock, and so for every transaction that has noted nothing.
    IF (SELECT last_value FROM throughline.change_read_at) < date_part('epoch', clock_timestamp()) - 120 THEN
        IF pg_try_advisory_xact_lock_shared(1953002095, 1717921124) THEN
            IF (SELECT last_value FROM throughline.change_read_at) < date_part('epoch', clock_timestamp()) - 120 THEN
                RETURN NULL;
            END IF;
        END IF;
    END IF;
    BEGIN
        IF TG_LEVEL = 'ROW' THEN
            SELECT NULL, array_agg(jsonb_build_array(format('%s', row."customer"), format('%s', row."depot"), format('%s', row."day"))::text) INTO changed_maps, changed_keys FROM (SELECT (OLD).*) AS row;
        ELSIF TG_OP <> 'TRUNCATE' THEN
            SELECT NULL, array_agg(jsonb_build_array(format('%s', row."customer"), format('%s', row."depot"), format('%s', row."day"))::text) INTO changed_maps, changed_keys
            FROM (SELECT * FROM throughline_old LIMIT 50000 + 1) AS row;
            IF changed_keys IS NULL THEN
                RETURN NULL;
            ELSIF cardinality(changed_keys) > 50000 THEN
                changed_maps := NULL;
                changed_keys := NULL;
            END IF;
        END IF;
    EXCEPTION WHEN OTHERS THEN
        NULL; -- The key column has been renamed or dropped. The write must succeed, and any row may have changed.
    END;
    INSERT INTO throughline.change (table_name, maps, keys) VALUES ('"public"."deliveries"', changed_maps, changed_keys);
    RETURN NULL;
END
$$;
ALTER FUNCTION throughline.note_change_8fc17a46f7fd3c34b4ad9ac8d4e088ba() OWNER TO throughline_owner;
CREATE FUNCTION throughline.refuse_new_key(key anyelement) RETURNS anyelement
    LANGUAGE plpgsql
    AS $$
BEGIN
    RAISE EXCEPTION USING ERRCODE = 'no_data_found',
        MESSAGE = format('no row has the key %s, and the table takes new keys from a sequence', key),
        DETAIL = 'Insert the row with SQL. If you set allow-inserts: true for the map instead, a later insert of '
            'another program fails when the sequence reaches this key.';
END
$$;
ALTER FUNCTION throughline.refuse_new_key(key anyelement) OWNER TO throughline_owner;
CREATE FUNCTION throughline.require_partitions(wanted integer[]) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    here boolean[] := (SELECT served FROM throughline.routes);
    partition integer;
BEGIN
    FOREACH partition IN ARRAY wanted LOOP
        IF here[partition + 1] IS NOT TRUE THEN
            RAISE EXCEPTION USING ERRCODE = '55TL1', MESSAGE = format('partition %s is not on this shard', partition),
                HINT = 'The table throughline.shard_map names its shard.';
        ELSIF partition = ANY (throughline.missing_partitions()) THEN
            -- Clients show only an error's first line, so the way out is not a hint.
            RAISE EXCEPTION USING ERRCODE = 'TL001', MESSAGE = format(
                'the rows of partition %s are missing since a restore. Import them or accept their loss, and then run '
                '''grid-member migrate --reopen %s'' (docs/operations/backup.md)',
                partition, (SELECT shards[owners[partition + 1]] FROM throughline.routes));
        END IF;
    END LOOP;
    RETURN true;
END
$$;
ALTER FUNCTION throughline.require_partitions(wanted integer[]) OWNER TO throughline_owner;
CREATE FUNCTION throughline.taken_attempts(wanted bigint[], sent_at bigint) RETURNS bigint[]
    LANGUAGE sql STABLE SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
    SELECT ARRAY(SELECT unnest(wanted) INTERSECT SELECT unnest(ids) FROM "throughline".receipt WHERE taken_at >= sent_at - 1000)
    WHERE sent_at > extract(epoch FROM clock_timestamp()) * 1000 - 59000
      AND EXISTS (SELECT FROM "throughline".receipt_writer WHERE listed_at < sent_at)
      -- A writer without an address has never written here.
      AND NOT EXISTS (SELECT FROM "throughline".writer
                      WHERE address <> '' AND (NOT fenced OR fenced_at >= to_timestamp(sent_at / 1000.0))
                        AND member NOT IN (SELECT member FROM "throughline".receipt_writer))
$$;
ALTER FUNCTION throughline.taken_attempts(wanted bigint[], sent_at bigint) OWNER TO throughline_owner;
CREATE FUNCTION throughline.waiting_senders(overdue text[], abandoned text[]) RETURNS TABLE(mark text, description text, retries boolean, writes boolean, waited_millis bigint, outcome text)
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$
DECLARE
    sender record;
    copied bigint;
BEGIN
    FOR sender IN
        SELECT * FROM pg_stat_get_activity(NULL)
        WHERE wait_event IN ('ClientRead', 'ClientWrite') AND xact_start IS NOT NULL AND state_change < now() - interval '100 ms'
          AND datid = (SELECT oid FROM pg_database WHERE datname = current_database())
          -- PgBouncer can append the client's address to the name.
          AND application_name ~ '^throughline (member|feed|(resilient )?client|mover [^ ]+|grid|init|migration|plan|shards|sizes|start|users|witness)( - |$)'
    LOOP
        copied := (SELECT bytes_processed FROM pg_stat_progress_copy WHERE pid = sender.pid);
        mark := concat_ws(' ', sender.pid, extract(epoch FROM sender.state_change), copied);
        description := format('session %s (%s)', sender.pid,
            concat_ws(', ', sender.application_name, 'user ' || pg_get_userbyid(sender.usesysid), 'from ' || host(sender.client_addr)));
        retries := sender.application_name ~ '^throughline (member|feed|resilient|client|mover)';
        writes := sender.backend_xid IS NOT NULL;
        waited_millis := CASE WHEN copied IS NULL THEN extract(epoch FROM now() - sender.state_change) * 1000 ELSE 0 END;
        outcome := 'WAITING';
        IF mark = ANY (overdue) THEN
            BEGIN
                -- CREATE INDEX CONCURRENTLY waits for a virtualxid, and holds up no writer meanwhile.
                IF mark = ANY (abandoned) OR EXISTS (SELECT FROM pg_locks WHERE CASE WHEN NOT granted AND locktype <> 'virtualxid'
                                                                                   THEN sender.pid = ANY (pg_blocking_pids(pid)) END) THEN
                    -- The session may have reached its COMMIT in the meantime, so this looks again just before the signal.
                    PERFORM pg_stat_clear_snapshot();
                    IF (SELECT pg_terminate_backend(pid) FROM pg_stat_get_activity(sender.pid)
                        WHERE state_change = sender.state_change AND wait_event IN ('ClientRead', 'ClientWrite')) THEN
                        outcome := 'ENDED';
                    END IF;
                END IF;
            EXCEPTION WHEN insufficient_privilege THEN
                outcome := 'DENIED';
            END;
        END IF;
        RETURN NEXT;
    END LOOP;
END
$_$;
ALTER FUNCTION throughline.waiting_senders(overdue text[], abandoned text[]) OWNER TO throughline_owner;
CREATE FUNCTION throughline.waiting_senders_as_owner(overdue text[], abandoned text[]) RETURNS TABLE(mark text, description text, retries boolean, writes boolean, waited_millis bigint, outcome text)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    RETURN QUERY SELECT * FROM "throughline".waiting_senders(overdue, abandoned);
END
$$;
ALTER FUNCTION throughline.waiting_senders_as_owner(overdue text[], abandoned text[]) OWNER TO throughline_owner;
CREATE FUNCTION throughline.wal_senders() RETURNS TABLE(pid integer, state text, flush_lsn pg_lsn, replay_lsn pg_lsn, sync_priority integer)
    LANGUAGE plpgsql SECURITY DEFINER ROWS 10
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
    RETURN QUERY SELECT sender.pid, sender.state, sender.flush_lsn, sender.replay_lsn, sender.sync_priority
        FROM pg_stat_get_wal_senders() AS sender;
END
$$;
ALTER FUNCTION throughline.wal_senders() OWNER TO throughline_owner;
CREATE FUNCTION throughline.watch_move() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    moving text := TG_ARGV[0];  -- character p + 1 is 1 if partition p moves
    on_source boolean := TG_ARGV[1];
    shared boolean := TG_ARGV[2];
    note_old boolean;
    note_new boolean;
    old_map text := '';
    new_map text := '';
BEGIN
    IF TG_OP = 'TRUNCATE' THEN
        RAISE object_in_use USING MESSAGE = format('%s cannot be truncated while partitions move between shards', TG_RELID::regclass),
            HINT = 'Finish or cancel the move first.';
    END IF;
    note_old := TG_OP <> 'INSERT' AND substr(moving, OLD.partition + 1, 1) = '1';
    -- Another program may give a key that moves the number of a partition that stays, so the mover checks all of its rows.
    note_new := TG_OP <> 'DELETE' AND (substr(moving, NEW.partition + 1, 1) = '1'
        OR on_source AND (current_setting('throughline.member', true) IS DISTINCT FROM 'on' OR pg_trigger_depth() > 1));
    IF shared THEN
        old_map := OLD.map;
        new_map := NEW.map;
    END IF;
    IF note_old AND note_new AND OLD.key = NEW.key AND old_map = new_map AND OLD.partition = NEW.partition THEN
        note_old := false;
    END IF;
    IF note_old THEN
        PERFORM throughline.hold_partition(OLD.partition);
    END IF;
    IF note_new THEN
        PERFORM throughline.hold_partition(NEW.partition);
    END IF;
    IF on_source AND (note_old OR note_new) THEN
        -- The id is drawn before the limit is read. So a mover that raises the limit, and then reads the last id, learns of every gap.
        DECLARE
            old_id bigint := CASE WHEN note_old THEN nextval('throughline.move_note_id') END;
            new_id bigint := CASE WHEN note_new THEN nextval('throughline.move_note_id') END;
        BEGIN
            INSERT INTO throughline.move_note
            SELECT * FROM (VALUES (old_id, TG_TABLE_SCHEMA, old_map, format('%s', OLD.key)),
                (new_id, TG_TABLE_SCHEMA, new_map, format('%s', NEW.key))) AS note (id)
            WHERE id <= (SELECT last_value FROM throughline.move_note_limit);
        END;
    END IF;
    RETURN NULL;
END
$$;
ALTER FUNCTION throughline.watch_move() OWNER TO throughline_owner;
CREATE FUNCTION throughline.write_each(statements text[], keys text[], documents text[], deadlines bigint[], ids bigint[]) RETURNS TABLE(number integer, state text, message text)
    LANGUAGE plpgsql
    AS $$
DECLARE
    detail text;
    of_constraint text;
    of_column text;
BEGIN
    FOR place IN 1 .. cardinality(statements) LOOP
        BEGIN
            EXECUTE statements[place]
                USING keys[place:place], documents[place:place], deadlines[place:place], ids[place:place];
            SET CONSTRAINTS ALL IMMEDIATE;
        EXCEPTION WHEN OTHERS THEN
            -- These classes say nothing about the row. The caller sends the whole batch again.
            IF left(SQLSTATE, 2) IN ('08', '25', '40', '53', '55', '57', '58', 'XX') AND SQLSTATE <> '55000' THEN
                RAISE;
            END IF;
            GET STACKED DIAGNOSTICS detail = PG_EXCEPTION_DETAIL, of_constraint = CONSTRAINT_NAME, of_column = COLUMN_NAME;
            IF SQLSTATE IN ('23502', '23514') THEN
                detail := '';
            END IF;
            number := place;
            state := SQLSTATE;
            message := concat_ws('. ', SQLERRM, nullif(rtrim(detail, '.'), ''),
                'Constraint: ' || nullif(of_constraint, ''), 'Column: ' || nullif(of_column, ''));
            RETURN NEXT;
        END;
    END LOOP;
END
$$;
ALTER FUNCTION throughline.write_each(statements text[], keys text[], documents text[], deadlines bigint[], ids bigint[]) OWNER TO throughline_owner;
CREATE FUNCTION undeclared_maps.upgrade_this_program() RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
    application text := current_setting('application_name');
    earlier boolean;
BEGIN
    IF current_setting('throughline.follows_routes', true) = 'on' THEN
        RETURN true;
    ELSIF application NOT LIKE 'throughline %'
        AND current_setting('lock_timeout') = '100ms' AND current_setting('client_min_messages') = 'warning'
    THEN
        -- A client makes these six settings in every session, and each of its writes reads the row before it commits.
        -- The following four read as 0 behind a Unix socket, so only their source counts.
        earlier := bool_and(source = 'session') FROM pg_settings
            WHERE name IN ('tcp_keepalives_idle', 'tcp_keepalives_interval', 'tcp_keepalives_count', 'tcp_user_timeout');
    END IF;
    -- PgBouncer can append to a command's name. Another proxy may replace it, so the two queries of an export count as well.
    IF earlier OR split_part(application, ' - ', 1) = 'throughline grid'
        OR current_query() LIKE 'SELECT key FROM %.entries TABLESAMPLE SYSTEM (%) ORDER BY key'
        OR current_query() LIKE 'COPY (SELECT key, value% ORDER BY key) TO STDOUT (FORMAT binary)'
            AND current_setting('row_security') = 'off'
    THEN
        RAISE insufficient_privilege USING MESSAGE =
            'upgrade this program to Throughline 0.3.0 or later, because the rows of this grid can move between shards';
    END IF;
    RETURN true;
END
$$;
ALTER FUNCTION undeclared_maps.upgrade_this_program() OWNER TO throughline_owner;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE __throughline_locks.entries (
    key bytea NOT NULL,
    partition smallint NOT NULL,
    value text,
    not_before bigint DEFAULT 0 NOT NULL,
    attempts bigint[],
    written_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone,
    CONSTRAINT entries_key_check CHECK (((octet_length(key) >= 8) AND (octet_length(key) <= 2048))),
    CONSTRAINT entries_partition_check CHECK ((partition >= 0))
)
WITH (fillfactor='85');
ALTER TABLE ONLY __throughline_locks.entries ALTER COLUMN key SET STATISTICS 5;
ALTER TABLE ONLY __throughline_locks.entries ALTER COLUMN key SET (pg_attver=27150488);
ALTER TABLE ONLY __throughline_locks.entries ALTER COLUMN partition SET STATISTICS 5;
ALTER TABLE ONLY __throughline_locks.entries ALTER COLUMN partition SET (pg_attver=27150488);
ALTER TABLE ONLY __throughline_locks.entries ALTER COLUMN value SET STATISTICS 5;
ALTER TABLE ONLY __throughline_locks.entries ALTER COLUMN value SET (pg_attver=27150488);
ALTER TABLE ONLY __throughline_locks.entries ALTER COLUMN not_before SET STATISTICS 5;
ALTER TABLE ONLY __throughline_locks.entries ALTER COLUMN not_before SET (pg_attver=27150488);
ALTER TABLE ONLY __throughline_locks.entries ALTER COLUMN attempts SET STATISTICS 5;
ALTER TABLE ONLY __throughline_locks.entries ALTER COLUMN attempts SET (pg_attver=27150488);
ALTER TABLE ONLY __throughline_locks.entries ALTER COLUMN written_at SET STATISTICS 5;
ALTER TABLE ONLY __throughline_locks.entries ALTER COLUMN written_at SET (pg_attver=27150488);
ALTER TABLE ONLY __throughline_locks.entries ALTER COLUMN expires_at SET (pg_attver=27179856);
ALTER TABLE __throughline_locks.entries OWNER TO throughline_owner;
CREATE TABLE __throughline_locks.flyway_schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
ALTER TABLE ONLY __throughline_locks.flyway_schema_history ALTER COLUMN installed_rank SET (pg_attver=27099384);
ALTER TABLE ONLY __throughline_locks.flyway_schema_history ALTER COLUMN version SET (pg_attver=27099384);
ALTER TABLE ONLY __throughline_locks.flyway_schema_history ALTER COLUMN description SET (pg_attver=27099384);
ALTER TABLE ONLY __throughline_locks.flyway_schema_history ALTER COLUMN type SET (pg_attver=27099384);
ALTER TABLE ONLY __throughline_locks.flyway_schema_history ALTER COLUMN script SET (pg_attver=27099384);
ALTER TABLE ONLY __throughline_locks.flyway_schema_history ALTER COLUMN checksum SET (pg_attver=27099384);
ALTER TABLE ONLY __throughline_locks.flyway_schema_history ALTER COLUMN installed_by SET (pg_attver=27099384);
ALTER TABLE ONLY __throughline_locks.flyway_schema_history ALTER COLUMN installed_on SET (pg_attver=27099384);
ALTER TABLE ONLY __throughline_locks.flyway_schema_history ALTER COLUMN execution_time SET (pg_attver=27099384);
ALTER TABLE ONLY __throughline_locks.flyway_schema_history ALTER COLUMN success SET (pg_attver=27099384);
ALTER TABLE __throughline_locks.flyway_schema_history OWNER TO throughline_owner;
CREATE TABLE codes.entries (
    key text NOT NULL COLLATE pg_catalog."C",
    partition smallint NOT NULL,
    value text,
    not_before bigint DEFAULT 0 NOT NULL,
    attempts bigint[],
    written_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone,
    CONSTRAINT entries_key_check CHECK (((octet_length(key) >= 1) AND (octet_length(key) <= 512))),
    CONSTRAINT entries_partition_check CHECK ((partition >= 0))
)
WITH (fillfactor='85');
ALTER TABLE ONLY codes.entries ALTER COLUMN key SET STATISTICS 5;
ALTER TABLE ONLY codes.entries ALTER COLUMN key SET (pg_attver=26791040);
ALTER TABLE ONLY codes.entries ALTER COLUMN partition SET STATISTICS 5;
ALTER TABLE ONLY codes.entries ALTER COLUMN partition SET (pg_attver=26791040);
ALTER TABLE ONLY codes.entries ALTER COLUMN value SET STATISTICS 5;
ALTER TABLE ONLY codes.entries ALTER COLUMN value SET (pg_attver=26791040);
ALTER TABLE ONLY codes.entries ALTER COLUMN not_before SET STATISTICS 5;
ALTER TABLE ONLY codes.entries ALTER COLUMN not_before SET (pg_attver=26791040);
ALTER TABLE ONLY codes.entries ALTER COLUMN attempts SET STATISTICS 5;
ALTER TABLE ONLY codes.entries ALTER COLUMN attempts SET (pg_attver=26791040);
ALTER TABLE ONLY codes.entries ALTER COLUMN written_at SET STATISTICS 5;
ALTER TABLE ONLY codes.entries ALTER COLUMN written_at SET (pg_attver=26791040);
ALTER TABLE ONLY codes.entries ALTER COLUMN expires_at SET (pg_attver=26817808);
ALTER TABLE codes.entries OWNER TO throughline_owner;
CREATE TABLE codes.flyway_schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
ALTER TABLE ONLY codes.flyway_schema_history ALTER COLUMN installed_rank SET (pg_attver=26762424);
ALTER TABLE ONLY codes.flyway_schema_history ALTER COLUMN version SET (pg_attver=26762424);
ALTER TABLE ONLY codes.flyway_schema_history ALTER COLUMN description SET (pg_attver=26762424);
ALTER TABLE ONLY codes.flyway_schema_history ALTER COLUMN type SET (pg_attver=26762424);
ALTER TABLE ONLY codes.flyway_schema_history ALTER COLUMN script SET (pg_attver=26762424);
ALTER TABLE ONLY codes.flyway_schema_history ALTER COLUMN checksum SET (pg_attver=26762424);
ALTER TABLE ONLY codes.flyway_schema_history ALTER COLUMN installed_by SET (pg_attver=26762424);
ALTER TABLE ONLY codes.flyway_schema_history ALTER COLUMN installed_on SET (pg_attver=26762424);
ALTER TABLE ONLY codes.flyway_schema_history ALTER COLUMN execution_time SET (pg_attver=26762424);
ALTER TABLE ONLY codes.flyway_schema_history ALTER COLUMN success SET (pg_attver=26762424);
ALTER TABLE codes.flyway_schema_history OWNER TO throughline_owner;
CREATE TABLE devices.entries (
    key uuid NOT NULL,
    partition smallint NOT NULL,
    value text,
    not_before bigint DEFAULT 0 NOT NULL,
    attempts bigint[],
    written_at timestamp with time zone NOT NULL,
    CONSTRAINT entries_partition_check CHECK ((partition >= 0))
)
WITH (fillfactor='85');
ALTER TABLE ONLY devices.entries ALTER COLUMN key SET STATISTICS 5;
ALTER TABLE ONLY devices.entries ALTER COLUMN key SET (pg_attver=26878992);
ALTER TABLE ONLY devices.entries ALTER COLUMN partition SET STATISTICS 5;
ALTER TABLE ONLY devices.entries ALTER COLUMN partition SET (pg_attver=26878992);
ALTER TABLE ONLY devices.entries ALTER COLUMN value SET STATISTICS 5;
ALTER TABLE ONLY devices.entries ALTER COLUMN value SET (pg_attver=26878992);
ALTER TABLE ONLY devices.entries ALTER COLUMN not_before SET STATISTICS 5;
ALTER TABLE ONLY devices.entries ALTER COLUMN not_before SET (pg_attver=26878992);
ALTER TABLE ONLY devices.entries ALTER COLUMN attempts SET STATISTICS 5;
ALTER TABLE ONLY devices.entries ALTER COLUMN attempts SET (pg_attver=26878992);
ALTER TABLE ONLY devices.entries ALTER COLUMN written_at SET STATISTICS 5;
ALTER TABLE ONLY devices.entries ALTER COLUMN written_at SET (pg_attver=26878992);
ALTER TABLE devices.entries OWNER TO throughline_owner;
CREATE TABLE devices.flyway_schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
ALTER TABLE ONLY devices.flyway_schema_history ALTER COLUMN installed_rank SET (pg_attver=26824984);
ALTER TABLE ONLY devices.flyway_schema_history ALTER COLUMN version SET (pg_attver=26824984);
ALTER TABLE ONLY devices.flyway_schema_history ALTER COLUMN description SET (pg_attver=26824984);
ALTER TABLE ONLY devices.flyway_schema_history ALTER COLUMN type SET (pg_attver=26824984);
ALTER TABLE ONLY devices.flyway_schema_history ALTER COLUMN script SET (pg_attver=26824984);
ALTER TABLE ONLY devices.flyway_schema_history ALTER COLUMN checksum SET (pg_attver=26824984);
ALTER TABLE ONLY devices.flyway_schema_history ALTER COLUMN installed_by SET (pg_attver=26824984);
ALTER TABLE ONLY devices.flyway_schema_history ALTER COLUMN installed_on SET (pg_attver=26824984);
ALTER TABLE ONLY devices.flyway_schema_history ALTER COLUMN execution_time SET (pg_attver=26824984);
ALTER TABLE ONLY devices.flyway_schema_history ALTER COLUMN success SET (pg_attver=26824984);
ALTER TABLE devices.flyway_schema_history OWNER TO throughline_owner;
CREATE TABLE documents.entries (
    key text NOT NULL COLLATE pg_catalog."C",
    partition smallint NOT NULL,
    value json,
    not_before bigint DEFAULT 0 NOT NULL,
    attempts bigint[],
    written_at timestamp with time zone NOT NULL,
    CONSTRAINT entries_key_check CHECK (((octet_length(key) >= 1) AND (octet_length(key) <= 512))),
    CONSTRAINT entries_partition_check CHECK ((partition >= 0))
)
WITH (fillfactor='85');
ALTER TABLE ONLY documents.entries ALTER COLUMN key SET STATISTICS 5;
ALTER TABLE ONLY documents.entries ALTER COLUMN key SET (pg_attver=26590832);
ALTER TABLE ONLY documents.entries ALTER COLUMN partition SET STATISTICS 5;
ALTER TABLE ONLY documents.entries ALTER COLUMN partition SET (pg_attver=26590832);
ALTER TABLE ONLY documents.entries ALTER COLUMN value SET STATISTICS 5;
ALTER TABLE ONLY documents.entries ALTER COLUMN value SET (pg_attver=26590832);
ALTER TABLE ONLY documents.entries ALTER COLUMN not_before SET STATISTICS 5;
ALTER TABLE ONLY documents.entries ALTER COLUMN not_before SET (pg_attver=26590832);
ALTER TABLE ONLY documents.entries ALTER COLUMN attempts SET STATISTICS 5;
ALTER TABLE ONLY documents.entries ALTER COLUMN attempts SET (pg_attver=26590832);
ALTER TABLE ONLY documents.entries ALTER COLUMN written_at SET STATISTICS 5;
ALTER TABLE ONLY documents.entries ALTER COLUMN written_at SET (pg_attver=26590832);
ALTER TABLE documents.entries OWNER TO throughline_owner;
CREATE TABLE documents.flyway_schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
ALTER TABLE ONLY documents.flyway_schema_history ALTER COLUMN installed_rank SET (pg_attver=26564024);
ALTER TABLE ONLY documents.flyway_schema_history ALTER COLUMN version SET (pg_attver=26564024);
ALTER TABLE ONLY documents.flyway_schema_history ALTER COLUMN description SET (pg_attver=26564024);
ALTER TABLE ONLY documents.flyway_schema_history ALTER COLUMN type SET (pg_attver=26564024);
ALTER TABLE ONLY documents.flyway_schema_history ALTER COLUMN script SET (pg_attver=26564024);
ALTER TABLE ONLY documents.flyway_schema_history ALTER COLUMN checksum SET (pg_attver=26564024);
ALTER TABLE ONLY documents.flyway_schema_history ALTER COLUMN installed_by SET (pg_attver=26564024);
ALTER TABLE ONLY documents.flyway_schema_history ALTER COLUMN installed_on SET (pg_attver=26564024);
ALTER TABLE ONLY documents.flyway_schema_history ALTER COLUMN execution_time SET (pg_attver=26564024);
ALTER TABLE ONLY documents.flyway_schema_history ALTER COLUMN success SET (pg_attver=26564024);
ALTER TABLE documents.flyway_schema_history OWNER TO throughline_owner;
CREATE TABLE kv.entries (
    key text NOT NULL COLLATE pg_catalog."C",
    partition smallint NOT NULL,
    value text,
    not_before bigint DEFAULT 0 NOT NULL,
    attempts bigint[],
    written_at timestamp with time zone NOT NULL,
    CONSTRAINT entries_key_check CHECK (((octet_length(key) >= 1) AND (octet_length(key) <= 512))),
    CONSTRAINT entries_partition_check CHECK ((partition >= 0))
)
WITH (fillfactor='85');
ALTER TABLE ONLY kv.entries ALTER COLUMN key SET STATISTICS 5;
ALTER TABLE ONLY kv.entries ALTER COLUMN key SET (pg_attver=26535976);
ALTER TABLE ONLY kv.entries ALTER COLUMN partition SET STATISTICS 5;
ALTER TABLE ONLY kv.entries ALTER COLUMN partition SET (pg_attver=26535976);
ALTER TABLE ONLY kv.entries ALTER COLUMN value SET STATISTICS 5;
ALTER TABLE ONLY kv.entries ALTER COLUMN value SET (pg_attver=26535976);
ALTER TABLE ONLY kv.entries ALTER COLUMN not_before SET STATISTICS 5;
ALTER TABLE ONLY kv.entries ALTER COLUMN not_before SET (pg_attver=26535976);
ALTER TABLE ONLY kv.entries ALTER COLUMN attempts SET STATISTICS 5;
ALTER TABLE ONLY kv.entries ALTER COLUMN attempts SET (pg_attver=26535976);
ALTER TABLE ONLY kv.entries ALTER COLUMN written_at SET STATISTICS 5;
ALTER TABLE ONLY kv.entries ALTER COLUMN written_at SET (pg_attver=26535976);
ALTER TABLE kv.entries OWNER TO throughline_owner;
CREATE TABLE kv.flyway_schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
ALTER TABLE ONLY kv.flyway_schema_history ALTER COLUMN installed_rank SET (pg_attver=26505416);
ALTER TABLE ONLY kv.flyway_schema_history ALTER COLUMN version SET (pg_attver=26505416);
ALTER TABLE ONLY kv.flyway_schema_history ALTER COLUMN description SET (pg_attver=26505416);
ALTER TABLE ONLY kv.flyway_schema_history ALTER COLUMN type SET (pg_attver=26505416);
ALTER TABLE ONLY kv.flyway_schema_history ALTER COLUMN script SET (pg_attver=26505416);
ALTER TABLE ONLY kv.flyway_schema_history ALTER COLUMN checksum SET (pg_attver=26505416);
ALTER TABLE ONLY kv.flyway_schema_history ALTER COLUMN installed_by SET (pg_attver=26505416);
ALTER TABLE ONLY kv.flyway_schema_history ALTER COLUMN installed_on SET (pg_attver=26505416);
ALTER TABLE ONLY kv.flyway_schema_history ALTER COLUMN execution_time SET (pg_attver=26505416);
ALTER TABLE ONLY kv.flyway_schema_history ALTER COLUMN success SET (pg_attver=26505416);
ALTER TABLE kv.flyway_schema_history OWNER TO throughline_owner;
CREATE TABLE notes.entries (
    key bytea NOT NULL,
    partition smallint NOT NULL,
    value notes.serialized,
    not_before bigint DEFAULT 0 NOT NULL,
    attempts bigint[],
    written_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone,
    ttl_ms bigint,
    max_idle_ms bigint,
    ttl_start timestamp with time zone DEFAULT now() NOT NULL,
    long_key bytea,
    CONSTRAINT entries_key_check CHECK (((octet_length(key) >= 8) AND (octet_length(key) <= 2048))),
    CONSTRAINT entries_partition_check CHECK ((partition >= 0))
)
WITH (fillfactor='85');
ALTER TABLE ONLY notes.entries ALTER COLUMN key SET STATISTICS 5;
ALTER TABLE ONLY notes.entries ALTER COLUMN key SET (pg_attver=27044152);
ALTER TABLE ONLY notes.entries ALTER COLUMN partition SET STATISTICS 5;
ALTER TABLE ONLY notes.entries ALTER COLUMN partition SET (pg_attver=27044152);
ALTER TABLE ONLY notes.entries ALTER COLUMN value SET STATISTICS 5;
ALTER TABLE ONLY notes.entries ALTER COLUMN value SET (pg_attver=27072584);
ALTER TABLE ONLY notes.entries ALTER COLUMN not_before SET STATISTICS 5;
ALTER TABLE ONLY notes.entries ALTER COLUMN not_before SET (pg_attver=27072584);
ALTER TABLE ONLY notes.entries ALTER COLUMN attempts SET STATISTICS 5;
ALTER TABLE ONLY notes.entries ALTER COLUMN attempts SET (pg_attver=27072584);
ALTER TABLE ONLY notes.entries ALTER COLUMN written_at SET STATISTICS 5;
ALTER TABLE ONLY notes.entries ALTER COLUMN written_at SET (pg_attver=27072584);
ALTER TABLE ONLY notes.entries ALTER COLUMN expires_at SET (pg_attver=27076616);
ALTER TABLE ONLY notes.entries ALTER COLUMN ttl_ms SET (pg_attver=27081408);
ALTER TABLE ONLY notes.entries ALTER COLUMN max_idle_ms SET (pg_attver=27082912);
ALTER TABLE ONLY notes.entries ALTER COLUMN ttl_start SET (pg_attver=27084320);
ALTER TABLE ONLY notes.entries ALTER COLUMN long_key SET (pg_attver=27085584);
ALTER TABLE notes.entries OWNER TO throughline_owner;
CREATE TABLE notes.flyway_schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
ALTER TABLE ONLY notes.flyway_schema_history ALTER COLUMN installed_rank SET (pg_attver=26993584);
ALTER TABLE ONLY notes.flyway_schema_history ALTER COLUMN version SET (pg_attver=26993584);
ALTER TABLE ONLY notes.flyway_schema_history ALTER COLUMN description SET (pg_attver=26993584);
ALTER TABLE ONLY notes.flyway_schema_history ALTER COLUMN type SET (pg_attver=26993584);
ALTER TABLE ONLY notes.flyway_schema_history ALTER COLUMN script SET (pg_attver=26993584);
ALTER TABLE ONLY notes.flyway_schema_history ALTER COLUMN checksum SET (pg_attver=26993584);
ALTER TABLE ONLY notes.flyway_schema_history ALTER COLUMN installed_by SET (pg_attver=26993584);
ALTER TABLE ONLY notes.flyway_schema_history ALTER COLUMN installed_on SET (pg_attver=26993584);
ALTER TABLE ONLY notes.flyway_schema_history ALTER COLUMN execution_time SET (pg_attver=26993584);
ALTER TABLE ONLY notes.flyway_schema_history ALTER COLUMN success SET (pg_attver=26993584);
ALTER TABLE notes.flyway_schema_history OWNER TO throughline_owner;
CREATE TABLE objects.entries (
    key bytea NOT NULL,
    partition smallint NOT NULL,
    value objects.serialized,
    not_before bigint DEFAULT 0 NOT NULL,
    attempts bigint[],
    written_at timestamp with time zone NOT NULL,
    CONSTRAINT entries_key_check CHECK (((octet_length(key) >= 8) AND (octet_length(key) <= 2048))),
    CONSTRAINT entries_partition_check CHECK ((partition >= 0))
)
WITH (fillfactor='85');
ALTER TABLE ONLY objects.entries ALTER COLUMN key SET STATISTICS 5;
ALTER TABLE ONLY objects.entries ALTER COLUMN key SET (pg_attver=26728432);
ALTER TABLE ONLY objects.entries ALTER COLUMN partition SET STATISTICS 5;
ALTER TABLE ONLY objects.entries ALTER COLUMN partition SET (pg_attver=26728432);
ALTER TABLE ONLY objects.entries ALTER COLUMN value SET STATISTICS 5;
ALTER TABLE ONLY objects.entries ALTER COLUMN value SET (pg_attver=26755992);
ALTER TABLE ONLY objects.entries ALTER COLUMN not_before SET STATISTICS 5;
ALTER TABLE ONLY objects.entries ALTER COLUMN not_before SET (pg_attver=26755992);
ALTER TABLE ONLY objects.entries ALTER COLUMN attempts SET STATISTICS 5;
ALTER TABLE ONLY objects.entries ALTER COLUMN attempts SET (pg_attver=26755992);
ALTER TABLE ONLY objects.entries ALTER COLUMN written_at SET STATISTICS 5;
ALTER TABLE ONLY objects.entries ALTER COLUMN written_at SET (pg_attver=26755992);
ALTER TABLE objects.entries OWNER TO throughline_owner;
CREATE TABLE objects.flyway_schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
ALTER TABLE ONLY objects.flyway_schema_history ALTER COLUMN installed_rank SET (pg_attver=26674792);
ALTER TABLE ONLY objects.flyway_schema_history ALTER COLUMN version SET (pg_attver=26674792);
ALTER TABLE ONLY objects.flyway_schema_history ALTER COLUMN description SET (pg_attver=26674792);
ALTER TABLE ONLY objects.flyway_schema_history ALTER COLUMN type SET (pg_attver=26674792);
ALTER TABLE ONLY objects.flyway_schema_history ALTER COLUMN script SET (pg_attver=26674792);
ALTER TABLE ONLY objects.flyway_schema_history ALTER COLUMN checksum SET (pg_attver=26674792);
ALTER TABLE ONLY objects.flyway_schema_history ALTER COLUMN installed_by SET (pg_attver=26674792);
ALTER TABLE ONLY objects.flyway_schema_history ALTER COLUMN installed_on SET (pg_attver=26674792);
ALTER TABLE ONLY objects.flyway_schema_history ALTER COLUMN execution_time SET (pg_attver=26674792);
ALTER TABLE ONLY objects.flyway_schema_history ALTER COLUMN success SET (pg_attver=26674792);
ALTER TABLE objects.flyway_schema_history OWNER TO throughline_owner;
CREATE TABLE orders_any.entries (
    key bigint NOT NULL,
    partition smallint NOT NULL,
    value text,
    not_before bigint DEFAULT 0 NOT NULL,
    attempts bigint[],
    written_at timestamp with time zone NOT NULL,
    map text NOT NULL COLLATE pg_catalog."C",
    CONSTRAINT entries_map_check CHECK (((octet_length(map) >= 1) AND (octet_length(map) <= 512))),
    CONSTRAINT entries_partition_check CHECK ((partition >= 0))
)
WITH (fillfactor='85');
ALTER TABLE ONLY orders_any.entries ALTER COLUMN key SET STATISTICS 5;
ALTER TABLE ONLY orders_any.entries ALTER COLUMN key SET (pg_attver=27253208);
ALTER TABLE ONLY orders_any.entries ALTER COLUMN partition SET STATISTICS 5;
ALTER TABLE ONLY orders_any.entries ALTER COLUMN partition SET (pg_attver=27253208);
ALTER TABLE ONLY orders_any.entries ALTER COLUMN value SET STATISTICS 5;
ALTER TABLE ONLY orders_any.entries ALTER COLUMN value SET (pg_attver=27253208);
ALTER TABLE ONLY orders_any.entries ALTER COLUMN not_before SET STATISTICS 5;
ALTER TABLE ONLY orders_any.entries ALTER COLUMN not_before SET (pg_attver=27253208);
ALTER TABLE ONLY orders_any.entries ALTER COLUMN attempts SET STATISTICS 5;
ALTER TABLE ONLY orders_any.entries ALTER COLUMN attempts SET (pg_attver=27253208);
ALTER TABLE ONLY orders_any.entries ALTER COLUMN written_at SET STATISTICS 5;
ALTER TABLE ONLY orders_any.entries ALTER COLUMN written_at SET (pg_attver=27253208);
ALTER TABLE ONLY orders_any.entries ALTER COLUMN map SET (pg_attver=27277928);
ALTER TABLE orders_any.entries OWNER TO throughline_owner;
CREATE TABLE orders_any.flyway_schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
ALTER TABLE ONLY orders_any.flyway_schema_history ALTER COLUMN installed_rank SET (pg_attver=27187016);
ALTER TABLE ONLY orders_any.flyway_schema_history ALTER COLUMN version SET (pg_attver=27187016);
ALTER TABLE ONLY orders_any.flyway_schema_history ALTER COLUMN description SET (pg_attver=27187016);
ALTER TABLE ONLY orders_any.flyway_schema_history ALTER COLUMN type SET (pg_attver=27187016);
ALTER TABLE ONLY orders_any.flyway_schema_history ALTER COLUMN script SET (pg_attver=27187016);
ALTER TABLE ONLY orders_any.flyway_schema_history ALTER COLUMN checksum SET (pg_attver=27187016);
ALTER TABLE ONLY orders_any.flyway_schema_history ALTER COLUMN installed_by SET (pg_attver=27187016);
ALTER TABLE ONLY orders_any.flyway_schema_history ALTER COLUMN installed_on SET (pg_attver=27187016);
ALTER TABLE ONLY orders_any.flyway_schema_history ALTER COLUMN execution_time SET (pg_attver=27187016);
ALTER TABLE ONLY orders_any.flyway_schema_history ALTER COLUMN success SET (pg_attver=27187016);
ALTER TABLE orders_any.flyway_schema_history OWNER TO throughline_owner;
CREATE TABLE pictures.entries (
    key text NOT NULL COLLATE pg_catalog."C",
    partition smallint NOT NULL,
    value bytea,
    not_before bigint DEFAULT 0 NOT NULL,
    attempts bigint[],
    written_at timestamp with time zone NOT NULL,
    CONSTRAINT entries_key_check CHECK (((octet_length(key) >= 1) AND (octet_length(key) <= 512))),
    CONSTRAINT entries_partition_check CHECK ((partition >= 0))
)
WITH (fillfactor='85');
ALTER TABLE ONLY pictures.entries ALTER COLUMN key SET STATISTICS 5;
ALTER TABLE ONLY pictures.entries ALTER COLUMN key SET (pg_attver=26645760);
ALTER TABLE ONLY pictures.entries ALTER COLUMN partition SET STATISTICS 5;
ALTER TABLE ONLY pictures.entries ALTER COLUMN partition SET (pg_attver=26645760);
ALTER TABLE ONLY pictures.entries ALTER COLUMN value SET STATISTICS 5;
ALTER TABLE ONLY pictures.entries ALTER COLUMN value SET (pg_attver=26645760);
ALTER TABLE ONLY pictures.entries ALTER COLUMN not_before SET STATISTICS 5;
ALTER TABLE ONLY pictures.entries ALTER COLUMN not_before SET (pg_attver=26645760);
ALTER TABLE ONLY pictures.entries ALTER COLUMN attempts SET STATISTICS 5;
ALTER TABLE ONLY pictures.entries ALTER COLUMN attempts SET (pg_attver=26645760);
ALTER TABLE ONLY pictures.entries ALTER COLUMN written_at SET STATISTICS 5;
ALTER TABLE ONLY pictures.entries ALTER COLUMN written_at SET (pg_attver=26645760);
ALTER TABLE pictures.entries OWNER TO throughline_owner;
CREATE TABLE pictures.flyway_schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
ALTER TABLE ONLY pictures.flyway_schema_history ALTER COLUMN installed_rank SET (pg_attver=26619104);
ALTER TABLE ONLY pictures.flyway_schema_history ALTER COLUMN version SET (pg_attver=26619104);
ALTER TABLE ONLY pictures.flyway_schema_history ALTER COLUMN description SET (pg_attver=26619104);
ALTER TABLE ONLY pictures.flyway_schema_history ALTER COLUMN type SET (pg_attver=26619104);
ALTER TABLE ONLY pictures.flyway_schema_history ALTER COLUMN script SET (pg_attver=26619104);
ALTER TABLE ONLY pictures.flyway_schema_history ALTER COLUMN checksum SET (pg_attver=26619104);
ALTER TABLE ONLY pictures.flyway_schema_history ALTER COLUMN installed_by SET (pg_attver=26619104);
ALTER TABLE ONLY pictures.flyway_schema_history ALTER COLUMN installed_on SET (pg_attver=26619104);
ALTER TABLE ONLY pictures.flyway_schema_history ALTER COLUMN execution_time SET (pg_attver=26619104);
ALTER TABLE ONLY pictures.flyway_schema_history ALTER COLUMN success SET (pg_attver=26619104);
ALTER TABLE pictures.flyway_schema_history OWNER TO throughline_owner;
CREATE TABLE prices.entries (
    key integer NOT NULL,
    partition smallint NOT NULL,
    value text,
    not_before bigint DEFAULT 0 NOT NULL,
    attempts bigint[],
    written_at timestamp with time zone NOT NULL,
    CONSTRAINT entries_partition_check CHECK ((partition >= 0))
)
WITH (fillfactor='85');
ALTER TABLE ONLY prices.entries ALTER COLUMN key SET STATISTICS 5;
ALTER TABLE ONLY prices.entries ALTER COLUMN key SET (pg_attver=26963128);
ALTER TABLE ONLY prices.entries ALTER COLUMN partition SET STATISTICS 5;
ALTER TABLE ONLY prices.entries ALTER COLUMN partition SET (pg_attver=26963128);
ALTER TABLE ONLY prices.entries ALTER COLUMN value SET STATISTICS 5;
ALTER TABLE ONLY prices.entries ALTER COLUMN value SET (pg_attver=26963128);
ALTER TABLE ONLY prices.entries ALTER COLUMN not_before SET STATISTICS 5;
ALTER TABLE ONLY prices.entries ALTER COLUMN not_before SET (pg_attver=26963128);
ALTER TABLE ONLY prices.entries ALTER COLUMN attempts SET STATISTICS 5;
ALTER TABLE ONLY prices.entries ALTER COLUMN attempts SET (pg_attver=26963128);
ALTER TABLE ONLY prices.entries ALTER COLUMN written_at SET STATISTICS 5;
ALTER TABLE ONLY prices.entries ALTER COLUMN written_at SET (pg_attver=26963128);
ALTER TABLE prices.entries OWNER TO throughline_owner;
CREATE TABLE prices.flyway_schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
ALTER TABLE ONLY prices.flyway_schema_history ALTER COLUMN installed_rank SET (pg_attver=26909464);
ALTER TABLE ONLY prices.flyway_schema_history ALTER COLUMN version SET (pg_attver=26909464);
ALTER TABLE ONLY prices.flyway_schema_history ALTER COLUMN description SET (pg_attver=26909464);
ALTER TABLE ONLY prices.flyway_schema_history ALTER COLUMN type SET (pg_attver=26909464);
ALTER TABLE ONLY prices.flyway_schema_history ALTER COLUMN script SET (pg_attver=26909464);
ALTER TABLE ONLY prices.flyway_schema_history ALTER COLUMN checksum SET (pg_attver=26909464);
ALTER TABLE ONLY prices.flyway_schema_history ALTER COLUMN installed_by SET (pg_attver=26909464);
ALTER TABLE ONLY prices.flyway_schema_history ALTER COLUMN installed_on SET (pg_attver=26909464);
ALTER TABLE ONLY prices.flyway_schema_history ALTER COLUMN execution_time SET (pg_attver=26909464);
ALTER TABLE ONLY prices.flyway_schema_history ALTER COLUMN success SET (pg_attver=26909464);
ALTER TABLE prices.flyway_schema_history OWNER TO throughline_owner;
CREATE TABLE public.deliveries (
    customer bigint NOT NULL,
    depot text NOT NULL,
    day date NOT NULL,
    parcels integer NOT NULL
);
ALTER TABLE ONLY public.deliveries ALTER COLUMN customer SET (pg_attver=27452256);
ALTER TABLE ONLY public.deliveries ALTER COLUMN depot SET (pg_attver=27452256);
ALTER TABLE ONLY public.deliveries ALTER COLUMN day SET (pg_attver=27452256);
ALTER TABLE ONLY public.deliveries ALTER COLUMN parcels SET (pg_attver=27452256);
ALTER TABLE public.deliveries OWNER TO postgres;
CREATE TABLE public.products (
    code text NOT NULL,
    stock integer NOT NULL
);
ALTER TABLE ONLY public.products ALTER COLUMN code SET (pg_attver=27437920);
ALTER TABLE ONLY public.products ALTER COLUMN stock SET (pg_attver=27437920);
ALTER TABLE public.products OWNER TO postgres;
CREATE TABLE throughline.backup_claim (
    member uuid NOT NULL,
    excused boolean NOT NULL,
    ends_at timestamp with time zone NOT NULL
);
ALTER TABLE ONLY throughline.backup_claim ALTER COLUMN member SET (pg_attver=26419384);
ALTER TABLE ONLY throughline.backup_claim ALTER COLUMN excused SET (pg_attver=26419384);
ALTER TABLE ONLY throughline.backup_claim ALTER COLUMN ends_at SET (pg_attver=26419384);
ALTER TABLE throughline.backup_claim OWNER TO throughline_owner;
CREATE UNLOGGED TABLE throughline.change (
    xid xid8 DEFAULT pg_current_xact_id() NOT NULL,
    table_name text NOT NULL,
    maps text[],
    keys text[]
);
ALTER TABLE ONLY throughline.change ALTER COLUMN xid SET (pg_attver=27382808);
ALTER TABLE ONLY throughline.change ALTER COLUMN table_name SET (pg_attver=27382808);
ALTER TABLE ONLY throughline.change ALTER COLUMN maps SET STORAGE EXTERNAL;
ALTER TABLE ONLY throughline.change ALTER COLUMN maps SET (pg_attver=27382808);
ALTER TABLE ONLY throughline.change ALTER COLUMN keys SET STORAGE EXTERNAL;
ALTER TABLE ONLY throughline.change ALTER COLUMN keys SET (pg_attver=27382808);
ALTER TABLE throughline.change OWNER TO throughline_owner;
CREATE SEQUENCE throughline.change_read_at
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER SEQUENCE throughline.change_read_at OWNER TO throughline_owner;
CREATE TABLE throughline.committed_batch (
    member uuid NOT NULL,
    number bigint NOT NULL,
    left_alone text NOT NULL
)
WITH (vacuum_truncate='false');
ALTER TABLE ONLY throughline.committed_batch ALTER COLUMN member SET STATISTICS 5;
ALTER TABLE ONLY throughline.committed_batch ALTER COLUMN member SET (pg_attver=26469768);
ALTER TABLE ONLY throughline.committed_batch ALTER COLUMN number SET STATISTICS 5;
ALTER TABLE ONLY throughline.committed_batch ALTER COLUMN number SET (pg_attver=26469768);
ALTER TABLE ONLY throughline.committed_batch ALTER COLUMN left_alone SET STATISTICS 0;
ALTER TABLE ONLY throughline.committed_batch ALTER COLUMN left_alone SET (pg_attver=26469768);
ALTER TABLE throughline.committed_batch OWNER TO throughline_owner;
CREATE TABLE throughline.compact_schema (
    id bigint NOT NULL,
    type_name text NOT NULL,
    field_names text[] NOT NULL,
    field_kinds text[] NOT NULL
);
ALTER TABLE ONLY throughline.compact_schema ALTER COLUMN id SET (pg_attver=26357816);
ALTER TABLE ONLY throughline.compact_schema ALTER COLUMN type_name SET (pg_attver=26357816);
ALTER TABLE ONLY throughline.compact_schema ALTER COLUMN field_names SET (pg_attver=26357816);
ALTER TABLE ONLY throughline.compact_schema ALTER COLUMN field_kinds SET (pg_attver=26357816);
ALTER TABLE throughline.compact_schema OWNER TO throughline_owner;
CREATE TABLE throughline.flyway_schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
ALTER TABLE ONLY throughline.flyway_schema_history ALTER COLUMN installed_rank SET (pg_attver=26264256);
ALTER TABLE ONLY throughline.flyway_schema_history ALTER COLUMN version SET (pg_attver=26264256);
ALTER TABLE ONLY throughline.flyway_schema_history ALTER COLUMN description SET (pg_attver=26264256);
ALTER TABLE ONLY throughline.flyway_schema_history ALTER COLUMN type SET (pg_attver=26264256);
ALTER TABLE ONLY throughline.flyway_schema_history ALTER COLUMN script SET (pg_attver=26264256);
ALTER TABLE ONLY throughline.flyway_schema_history ALTER COLUMN checksum SET (pg_attver=26264256);
ALTER TABLE ONLY throughline.flyway_schema_history ALTER COLUMN installed_by SET (pg_attver=26264256);
ALTER TABLE ONLY throughline.flyway_schema_history ALTER COLUMN installed_on SET (pg_attver=26264256);
ALTER TABLE ONLY throughline.flyway_schema_history ALTER COLUMN execution_time SET (pg_attver=26264256);
ALTER TABLE ONLY throughline.flyway_schema_history ALTER COLUMN success SET (pg_attver=26264256);
ALTER TABLE throughline.flyway_schema_history OWNER TO throughline_owner;
CREATE TABLE throughline.grid (
    grid_id uuid NOT NULL,
    shard text NOT NULL,
    made_at timestamp with time zone
);
ALTER TABLE ONLY throughline.grid ALTER COLUMN grid_id SET (pg_attver=26291560);
ALTER TABLE ONLY throughline.grid ALTER COLUMN shard SET (pg_attver=26291560);
ALTER TABLE ONLY throughline.grid ALTER COLUMN made_at SET (pg_attver=26291560);
ALTER TABLE ONLY throughline.grid REPLICA IDENTITY FULL;
ALTER TABLE throughline.grid OWNER TO throughline_owner;
CREATE TABLE throughline.intercepted_map (
    map text NOT NULL
);
ALTER TABLE ONLY throughline.intercepted_map ALTER COLUMN map SET (pg_attver=26403344);
ALTER TABLE throughline.intercepted_map OWNER TO throughline_owner;
CREATE TABLE throughline.move (
    source text NOT NULL,
    receiver text NOT NULL,
    partitions integer[] NOT NULL,
    copies_in text[] DEFAULT '{}'::text[] NOT NULL,
    phase text DEFAULT 'CHECKING'::text NOT NULL,
    rows_done bigint DEFAULT 0 NOT NULL,
    rows_expected bigint NOT NULL,
    seen_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE ONLY throughline.move ALTER COLUMN source SET (pg_attver=28245032);
ALTER TABLE ONLY throughline.move ALTER COLUMN receiver SET (pg_attver=28245032);
ALTER TABLE ONLY throughline.move ALTER COLUMN partitions SET (pg_attver=28245032);
ALTER TABLE ONLY throughline.move ALTER COLUMN copies_in SET (pg_attver=28245032);
ALTER TABLE ONLY throughline.move ALTER COLUMN phase SET (pg_attver=28245032);
ALTER TABLE ONLY throughline.move ALTER COLUMN rows_done SET (pg_attver=28245032);
ALTER TABLE ONLY throughline.move ALTER COLUMN rows_expected SET (pg_attver=28245032);
ALTER TABLE ONLY throughline.move ALTER COLUMN seen_at SET (pg_attver=28245032);
ALTER TABLE throughline.move OWNER TO throughline_owner;
CREATE TABLE throughline.move_note (
    id bigint NOT NULL,
    schema_name text NOT NULL,
    map text NOT NULL,
    key text NOT NULL
);
ALTER TABLE ONLY throughline.move_note ALTER COLUMN id SET (pg_attver=28277568);
ALTER TABLE ONLY throughline.move_note ALTER COLUMN schema_name SET (pg_attver=28277568);
ALTER TABLE ONLY throughline.move_note ALTER COLUMN map SET (pg_attver=28277568);
ALTER TABLE ONLY throughline.move_note ALTER COLUMN key SET (pg_attver=28277568);
ALTER TABLE throughline.move_note OWNER TO throughline_owner;
CREATE SEQUENCE throughline.move_note_id
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER SEQUENCE throughline.move_note_id OWNER TO throughline_owner;
CREATE SEQUENCE throughline.move_note_limit
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER SEQUENCE throughline.move_note_limit OWNER TO throughline_owner;
CREATE UNLOGGED TABLE throughline.move_reserve (
    filler bigint
)
WITH (fillfactor='10', autovacuum_enabled='false');
ALTER TABLE ONLY throughline.move_reserve ALTER COLUMN filler SET (pg_attver=28302664);
ALTER TABLE throughline.move_reserve OWNER TO throughline_owner;
CREATE TABLE throughline.mover (
    token uuid NOT NULL,
    name text NOT NULL,
    seen_at timestamp with time zone NOT NULL
);
ALTER TABLE ONLY throughline.mover ALTER COLUMN token SET (pg_attver=28201840);
ALTER TABLE ONLY throughline.mover ALTER COLUMN name SET (pg_attver=28201840);
ALTER TABLE ONLY throughline.mover ALTER COLUMN seen_at SET (pg_attver=28201840);
ALTER TABLE throughline.mover OWNER TO throughline_owner;
CREATE TABLE throughline.next_routes (
    version bigint CONSTRAINT routes_version_not_null NOT NULL,
    id uuid CONSTRAINT routes_id_not_null NOT NULL,
    decided_by text CONSTRAINT routes_decided_by_not_null NOT NULL,
    shards text[] CONSTRAINT routes_shards_not_null NOT NULL,
    hosts text[] CONSTRAINT routes_hosts_not_null NOT NULL,
    changed_in bigint[] CONSTRAINT routes_changed_in_not_null NOT NULL,
    removed text[] CONSTRAINT routes_removed_not_null NOT NULL,
    owners smallint[] CONSTRAINT routes_owners_not_null NOT NULL,
    leaders smallint[] CONSTRAINT routes_leaders_not_null NOT NULL,
    served boolean[] CONSTRAINT routes_served_not_null NOT NULL
);
ALTER TABLE ONLY throughline.next_routes ALTER COLUMN version SET (pg_attver=28354000);
ALTER TABLE ONLY throughline.next_routes ALTER COLUMN id SET (pg_attver=28354000);
ALTER TABLE ONLY throughline.next_routes ALTER COLUMN decided_by SET (pg_attver=28354000);
ALTER TABLE ONLY throughline.next_routes ALTER COLUMN shards SET (pg_attver=28354000);
ALTER TABLE ONLY throughline.next_routes ALTER COLUMN hosts SET (pg_attver=28354000);
ALTER TABLE ONLY throughline.next_routes ALTER COLUMN changed_in SET (pg_attver=28354000);
ALTER TABLE ONLY throughline.next_routes ALTER COLUMN removed SET (pg_attver=28354000);
ALTER TABLE ONLY throughline.next_routes ALTER COLUMN owners SET (pg_attver=28354000);
ALTER TABLE ONLY throughline.next_routes ALTER COLUMN leaders SET (pg_attver=28354000);
ALTER TABLE ONLY throughline.next_routes ALTER COLUMN served SET (pg_attver=28354000);
ALTER TABLE throughline.next_routes OWNER TO throughline_owner;
CREATE TABLE throughline.row_guard (
    table_name text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    not_before bigint DEFAULT 0 NOT NULL,
    attempts bigint[],
    admitted bigint[],
    written_at timestamp with time zone NOT NULL
)
WITH (fillfactor='70');
ALTER TABLE ONLY throughline.row_guard ALTER COLUMN table_name SET STATISTICS 5;
ALTER TABLE ONLY throughline.row_guard ALTER COLUMN table_name SET (pg_attver=26377008);
ALTER TABLE ONLY throughline.row_guard ALTER COLUMN key SET STATISTICS 5;
ALTER TABLE ONLY throughline.row_guard ALTER COLUMN key SET (pg_attver=26377008);
ALTER TABLE ONLY throughline.row_guard ALTER COLUMN not_before SET STATISTICS 5;
ALTER TABLE ONLY throughline.row_guard ALTER COLUMN not_before SET (pg_attver=26377008);
ALTER TABLE ONLY throughline.row_guard ALTER COLUMN attempts SET STATISTICS 0;
ALTER TABLE ONLY throughline.row_guard ALTER COLUMN attempts SET (pg_attver=26377008);
ALTER TABLE ONLY throughline.row_guard ALTER COLUMN admitted SET STATISTICS 0;
ALTER TABLE ONLY throughline.row_guard ALTER COLUMN admitted SET (pg_attver=26377008);
ALTER TABLE ONLY throughline.row_guard ALTER COLUMN written_at SET STATISTICS 5;
ALTER TABLE ONLY throughline.row_guard ALTER COLUMN written_at SET (pg_attver=26377008);
ALTER TABLE throughline.row_guard OWNER TO throughline_owner;
CREATE VIEW throughline.own_row_guard WITH (security_barrier='true') AS
 SELECT table_name,
    key,
    not_before,
    attempts,
    admitted,
    written_at
   FROM throughline.row_guard
  WHERE (table_name = ANY (ARRAY( WITH RECURSIVE guarded(name) AS (
                 SELECT min(row_guard_1.table_name) AS min
                   FROM throughline.row_guard row_guard_1
                UNION ALL
                 SELECT ( SELECT min(row_guard_1.table_name) AS min
                           FROM throughline.row_guard row_guard_1
                          WHERE (row_guard_1.table_name > guarded_1.name)) AS min
                   FROM guarded guarded_1
                  WHERE (guarded_1.name IS NOT NULL)
                )
         SELECT guarded.name
           FROM guarded
          WHERE ((guarded.name IS NOT NULL) AND throughline.may_guard(guarded.name)))));
ALTER VIEW throughline.own_row_guard OWNER TO throughline_owner;
CREATE UNLOGGED TABLE throughline.receipt (
    taken_at bigint NOT NULL,
    ids bigint[] NOT NULL
);
ALTER TABLE ONLY throughline.receipt ALTER COLUMN taken_at SET STATISTICS 5;
ALTER TABLE ONLY throughline.receipt ALTER COLUMN taken_at SET (pg_attver=26434304);
ALTER TABLE ONLY throughline.receipt ALTER COLUMN ids SET STATISTICS 0;
ALTER TABLE ONLY throughline.receipt ALTER COLUMN ids SET (pg_attver=26434304);
ALTER TABLE throughline.receipt OWNER TO throughline_owner;
CREATE UNLOGGED TABLE throughline.receipt_writer (
    member uuid NOT NULL,
    listed_at bigint NOT NULL
);
ALTER TABLE ONLY throughline.receipt_writer ALTER COLUMN member SET (pg_attver=26448200);
ALTER TABLE ONLY throughline.receipt_writer ALTER COLUMN listed_at SET (pg_attver=26448200);
ALTER TABLE throughline.receipt_writer OWNER TO throughline_owner;
CREATE TABLE throughline.resharding (
    enabled boolean NOT NULL,
    CONSTRAINT resharding_enabled_check CHECK (enabled)
);
ALTER TABLE ONLY throughline.resharding ALTER COLUMN enabled SET (pg_attver=28314776);
ALTER TABLE throughline.resharding OWNER TO throughline_owner;
CREATE TABLE throughline.routes (
    version bigint NOT NULL,
    id uuid NOT NULL,
    decided_by text NOT NULL,
    shards text[] NOT NULL,
    hosts text[] NOT NULL,
    changed_in bigint[] NOT NULL,
    removed text[] NOT NULL,
    owners smallint[] NOT NULL,
    leaders smallint[] NOT NULL,
    served boolean[] NOT NULL
);
ALTER TABLE ONLY throughline.routes ALTER COLUMN version SET (pg_attver=28325856);
ALTER TABLE ONLY throughline.routes ALTER COLUMN id SET (pg_attver=28325856);
ALTER TABLE ONLY throughline.routes ALTER COLUMN decided_by SET (pg_attver=28325856);
ALTER TABLE ONLY throughline.routes ALTER COLUMN shards SET (pg_attver=28325856);
ALTER TABLE ONLY throughline.routes ALTER COLUMN hosts SET (pg_attver=28325856);
ALTER TABLE ONLY throughline.routes ALTER COLUMN changed_in SET (pg_attver=28325856);
ALTER TABLE ONLY throughline.routes ALTER COLUMN removed SET (pg_attver=28325856);
ALTER TABLE ONLY throughline.routes ALTER COLUMN owners SET (pg_attver=28325856);
ALTER TABLE ONLY throughline.routes ALTER COLUMN leaders SET (pg_attver=28325856);
ALTER TABLE ONLY throughline.routes ALTER COLUMN served SET (pg_attver=28325856);
ALTER TABLE throughline.routes OWNER TO throughline_owner;
CREATE TABLE throughline.shard_map (
    shard text NOT NULL,
    partition_count smallint NOT NULL,
    partitions smallint[] NOT NULL,
    CONSTRAINT shard_map_partition_count_check CHECK ((partition_count > 0))
);
ALTER TABLE ONLY throughline.shard_map ALTER COLUMN shard SET (pg_attver=26305672);
ALTER TABLE ONLY throughline.shard_map ALTER COLUMN partition_count SET (pg_attver=26305672);
ALTER TABLE ONLY throughline.shard_map ALTER COLUMN partitions SET (pg_attver=26305672);
ALTER TABLE throughline.shard_map OWNER TO throughline_owner;
CREATE TABLE throughline.writer (
    member uuid NOT NULL,
    address text DEFAULT ''::text NOT NULL,
    epoch bigint DEFAULT throughline.first_epoch() NOT NULL,
    fenced boolean DEFAULT false NOT NULL,
    fenced_by uuid,
    fenced_at timestamp with time zone,
    CONSTRAINT upgrade_this_member CHECK ((fenced OR (address = ''::text) OR (fenced_by IS NOT NULL)))
);
ALTER TABLE ONLY throughline.writer ALTER COLUMN member SET (pg_attver=26326240);
ALTER TABLE ONLY throughline.writer ALTER COLUMN address SET (pg_attver=26326240);
ALTER TABLE ONLY throughline.writer ALTER COLUMN epoch SET (pg_attver=26326240);
ALTER TABLE ONLY throughline.writer ALTER COLUMN fenced SET (pg_attver=26326240);
ALTER TABLE ONLY throughline.writer ALTER COLUMN fenced_by SET (pg_attver=26326240);
ALTER TABLE ONLY throughline.writer ALTER COLUMN fenced_at SET (pg_attver=26326240);
ALTER TABLE throughline.writer OWNER TO throughline_owner;
CREATE TABLE throughline.writer_seen (
    member uuid NOT NULL,
    seen_at timestamp with time zone NOT NULL
);
ALTER TABLE ONLY throughline.writer_seen ALTER COLUMN member SET (pg_attver=26345688);
ALTER TABLE ONLY throughline.writer_seen ALTER COLUMN seen_at SET (pg_attver=26345688);
ALTER TABLE throughline.writer_seen OWNER TO throughline_owner;
CREATE TABLE undeclared_maps.entries (
    key bytea NOT NULL,
    partition smallint NOT NULL,
    value undeclared_maps.serialized,
    not_before bigint DEFAULT 0 NOT NULL,
    attempts bigint[],
    written_at timestamp with time zone NOT NULL,
    map text NOT NULL COLLATE pg_catalog."C",
    CONSTRAINT entries_key_check CHECK (((octet_length(key) >= 8) AND (octet_length(key) <= 2048))),
    CONSTRAINT entries_map_check CHECK (((octet_length(map) >= 1) AND (octet_length(map) <= 512))),
    CONSTRAINT entries_partition_check CHECK ((partition >= 0))
)
WITH (fillfactor='85');
ALTER TABLE ONLY undeclared_maps.entries ALTER COLUMN key SET STATISTICS 5;
ALTER TABLE ONLY undeclared_maps.entries ALTER COLUMN key SET (pg_attver=27340184);
ALTER TABLE ONLY undeclared_maps.entries ALTER COLUMN partition SET STATISTICS 5;
ALTER TABLE ONLY undeclared_maps.entries ALTER COLUMN partition SET (pg_attver=27340184);
ALTER TABLE ONLY undeclared_maps.entries ALTER COLUMN value SET STATISTICS 5;
ALTER TABLE ONLY undeclared_maps.entries ALTER COLUMN value SET (pg_attver=27368152);
ALTER TABLE ONLY undeclared_maps.entries ALTER COLUMN not_before SET STATISTICS 5;
ALTER TABLE ONLY undeclared_maps.entries ALTER COLUMN not_before SET (pg_attver=27368152);
ALTER TABLE ONLY undeclared_maps.entries ALTER COLUMN attempts SET STATISTICS 5;
ALTER TABLE ONLY undeclared_maps.entries ALTER COLUMN attempts SET (pg_attver=27368152);
ALTER TABLE ONLY undeclared_maps.entries ALTER COLUMN written_at SET STATISTICS 5;
ALTER TABLE ONLY undeclared_maps.entries ALTER COLUMN written_at SET (pg_attver=27368152);
ALTER TABLE ONLY undeclared_maps.entries ALTER COLUMN map SET (pg_attver=27369960);
ALTER TABLE undeclared_maps.entries OWNER TO throughline_owner;
CREATE TABLE undeclared_maps.flyway_schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
ALTER TABLE ONLY undeclared_maps.flyway_schema_history ALTER COLUMN installed_rank SET (pg_attver=27290072);
ALTER TABLE ONLY undeclared_maps.flyway_schema_history ALTER COLUMN version SET (pg_attver=27290072);
ALTER TABLE ONLY undeclared_maps.flyway_schema_history ALTER COLUMN description SET (pg_attver=27290072);
ALTER TABLE ONLY undeclared_maps.flyway_schema_history ALTER COLUMN type SET (pg_attver=27290072);
ALTER TABLE ONLY undeclared_maps.flyway_schema_history ALTER COLUMN script SET (pg_attver=27290072);
ALTER TABLE ONLY undeclared_maps.flyway_schema_history ALTER COLUMN checksum SET (pg_attver=27290072);
ALTER TABLE ONLY undeclared_maps.flyway_schema_history ALTER COLUMN installed_by SET (pg_attver=27290072);
ALTER TABLE ONLY undeclared_maps.flyway_schema_history ALTER COLUMN installed_on SET (pg_attver=27290072);
ALTER TABLE ONLY undeclared_maps.flyway_schema_history ALTER COLUMN execution_time SET (pg_attver=27290072);
ALTER TABLE ONLY undeclared_maps.flyway_schema_history ALTER COLUMN success SET (pg_attver=27290072);
ALTER TABLE undeclared_maps.flyway_schema_history OWNER TO throughline_owner;
INSERT INTO __throughline_locks.entries VALUES ('\x00000000fffffff500000017636f756e7465723a696e766f6963657325343073686f70', 187, '1 -7 baab4764caad93a5:2:1', 0, NULL, '2027-01-05 16:01:43.086749+00', NULL);
INSERT INTO __throughline_locks.entries VALUES ('\x00000000fffffff50000000c6c6f636b3a62696c6c696e67', 224, '1 3 baab4764caad93a5:13:6', 0, NULL, '2027-01-05 16:01:43.546468+00', NULL);
INSERT INTO __throughline_locks.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:23.464947', 5, true);
INSERT INTO __throughline_locks.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:23.479619', 7, true);
INSERT INTO __throughline_locks.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:23.499018', 3, true);
INSERT INTO __throughline_locks.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:23.514122', 2, true);
INSERT INTO __throughline_locks.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:23.523458', 2, true);
INSERT INTO __throughline_locks.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', -1835168925, 'throughline_owner', '2027-01-05 16:00:23.53372', 1, true);
INSERT INTO codes.entries VALUES ('permanent', 200, 'for ever', 0, NULL, '2027-01-05 16:01:42.154691+00', NULL);
INSERT INTO codes.entries VALUES ('direct', 218, 'past the cache', 1799164905858, '{-5729667045033475920,1799164905864}', '2027-01-05 16:01:45.864359+00', '2066-12-26 16:01:45.864359+00');
INSERT INTO codes.entries VALUES ('expired', 248, NULL, 0, NULL, '2027-01-05 16:01:51.627965+00', NULL);
INSERT INTO codes.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:22.975293', 5, true);
INSERT INTO codes.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:22.990276', 2, true);
INSERT INTO codes.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:23.005678', 3, true);
INSERT INTO codes.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:23.01759', 1, true);
INSERT INTO codes.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:23.027611', 2, true);
INSERT INTO codes.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', -305182797, 'throughline_owner', '2027-01-05 16:00:23.040015', 3, true);
INSERT INTO devices.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:23.096398', 6, true);
INSERT INTO devices.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:23.11294', 11, true);
INSERT INTO devices.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:23.143703', 1, true);
INSERT INTO devices.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:23.152254', 2, true);
INSERT INTO devices.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:23.160037', 2, true);
INSERT INTO devices.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', -1213551237, 'throughline_owner', '2027-01-05 16:00:23.168646', 2, true);
INSERT INTO documents.entries VALUES ('number', 140, '1.0', 0, NULL, '2027-01-05 16:01:33.279395+00');
INSERT INTO documents.entries VALUES ('object', 54, '{"b": 1,  "a": [1.10, 2e3, null, true], "ü": "\u00fc"}', 0, NULL, '2027-01-05 16:01:33.279418+00');
INSERT INTO documents.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:22.630837', 5, true);
INSERT INTO documents.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:22.646639', 3, true);
INSERT INTO documents.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:22.659735', 3, true);
INSERT INTO documents.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:22.670406', 2, true);
INSERT INTO documents.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:22.679819', 3, true);
INSERT INTO documents.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', 843009813, 'throughline_owner', '2027-01-05 16:00:22.689829', 2, true);
INSERT INTO kv.entries VALUES (' spaces ', 263, ' kept ', 0, NULL, '2027-01-05 16:01:30.108125+00');
INSERT INTO kv.entries VALUES ('lines', 217, 'one
two
three	tab', 0, NULL, '2027-01-05 16:01:30.108462+00');
INSERT INTO kv.entries VALUES ('attempt-0', 205, 'through the cache', -1799164904572, '{-5729667045033475968,1799164904280}', '2027-01-05 16:01:44.280167+00');
INSERT INTO kv.entries VALUES ('gone-3', 123, 'for a while', -1799164904692, '{-5729667045033475940,1799164904404}', '2027-01-05 16:01:44.403628+00');
INSERT INTO kv.entries VALUES ('attempt-1', 39, 'decided by the shard', 1799164904414, '{8187237993603213661,1799164904427,-5729667045033475960,1799164904317}', '2027-01-05 16:01:44.427371+00');
INSERT INTO kv.entries VALUES ('gone-0', 65, NULL, 1799164904455, '{4335506619272538910,1799164904478,-5729667045033475964,1799164904301}', '2027-01-05 16:01:44.477794+00');
INSERT INTO kv.entries VALUES ('attempt-4', 3, 'was absent', 1799164904505, '{-1200617864416386681,1799164904509}', '2027-01-05 16:01:44.508804+00');
INSERT INTO kv.entries VALUES ('attempt-3', 69, 'through the cache again', 1799164906388, '{-5729667045033475896,1799164906395,-5729667045033475944,1799164904382}', '2027-01-05 16:01:46.395467+00');
INSERT INTO kv.entries VALUES ('imported-2', 187, 'first', 0, NULL, '2027-01-05 16:01:49.245823+00');
INSERT INTO kv.entries VALUES ('imported-3', 233, 'first', 0, NULL, '2027-01-05 16:01:49.263787+00');
INSERT INTO kv.entries VALUES ('imported-4', 6, 'first', 0, NULL, '2027-01-05 16:01:49.25068+00');
INSERT INTO kv.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:22.512916', 5, true);
INSERT INTO kv.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:22.529309', 2, true);
INSERT INTO kv.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:22.542348', 3, true);
INSERT INTO kv.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:22.553036', 1, true);
INSERT INTO kv.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:22.561555', 3, true);
INSERT INTO kv.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', 1350543802, 'throughline_owner', '2027-01-05 16:00:22.572902', 2, true);
INSERT INTO notes.entries VALUES ('\x00000000fffffff5000000097065726d616e656e74', 200, '\x01fffffff500000008666f722065766572cadec0b5', 0, NULL, '2027-01-05 16:01:42.621798+00', NULL, 0, 0, '2027-01-05 16:01:42.621801+00', NULL);
INSERT INTO notes.entries VALUES ('\x00000000fffffff50000000469646c65', 210, '\x01fffffff5000000107768696c6520697420697320726561647b1b6730', 0, NULL, '2027-01-05 16:01:42.684078+00', '2066-12-26 16:02:42.684078+00', 0, 1261440000000, '2027-01-05 16:01:42.684082+00', NULL);
INSERT INTO notes.entries VALUES ('\x00000000fffffff500000006646972656374', 218, '\x01fffffff50000000e7061737420746865206361636865b21d91ec', 1799164905903, '{-5729667045033475916,1799164905912}', '2027-01-05 16:01:45.911616+00', NULL, 0, 0, '2027-01-05 16:01:45.911617+00', NULL);
INSERT INTO notes.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:23.329979', 5, true);
INSERT INTO notes.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:23.348993', 7, true);
INSERT INTO notes.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:23.3678', 3, true);
INSERT INTO notes.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:23.37982', 1, true);
INSERT INTO notes.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:23.387048', 2, true);
INSERT INTO notes.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', 1303332606, 'throughline_owner', '2027-01-05 16:00:23.395947', 1, true);
INSERT INTO objects.entries VALUES ('\x00000000fffffff80000000000000011', 13, '\x01ffffffc9c96212a0ec6272b10000001e66c6aaebdf65e4400000000a000000064c6f6e646f6e00000000034164610017d18d155c', 0, NULL, '2027-01-05 16:01:41.871192+00');
INSERT INTO objects.entries VALUES ('\x00000000fffffff500000006646972656374', 218, '\x01fffffff63ff8000000000000f11725a3', 1799164905935, '{-5729667045033475912,1799164905944}', '2027-01-05 16:01:45.94412+00');
INSERT INTO objects.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:22.856218', 4, true);
INSERT INTO objects.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:22.871553', 7, true);
INSERT INTO objects.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:22.893658', 3, true);
INSERT INTO objects.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:22.905531', 1, true);
INSERT INTO objects.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:22.912875', 3, true);
INSERT INTO objects.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', -732223193, 'throughline_owner', '2027-01-05 16:00:22.923599', 2, true);
INSERT INTO orders_any.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:23.586018', 5, true);
INSERT INTO orders_any.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:23.603274', 5, true);
INSERT INTO orders_any.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:23.619289', 2, true);
INSERT INTO orders_any.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:23.629424', 3, true);
INSERT INTO orders_any.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:23.642238', 2, true);
INSERT INTO orders_any.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', -386126709, 'throughline_owner', '2027-01-05 16:00:23.651335', 2, true);
INSERT INTO pictures.entries VALUES ('all', 194, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff', 0, NULL, '2027-01-05 16:01:35.896536+00');
INSERT INTO pictures.entries VALUES ('none', 204, '\x', 0, NULL, '2027-01-05 16:01:35.906828+00');
INSERT INTO pictures.entries VALUES ('png', 106, '\x89504e470d0a1a0a', 0, NULL, '2027-01-05 16:01:35.92341+00');
INSERT INTO pictures.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:22.750446', 4, true);
INSERT INTO pictures.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:22.76575', 2, true);
INSERT INTO pictures.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:22.776903', 4, true);
INSERT INTO pictures.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:22.787909', 1, true);
INSERT INTO pictures.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:22.795939', 3, true);
INSERT INTO pictures.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', -225454044, 'throughline_owner', '2027-01-05 16:00:22.807875', 2, true);
INSERT INTO prices.entries VALUES (2, 5, '4.50', 0, NULL, '2027-01-05 16:01:42.282685+00');
INSERT INTO prices.entries VALUES (1, 31, 'changed by SQL', 0, NULL, '2027-01-05 16:01:42.250123+00');
INSERT INTO prices.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:23.221002', 6, true);
INSERT INTO prices.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:23.235165', 6, true);
INSERT INTO prices.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:23.251585', 2, true);
INSERT INTO prices.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:23.260516', 1, true);
INSERT INTO prices.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:23.267008', 2, true);
INSERT INTO prices.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', 134105566, 'throughline_owner', '2027-01-05 16:00:23.277025', 1, true);
INSERT INTO public.deliveries VALUES (17, 'Zürich, "Nord"', '2026-01-31', 1);
INSERT INTO public.deliveries VALUES (17, 'attempt', '2026-01-31', 2);
INSERT INTO public.deliveries VALUES (17, 'bulk', '2026-01-31', 3);
INSERT INTO public.deliveries VALUES (17, 'direct', '2026-01-31', 4);
INSERT INTO public.products VALUES ('tea', 12);
INSERT INTO throughline.backup_claim VALUES ('7269a9ca-42e4-4a4e-bd38-956b3bd2ed15', true, '2027-01-05 16:02:04.408063+00');
INSERT INTO throughline.change VALUES ('1121', '"public"."deliveries"', NULL, '{"[\"17\", \"gone\", \"2026-01-31\"]"}');
INSERT INTO throughline.change VALUES ('1126', '"prices".entries', NULL, '{1}');
INSERT INTO throughline.compact_schema VALUES (-3935562641998449999, 'Person', '{address,name}', '{COMPACT,STRING}');
INSERT INTO throughline.compact_schema VALUES (7405794567299392576, 'Address', '{city}', '{STRING}');
INSERT INTO throughline.compact_schema VALUES (-8450668296890101413, 'Seat', '{row}', '{INT32}');
INSERT INTO throughline.compact_schema VALUES (-8470678660016318740, 'Product', '{stock}', '{INT32}');
INSERT INTO throughline.compact_schema VALUES (3096284229493347517, 'Product', '{code,stock}', '{STRING,INT32}');
INSERT INTO throughline.flyway_schema_history VALUES (1, '1', 'grid', 'SQL', 'V1__grid.sql', -1140022258, 'throughline_owner', '2027-01-05 16:00:22.281377', 6, true);
INSERT INTO throughline.flyway_schema_history VALUES (2, '2', 'writers', 'SQL', 'V2__writers.sql', 249330548, 'throughline_owner', '2027-01-05 16:00:22.298641', 6, true);
INSERT INTO throughline.flyway_schema_history VALUES (3, '3', 'replica identity', 'SQL', 'V3__replica_identity.sql', 1111637532, 'throughline_owner', '2027-01-05 16:00:22.313918', 2, true);
INSERT INTO throughline.flyway_schema_history VALUES (4, '4', 'compact schemas', 'SQL', 'V4__compact_schemas.sql', -1138804553, 'throughline_owner', '2027-01-05 16:00:22.326399', 4, true);
INSERT INTO throughline.flyway_schema_history VALUES (5, '5', 'user tables', 'SQL', 'V5__user_tables.sql', 1941470109, 'throughline_owner', '2027-01-05 16:00:22.339149', 8, true);
INSERT INTO throughline.flyway_schema_history VALUES (6, '6', 'refusals without rows', 'SQL', 'V6__refusals_without_rows.sql', -1651424515, 'throughline_owner', '2027-01-05 16:00:22.358172', 2, true);
INSERT INTO throughline.flyway_schema_history VALUES (7, '7', 'intercepted maps', 'SQL', 'V7__intercepted_maps.sql', -820258951, 'throughline_owner', '2027-01-05 16:00:22.368211', 5, true);
INSERT INTO throughline.flyway_schema_history VALUES (8, '8', 'backup claims', 'SQL', 'V8__backup_claims.sql', -2059976810, 'throughline_owner', '2027-01-05 16:00:22.381502', 4, true);
INSERT INTO throughline.flyway_schema_history VALUES (9, '9', 'receipts', 'SQL', 'V9__receipts.sql', -121863960, 'throughline_owner', '2027-01-05 16:00:22.394261', 9, true);
INSERT INTO throughline.flyway_schema_history VALUES (10, '10', 'stalled senders', 'SQL', 'V10__stalled_senders.sql', -989406096, 'throughline_owner', '2027-01-05 16:00:22.412575', 5, true);
INSERT INTO throughline.flyway_schema_history VALUES (11, '11', 'committed batches', 'SQL', 'V11__committed_batches.sql', 444040020, 'throughline_owner', '2027-01-05 16:00:22.426834', 4, true);
INSERT INTO throughline.flyway_schema_history VALUES (12, '12', 'statistics', 'SQL', 'V12__statistics.sql', 678714071, 'throughline_owner', '2027-01-05 16:00:22.441874', 3, true);
INSERT INTO throughline.flyway_schema_history VALUES (13, NULL, 'rights', 'SQL', 'R__rights.sql', 1381913059, 'throughline_owner', '2027-01-05 16:00:22.45439', 5, true);
INSERT INTO throughline.grid VALUES ('a4a40f38-4561-4c44-81ad-5aeefcfd0f88', 'shard-2 (upgrade this program)', '2027-01-05 16:03:41.116392+00');
INSERT INTO throughline.move_reserve VALUES (1);
INSERT INTO throughline.move_reserve VALUES (2);
INSERT INTO throughline.move_reserve VALUES (3);
INSERT INTO throughline.move_reserve VALUES (4);
INSERT INTO throughline.move_reserve VALUES (5);
INSERT INTO throughline.move_reserve VALUES (6);
INSERT INTO throughline.move_reserve VALUES (7);
INSERT INTO throughline.move_reserve VALUES (8);
INSERT INTO throughline.move_reserve VALUES (9);
INSERT INTO throughline.move_reserve VALUES (10);
INSERT INTO throughline.move_reserve VALUES (11);
INSERT INTO throughline.move_reserve VALUES (12);
INSERT INTO throughline.move_reserve VALUES (13);
INSERT INTO throughline.move_reserve VALUES (14);
INSERT INTO throughline.move_reserve VALUES (15);
INSERT INTO throughline.move_reserve VALUES (16);
INSERT INTO throughline.move_reserve VALUES (17);
INSERT INTO throughline.move_reserve VALUES (18);
INSERT INTO throughline.move_reserve VALUES (19);
INSERT INTO throughline.move_reserve VALUES (20);
INSERT INTO throughline.move_reserve VALUES (21);
INSERT INTO throughline.move_reserve VALUES (22);
INSERT INTO throughline.move_reserve VALUES (23);
INSERT INTO throughline.move_reserve VALUES (24);
INSERT INTO throughline.move_reserve VALUES (25);
INSERT INTO throughline.move_reserve VALUES (26);
INSERT INTO throughline.move_reserve VALUES (27);
INSERT INTO throughline.move_reserve VALUES (28);
INSERT INTO throughline.move_reserve VALUES (29);
INSERT INTO throughline.move_reserve VALUES (30);
INSERT INTO throughline.move_reserve VALUES (31);
INSERT INTO throughline.move_reserve VALUES (32);
INSERT INTO throughline.move_reserve VALUES (33);
INSERT INTO throughline.move_reserve VALUES (34);
INSERT INTO throughline.move_reserve VALUES (35);
INSERT INTO throughline.move_reserve VALUES (36);
INSERT INTO throughline.move_reserve VALUES (37);
INSERT INTO throughline.move_reserve VALUES (38);
INSERT INTO throughline.move_reserve VALUES (39);
INSERT INTO throughline.move_reserve VALUES (40);
INSERT INTO throughline.move_reserve VALUES (41);
INSERT INTO throughline.move_reserve VALUES (42);
INSERT INTO throughline.move_reserve VALUES (43);
INSERT INTO throughline.move_reserve VALUES (44);
INSERT INTO throughline.move_reserve VALUES (45);
INSERT INTO throughline.move_reserve VALUES (46);
INSERT INTO throughline.move_reserve VALUES (47);
INSERT INTO throughline.move_reserve VALUES (48);
INSERT INTO throughline.move_reserve VALUES (49);
INSERT INTO throughline.move_reserve VALUES (50);
INSERT INTO throughline.move_reserve VALUES (51);
INSERT INTO throughline.move_reserve VALUES (52);
INSERT INTO throughline.move_reserve VALUES (53);
INSERT INTO throughline.move_reserve VALUES (54);
INSERT INTO throughline.move_reserve VALUES (55);
INSERT INTO throughline.move_reserve VALUES (56);
INSERT INTO throughline.move_reserve VALUES (57);
INSERT INTO throughline.move_reserve VALUES (58);
INSERT INTO throughline.move_reserve VALUES (59);
INSERT INTO throughline.move_reserve VALUES (60);
INSERT INTO throughline.move_reserve VALUES (61);
INSERT INTO throughline.move_reserve VALUES (62);
INSERT INTO throughline.move_reserve VALUES (63);
INSERT INTO throughline.move_reserve VALUES (64);
INSERT INTO throughline.move_reserve VALUES (65);
INSERT INTO throughline.move_reserve VALUES (66);
INSERT INTO throughline.move_reserve VALUES (67);
INSERT INTO throughline.move_reserve VALUES (68);
INSERT INTO throughline.move_reserve VALUES (69);
INSERT INTO throughline.move_reserve VALUES (70);
INSERT INTO throughline.move_reserve VALUES (71);
INSERT INTO throughline.move_reserve VALUES (72);
INSERT INTO throughline.move_reserve VALUES (73);
INSERT INTO throughline.move_reserve VALUES (74);
INSERT INTO throughline.move_reserve VALUES (75);
INSERT INTO throughline.move_reserve VALUES (76);
INSERT INTO throughline.move_reserve VALUES (77);
INSERT INTO throughline.move_reserve VALUES (78);
INSERT INTO throughline.move_reserve VALUES (79);
INSERT INTO throughline.move_reserve VALUES (80);
INSERT INTO throughline.move_reserve VALUES (81);
INSERT INTO throughline.move_reserve VALUES (82);
INSERT INTO throughline.move_reserve VALUES (83);
INSERT INTO throughline.move_reserve VALUES (84);
INSERT INTO throughline.move_reserve VALUES (85);
INSERT INTO throughline.move_reserve VALUES (86);
INSERT INTO throughline.move_reserve VALUES (87);
INSERT INTO throughline.move_reserve VALUES (88);
INSERT INTO throughline.move_reserve VALUES (89);
INSERT INTO throughline.move_reserve VALUES (90);
INSERT INTO throughline.move_reserve VALUES (91);
INSERT INTO throughline.move_reserve VALUES (92);
INSERT INTO throughline.move_reserve VALUES (93);
INSERT INTO throughline.move_reserve VALUES (94);
INSERT INTO throughline.move_reserve VALUES (95);
INSERT INTO throughline.move_reserve VALUES (96);
INSERT INTO throughline.move_reserve VALUES (97);
INSERT INTO throughline.move_reserve VALUES (98);
INSERT INTO throughline.move_reserve VALUES (99);
INSERT INTO throughline.move_reserve VALUES (100);
INSERT INTO throughline.move_reserve VALUES (101);
INSERT INTO throughline.move_reserve VALUES (102);
INSERT INTO throughline.move_reserve VALUES (103);
INSERT INTO throughline.move_reserve VALUES (104);
INSERT INTO throughline.move_reserve VALUES (105);
INSERT INTO throughline.move_reserve VALUES (106);
INSERT INTO throughline.move_reserve VALUES (107);
INSERT INTO throughline.move_reserve VALUES (108);
INSERT INTO throughline.move_reserve VALUES (109);
INSERT INTO throughline.move_reserve VALUES (110);
INSERT INTO throughline.move_reserve VALUES (111);
INSERT INTO throughline.move_reserve VALUES (112);
INSERT INTO throughline.move_reserve VALUES (113);
INSERT INTO throughline.move_reserve VALUES (114);
INSERT INTO throughline.move_reserve VALUES (115);
INSERT INTO throughline.move_reserve VALUES (116);
INSERT INTO throughline.move_reserve VALUES (117);
INSERT INTO throughline.move_reserve VALUES (118);
INSERT INTO throughline.move_reserve VALUES (119);
INSERT INTO throughline.move_reserve VALUES (120);
INSERT INTO throughline.move_reserve VALUES (121);
INSERT INTO throughline.move_reserve VALUES (122);
INSERT INTO throughline.move_reserve VALUES (123);
INSERT INTO throughline.move_reserve VALUES (124);
INSERT INTO throughline.move_reserve VALUES (125);
INSERT INTO throughline.move_reserve VALUES (126);
INSERT INTO throughline.move_reserve VALUES (127);
INSERT INTO throughline.move_reserve VALUES (128);
INSERT INTO throughline.move_reserve VALUES (129);
INSERT INTO throughline.move_reserve VALUES (130);
INSERT INTO throughline.move_reserve VALUES (131);
INSERT INTO throughline.move_reserve VALUES (132);
INSERT INTO throughline.move_reserve VALUES (133);
INSERT INTO throughline.move_reserve VALUES (134);
INSERT INTO throughline.move_reserve VALUES (135);
INSERT INTO throughline.move_reserve VALUES (136);
INSERT INTO throughline.move_reserve VALUES (137);
INSERT INTO throughline.move_reserve VALUES (138);
INSERT INTO throughline.move_reserve VALUES (139);
INSERT INTO throughline.move_reserve VALUES (140);
INSERT INTO throughline.move_reserve VALUES (141);
INSERT INTO throughline.move_reserve VALUES (142);
INSERT INTO throughline.move_reserve VALUES (143);
INSERT INTO throughline.move_reserve VALUES (144);
INSERT INTO throughline.move_reserve VALUES (145);
INSERT INTO throughline.move_reserve VALUES (146);
INSERT INTO throughline.move_reserve VALUES (147);
INSERT INTO throughline.move_reserve VALUES (148);
INSERT INTO throughline.move_reserve VALUES (149);
INSERT INTO throughline.move_reserve VALUES (150);
INSERT INTO throughline.move_reserve VALUES (151);
INSERT INTO throughline.move_reserve VALUES (152);
INSERT INTO throughline.move_reserve VALUES (153);
INSERT INTO throughline.move_reserve VALUES (154);
INSERT INTO throughline.move_reserve VALUES (155);
INSERT INTO throughline.move_reserve VALUES (156);
INSERT INTO throughline.move_reserve VALUES (157);
INSERT INTO throughline.move_reserve VALUES (158);
INSERT INTO throughline.move_reserve VALUES (159);
INSERT INTO throughline.move_reserve VALUES (160);
INSERT INTO throughline.move_reserve VALUES (161);
INSERT INTO throughline.move_reserve VALUES (162);
INSERT INTO throughline.move_reserve VALUES (163);
INSERT INTO throughline.move_reserve VALUES (164);
INSERT INTO throughline.move_reserve VALUES (165);
INSERT INTO throughline.move_reserve VALUES (166);
INSERT INTO throughline.move_reserve VALUES (167);
INSERT INTO throughline.move_reserve VALUES (168);
INSERT INTO throughline.move_reserve VALUES (169);
INSERT INTO throughline.move_reserve VALUES (170);
INSERT INTO throughline.move_reserve VALUES (171);
INSERT INTO throughline.move_reserve VALUES (172);
INSERT INTO throughline.move_reserve VALUES (173);
INSERT INTO throughline.move_reserve VALUES (174);
INSERT INTO throughline.move_reserve VALUES (175);
INSERT INTO throughline.move_reserve VALUES (176);
INSERT INTO throughline.move_reserve VALUES (177);
INSERT INTO throughline.move_reserve VALUES (178);
INSERT INTO throughline.move_reserve VALUES (179);
INSERT INTO throughline.move_reserve VALUES (180);
INSERT INTO throughline.move_reserve VALUES (181);
INSERT INTO throughline.move_reserve VALUES (182);
INSERT INTO throughline.move_reserve VALUES (183);
INSERT INTO throughline.move_reserve VALUES (184);
INSERT INTO throughline.move_reserve VALUES (185);
INSERT INTO throughline.move_reserve VALUES (186);
INSERT INTO throughline.move_reserve VALUES (187);
INSERT INTO throughline.move_reserve VALUES (188);
INSERT INTO throughline.move_reserve VALUES (189);
INSERT INTO throughline.move_reserve VALUES (190);
INSERT INTO throughline.move_reserve VALUES (191);
INSERT INTO throughline.move_reserve VALUES (192);
INSERT INTO throughline.move_reserve VALUES (193);
INSERT INTO throughline.move_reserve VALUES (194);
INSERT INTO throughline.move_reserve VALUES (195);
INSERT INTO throughline.move_reserve VALUES (196);
INSERT INTO throughline.move_reserve VALUES (197);
INSERT INTO throughline.move_reserve VALUES (198);
INSERT INTO throughline.move_reserve VALUES (199);
INSERT INTO throughline.move_reserve VALUES (200);
INSERT INTO throughline.move_reserve VALUES (201);
INSERT INTO throughline.move_reserve VALUES (202);
INSERT INTO throughline.move_reserve VALUES (203);
INSERT INTO throughline.move_reserve VALUES (204);
INSERT INTO throughline.move_reserve VALUES (205);
INSERT INTO throughline.move_reserve VALUES (206);
INSERT INTO throughline.move_reserve VALUES (207);
INSERT INTO throughline.move_reserve VALUES (208);
INSERT INTO throughline.move_reserve VALUES (209);
INSERT INTO throughline.move_reserve VALUES (210);
INSERT INTO throughline.move_reserve VALUES (211);
INSERT INTO throughline.move_reserve VALUES (212);
INSERT INTO throughline.move_reserve VALUES (213);
INSERT INTO throughline.move_reserve VALUES (214);
INSERT INTO throughline.move_reserve VALUES (215);
INSERT INTO throughline.move_reserve VALUES (216);
INSERT INTO throughline.move_reserve VALUES (217);
INSERT INTO throughline.move_reserve VALUES (218);
INSERT INTO throughline.move_reserve VALUES (219);
INSERT INTO throughline.move_reserve VALUES (220);
INSERT INTO throughline.move_reserve VALUES (221);
INSERT INTO throughline.move_reserve VALUES (222);
INSERT INTO throughline.move_reserve VALUES (223);
INSERT INTO throughline.move_reserve VALUES (224);
INSERT INTO throughline.move_reserve VALUES (225);
INSERT INTO throughline.move_reserve VALUES (226);
INSERT INTO throughline.move_reserve VALUES (227);
INSERT INTO throughline.move_reserve VALUES (228);
INSERT INTO throughline.move_reserve VALUES (229);
INSERT INTO throughline.move_reserve VALUES (230);
INSERT INTO throughline.move_reserve VALUES (231);
INSERT INTO throughline.move_reserve VALUES (232);
INSERT INTO throughline.move_reserve VALUES (233);
INSERT INTO throughline.move_reserve VALUES (234);
INSERT INTO throughline.move_reserve VALUES (235);
INSERT INTO throughline.move_reserve VALUES (236);
INSERT INTO throughline.move_reserve VALUES (237);
INSERT INTO throughline.move_reserve VALUES (238);
INSERT INTO throughline.move_reserve VALUES (239);
INSERT INTO throughline.move_reserve VALUES (240);
INSERT INTO throughline.move_reserve VALUES (241);
INSERT INTO throughline.move_reserve VALUES (242);
INSERT INTO throughline.move_reserve VALUES (243);
INSERT INTO throughline.move_reserve VALUES (244);
INSERT INTO throughline.move_reserve VALUES (245);
INSERT INTO throughline.move_reserve VALUES (246);
INSERT INTO throughline.move_reserve VALUES (247);
INSERT INTO throughline.move_reserve VALUES (248);
INSERT INTO throughline.move_reserve VALUES (249);
INSERT INTO throughline.move_reserve VALUES (250);
INSERT INTO throughline.move_reserve VALUES (251);
INSERT INTO throughline.move_reserve VALUES (252);
INSERT INTO throughline.move_reserve VALUES (253);
INSERT INTO throughline.move_reserve VALUES (254);
INSERT INTO throughline.move_reserve VALUES (255);
INSERT INTO throughline.move_reserve VALUES (256);
INSERT INTO throughline.move_reserve VALUES (257);
INSERT INTO throughline.move_reserve VALUES (258);
INSERT INTO throughline.move_reserve VALUES (259);
INSERT INTO throughline.move_reserve VALUES (260);
INSERT INTO throughline.move_reserve VALUES (261);
INSERT INTO throughline.move_reserve VALUES (262);
INSERT INTO throughline.move_reserve VALUES (263);
INSERT INTO throughline.move_reserve VALUES (264);
INSERT INTO throughline.move_reserve VALUES (265);
INSERT INTO throughline.move_reserve VALUES (266);
INSERT INTO throughline.move_reserve VALUES (267);
INSERT INTO throughline.move_reserve VALUES (268);
INSERT INTO throughline.move_reserve VALUES (269);
INSERT INTO throughline.move_reserve VALUES (270);
INSERT INTO throughline.move_reserve VALUES (271);
INSERT INTO throughline.move_reserve VALUES (272);
INSERT INTO throughline.move_reserve VALUES (273);
INSERT INTO throughline.move_reserve VALUES (274);
INSERT INTO throughline.move_reserve VALUES (275);
INSERT INTO throughline.move_reserve VALUES (276);
INSERT INTO throughline.move_reserve VALUES (277);
INSERT INTO throughline.move_reserve VALUES (278);
INSERT INTO throughline.move_reserve VALUES (279);
INSERT INTO throughline.move_reserve VALUES (280);
INSERT INTO throughline.move_reserve VALUES (281);
INSERT INTO throughline.move_reserve VALUES (282);
INSERT INTO throughline.move_reserve VALUES (283);
INSERT INTO throughline.move_reserve VALUES (284);
INSERT INTO throughline.move_reserve VALUES (285);
INSERT INTO throughline.move_reserve VALUES (286);
INSERT INTO throughline.move_reserve VALUES (287);
INSERT INTO throughline.move_reserve VALUES (288);
INSERT INTO throughline.move_reserve VALUES (289);
INSERT INTO throughline.move_reserve VALUES (290);
INSERT INTO throughline.move_reserve VALUES (291);
INSERT INTO throughline.move_reserve VALUES (292);
INSERT INTO throughline.move_reserve VALUES (293);
INSERT INTO throughline.move_reserve VALUES (294);
INSERT INTO throughline.move_reserve VALUES (295);
INSERT INTO throughline.move_reserve VALUES (296);
INSERT INTO throughline.move_reserve VALUES (297);
INSERT INTO throughline.move_reserve VALUES (298);
INSERT INTO throughline.move_reserve VALUES (299);
INSERT INTO throughline.move_reserve VALUES (300);
INSERT INTO throughline.move_reserve VALUES (301);
INSERT INTO throughline.move_reserve VALUES (302);
INSERT INTO throughline.move_reserve VALUES (303);
INSERT INTO throughline.move_reserve VALUES (304);
INSERT INTO throughline.move_reserve VALUES (305);
INSERT INTO throughline.move_reserve VALUES (306);
INSERT INTO throughline.move_reserve VALUES (307);
INSERT INTO throughline.move_reserve VALUES (308);
INSERT INTO throughline.move_reserve VALUES (309);
INSERT INTO throughline.move_reserve VALUES (310);
INSERT INTO throughline.move_reserve VALUES (311);
INSERT INTO throughline.move_reserve VALUES (312);
INSERT INTO throughline.move_reserve VALUES (313);
INSERT INTO throughline.move_reserve VALUES (314);
INSERT INTO throughline.move_reserve VALUES (315);
INSERT INTO throughline.move_reserve VALUES (316);
INSERT INTO throughline.move_reserve VALUES (317);
INSERT INTO throughline.move_reserve VALUES (318);
INSERT INTO throughline.move_reserve VALUES (319);
INSERT INTO throughline.move_reserve VALUES (320);
INSERT INTO throughline.move_reserve VALUES (321);
INSERT INTO throughline.move_reserve VALUES (322);
INSERT INTO throughline.move_reserve VALUES (323);
INSERT INTO throughline.move_reserve VALUES (324);
INSERT INTO throughline.move_reserve VALUES (325);
INSERT INTO throughline.move_reserve VALUES (326);
INSERT INTO throughline.move_reserve VALUES (327);
INSERT INTO throughline.move_reserve VALUES (328);
INSERT INTO throughline.move_reserve VALUES (329);
INSERT INTO throughline.move_reserve VALUES (330);
INSERT INTO throughline.move_reserve VALUES (331);
INSERT INTO throughline.move_reserve VALUES (332);
INSERT INTO throughline.move_reserve VALUES (333);
INSERT INTO throughline.move_reserve VALUES (334);
INSERT INTO throughline.move_reserve VALUES (335);
INSERT INTO throughline.move_reserve VALUES (336);
INSERT INTO throughline.move_reserve VALUES (337);
INSERT INTO throughline.move_reserve VALUES (338);
INSERT INTO throughline.move_reserve VALUES (339);
INSERT INTO throughline.move_reserve VALUES (340);
INSERT INTO throughline.move_reserve VALUES (341);
INSERT INTO throughline.move_reserve VALUES (342);
INSERT INTO throughline.move_reserve VALUES (343);
INSERT INTO throughline.move_reserve VALUES (344);
INSERT INTO throughline.move_reserve VALUES (345);
INSERT INTO throughline.move_reserve VALUES (346);
INSERT INTO throughline.move_reserve VALUES (347);
INSERT INTO throughline.move_reserve VALUES (348);
INSERT INTO throughline.move_reserve VALUES (349);
INSERT INTO throughline.move_reserve VALUES (350);
INSERT INTO throughline.move_reserve VALUES (351);
INSERT INTO throughline.move_reserve VALUES (352);
INSERT INTO throughline.move_reserve VALUES (353);
INSERT INTO throughline.move_reserve VALUES (354);
INSERT INTO throughline.move_reserve VALUES (355);
INSERT INTO throughline.move_reserve VALUES (356);
INSERT INTO throughline.move_reserve VALUES (357);
INSERT INTO throughline.move_reserve VALUES (358);
INSERT INTO throughline.move_reserve VALUES (359);
INSERT INTO throughline.move_reserve VALUES (360);
INSERT INTO throughline.move_reserve VALUES (361);
INSERT INTO throughline.move_reserve VALUES (362);
INSERT INTO throughline.move_reserve VALUES (363);
INSERT INTO throughline.move_reserve VALUES (364);
INSERT INTO throughline.move_reserve VALUES (365);
INSERT INTO throughline.move_reserve VALUES (366);
INSERT INTO throughline.move_reserve VALUES (367);
INSERT INTO throughline.move_reserve VALUES (368);
INSERT INTO throughline.move_reserve VALUES (369);
INSERT INTO throughline.move_reserve VALUES (370);
INSERT INTO throughline.move_reserve VALUES (371);
INSERT INTO throughline.move_reserve VALUES (372);
INSERT INTO throughline.move_reserve VALUES (373);
INSERT INTO throughline.move_reserve VALUES (374);
INSERT INTO throughline.move_reserve VALUES (375);
INSERT INTO throughline.move_reserve VALUES (376);
INSERT INTO throughline.move_reserve VALUES (377);
INSERT INTO throughline.move_reserve VALUES (378);
INSERT INTO throughline.move_reserve VALUES (379);
INSERT INTO throughline.move_reserve VALUES (380);
INSERT INTO throughline.move_reserve VALUES (381);
INSERT INTO throughline.move_reserve VALUES (382);
INSERT INTO throughline.move_reserve VALUES (383);
INSERT INTO throughline.move_reserve VALUES (384);
INSERT INTO throughline.move_reserve VALUES (385);
INSERT INTO throughline.move_reserve VALUES (386);
INSERT INTO throughline.move_reserve VALUES (387);
INSERT INTO throughline.move_reserve VALUES (388);
INSERT INTO throughline.move_reserve VALUES (389);
INSERT INTO throughline.move_reserve VALUES (390);
INSERT INTO throughline.move_reserve VALUES (391);
INSERT INTO throughline.move_reserve VALUES (392);
INSERT INTO throughline.move_reserve VALUES (393);
INSERT INTO throughline.move_reserve VALUES (394);
INSERT INTO throughline.move_reserve VALUES (395);
INSERT INTO throughline.move_reserve VALUES (396);
INSERT INTO throughline.move_reserve VALUES (397);
INSERT INTO throughline.move_reserve VALUES (398);
INSERT INTO throughline.move_reserve VALUES (399);
INSERT INTO throughline.move_reserve VALUES (400);
INSERT INTO throughline.move_reserve VALUES (401);
INSERT INTO throughline.move_reserve VALUES (402);
INSERT INTO throughline.move_reserve VALUES (403);
INSERT INTO throughline.move_reserve VALUES (404);
INSERT INTO throughline.move_reserve VALUES (405);
INSERT INTO throughline.move_reserve VALUES (406);
INSERT INTO throughline.move_reserve VALUES (407);
INSERT INTO throughline.move_reserve VALUES (408);
INSERT INTO throughline.move_reserve VALUES (409);
INSERT INTO throughline.move_reserve VALUES (410);
INSERT INTO throughline.move_reserve VALUES (411);
INSERT INTO throughline.move_reserve VALUES (412);
INSERT INTO throughline.move_reserve VALUES (413);
INSERT INTO throughline.move_reserve VALUES (414);
INSERT INTO throughline.move_reserve VALUES (415);
INSERT INTO throughline.move_reserve VALUES (416);
INSERT INTO throughline.move_reserve VALUES (417);
INSERT INTO throughline.move_reserve VALUES (418);
INSERT INTO throughline.move_reserve VALUES (419);
INSERT INTO throughline.move_reserve VALUES (420);
INSERT INTO throughline.move_reserve VALUES (421);
INSERT INTO throughline.move_reserve VALUES (422);
INSERT INTO throughline.move_reserve VALUES (423);
INSERT INTO throughline.move_reserve VALUES (424);
INSERT INTO throughline.move_reserve VALUES (425);
INSERT INTO throughline.move_reserve VALUES (426);
INSERT INTO throughline.move_reserve VALUES (427);
INSERT INTO throughline.move_reserve VALUES (428);
INSERT INTO throughline.move_reserve VALUES (429);
INSERT INTO throughline.move_reserve VALUES (430);
INSERT INTO throughline.move_reserve VALUES (431);
INSERT INTO throughline.move_reserve VALUES (432);
INSERT INTO throughline.move_reserve VALUES (433);
INSERT INTO throughline.move_reserve VALUES (434);
INSERT INTO throughline.move_reserve VALUES (435);
INSERT INTO throughline.move_reserve VALUES (436);
INSERT INTO throughline.move_reserve VALUES (437);
INSERT INTO throughline.move_reserve VALUES (438);
INSERT INTO throughline.move_reserve VALUES (439);
INSERT INTO throughline.move_reserve VALUES (440);
INSERT INTO throughline.move_reserve VALUES (441);
INSERT INTO throughline.move_reserve VALUES (442);
INSERT INTO throughline.move_reserve VALUES (443);
INSERT INTO throughline.move_reserve VALUES (444);
INSERT INTO throughline.move_reserve VALUES (445);
INSERT INTO throughline.move_reserve VALUES (446);
INSERT INTO throughline.move_reserve VALUES (447);
INSERT INTO throughline.move_reserve VALUES (448);
INSERT INTO throughline.move_reserve VALUES (449);
INSERT INTO throughline.move_reserve VALUES (450);
INSERT INTO throughline.move_reserve VALUES (451);
INSERT INTO throughline.move_reserve VALUES (452);
INSERT INTO throughline.move_reserve VALUES (453);
INSERT INTO throughline.move_reserve VALUES (454);
INSERT INTO throughline.move_reserve VALUES (455);
INSERT INTO throughline.move_reserve VALUES (456);
INSERT INTO throughline.move_reserve VALUES (457);
INSERT INTO throughline.move_reserve VALUES (458);
INSERT INTO throughline.move_reserve VALUES (459);
INSERT INTO throughline.move_reserve VALUES (460);
INSERT INTO throughline.move_reserve VALUES (461);
INSERT INTO throughline.move_reserve VALUES (462);
INSERT INTO throughline.move_reserve VALUES (463);
INSERT INTO throughline.move_reserve VALUES (464);
INSERT INTO throughline.move_reserve VALUES (465);
INSERT INTO throughline.move_reserve VALUES (466);
INSERT INTO throughline.move_reserve VALUES (467);
INSERT INTO throughline.move_reserve VALUES (468);
INSERT INTO throughline.move_reserve VALUES (469);
INSERT INTO throughline.move_reserve VALUES (470);
INSERT INTO throughline.move_reserve VALUES (471);
INSERT INTO throughline.move_reserve VALUES (472);
INSERT INTO throughline.move_reserve VALUES (473);
INSERT INTO throughline.move_reserve VALUES (474);
INSERT INTO throughline.move_reserve VALUES (475);
INSERT INTO throughline.move_reserve VALUES (476);
INSERT INTO throughline.move_reserve VALUES (477);
INSERT INTO throughline.move_reserve VALUES (478);
INSERT INTO throughline.move_reserve VALUES (479);
INSERT INTO throughline.move_reserve VALUES (480);
INSERT INTO throughline.move_reserve VALUES (481);
INSERT INTO throughline.move_reserve VALUES (482);
INSERT INTO throughline.move_reserve VALUES (483);
INSERT INTO throughline.move_reserve VALUES (484);
INSERT INTO throughline.move_reserve VALUES (485);
INSERT INTO throughline.move_reserve VALUES (486);
INSERT INTO throughline.move_reserve VALUES (487);
INSERT INTO throughline.move_reserve VALUES (488);
INSERT INTO throughline.move_reserve VALUES (489);
INSERT INTO throughline.move_reserve VALUES (490);
INSERT INTO throughline.move_reserve VALUES (491);
INSERT INTO throughline.move_reserve VALUES (492);
INSERT INTO throughline.move_reserve VALUES (493);
INSERT INTO throughline.move_reserve VALUES (494);
INSERT INTO throughline.move_reserve VALUES (495);
INSERT INTO throughline.move_reserve VALUES (496);
INSERT INTO throughline.move_reserve VALUES (497);
INSERT INTO throughline.move_reserve VALUES (498);
INSERT INTO throughline.move_reserve VALUES (499);
INSERT INTO throughline.move_reserve VALUES (500);
INSERT INTO throughline.move_reserve VALUES (501);
INSERT INTO throughline.move_reserve VALUES (502);
INSERT INTO throughline.move_reserve VALUES (503);
INSERT INTO throughline.move_reserve VALUES (504);
INSERT INTO throughline.move_reserve VALUES (505);
INSERT INTO throughline.move_reserve VALUES (506);
INSERT INTO throughline.move_reserve VALUES (507);
INSERT INTO throughline.move_reserve VALUES (508);
INSERT INTO throughline.move_reserve VALUES (509);
INSERT INTO throughline.move_reserve VALUES (510);
INSERT INTO throughline.move_reserve VALUES (511);
INSERT INTO throughline.move_reserve VALUES (512);
INSERT INTO throughline.move_reserve VALUES (513);
INSERT INTO throughline.move_reserve VALUES (514);
INSERT INTO throughline.move_reserve VALUES (515);
INSERT INTO throughline.move_reserve VALUES (516);
INSERT INTO throughline.move_reserve VALUES (517);
INSERT INTO throughline.move_reserve VALUES (518);
INSERT INTO throughline.move_reserve VALUES (519);
INSERT INTO throughline.move_reserve VALUES (520);
INSERT INTO throughline.move_reserve VALUES (521);
INSERT INTO throughline.move_reserve VALUES (522);
INSERT INTO throughline.move_reserve VALUES (523);
INSERT INTO throughline.move_reserve VALUES (524);
INSERT INTO throughline.move_reserve VALUES (525);
INSERT INTO throughline.move_reserve VALUES (526);
INSERT INTO throughline.move_reserve VALUES (527);
INSERT INTO throughline.move_reserve VALUES (528);
INSERT INTO throughline.move_reserve VALUES (529);
INSERT INTO throughline.move_reserve VALUES (530);
INSERT INTO throughline.move_reserve VALUES (531);
INSERT INTO throughline.move_reserve VALUES (532);
INSERT INTO throughline.move_reserve VALUES (533);
INSERT INTO throughline.move_reserve VALUES (534);
INSERT INTO throughline.move_reserve VALUES (535);
INSERT INTO throughline.move_reserve VALUES (536);
INSERT INTO throughline.move_reserve VALUES (537);
INSERT INTO throughline.move_reserve VALUES (538);
INSERT INTO throughline.move_reserve VALUES (539);
INSERT INTO throughline.move_reserve VALUES (540);
INSERT INTO throughline.move_reserve VALUES (541);
INSERT INTO throughline.move_reserve VALUES (542);
INSERT INTO throughline.move_reserve VALUES (543);
INSERT INTO throughline.move_reserve VALUES (544);
INSERT INTO throughline.move_reserve VALUES (545);
INSERT INTO throughline.move_reserve VALUES (546);
INSERT INTO throughline.move_reserve VALUES (547);
INSERT INTO throughline.move_reserve VALUES (548);
INSERT INTO throughline.move_reserve VALUES (549);
INSERT INTO throughline.move_reserve VALUES (550);
INSERT INTO throughline.move_reserve VALUES (551);
INSERT INTO throughline.move_reserve VALUES (552);
INSERT INTO throughline.move_reserve VALUES (553);
INSERT INTO throughline.move_reserve VALUES (554);
INSERT INTO throughline.move_reserve VALUES (555);
INSERT INTO throughline.move_reserve VALUES (556);
INSERT INTO throughline.move_reserve VALUES (557);
INSERT INTO throughline.move_reserve VALUES (558);
INSERT INTO throughline.move_reserve VALUES (559);
INSERT INTO throughline.move_reserve VALUES (560);
INSERT INTO throughline.move_reserve VALUES (561);
INSERT INTO throughline.move_reserve VALUES (562);
INSERT INTO throughline.move_reserve VALUES (563);
INSERT INTO throughline.move_reserve VALUES (564);
INSERT INTO throughline.move_reserve VALUES (565);
INSERT INTO throughline.move_reserve VALUES (566);
INSERT INTO throughline.move_reserve VALUES (567);
INSERT INTO throughline.move_reserve VALUES (568);
INSERT INTO throughline.move_reserve VALUES (569);
INSERT INTO throughline.move_reserve VALUES (570);
INSERT INTO throughline.move_reserve VALUES (571);
INSERT INTO throughline.move_reserve VALUES (572);
INSERT INTO throughline.move_reserve VALUES (573);
INSERT INTO throughline.move_reserve VALUES (574);
INSERT INTO throughline.move_reserve VALUES (575);
INSERT INTO throughline.move_reserve VALUES (576);
INSERT INTO throughline.move_reserve VALUES (577);
INSERT INTO throughline.move_reserve VALUES (578);
INSERT INTO throughline.move_reserve VALUES (579);
INSERT INTO throughline.move_reserve VALUES (580);
INSERT INTO throughline.move_reserve VALUES (581);
INSERT INTO throughline.move_reserve VALUES (582);
INSERT INTO throughline.move_reserve VALUES (583);
INSERT INTO throughline.move_reserve VALUES (584);
INSERT INTO throughline.move_reserve VALUES (585);
INSERT INTO throughline.move_reserve VALUES (586);
INSERT INTO throughline.move_reserve VALUES (587);
INSERT INTO throughline.move_reserve VALUES (588);
INSERT INTO throughline.move_reserve VALUES (589);
INSERT INTO throughline.move_reserve VALUES (590);
INSERT INTO throughline.move_reserve VALUES (591);
INSERT INTO throughline.move_reserve VALUES (592);
INSERT INTO throughline.move_reserve VALUES (593);
INSERT INTO throughline.move_reserve VALUES (594);
INSERT INTO throughline.move_reserve VALUES (595);
INSERT INTO throughline.move_reserve VALUES (596);
INSERT INTO throughline.move_reserve VALUES (597);
INSERT INTO throughline.move_reserve VALUES (598);
INSERT INTO throughline.move_reserve VALUES (599);
INSERT INTO throughline.move_reserve VALUES (600);
INSERT INTO throughline.move_reserve VALUES (601);
INSERT INTO throughline.move_reserve VALUES (602);
INSERT INTO throughline.move_reserve VALUES (603);
INSERT INTO throughline.move_reserve VALUES (604);
INSERT INTO throughline.move_reserve VALUES (605);
INSERT INTO throughline.move_reserve VALUES (606);
INSERT INTO throughline.move_reserve VALUES (607);
INSERT INTO throughline.move_reserve VALUES (608);
INSERT INTO throughline.move_reserve VALUES (609);
INSERT INTO throughline.move_reserve VALUES (610);
INSERT INTO throughline.move_reserve VALUES (611);
INSERT INTO throughline.move_reserve VALUES (612);
INSERT INTO throughline.move_reserve VALUES (613);
INSERT INTO throughline.move_reserve VALUES (614);
INSERT INTO throughline.move_reserve VALUES (615);
INSERT INTO throughline.move_reserve VALUES (616);
INSERT INTO throughline.move_reserve VALUES (617);
INSERT INTO throughline.move_reserve VALUES (618);
INSERT INTO throughline.move_reserve VALUES (619);
INSERT INTO throughline.move_reserve VALUES (620);
INSERT INTO throughline.move_reserve VALUES (621);
INSERT INTO throughline.move_reserve VALUES (622);
INSERT INTO throughline.move_reserve VALUES (623);
INSERT INTO throughline.move_reserve VALUES (624);
INSERT INTO throughline.move_reserve VALUES (625);
INSERT INTO throughline.move_reserve VALUES (626);
INSERT INTO throughline.move_reserve VALUES (627);
INSERT INTO throughline.move_reserve VALUES (628);
INSERT INTO throughline.move_reserve VALUES (629);
INSERT INTO throughline.move_reserve VALUES (630);
INSERT INTO throughline.move_reserve VALUES (631);
INSERT INTO throughline.move_reserve VALUES (632);
INSERT INTO throughline.move_reserve VALUES (633);
INSERT INTO throughline.move_reserve VALUES (634);
INSERT INTO throughline.move_reserve VALUES (635);
INSERT INTO throughline.move_reserve VALUES (636);
INSERT INTO throughline.move_reserve VALUES (637);
INSERT INTO throughline.move_reserve VALUES (638);
INSERT INTO throughline.move_reserve VALUES (639);
INSERT INTO throughline.move_reserve VALUES (640);
INSERT INTO throughline.move_reserve VALUES (641);
INSERT INTO throughline.move_reserve VALUES (642);
INSERT INTO throughline.move_reserve VALUES (643);
INSERT INTO throughline.move_reserve VALUES (644);
INSERT INTO throughline.move_reserve VALUES (645);
INSERT INTO throughline.move_reserve VALUES (646);
INSERT INTO throughline.move_reserve VALUES (647);
INSERT INTO throughline.move_reserve VALUES (648);
INSERT INTO throughline.move_reserve VALUES (649);
INSERT INTO throughline.move_reserve VALUES (650);
INSERT INTO throughline.move_reserve VALUES (651);
INSERT INTO throughline.move_reserve VALUES (652);
INSERT INTO throughline.move_reserve VALUES (653);
INSERT INTO throughline.move_reserve VALUES (654);
INSERT INTO throughline.move_reserve VALUES (655);
INSERT INTO throughline.move_reserve VALUES (656);
INSERT INTO throughline.move_reserve VALUES (657);
INSERT INTO throughline.move_reserve VALUES (658);
INSERT INTO throughline.move_reserve VALUES (659);
INSERT INTO throughline.move_reserve VALUES (660);
INSERT INTO throughline.move_reserve VALUES (661);
INSERT INTO throughline.move_reserve VALUES (662);
INSERT INTO throughline.move_reserve VALUES (663);
INSERT INTO throughline.move_reserve VALUES (664);
INSERT INTO throughline.move_reserve VALUES (665);
INSERT INTO throughline.move_reserve VALUES (666);
INSERT INTO throughline.move_reserve VALUES (667);
INSERT INTO throughline.move_reserve VALUES (668);
INSERT INTO throughline.move_reserve VALUES (669);
INSERT INTO throughline.move_reserve VALUES (670);
INSERT INTO throughline.move_reserve VALUES (671);
INSERT INTO throughline.move_reserve VALUES (672);
INSERT INTO throughline.move_reserve VALUES (673);
INSERT INTO throughline.move_reserve VALUES (674);
INSERT INTO throughline.move_reserve VALUES (675);
INSERT INTO throughline.move_reserve VALUES (676);
INSERT INTO throughline.move_reserve VALUES (677);
INSERT INTO throughline.move_reserve VALUES (678);
INSERT INTO throughline.move_reserve VALUES (679);
INSERT INTO throughline.move_reserve VALUES (680);
INSERT INTO throughline.move_reserve VALUES (681);
INSERT INTO throughline.move_reserve VALUES (682);
INSERT INTO throughline.move_reserve VALUES (683);
INSERT INTO throughline.move_reserve VALUES (684);
INSERT INTO throughline.move_reserve VALUES (685);
INSERT INTO throughline.move_reserve VALUES (686);
INSERT INTO throughline.move_reserve VALUES (687);
INSERT INTO throughline.move_reserve VALUES (688);
INSERT INTO throughline.move_reserve VALUES (689);
INSERT INTO throughline.move_reserve VALUES (690);
INSERT INTO throughline.move_reserve VALUES (691);
INSERT INTO throughline.move_reserve VALUES (692);
INSERT INTO throughline.move_reserve VALUES (693);
INSERT INTO throughline.move_reserve VALUES (694);
INSERT INTO throughline.move_reserve VALUES (695);
INSERT INTO throughline.move_reserve VALUES (696);
INSERT INTO throughline.move_reserve VALUES (697);
INSERT INTO throughline.move_reserve VALUES (698);
INSERT INTO throughline.move_reserve VALUES (699);
INSERT INTO throughline.move_reserve VALUES (700);
INSERT INTO throughline.move_reserve VALUES (701);
INSERT INTO throughline.move_reserve VALUES (702);
INSERT INTO throughline.move_reserve VALUES (703);
INSERT INTO throughline.move_reserve VALUES (704);
INSERT INTO throughline.mover VALUES ('456c2ddf-32a5-430f-b14b-5fa49dfcdecf', 'process 3674 of root at 127.0.0.1', '2027-01-05 16:03:48.762425+00');
INSERT INTO throughline.receipt_writer VALUES ('50d4f900-4807-4887-b55e-0980e38546b0', 1799164828564);
INSERT INTO throughline.receipt_writer VALUES ('7269a9ca-42e4-4a4e-bd38-956b3bd2ed15', 1799164835020);
INSERT INTO throughline.receipt_writer VALUES ('9eaf01f6-cde8-4f95-88ba-596ba9363450', 1799164838008);
INSERT INTO throughline.receipt_writer VALUES ('5313ee8d-7756-434e-b5e6-7e74341ef177', 1799164881752);
INSERT INTO throughline.receipt_writer VALUES ('78b9f2b2-5feb-4269-8a39-0be6be1d1116', 1799165008169);
INSERT INTO throughline.resharding VALUES (true);
INSERT INTO throughline.routes VALUES (3, '464baebf-3f5a-41b4-97f2-fa731342b531', 'shard-2', '{shard-1,shard-2}', '{"127.0.0.1:15432,127.0.0.1:15433,127.0.0.1:15434","127.0.0.1:15435,127.0.0.1:15436,127.0.0.1:15437"}', '{3,3}', '{}', '{1,2,1,2,2,2,2,1,2,1,2,1,2,2,1,1,2,1,2,1,2,1,2,1,1,2,1,1,2,1,2,2,1,2,1,1,2,1,1,2,2,1,1,2,1,2,1,2,1,2,1,2,1,2,2,1,1,2,1,1,2,1,2,1,2,2,1,2,1,2,1,1,2,1,2,1,2,1,2,1,2,1,2,1,2,1,1,2,1,2,1,2,1,2,1,2,1,2,1,2,1,2,1,2,1,2,2,1,2,1,1,2,1,2,1,2,1,1,1,2,1,2,1,2,1,2,1,1,1,2,1,2,1,2,1,2,1,1,2,1,2,2,1,2,1,2,1,2,1,2,1,2,1,2,1,2,1,2,1,2,1,2,1,2,1,2,1,1,2,1,2,1,2,1,2,1,2,1,2,1,2,1,2,1,2,1,2,2,1,1,2,1,2,1,2,2,1,2,1,2,2,1,2,1,2,2,2,1,1,2,2,1,2,1,2,1,2,2,2,1,2,1,2,1,2,1,2,1,2,1,1,2,1,2,2,1,2,1,2,1,2,1,2,1,2,1,2,1,2,2,1,2,1,2,1,2,1,2,1,2,1,2,1,2,2,1,2,1,2,1,2}', '{0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0}', '{f,t,f,t,t,t,t,f,t,f,t,f,t,t,f,f,t,f,t,f,t,f,t,f,f,t,f,f,t,f,t,t,f,t,f,f,t,f,f,t,t,f,f,t,f,t,f,t,f,t,f,t,f,t,t,f,f,t,f,f,t,f,t,f,t,t,f,t,f,t,f,f,t,f,t,f,t,f,t,f,t,f,t,f,t,f,f,t,f,t,f,t,f,t,f,t,f,t,f,t,f,t,f,t,f,t,t,f,t,f,f,t,f,t,f,t,f,f,f,t,f,t,f,t,f,t,f,f,f,t,f,t,f,t,f,t,f,f,t,f,t,t,f,t,f,t,f,t,f,t,f,t,f,t,f,t,f,t,f,t,f,t,f,t,f,t,f,f,t,f,t,f,t,f,t,f,t,f,t,f,t,f,t,f,t,f,t,t,f,f,t,f,t,f,t,t,f,t,f,t,t,f,t,f,t,t,t,f,f,t,t,f,t,f,t,f,t,t,t,f,t,f,t,f,t,f,t,f,t,f,f,t,f,t,t,f,t,f,t,f,t,f,t,f,t,f,t,f,t,t,f,t,f,t,f,t,f,t,f,t,f,t,f,t,t,f,t,f,t,f,t}');
INSERT INTO throughline.row_guard VALUES ('"public"."deliveries"', '[17, "attempt", "2026-01-31"]', 0, '{-5729667045033475980,1799164904078}', NULL, '2027-01-05 16:01:44.07568+00');
INSERT INTO throughline.row_guard VALUES ('"public"."deliveries"', '[17, "bulk", "2026-01-31"]', 1799164904161, '{-5729667045033475972,1799164904217}', NULL, '2027-01-05 16:01:44.212707+00');
INSERT INTO throughline.row_guard VALUES ('"public"."deliveries"', '[17, "direct", "2026-01-31"]', 1799164906316, '{-5729667045033475902,1799164906321}', NULL, '2027-01-05 16:01:46.31987+00');
INSERT INTO throughline.row_guard VALUES ('"public"."deliveries"', '[17, "gone", "2026-01-31"]', 1799164906330, '{4678002115764447024,1799164906344,-5729667045033475976,1799164904120}', NULL, '2027-01-05 16:01:46.338971+00');
INSERT INTO throughline.shard_map VALUES ('(this grid has plain maps, so it needs Throughline 0.3.0 or later)', 271, '{}');
INSERT INTO throughline.shard_map VALUES ('(upgrade this program to Throughline 0.3.0 or later, because the rows of this grid can move between shards)', 271, '{}');
INSERT INTO throughline.shard_map VALUES ('shard-1', 271, '{0,2,7,9,11,14,15,17,19,21,23,24,26,27,29,32,34,35,37,38,41,42,44,46,48,50,52,55,56,58,59,61,63,66,68,70,71,73,75,77,79,81,83,85,86,88,90,92,94,96,98,100,102,104,107,109,110,112,114,116,117,118,120,122,124,126,127,128,130,132,134,136,137,139,142,144,146,148,150,152,154,156,158,160,162,164,166,167,169,171,173,175,177,179,181,183,185,188,189,191,193,196,198,201,203,207,208,211,213,215,219,221,223,225,227,229,230,232,235,237,239,241,243,245,247,250,252,254,256,258,260,262,265,267,269}');
INSERT INTO throughline.shard_map VALUES ('shard-2', 271, '{1,3,4,5,6,8,10,12,13,16,18,20,22,25,28,30,31,33,36,39,40,43,45,47,49,51,53,54,57,60,62,64,65,67,69,72,74,76,78,80,82,84,87,89,91,93,95,97,99,101,103,105,106,108,111,113,115,119,121,123,125,129,131,133,135,138,140,141,143,145,147,149,151,153,155,157,159,161,163,165,168,170,172,174,176,178,180,182,184,186,187,190,192,194,195,197,199,200,202,204,205,206,209,210,212,214,216,217,218,220,222,224,226,228,231,233,234,236,238,240,242,244,246,248,249,251,253,255,257,259,261,263,264,266,268,270}');
INSERT INTO throughline.writer VALUES ('50d4f900-4807-4887-b55e-0980e38546b0', '127.0.0.1:5701', 4, true, '50d4f900-4807-4887-b55e-0980e38546b0', '2027-01-05 16:01:04.751599+00');
INSERT INTO throughline.writer VALUES ('9eaf01f6-cde8-4f95-88ba-596ba9363450', '127.0.0.1:5702', 4, true, '9eaf01f6-cde8-4f95-88ba-596ba9363450', '2027-01-05 16:01:07.919504+00');
INSERT INTO throughline.writer VALUES ('7269a9ca-42e4-4a4e-bd38-956b3bd2ed15', '127.0.0.1:5703', 2, true, '7269a9ca-42e4-4a4e-bd38-956b3bd2ed15', '2027-01-05 16:01:08.149858+00');
INSERT INTO throughline.writer VALUES ('5313ee8d-7756-434e-b5e6-7e74341ef177', '127.0.0.1:5701', 0, true, '5313ee8d-7756-434e-b5e6-7e74341ef177', '2027-01-05 16:03:06.713653+00');
INSERT INTO throughline.writer VALUES ('78b9f2b2-5feb-4269-8a39-0be6be1d1116', '127.0.0.1:5701', 3000000000, false, '00000000-0000-0000-0000-000000000000', NULL);
INSERT INTO throughline.writer_seen VALUES ('50d4f900-4807-4887-b55e-0980e38546b0', '2027-01-05 16:01:02.959003+00');
INSERT INTO throughline.writer_seen VALUES ('7269a9ca-42e4-4a4e-bd38-956b3bd2ed15', '2027-01-05 16:01:05.745021+00');
INSERT INTO throughline.writer_seen VALUES ('9eaf01f6-cde8-4f95-88ba-596ba9363450', '2027-01-05 16:01:06.633389+00');
INSERT INTO throughline.writer_seen VALUES ('5313ee8d-7756-434e-b5e6-7e74341ef177', '2027-01-05 16:03:04.863479+00');
INSERT INTO throughline.writer_seen VALUES ('78b9f2b2-5feb-4269-8a39-0be6be1d1116', '2027-01-05 16:03:48.378889+00');
INSERT INTO undeclared_maps.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:23.743177', 5, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:23.759296', 4, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:23.773838', 3, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:23.784529', 4, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:23.797295', 2, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', 351467381, 'throughline_owner', '2027-01-05 16:00:23.807474', 1, true);
SELECT pg_catalog.setval('throughline.change_read_at', 1799165028, true);
SELECT pg_catalog.setval('throughline.move_note_id', 1, false);
SELECT pg_catalog.setval('throughline.move_note_limit', 1000001, true);
ALTER TABLE ONLY __throughline_locks.entries
    ADD CONSTRAINT entries_pkey PRIMARY KEY (key);
ALTER TABLE ONLY __throughline_locks.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE __throughline_locks.entries
    ADD CONSTRAINT writer_needs_entry_ttl_row CHECK (((expires_at IS NULL) OR (current_setting('throughline.may_write'::text, true) IS DISTINCT FROM 'true'::text) OR (NOT (current_setting('throughline.entry_ttl'::text, true) IS DISTINCT FROM '"__throughline_locks".entries'::text)))) NOT VALID;
ALTER TABLE ONLY codes.entries
    ADD CONSTRAINT entries_pkey PRIMARY KEY (key);
ALTER TABLE ONLY codes.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE codes.entries
    ADD CONSTRAINT writer_needs_entry_ttl_row CHECK (((expires_at IS NULL) OR (current_setting('throughline.may_write'::text, true) IS DISTINCT FROM 'true'::text) OR (NOT (current_setting('throughline.entry_ttl'::text, true) IS DISTINCT FROM '"codes".entries'::text)))) NOT VALID;
ALTER TABLE ONLY devices.entries
    ADD CONSTRAINT entries_pkey PRIMARY KEY (key);
ALTER TABLE ONLY devices.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY documents.entries
    ADD CONSTRAINT entries_pkey PRIMARY KEY (key);
ALTER TABLE ONLY documents.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY kv.entries
    ADD CONSTRAINT entries_pkey PRIMARY KEY (key);
ALTER TABLE ONLY kv.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY notes.entries
    ADD CONSTRAINT entries_pkey PRIMARY KEY (key);
ALTER TABLE ONLY notes.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE notes.entries
    ADD CONSTRAINT writer_needs_entry_ttl_row CHECK (((expires_at IS NULL) OR (current_setting('throughline.may_write'::text, true) IS DISTINCT FROM 'true'::text) OR (NOT (current_setting('throughline.entry_ttl'::text, true) IS DISTINCT FROM '"notes".entries'::text)))) NOT VALID;
ALTER TABLE notes.entries
    ADD CONSTRAINT writer_needs_semantics_plain CHECK (((value IS NULL) OR (NOT (current_setting('throughline.plain'::text, true) IS DISTINCT FROM '"notes".entries'::text)) OR (current_setting('throughline.may_write'::text, true) IS DISTINCT FROM 'true'::text))) NOT VALID;
ALTER TABLE ONLY objects.entries
    ADD CONSTRAINT entries_pkey PRIMARY KEY (key);
ALTER TABLE ONLY objects.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY orders_any.entries
    ADD CONSTRAINT entries_pkey PRIMARY KEY (map, key);
ALTER TABLE ONLY orders_any.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY pictures.entries
    ADD CONSTRAINT entries_pkey PRIMARY KEY (key);
ALTER TABLE ONLY pictures.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY prices.entries
    ADD CONSTRAINT entries_pkey PRIMARY KEY (key);
ALTER TABLE ONLY prices.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY public.deliveries
    ADD CONSTRAINT deliveries_pkey PRIMARY KEY (customer, depot, day);
ALTER TABLE ONLY public.products
    ADD CONSTRAINT products_pkey PRIMARY KEY (code);
ALTER TABLE ONLY throughline.backup_claim
    ADD CONSTRAINT backup_claim_pkey PRIMARY KEY (member);
ALTER TABLE ONLY throughline.committed_batch
    ADD CONSTRAINT committed_batch_pkey PRIMARY KEY (member, number);
ALTER TABLE ONLY throughline.compact_schema
    ADD CONSTRAINT compact_schema_pkey PRIMARY KEY (id);
ALTER TABLE ONLY throughline.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY throughline.intercepted_map
    ADD CONSTRAINT intercepted_map_pkey PRIMARY KEY (map);
ALTER TABLE ONLY throughline.move_note
    ADD CONSTRAINT move_note_pkey PRIMARY KEY (id);
ALTER TABLE ONLY throughline.move
    ADD CONSTRAINT move_pkey PRIMARY KEY (source);
ALTER TABLE ONLY throughline.mover
    ADD CONSTRAINT mover_pkey PRIMARY KEY (token);
ALTER TABLE ONLY throughline.next_routes
    ADD CONSTRAINT next_routes_pkey PRIMARY KEY (version);
ALTER TABLE ONLY throughline.receipt_writer
    ADD CONSTRAINT receipt_writer_pkey PRIMARY KEY (member);
ALTER TABLE ONLY throughline.resharding
    ADD CONSTRAINT resharding_pkey PRIMARY KEY (enabled);
ALTER TABLE ONLY throughline.routes
    ADD CONSTRAINT routes_pkey PRIMARY KEY (version);
ALTER TABLE ONLY throughline.row_guard
    ADD CONSTRAINT row_guard_pkey PRIMARY KEY (table_name, key);
ALTER TABLE ONLY throughline.shard_map
    ADD CONSTRAINT shard_map_pkey PRIMARY KEY (shard);
ALTER TABLE ONLY throughline.writer
    ADD CONSTRAINT writer_pkey PRIMARY KEY (member);
ALTER TABLE ONLY throughline.writer_seen
    ADD CONSTRAINT writer_seen_pkey PRIMARY KEY (member);
ALTER TABLE ONLY undeclared_maps.entries
    ADD CONSTRAINT entries_pkey PRIMARY KEY (map, key);
ALTER TABLE ONLY undeclared_maps.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
CREATE INDEX entries_expires_at ON __throughline_locks.entries USING btree (expires_at) WHERE (expires_at IS NOT NULL);
CREATE INDEX flyway_schema_history_s_idx ON __throughline_locks.flyway_schema_history USING btree (success);
CREATE INDEX entries_expires_at ON codes.entries USING btree (expires_at) WHERE (expires_at IS NOT NULL);
CREATE INDEX flyway_schema_history_s_idx ON codes.flyway_schema_history USING btree (success);
CREATE INDEX flyway_schema_history_s_idx ON devices.flyway_schema_history USING btree (success);
CREATE INDEX flyway_schema_history_s_idx ON documents.flyway_schema_history USING btree (success);
CREATE INDEX flyway_schema_history_s_idx ON kv.flyway_schema_history USING btree (success);
CREATE INDEX entries_expires_at ON notes.entries USING btree (expires_at) WHERE (expires_at IS NOT NULL);
CREATE INDEX entries_without_lifetime ON notes.entries USING btree (partition) WHERE (max_idle_ms IS NULL);
CREATE INDEX flyway_schema_history_s_idx ON notes.flyway_schema_history USING btree (success);
CREATE INDEX flyway_schema_history_s_idx ON objects.flyway_schema_history USING btree (success);
CREATE INDEX flyway_schema_history_s_idx ON orders_any.flyway_schema_history USING btree (success);
CREATE INDEX flyway_schema_history_s_idx ON pictures.flyway_schema_history USING btree (success);
CREATE INDEX flyway_schema_history_s_idx ON prices.flyway_schema_history USING btree (success);
CREATE INDEX change_xid ON throughline.change USING btree (xid);
CREATE INDEX flyway_schema_history_s_idx ON throughline.flyway_schema_history USING btree (success);
CREATE UNIQUE INDEX grid_has_one_row ON throughline.grid USING btree ((true));
CREATE INDEX receipt_taken_at ON throughline.receipt USING btree (taken_at);
CREATE INDEX flyway_schema_history_s_idx ON undeclared_maps.flyway_schema_history USING btree (success);
CREATE STATISTICS __throughline_locks.upgrade_this_program ON __throughline_locks.upgrade_this_program() FROM __throughline_locks.entries;
ALTER STATISTICS __throughline_locks.upgrade_this_program SET STATISTICS 0;
ALTER STATISTICS __throughline_locks.upgrade_this_program OWNER TO throughline_owner;
CREATE STATISTICS codes.upgrade_this_program ON codes.upgrade_this_program() FROM codes.entries;
ALTER STATISTICS codes.upgrade_this_program SET STATISTICS 0;
ALTER STATISTICS codes.upgrade_this_program OWNER TO throughline_owner;
CREATE STATISTICS devices.upgrade_this_program ON devices.upgrade_this_program() FROM devices.entries;
ALTER STATISTICS devices.upgrade_this_program SET STATISTICS 0;
ALTER STATISTICS devices.upgrade_this_program OWNER TO throughline_owner;
CREATE STATISTICS documents.upgrade_this_program ON documents.upgrade_this_program() FROM documents.entries;
ALTER STATISTICS documents.upgrade_this_program SET STATISTICS 0;
ALTER STATISTICS documents.upgrade_this_program OWNER TO throughline_owner;
CREATE STATISTICS kv.upgrade_this_program ON kv.upgrade_this_program() FROM kv.entries;
ALTER STATISTICS kv.upgrade_this_program SET STATISTICS 0;
ALTER STATISTICS kv.upgrade_this_program OWNER TO throughline_owner;
CREATE STATISTICS notes.upgrade_this_program ON notes.upgrade_this_program() FROM notes.entries;
ALTER STATISTICS notes.upgrade_this_program SET STATISTICS 0;
ALTER STATISTICS notes.upgrade_this_program OWNER TO throughline_owner;
CREATE STATISTICS objects.upgrade_this_program ON objects.upgrade_this_program() FROM objects.entries;
ALTER STATISTICS objects.upgrade_this_program SET STATISTICS 0;
ALTER STATISTICS objects.upgrade_this_program OWNER TO throughline_owner;
CREATE STATISTICS orders_any.upgrade_this_program ON orders_any.upgrade_this_program() FROM orders_any.entries;
ALTER STATISTICS orders_any.upgrade_this_program SET STATISTICS 0;
ALTER STATISTICS orders_any.upgrade_this_program OWNER TO throughline_owner;
CREATE STATISTICS pictures.upgrade_this_program ON pictures.upgrade_this_program() FROM pictures.entries;
ALTER STATISTICS pictures.upgrade_this_program SET STATISTICS 0;
ALTER STATISTICS pictures.upgrade_this_program OWNER TO throughline_owner;
CREATE STATISTICS prices.upgrade_this_program ON prices.upgrade_this_program() FROM prices.entries;
ALTER STATISTICS prices.upgrade_this_program SET STATISTICS 0;
ALTER STATISTICS prices.upgrade_this_program OWNER TO throughline_owner;
CREATE STATISTICS undeclared_maps.upgrade_this_program ON undeclared_maps.upgrade_this_program() FROM undeclared_maps.entries;
ALTER STATISTICS undeclared_maps.upgrade_this_program SET STATISTICS 0;
ALTER STATISTICS undeclared_maps.upgrade_this_program OWNER TO throughline_owner;
CREATE TRIGGER throughline_move AFTER INSERT OR DELETE OR UPDATE ON __throughline_locks.entries FOR EACH ROW WHEN (((current_setting('throughline.mover'::text, true) IS DISTINCT FROM 'on'::text) OR (SESSION_USER <> 'throughline_owner'::name) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.watch_move('1010000101010011010101011011010010110110011010101010100110110101001010110101010101010110101010101010101010010110101011101010101110101010110100101010101010101010101010110101010101010101010011010100101001010001100101010001010101010110100101010101010100101010101010100101010', 'true', 'false');
ALTER TABLE __throughline_locks.entries DISABLE TRIGGER throughline_move;
CREATE TRIGGER throughline_move_truncate BEFORE TRUNCATE ON __throughline_locks.entries FOR EACH STATEMENT EXECUTE FUNCTION throughline.watch_move();
ALTER TABLE __throughline_locks.entries DISABLE TRIGGER throughline_move_truncate;
CREATE TRIGGER throughline_move AFTER INSERT OR DELETE OR UPDATE ON codes.entries FOR EACH ROW WHEN (((current_setting('throughline.mover'::text, true) IS DISTINCT FROM 'on'::text) OR (SESSION_USER <> 'throughline_owner'::name) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.watch_move('1010000101010011010101011011010010110110011010101010100110110101001010110101010101010110101010101010101010010110101011101010101110101010110100101010101010101010101010110101010101010101010011010100101001010001100101010001010101010110100101010101010100101010101010100101010', 'true', 'false');
ALTER TABLE codes.entries DISABLE TRIGGER throughline_move;
CREATE TRIGGER throughline_move_truncate BEFORE TRUNCATE ON codes.entries FOR EACH STATEMENT EXECUTE FUNCTION throughline.watch_move();
ALTER TABLE codes.entries DISABLE TRIGGER throughline_move_truncate;
CREATE TRIGGER throughline_move AFTER INSERT OR DELETE OR UPDATE ON devices.entries FOR EACH ROW WHEN (((current_setting('throughline.mover'::text, true) IS DISTINCT FROM 'on'::text) OR (SESSION_USER <> 'throughline_owner'::name) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.watch_move('1010000101010011010101011011010010110110011010101010100110110101001010110101010101010110101010101010101010010110101011101010101110101010110100101010101010101010101010110101010101010101010011010100101001010001100101010001010101010110100101010101010100101010101010100101010', 'true', 'false');
ALTER TABLE devices.entries DISABLE TRIGGER throughline_move;
CREATE TRIGGER throughline_move_truncate BEFORE TRUNCATE ON devices.entries FOR EACH STATEMENT EXECUTE FUNCTION throughline.watch_move();
ALTER TABLE devices.entries DISABLE TRIGGER throughline_move_truncate;
CREATE TRIGGER throughline_move AFTER INSERT OR DELETE OR UPDATE ON documents.entries FOR EACH ROW WHEN (((current_setting('throughline.mover'::text, true) IS DISTINCT FROM 'on'::text) OR (SESSION_USER <> 'throughline_owner'::name) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.watch_move('1010000101010011010101011011010010110110011010101010100110110101001010110101010101010110101010101010101010010110101011101010101110101010110100101010101010101010101010110101010101010101010011010100101001010001100101010001010101010110100101010101010100101010101010100101010', 'true', 'false');
ALTER TABLE documents.entries DISABLE TRIGGER throughline_move;
CREATE TRIGGER throughline_move_truncate BEFORE TRUNCATE ON documents.entries FOR EACH STATEMENT EXECUTE FUNCTION throughline.watch_move();
ALTER TABLE documents.entries DISABLE TRIGGER throughline_move_truncate;
CREATE TRIGGER throughline_move AFTER INSERT OR DELETE OR UPDATE ON kv.entries FOR EACH ROW WHEN (((current_setting('throughline.mover'::text, true) IS DISTINCT FROM 'on'::text) OR (SESSION_USER <> 'throughline_owner'::name) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.watch_move('1010000101010011010101011011010010110110011010101010100110110101001010110101010101010110101010101010101010010110101011101010101110101010110100101010101010101010101010110101010101010101010011010100101001010001100101010001010101010110100101010101010100101010101010100101010', 'true', 'false');
ALTER TABLE kv.entries DISABLE TRIGGER throughline_move;
CREATE TRIGGER throughline_move_truncate BEFORE TRUNCATE ON kv.entries FOR EACH STATEMENT EXECUTE FUNCTION throughline.watch_move();
ALTER TABLE kv.entries DISABLE TRIGGER throughline_move_truncate;
CREATE TRIGGER throughline_move AFTER INSERT OR DELETE OR UPDATE ON notes.entries FOR EACH ROW WHEN (((current_setting('throughline.mover'::text, true) IS DISTINCT FROM 'on'::text) OR (SESSION_USER <> 'throughline_owner'::name) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.watch_move('1010000101010011010101011011010010110110011010101010100110110101001010110101010101010110101010101010101010010110101011101010101110101010110100101010101010101010101010110101010101010101010011010100101001010001100101010001010101010110100101010101010100101010101010100101010', 'true', 'false');
ALTER TABLE notes.entries DISABLE TRIGGER throughline_move;
CREATE TRIGGER throughline_move_truncate BEFORE TRUNCATE ON notes.entries FOR EACH STATEMENT EXECUTE FUNCTION throughline.watch_move();
ALTER TABLE notes.entries DISABLE TRIGGER throughline_move_truncate;
CREATE TRIGGER throughline_move AFTER INSERT OR DELETE OR UPDATE ON objects.entries FOR EACH ROW WHEN (((current_setting('throughline.mover'::text, true) IS DISTINCT FROM 'on'::text) OR (SESSION_USER <> 'throughline_owner'::name) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.watch_move('1010000101010011010101011011010010110110011010101010100110110101001010110101010101010110101010101010101010010110101011101010101110101010110100101010101010101010101010110101010101010101010011010100101001010001100101010001010101010110100101010101010100101010101010100101010', 'true', 'false');
ALTER TABLE objects.entries DISABLE TRIGGER throughline_move;
CREATE TRIGGER throughline_move_truncate BEFORE TRUNCATE ON objects.entries FOR EACH STATEMENT EXECUTE FUNCTION throughline.watch_move();
ALTER TABLE objects.entries DISABLE TRIGGER throughline_move_truncate;
CREATE TRIGGER throughline_move AFTER INSERT OR DELETE OR UPDATE ON orders_any.entries FOR EACH ROW WHEN (((current_setting('throughline.mover'::text, true) IS DISTINCT FROM 'on'::text) OR (SESSION_USER <> 'throughline_owner'::name) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.watch_move('1010000101010011010101011011010010110110011010101010100110110101001010110101010101010110101010101010101010010110101011101010101110101010110100101010101010101010101010110101010101010101010011010100101001010001100101010001010101010110100101010101010100101010101010100101010', 'true', 'true');
ALTER TABLE orders_any.entries DISABLE TRIGGER throughline_move;
CREATE TRIGGER throughline_move_truncate BEFORE TRUNCATE ON orders_any.entries FOR EACH STATEMENT EXECUTE FUNCTION throughline.watch_move();
ALTER TABLE orders_any.entries DISABLE TRIGGER throughline_move_truncate;
CREATE TRIGGER throughline_move AFTER INSERT OR DELETE OR UPDATE ON pictures.entries FOR EACH ROW WHEN (((current_setting('throughline.mover'::text, true) IS DISTINCT FROM 'on'::text) OR (SESSION_USER <> 'throughline_owner'::name) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.watch_move('1010000101010011010101011011010010110110011010101010100110110101001010110101010101010110101010101010101010010110101011101010101110101010110100101010101010101010101010110101010101010101010011010100101001010001100101010001010101010110100101010101010100101010101010100101010', 'true', 'false');
ALTER TABLE pictures.entries DISABLE TRIGGER throughline_move;
CREATE TRIGGER throughline_move_truncate BEFORE TRUNCATE ON pictures.entries FOR EACH STATEMENT EXECUTE FUNCTION throughline.watch_move();
ALTER TABLE pictures.entries DISABLE TRIGGER throughline_move_truncate;
CREATE TRIGGER throughline_delete AFTER DELETE ON prices.entries REFERENCING OLD TABLE AS throughline_old FOR EACH STATEMENT WHEN (((current_setting('throughline.member'::text, true) IS DISTINCT FROM 'on'::text) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.note_change_807183ab0d573f34a32e9e0158b5008f();
ALTER TABLE prices.entries ENABLE ALWAYS TRIGGER throughline_delete;
CREATE TRIGGER throughline_move AFTER INSERT OR DELETE OR UPDATE ON prices.entries FOR EACH ROW WHEN (((current_setting('throughline.mover'::text, true) IS DISTINCT FROM 'on'::text) OR (SESSION_USER <> 'throughline_owner'::name) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.watch_move('1010000101010011010101011011010010110110011010101010100110110101001010110101010101010110101010101010101010010110101011101010101110101010110100101010101010101010101010110101010101010101010011010100101001010001100101010001010101010110100101010101010100101010101010100101010', 'true', 'false');
ALTER TABLE prices.entries DISABLE TRIGGER throughline_move;
CREATE TRIGGER throughline_move_truncate BEFORE TRUNCATE ON prices.entries FOR EACH STATEMENT EXECUTE FUNCTION throughline.watch_move();
ALTER TABLE prices.entries DISABLE TRIGGER throughline_move_truncate;
CREATE TRIGGER throughline_truncate AFTER TRUNCATE ON prices.entries FOR EACH STATEMENT EXECUTE FUNCTION throughline.note_change_807183ab0d573f34a32e9e0158b5008f();
ALTER TABLE prices.entries ENABLE ALWAYS TRIGGER throughline_truncate;
CREATE TRIGGER throughline_update AFTER UPDATE ON prices.entries REFERENCING OLD TABLE AS throughline_old FOR EACH STATEMENT WHEN (((current_setting('throughline.member'::text, true) IS DISTINCT FROM 'on'::text) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.note_change_807183ab0d573f34a32e9e0158b5008f();
ALTER TABLE prices.entries ENABLE ALWAYS TRIGGER throughline_update;
CREATE TRIGGER throughline_delete AFTER DELETE ON public.deliveries REFERENCING OLD TABLE AS throughline_old FOR EACH STATEMENT WHEN (((current_setting('throughline.member'::text, true) IS DISTINCT FROM 'on'::text) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.note_change_8fc17a46f7fd3c34b4ad9ac8d4e088ba();
CREATE TRIGGER throughline_truncate AFTER TRUNCATE ON public.deliveries FOR EACH STATEMENT EXECUTE FUNCTION throughline.note_change_8fc17a46f7fd3c34b4ad9ac8d4e088ba();
CREATE TRIGGER throughline_update AFTER UPDATE ON public.deliveries REFERENCING OLD TABLE AS throughline_old FOR EACH STATEMENT WHEN (((current_setting('throughline.member'::text, true) IS DISTINCT FROM 'on'::text) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.note_change_8fc17a46f7fd3c34b4ad9ac8d4e088ba();
CREATE TRIGGER check_guard BEFORE INSERT ON throughline.row_guard FOR EACH ROW WHEN ((NOT has_table_privilege(('throughline.row_guard'::regclass)::oid, 'INSERT'::text))) EXECUTE FUNCTION throughline.check_guard();
CREATE TRIGGER throughline_move AFTER INSERT OR DELETE OR UPDATE ON undeclared_maps.entries FOR EACH ROW WHEN (((current_setting('throughline.mover'::text, true) IS DISTINCT FROM 'on'::text) OR (SESSION_USER <> 'throughline_owner'::name) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.watch_move('1010000101010011010101011011010010110110011010101010100110110101001010110101010101010110101010101010101010010110101011101010101110101010110100101010101010101010101010110101010101010101010011010100101001010001100101010001010101010110100101010101010100101010101010100101010', 'true', 'true');
ALTER TABLE undeclared_maps.entries DISABLE TRIGGER throughline_move;
CREATE TRIGGER throughline_move_truncate BEFORE TRUNCATE ON undeclared_maps.entries FOR EACH STATEMENT EXECUTE FUNCTION throughline.watch_move();
ALTER TABLE undeclared_maps.entries DISABLE TRIGGER throughline_move_truncate;
GRANT USAGE ON SCHEMA __throughline_locks TO throughline;
GRANT USAGE ON SCHEMA __throughline_locks TO throughline_users;
GRANT USAGE ON SCHEMA codes TO throughline;
GRANT USAGE ON SCHEMA codes TO throughline_users;
GRANT USAGE ON SCHEMA devices TO throughline;
GRANT USAGE ON SCHEMA devices TO throughline_users;
GRANT USAGE ON SCHEMA documents TO throughline;
GRANT USAGE ON SCHEMA documents TO throughline_users;
GRANT USAGE ON SCHEMA kv TO throughline;
GRANT USAGE ON SCHEMA kv TO throughline_users;
GRANT USAGE ON SCHEMA notes TO throughline;
GRANT USAGE ON SCHEMA notes TO throughline_users;
GRANT USAGE ON SCHEMA objects TO throughline;
GRANT USAGE ON SCHEMA objects TO throughline_users;
GRANT USAGE ON SCHEMA orders_any TO throughline;
GRANT USAGE ON SCHEMA orders_any TO throughline_users;
GRANT USAGE ON SCHEMA pictures TO throughline;
GRANT USAGE ON SCHEMA pictures TO throughline_users;
GRANT USAGE ON SCHEMA prices TO throughline;
GRANT USAGE ON SCHEMA prices TO throughline_users;
GRANT USAGE ON SCHEMA throughline TO throughline;
GRANT USAGE ON SCHEMA throughline TO throughline_users;
GRANT USAGE ON SCHEMA undeclared_maps TO throughline;
GRANT USAGE ON SCHEMA undeclared_maps TO throughline_users;
REVOKE ALL ON FUNCTION throughline.adopt_routes(wanted uuid) FROM PUBLIC;
GRANT ALL ON FUNCTION throughline.adopt_routes(wanted uuid) TO throughline;
GRANT ALL ON FUNCTION throughline.may_guard(table_name text) TO throughline_users;
REVOKE ALL ON FUNCTION throughline.note_change_807183ab0d573f34a32e9e0158b5008f() FROM PUBLIC;
REVOKE ALL ON FUNCTION throughline.note_change_8fc17a46f7fd3c34b4ad9ac8d4e088ba() FROM PUBLIC;
GRANT ALL ON FUNCTION throughline.refuse_new_key(key anyelement) TO throughline;
GRANT ALL ON FUNCTION throughline.refuse_new_key(key anyelement) TO throughline_users;
REVOKE ALL ON FUNCTION throughline.taken_attempts(wanted bigint[], sent_at bigint) FROM PUBLIC;
GRANT ALL ON FUNCTION throughline.taken_attempts(wanted bigint[], sent_at bigint) TO throughline;
GRANT ALL ON FUNCTION throughline.taken_attempts(wanted bigint[], sent_at bigint) TO throughline_users;
GRANT ALL ON FUNCTION throughline.waiting_senders(overdue text[], abandoned text[]) TO throughline;
REVOKE ALL ON FUNCTION throughline.waiting_senders_as_owner(overdue text[], abandoned text[]) FROM PUBLIC;
GRANT ALL ON FUNCTION throughline.waiting_senders_as_owner(overdue text[], abandoned text[]) TO throughline;
REVOKE ALL ON FUNCTION throughline.wal_senders() FROM PUBLIC;
GRANT ALL ON FUNCTION throughline.wal_senders() TO throughline_users;
REVOKE ALL ON FUNCTION throughline.watch_move() FROM PUBLIC;
GRANT ALL ON FUNCTION throughline.write_each(statements text[], keys text[], documents text[], deadlines bigint[], ids bigint[]) TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE __throughline_locks.entries TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE codes.entries TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE devices.entries TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE documents.entries TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE kv.entries TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE kv.entries TO earlier_shop;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE notes.entries TO throughline;
GRANT SELECT ON TABLE notes.entries TO earlier_shop;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE objects.entries TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders_any.entries TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE pictures.entries TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE prices.entries TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.deliveries TO throughline;
GRANT TRIGGER ON TABLE public.deliveries TO throughline_owner;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.products TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE throughline.backup_claim TO throughline;
GRANT SELECT,DELETE ON TABLE throughline.change TO throughline;
GRANT SELECT,UPDATE ON SEQUENCE throughline.change_read_at TO throughline;
GRANT SELECT,INSERT,DELETE ON TABLE throughline.committed_batch TO throughline;
GRANT SELECT,INSERT,UPDATE ON TABLE throughline.compact_schema TO throughline;
GRANT SELECT ON TABLE throughline.compact_schema TO throughline_users;
GRANT SELECT ON TABLE throughline.grid TO throughline;
GRANT SELECT ON TABLE throughline.grid TO throughline_users;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE throughline.intercepted_map TO throughline;
GRANT SELECT ON TABLE throughline.intercepted_map TO throughline_users;
GRANT SELECT ON TABLE throughline.move TO PUBLIC;
GRANT SELECT ON TABLE throughline.next_routes TO PUBLIC;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE throughline.row_guard TO throughline;
GRANT SELECT,INSERT ON TABLE throughline.own_row_guard TO throughline_users;
GRANT UPDATE(not_before) ON TABLE throughline.own_row_guard TO throughline_users;
GRANT UPDATE(attempts) ON TABLE throughline.own_row_guard TO throughline_users;
GRANT UPDATE(admitted) ON TABLE throughline.own_row_guard TO throughline_users;
GRANT UPDATE(written_at) ON TABLE throughline.own_row_guard TO throughline_users;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE throughline.receipt TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE throughline.receipt_writer TO throughline;
GRANT SELECT ON TABLE throughline.resharding TO PUBLIC;
GRANT SELECT ON TABLE throughline.routes TO PUBLIC;
GRANT SELECT ON TABLE throughline.shard_map TO throughline;
GRANT SELECT ON TABLE throughline.shard_map TO throughline_users;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE throughline.writer TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE throughline.writer_seen TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE undeclared_maps.entries TO throughline;
