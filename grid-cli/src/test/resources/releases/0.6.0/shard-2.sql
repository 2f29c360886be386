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
    epoch bigint DEFAULT 0 NOT NULL,
    fenced boolean DEFAULT false NOT NULL,
    fenced_by uuid,
    fenced_at timestamp with time zone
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
INSERT INTO __throughline_locks.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:23.464947', 5, true);
INSERT INTO __throughline_locks.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:23.479619', 7, true);
INSERT INTO __throughline_locks.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:23.499018', 3, true);
INSERT INTO __throughline_locks.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:23.514122', 2, true);
INSERT INTO __throughline_locks.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:23.523458', 2, true);
INSERT INTO __throughline_locks.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', -1835168925, 'throughline_owner', '2027-01-05 16:00:23.53372', 1, true);
INSERT INTO codes.entries VALUES ('lasting', 225, 'for decades', 0, NULL, '2027-01-05 16:01:42.192099+00', '2066-12-26 16:01:42.192099+00');
INSERT INTO codes.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:22.975293', 5, true);
INSERT INTO codes.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:22.990276', 2, true);
INSERT INTO codes.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:23.005678', 3, true);
INSERT INTO codes.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:23.01759', 1, true);
INSERT INTO codes.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:23.027611', 2, true);
INSERT INTO codes.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', -305182797, 'throughline_owner', '2027-01-05 16:00:23.040015', 3, true);
INSERT INTO devices.entries VALUES ('00000000-0000-0001-0000-000000000002', 37, 'printer', 0, NULL, '2027-01-05 16:01:42.083012+00');
INSERT INTO devices.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:23.096398', 6, true);
INSERT INTO devices.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:23.11294', 11, true);
INSERT INTO devices.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:23.143703', 1, true);
INSERT INTO devices.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:23.152254', 2, true);
INSERT INTO devices.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:23.160037', 2, true);
INSERT INTO devices.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', -1213551237, 'throughline_owner', '2027-01-05 16:00:23.168646', 2, true);
INSERT INTO documents.entries VALUES ('array', 35, '[ ]', 0, NULL, '2027-01-05 16:01:33.27262+00');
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
INSERT INTO kv.entries VALUES ('long-kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk', 59, 'xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx', 0, NULL, '2027-01-05 16:01:30.108475+00');
INSERT INTO kv.entries VALUES ('overwritten', 137, 'new', 0, NULL, '2027-01-05 16:01:30.108493+00');
INSERT INTO kv.entries VALUES ('attempt-0', 205, 'through the cache', -1799164904572, '{-5729667045033475968,1799164904280}', '2027-01-05 16:01:44.280167+00');
INSERT INTO kv.entries VALUES ('gone-2', 167, 'for a while', -1799164904659, '{-5729667045033475948,1799164904367}', '2027-01-05 16:01:44.367244+00');
INSERT INTO kv.entries VALUES ('gone-3', 123, 'for a while', -1799164904692, '{-5729667045033475940,1799164904404}', '2027-01-05 16:01:44.403628+00');
INSERT INTO kv.entries VALUES ('attempt-1', 39, 'decided by the shard', 1799164904414, '{8187237993603213661,1799164904427,-5729667045033475960,1799164904317}', '2027-01-05 16:01:44.427371+00');
INSERT INTO kv.entries VALUES ('gone-0', 65, NULL, 1799164904455, '{4335506619272538910,1799164904478,-5729667045033475964,1799164904301}', '2027-01-05 16:01:44.477794+00');
INSERT INTO kv.entries VALUES ('attempt-4', 3, 'was absent', 1799164904505, '{-1200617864416386681,1799164904509}', '2027-01-05 16:01:44.508804+00');
INSERT INTO kv.entries VALUES ('gone-1', 207, NULL, 1799164904884, '{-4115687763860907124,1799164904887,-5729667045033475956,1799164904333}', '2027-01-05 16:01:44.886704+00');
INSERT INTO kv.entries VALUES ('attempt-5', 117, 'past the cache, and new', 1799164905515, '{-5729667045033475924,1799164905523}', '2027-01-05 16:01:45.522989+00');
INSERT INTO kv.entries VALUES ('attempt-3', 69, 'through the cache again', 1799164906388, '{-5729667045033475896,1799164906395,-5729667045033475944,1799164904382}', '2027-01-05 16:01:46.395467+00');
INSERT INTO kv.entries VALUES ('imported-2', 187, 'first', 0, NULL, '2027-01-05 16:01:49.245823+00');
INSERT INTO kv.entries VALUES ('imported-3', 233, 'first', 0, NULL, '2027-01-05 16:01:49.263787+00');
INSERT INTO kv.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:22.512916', 5, true);
INSERT INTO kv.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:22.529309', 2, true);
INSERT INTO kv.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:22.542348', 3, true);
INSERT INTO kv.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:22.553036', 1, true);
INSERT INTO kv.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:22.561555', 3, true);
INSERT INTO kv.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', 1350543802, 'throughline_owner', '2027-01-05 16:00:22.572902', 2, true);
INSERT INTO notes.entries VALUES ('\x00000000fffffff5000000076c617374696e67', 225, '\x01fffffff50000000b666f722064656361646573915ab586', 0, NULL, '2027-01-05 16:01:42.648614+00', '2066-12-26 16:01:42.648614+00', 1261440000000, 0, '2027-01-05 16:01:42.648617+00', NULL);
INSERT INTO notes.entries VALUES ('\x0000096c000000001f7e97083f6251ad964eedd0c73e7183c53234876da2e55dc8da82143d9a3d6c', 59, '\x01fffffff50000000e6861732061206c6f6e67206b65791dabb17e', 0, NULL, '2027-01-05 16:01:42.721027+00', NULL, 0, 0, '2027-01-05 16:01:42.721029+00', '\x00000000fffffff5000009606c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e67');
INSERT INTO notes.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:23.329979', 5, true);
INSERT INTO notes.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:23.348993', 7, true);
INSERT INTO notes.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:23.3678', 3, true);
INSERT INTO notes.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:23.37982', 1, true);
INSERT INTO notes.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:23.387048', 2, true);
INSERT INTO notes.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', 1303332606, 'throughline_owner', '2027-01-05 16:00:23.395947', 1, true);
INSERT INTO objects.entries VALUES ('\x00000000fffffff80000000000000011', 13, '\x01ffffffc9c96212a0ec6272b10000001e66c6aaebdf65e4400000000a000000064c6f6e646f6e00000000034164610017d18d155c', 0, NULL, '2027-01-05 16:01:41.871192+00');
INSERT INTO objects.entries VALUES ('\x00000000ffffffc98ab931f52135d15b00000007', 23, '\x01fffffff50000000574616b656e821a01a3', 0, NULL, '2027-01-05 16:01:41.925109+00');
INSERT INTO objects.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:22.856218', 4, true);
INSERT INTO objects.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:22.871553', 7, true);
INSERT INTO objects.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:22.893658', 3, true);
INSERT INTO objects.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:22.905531', 1, true);
INSERT INTO objects.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:22.912875', 3, true);
INSERT INTO objects.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', -732223193, 'throughline_owner', '2027-01-05 16:00:22.923599', 2, true);
INSERT INTO orders_any.entries VALUES (2, 15, NULL, 1799164905950, '{-3001025128818329984,1799164905955}', '2027-01-05 16:01:45.954816+00', 'orders-2026');
INSERT INTO orders_any.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:23.586018', 5, true);
INSERT INTO orders_any.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:23.603274', 5, true);
INSERT INTO orders_any.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:23.619289', 2, true);
INSERT INTO orders_any.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:23.629424', 3, true);
INSERT INTO orders_any.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:23.642238', 2, true);
INSERT INTO orders_any.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', -386126709, 'throughline_owner', '2027-01-05 16:00:23.651335', 2, true);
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
INSERT INTO throughline.grid VALUES ('a4a40f38-4561-4c44-81ad-5aeefcfd0f88', 'shard-2', NULL);
INSERT INTO throughline.receipt VALUES (1799164904079, '{-5729667045033475980}');
INSERT INTO throughline.receipt VALUES (1799164904120, '{-5729667045033475976}');
INSERT INTO throughline.receipt VALUES (1799164904281, '{-5729667045033475968}');
INSERT INTO throughline.receipt VALUES (1799164904302, '{-5729667045033475964}');
INSERT INTO throughline.receipt VALUES (1799164904318, '{-5729667045033475960}');
INSERT INTO throughline.receipt VALUES (1799164904334, '{-5729667045033475956}');
INSERT INTO throughline.receipt VALUES (1799164904368, '{-5729667045033475948}');
INSERT INTO throughline.receipt VALUES (1799164904383, '{-5729667045033475944}');
INSERT INTO throughline.receipt VALUES (1799164904404, '{-5729667045033475940}');
INSERT INTO throughline.receipt_writer VALUES ('50d4f900-4807-4887-b55e-0980e38546b0', 1799164828564);
INSERT INTO throughline.receipt_writer VALUES ('7269a9ca-42e4-4a4e-bd38-956b3bd2ed15', 1799164835020);
INSERT INTO throughline.receipt_writer VALUES ('9eaf01f6-cde8-4f95-88ba-596ba9363450', 1799164838008);
INSERT INTO throughline.receipt_writer VALUES ('5313ee8d-7756-434e-b5e6-7e74341ef177', 1799164881752);
INSERT INTO throughline.row_guard VALUES ('"public"."deliveries"', '[17, "attempt", "2026-01-31"]', 0, '{-5729667045033475980,1799164904078}', NULL, '2027-01-05 16:01:44.07568+00');
INSERT INTO throughline.row_guard VALUES ('"public"."deliveries"', '[17, "bulk", "2026-01-31"]', 1799164904161, '{-5729667045033475972,1799164904217}', NULL, '2027-01-05 16:01:44.212707+00');
INSERT INTO throughline.row_guard VALUES ('"public"."deliveries"', '[17, "direct", "2026-01-31"]', 1799164906316, '{-5729667045033475902,1799164906321}', NULL, '2027-01-05 16:01:46.31987+00');
INSERT INTO throughline.row_guard VALUES ('"public"."deliveries"', '[17, "gone", "2026-01-31"]', 1799164906330, '{4678002115764447024,1799164906344,-5729667045033475976,1799164904120}', NULL, '2027-01-05 16:01:46.338971+00');
INSERT INTO throughline.shard_map VALUES ('(this grid has plain maps, so it needs Throughline 0.3.0 or later)', 271, '{}');
INSERT INTO throughline.shard_map VALUES ('shard-1', 271, '{0,2,4,6,8,10,12,14,16,18,20,22,24,26,28,30,32,34,36,38,40,42,44,46,48,50,52,54,56,58,60,62,64,66,68,70,72,74,76,78,80,82,84,86,88,90,92,94,96,98,100,102,104,106,108,110,112,114,116,118,120,122,124,126,128,130,132,134,136,138,140,142,144,146,148,150,152,154,156,158,160,162,164,166,168,170,172,174,176,178,180,182,184,186,188,190,192,194,196,198,200,202,204,206,208,210,212,214,216,218,220,222,224,226,228,230,232,234,236,238,240,242,244,246,248,250,252,254,256,258,260,262,264,266,268,270}');
INSERT INTO throughline.shard_map VALUES ('shard-2', 271, '{1,3,5,7,9,11,13,15,17,19,21,23,25,27,29,31,33,35,37,39,41,43,45,47,49,51,53,55,57,59,61,63,65,67,69,71,73,75,77,79,81,83,85,87,89,91,93,95,97,99,101,103,105,107,109,111,113,115,117,119,121,123,125,127,129,131,133,135,137,139,141,143,145,147,149,151,153,155,157,159,161,163,165,167,169,171,173,175,177,179,181,183,185,187,189,191,193,195,197,199,201,203,205,207,209,211,213,215,217,219,221,223,225,227,229,231,233,235,237,239,241,243,245,247,249,251,253,255,257,259,261,263,265,267,269}');
INSERT INTO throughline.writer VALUES ('50d4f900-4807-4887-b55e-0980e38546b0', '127.0.0.1:5701', 4, true, '50d4f900-4807-4887-b55e-0980e38546b0', '2027-01-05 16:01:04.751599+00');
INSERT INTO throughline.writer VALUES ('9eaf01f6-cde8-4f95-88ba-596ba9363450', '127.0.0.1:5702', 4, true, '9eaf01f6-cde8-4f95-88ba-596ba9363450', '2027-01-05 16:01:07.919504+00');
INSERT INTO throughline.writer VALUES ('7269a9ca-42e4-4a4e-bd38-956b3bd2ed15', '127.0.0.1:5703', 2, true, '7269a9ca-42e4-4a4e-bd38-956b3bd2ed15', '2027-01-05 16:01:08.149858+00');
INSERT INTO throughline.writer VALUES ('5313ee8d-7756-434e-b5e6-7e74341ef177', '127.0.0.1:5701', 0, false, '00000000-0000-0000-0000-000000000000', NULL);
INSERT INTO throughline.writer_seen VALUES ('5313ee8d-7756-434e-b5e6-7e74341ef177', '2027-01-05 16:01:50.521538+00');
INSERT INTO throughline.writer_seen VALUES ('50d4f900-4807-4887-b55e-0980e38546b0', '2027-01-05 16:01:02.959003+00');
INSERT INTO throughline.writer_seen VALUES ('7269a9ca-42e4-4a4e-bd38-956b3bd2ed15', '2027-01-05 16:01:05.745021+00');
INSERT INTO throughline.writer_seen VALUES ('9eaf01f6-cde8-4f95-88ba-596ba9363450', '2027-01-05 16:01:06.633389+00');
INSERT INTO undeclared_maps.entries VALUES ('\x00000000fffffff500000004616e6e61', 229, '\x01ffffffe300000002fffffff500000003746561fffffff5000000046d696c6b6a65c6e8', 0, NULL, '2027-01-05 16:01:42.044906+00', 'carts');
INSERT INTO undeclared_maps.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:23.743177', 5, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:23.759296', 4, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:23.773838', 3, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:23.784529', 4, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:23.797295', 2, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', 351467381, 'throughline_owner', '2027-01-05 16:00:23.807474', 1, true);
SELECT pg_catalog.setval('throughline.change_read_at', 1799164902, true);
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
ALTER TABLE ONLY throughline.receipt_writer
    ADD CONSTRAINT receipt_writer_pkey PRIMARY KEY (member);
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
CREATE TRIGGER throughline_delete AFTER DELETE ON prices.entries REFERENCING OLD TABLE AS throughline_old FOR EACH STATEMENT WHEN (((current_setting('throughline.member'::text, true) IS DISTINCT FROM 'on'::text) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.note_change_807183ab0d573f34a32e9e0158b5008f();
ALTER TABLE prices.entries ENABLE ALWAYS TRIGGER throughline_delete;
CREATE TRIGGER throughline_truncate AFTER TRUNCATE ON prices.entries FOR EACH STATEMENT EXECUTE FUNCTION throughline.note_change_807183ab0d573f34a32e9e0158b5008f();
ALTER TABLE prices.entries ENABLE ALWAYS TRIGGER throughline_truncate;
CREATE TRIGGER throughline_update AFTER UPDATE ON prices.entries REFERENCING OLD TABLE AS throughline_old FOR EACH STATEMENT WHEN (((current_setting('throughline.member'::text, true) IS DISTINCT FROM 'on'::text) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.note_change_807183ab0d573f34a32e9e0158b5008f();
ALTER TABLE prices.entries ENABLE ALWAYS TRIGGER throughline_update;
CREATE TRIGGER throughline_delete AFTER DELETE ON public.deliveries REFERENCING OLD TABLE AS throughline_old FOR EACH STATEMENT WHEN (((current_setting('throughline.member'::text, true) IS DISTINCT FROM 'on'::text) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.note_change_8fc17a46f7fd3c34b4ad9ac8d4e088ba();
CREATE TRIGGER throughline_truncate AFTER TRUNCATE ON public.deliveries FOR EACH STATEMENT EXECUTE FUNCTION throughline.note_change_8fc17a46f7fd3c34b4ad9ac8d4e088ba();
CREATE TRIGGER throughline_update AFTER UPDATE ON public.deliveries REFERENCING OLD TABLE AS throughline_old FOR EACH STATEMENT WHEN (((current_setting('throughline.member'::text, true) IS DISTINCT FROM 'on'::text) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.note_change_8fc17a46f7fd3c34b4ad9ac8d4e088ba();
GRANT USAGE ON SCHEMA __throughline_locks TO throughline;
GRANT USAGE ON SCHEMA codes TO throughline;
GRANT USAGE ON SCHEMA devices TO throughline;
GRANT USAGE ON SCHEMA documents TO throughline;
GRANT USAGE ON SCHEMA kv TO throughline;
GRANT USAGE ON SCHEMA notes TO throughline;
GRANT USAGE ON SCHEMA objects TO throughline;
GRANT USAGE ON SCHEMA orders_any TO throughline;
GRANT USAGE ON SCHEMA pictures TO throughline;
GRANT USAGE ON SCHEMA prices TO throughline;
GRANT USAGE ON SCHEMA throughline TO throughline;
GRANT USAGE ON SCHEMA undeclared_maps TO throughline;
GRANT ALL ON FUNCTION throughline.refuse_new_key(key anyelement) TO throughline;
REVOKE ALL ON FUNCTION throughline.taken_attempts(wanted bigint[], sent_at bigint) FROM PUBLIC;
GRANT ALL ON FUNCTION throughline.taken_attempts(wanted bigint[], sent_at bigint) TO throughline;
GRANT ALL ON FUNCTION throughline.waiting_senders(overdue text[], abandoned text[]) TO throughline;
REVOKE ALL ON FUNCTION throughline.waiting_senders_as_owner(overdue text[], abandoned text[]) FROM PUBLIC;
GRANT ALL ON FUNCTION throughline.waiting_senders_as_owner(overdue text[], abandoned text[]) TO throughline;
GRANT ALL ON FUNCTION throughline.write_each(statements text[], keys text[], documents text[], deadlines bigint[], ids bigint[]) TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE __throughline_locks.entries TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE codes.entries TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE devices.entries TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE documents.entries TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE kv.entries TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE notes.entries TO throughline;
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
GRANT SELECT ON TABLE throughline.grid TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE throughline.intercepted_map TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE throughline.receipt TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE throughline.receipt_writer TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE throughline.row_guard TO throughline;
GRANT SELECT ON TABLE throughline.shard_map TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE throughline.writer TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE throughline.writer_seen TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE undeclared_maps.entries TO throughline;
