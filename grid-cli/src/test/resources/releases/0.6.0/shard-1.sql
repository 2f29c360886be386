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
CREATE FUNCTION throughline.note_change_9f88679699e637f78e2778ef928cb96a() RETURNS trigger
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
            SELECT NULL, array_agg(format('%s', row."id")) INTO changed_maps, changed_keys FROM (SELECT (OLD).*) AS row;
        ELSIF TG_OP <> 'TRUNCATE' THEN
            SELECT NULL, array_agg(format('%s', row."id")) INTO changed_maps, changed_keys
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
    INSERT INTO throughline.change (table_name, maps, keys) VALUES ('"public"."customers"', changed_maps, changed_keys);
    RETURN NULL;
END
$$;
ALTER FUNCTION throughline.note_change_9f88679699e637f78e2778ef928cb96a() OWNER TO throughline_owner;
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
CREATE TABLE public.customers (
    id bigint NOT NULL,
    full_name text NOT NULL,
    balance numeric(10,2) DEFAULT 0,
    secret text
);
ALTER TABLE ONLY public.customers ALTER COLUMN id SET (pg_attver=27448016);
ALTER TABLE ONLY public.customers ALTER COLUMN full_name SET (pg_attver=27448016);
ALTER TABLE ONLY public.customers ALTER COLUMN balance SET (pg_attver=27448016);
ALTER TABLE ONLY public.customers ALTER COLUMN secret SET (pg_attver=27448016);
ALTER TABLE public.customers OWNER TO postgres;
CREATE SEQUENCE public.customers_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER SEQUENCE public.customers_id_seq OWNER TO postgres;
ALTER SEQUENCE public.customers_id_seq OWNED BY public.customers.id;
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
ALTER TABLE ONLY throughline.change ALTER COLUMN xid SET (pg_attver=27382928);
ALTER TABLE ONLY throughline.change ALTER COLUMN table_name SET (pg_attver=27382928);
ALTER TABLE ONLY throughline.change ALTER COLUMN maps SET STORAGE EXTERNAL;
ALTER TABLE ONLY throughline.change ALTER COLUMN maps SET (pg_attver=27382928);
ALTER TABLE ONLY throughline.change ALTER COLUMN keys SET STORAGE EXTERNAL;
ALTER TABLE ONLY throughline.change ALTER COLUMN keys SET (pg_attver=27382928);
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
ALTER TABLE ONLY public.customers ALTER COLUMN id SET DEFAULT nextval('public.customers_id_seq'::regclass);
INSERT INTO __throughline_locks.entries VALUES ('\x00000000fffffff500000010636f756e7465723a696e766f69636573', 110, '1 41 baab4764caad93a5:1:1', 0, NULL, '2027-01-05 16:01:42.997311+00', NULL);
INSERT INTO __throughline_locks.entries VALUES ('\x00000000fffffff5000000117265666572656e63653a6f70656e696e67', 26, '1 AAAAAP///80AAAfqAR8= baab4764caad93a5:3:1', 0, NULL, '2027-01-05 16:01:43.174638+00', NULL);
INSERT INTO __throughline_locks.entries VALUES ('\x00000000fffffff50000000c6c6f636b3a62696c6c696e67', 224, '1 3 baab4764caad93a5:13:6', 0, NULL, '2027-01-05 16:01:43.546468+00', NULL);
INSERT INTO __throughline_locks.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:21.746402', 5, true);
INSERT INTO __throughline_locks.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:21.764189', 7, true);
INSERT INTO __throughline_locks.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:21.785452', 2, true);
INSERT INTO __throughline_locks.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:21.795983', 4, true);
INSERT INTO __throughline_locks.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:21.806405', 2, true);
INSERT INTO __throughline_locks.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', -1835168925, 'throughline_owner', '2027-01-05 16:00:21.817173', 2, true);
INSERT INTO codes.entries VALUES ('permanent', 200, 'for ever', 0, NULL, '2027-01-05 16:01:42.154691+00', NULL);
INSERT INTO codes.entries VALUES ('direct', 218, 'past the cache', 1799164905858, '{-5729667045033475920,1799164905864}', '2027-01-05 16:01:45.864359+00', '2066-12-26 16:01:45.864359+00');
INSERT INTO codes.entries VALUES ('expired', 248, 'not purged yet', 0, NULL, '2027-01-05 16:01:50.967305+00', '2020-01-01 00:00:00+00');
INSERT INTO codes.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:21.245831', 4, true);
INSERT INTO codes.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:21.260835', 2, true);
INSERT INTO codes.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:21.268994', 2, true);
INSERT INTO codes.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:21.276873', 2, true);
INSERT INTO codes.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:21.284761', 2, true);
INSERT INTO codes.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', -305182797, 'throughline_owner', '2027-01-05 16:00:21.293834', 1, true);
INSERT INTO devices.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:21.34433', 4, true);
INSERT INTO devices.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:21.356367', 5, true);
INSERT INTO devices.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:21.372079', 2, true);
INSERT INTO devices.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:21.38288', 2, true);
INSERT INTO devices.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:21.392843', 2, true);
INSERT INTO devices.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', -1213551237, 'throughline_owner', '2027-01-05 16:00:21.403625', 2, true);
INSERT INTO documents.entries VALUES ('same', 68, '{"a":1,"a":2}', 0, NULL, '2027-01-05 16:01:33.261593+00');
INSERT INTO documents.entries VALUES ('null', 42, 'null', 0, NULL, '2027-01-05 16:01:33.279291+00');
INSERT INTO documents.entries VALUES ('number', 140, '1.0', 0, NULL, '2027-01-05 16:01:33.279395+00');
INSERT INTO documents.entries VALUES ('object', 54, '{"b": 1,  "a": [1.10, 2e3, null, true], "ü": "\u00fc"}', 0, NULL, '2027-01-05 16:01:33.279418+00');
INSERT INTO documents.entries VALUES ('string', 122, '"text"', 0, NULL, '2027-01-05 16:01:33.279427+00');
INSERT INTO documents.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:20.900847', 5, true);
INSERT INTO documents.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:20.916216', 2, true);
INSERT INTO documents.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:20.925909', 2, true);
INSERT INTO documents.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:20.934703', 2, true);
INSERT INTO documents.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:20.943416', 2, true);
INSERT INTO documents.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', 843009813, 'throughline_owner', '2027-01-05 16:00:20.958457', 3, true);
INSERT INTO kv.entries VALUES ('a ''quoted'' "key"', 126, 'it''s \ and "that",; and a comma', 0, NULL, '2027-01-05 16:01:30.103857+00');
INSERT INTO kv.entries VALUES ('empty', 56, '', 0, NULL, '2027-01-05 16:01:30.104265+00');
INSERT INTO kv.entries VALUES ('größe', 188, 'Müller 😀', 0, NULL, '2027-01-05 16:01:30.104276+00');
INSERT INTO kv.entries VALUES ('null', 42, 'null', 0, NULL, '2027-01-05 16:01:30.1043+00');
INSERT INTO kv.entries VALUES ('plain', 86, 'text', 0, NULL, '2027-01-05 16:01:30.104306+00');
INSERT INTO kv.entries VALUES ('attempt-2', 118, 'past the cache', 1799164904863, '{-5729667045033475930,1799164904869,-5729667045033475952,1799164904349}', '2027-01-05 16:01:44.869493+00');
INSERT INTO kv.entries VALUES ('imported-1', 70, 'first', 0, NULL, '2027-01-05 16:01:49.236173+00');
INSERT INTO kv.entries VALUES ('imported-4', 6, 'first', 0, NULL, '2027-01-05 16:01:49.25068+00');
INSERT INTO kv.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:20.791721', 4, true);
INSERT INTO kv.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:20.806581', 2, true);
INSERT INTO kv.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:20.816029', 2, true);
INSERT INTO kv.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:20.825943', 2, true);
INSERT INTO kv.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:20.833176', 3, true);
INSERT INTO kv.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', 1350543802, 'throughline_owner', '2027-01-05 16:00:20.842919', 3, true);
INSERT INTO notes.entries VALUES ('\x00000000fffffff5000000097065726d616e656e74', 200, '\x01fffffff500000008666f722065766572cadec0b5', 0, NULL, '2027-01-05 16:01:42.621798+00', NULL, 0, 0, '2027-01-05 16:01:42.621801+00', NULL);
INSERT INTO notes.entries VALUES ('\x00000000fffffff50000000469646c65', 210, '\x01fffffff5000000107768696c6520697420697320726561647b1b6730', 0, NULL, '2027-01-05 16:01:42.684078+00', '2066-12-26 16:02:42.684078+00', 0, 1261440000000, '2027-01-05 16:01:42.684082+00', NULL);
INSERT INTO notes.entries VALUES ('\x00000000fffffff500000006646972656374', 218, '\x01fffffff50000000e7061737420746865206361636865b21d91ec', 1799164905903, '{-5729667045033475916,1799164905912}', '2027-01-05 16:01:45.911616+00', NULL, 0, 0, '2027-01-05 16:01:45.911617+00', NULL);
INSERT INTO notes.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:21.591', 6, true);
INSERT INTO notes.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:21.609235', 6, true);
INSERT INTO notes.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:21.628396', 5, true);
INSERT INTO notes.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:21.64441', 2, true);
INSERT INTO notes.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:21.655332', 3, true);
INSERT INTO notes.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', 1303332606, 'throughline_owner', '2027-01-05 16:00:21.667762', 1, true);
INSERT INTO objects.entries VALUES ('\x00000000fffffff900000011', 128, '\x01ffffffcd000007170c0a415e6680', 0, NULL, '2027-01-05 16:01:41.8963+00');
INSERT INTO objects.entries VALUES ('\x00000000fffffff500000006646972656374', 218, '\x01fffffff63ff8000000000000f11725a3', 1799164905935, '{-5729667045033475912,1799164905944}', '2027-01-05 16:01:45.94412+00');
INSERT INTO objects.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:21.134121', 4, true);
INSERT INTO objects.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:21.146305', 6, true);
INSERT INTO objects.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:21.161807', 4, true);
INSERT INTO objects.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:21.177136', 1, true);
INSERT INTO objects.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:21.185641', 2, true);
INSERT INTO objects.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', -732223193, 'throughline_owner', '2027-01-05 16:00:21.19746', 2, true);
INSERT INTO orders_any.entries VALUES (1, 110, 'delivered', 0, NULL, '2027-01-05 16:01:41.963073+00', 'orders-2025');
INSERT INTO orders_any.entries VALUES (1, 110, 'open', 0, NULL, '2027-01-05 16:01:41.993682+00', 'orders-2026');
INSERT INTO orders_any.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:21.874225', 7, true);
INSERT INTO orders_any.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:21.892383', 5, true);
INSERT INTO orders_any.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:21.910783', 2, true);
INSERT INTO orders_any.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:21.919458', 3, true);
INSERT INTO orders_any.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:21.933857', 2, true);
INSERT INTO orders_any.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', -386126709, 'throughline_owner', '2027-01-05 16:00:21.945027', 1, true);
INSERT INTO pictures.entries VALUES ('all', 194, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff', 0, NULL, '2027-01-05 16:01:35.896536+00');
INSERT INTO pictures.entries VALUES ('none', 204, '\x', 0, NULL, '2027-01-05 16:01:35.906828+00');
INSERT INTO pictures.entries VALUES ('png', 106, '\x89504e470d0a1a0a', 0, NULL, '2027-01-05 16:01:35.92341+00');
INSERT INTO pictures.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:21.033583', 5, true);
INSERT INTO pictures.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:21.047337', 2, true);
INSERT INTO pictures.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:21.056078', 2, true);
INSERT INTO pictures.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:21.064162', 1, true);
INSERT INTO pictures.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:21.070458', 2, true);
INSERT INTO pictures.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', -225454044, 'throughline_owner', '2027-01-05 16:00:21.08048', 2, true);
INSERT INTO prices.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:21.46803', 5, true);
INSERT INTO prices.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:21.484847', 7, true);
INSERT INTO prices.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:21.504218', 2, true);
INSERT INTO prices.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:21.515704', 2, true);
INSERT INTO prices.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:21.525724', 2, true);
INSERT INTO prices.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', 134105566, 'throughline_owner', '2027-01-05 16:00:21.536082', 2, true);
INSERT INTO public.customers VALUES (1, 'Ada', 0.00, NULL);
INSERT INTO public.customers VALUES (2, 'Grace', 7.50, NULL);
INSERT INTO throughline.backup_claim VALUES ('7269a9ca-42e4-4a4e-bd38-956b3bd2ed15', true, '2027-01-05 16:02:04.419962+00');
INSERT INTO throughline.committed_batch VALUES ('5313ee8d-7756-434e-b5e6-7e74341ef177', 38, '');
INSERT INTO throughline.compact_schema VALUES (-3935562641998449999, 'Person', '{address,name}', '{COMPACT,STRING}');
INSERT INTO throughline.compact_schema VALUES (7405794567299392576, 'Address', '{city}', '{STRING}');
INSERT INTO throughline.compact_schema VALUES (-8450668296890101413, 'Seat', '{row}', '{INT32}');
INSERT INTO throughline.compact_schema VALUES (-8470678660016318740, 'Product', '{stock}', '{INT32}');
INSERT INTO throughline.compact_schema VALUES (3096284229493347517, 'Product', '{code,stock}', '{STRING,INT32}');
INSERT INTO throughline.flyway_schema_history VALUES (1, '1', 'grid', 'SQL', 'V1__grid.sql', -1140022258, 'throughline_owner', '2027-01-05 16:00:20.474946', 11, true);
INSERT INTO throughline.flyway_schema_history VALUES (2, '2', 'writers', 'SQL', 'V2__writers.sql', 249330548, 'throughline_owner', '2027-01-05 16:00:20.526134', 6, true);
INSERT INTO throughline.flyway_schema_history VALUES (3, '3', 'replica identity', 'SQL', 'V3__replica_identity.sql', 1111637532, 'throughline_owner', '2027-01-05 16:00:20.550525', 2, true);
INSERT INTO throughline.flyway_schema_history VALUES (4, '4', 'compact schemas', 'SQL', 'V4__compact_schemas.sql', -1138804553, 'throughline_owner', '2027-01-05 16:00:20.565', 4, true);
INSERT INTO throughline.flyway_schema_history VALUES (5, '5', 'user tables', 'SQL', 'V5__user_tables.sql', 1941470109, 'throughline_owner', '2027-01-05 16:00:20.578126', 7, true);
INSERT INTO throughline.flyway_schema_history VALUES (6, '6', 'refusals without rows', 'SQL', 'V6__refusals_without_rows.sql', -1651424515, 'throughline_owner', '2027-01-05 16:00:20.599361', 2, true);
INSERT INTO throughline.flyway_schema_history VALUES (7, '7', 'intercepted maps', 'SQL', 'V7__intercepted_maps.sql', -820258951, 'throughline_owner', '2027-01-05 16:00:20.613152', 4, true);
INSERT INTO throughline.flyway_schema_history VALUES (8, '8', 'backup claims', 'SQL', 'V8__backup_claims.sql', -2059976810, 'throughline_owner', '2027-01-05 16:00:20.62579', 3, true);
INSERT INTO throughline.flyway_schema_history VALUES (9, '9', 'receipts', 'SQL', 'V9__receipts.sql', -121863960, 'throughline_owner', '2027-01-05 16:00:20.639995', 7, true);
INSERT INTO throughline.flyway_schema_history VALUES (10, '10', 'stalled senders', 'SQL', 'V10__stalled_senders.sql', -989406096, 'throughline_owner', '2027-01-05 16:00:20.658854', 4, true);
INSERT INTO throughline.flyway_schema_history VALUES (11, '11', 'committed batches', 'SQL', 'V11__committed_batches.sql', 444040020, 'throughline_owner', '2027-01-05 16:00:20.674441', 4, true);
INSERT INTO throughline.flyway_schema_history VALUES (12, '12', 'statistics', 'SQL', 'V12__statistics.sql', 678714071, 'throughline_owner', '2027-01-05 16:00:20.689031', 5, true);
INSERT INTO throughline.flyway_schema_history VALUES (13, NULL, 'rights', 'SQL', 'R__rights.sql', 1381913059, 'throughline_owner', '2027-01-05 16:00:20.703571', 3, true);
INSERT INTO throughline.grid VALUES ('a4a40f38-4561-4c44-81ad-5aeefcfd0f88', 'shard-1', '2027-01-05 16:00:23.868756+00');
INSERT INTO throughline.receipt VALUES (1799164904350, '{-5729667045033475952}');
INSERT INTO throughline.receipt_writer VALUES ('50d4f900-4807-4887-b55e-0980e38546b0', 1799164828528);
INSERT INTO throughline.receipt_writer VALUES ('7269a9ca-42e4-4a4e-bd38-956b3bd2ed15', 1799164835099);
INSERT INTO throughline.receipt_writer VALUES ('9eaf01f6-cde8-4f95-88ba-596ba9363450', 1799164837997);
INSERT INTO throughline.receipt_writer VALUES ('5313ee8d-7756-434e-b5e6-7e74341ef177', 1799164881763);
INSERT INTO throughline.row_guard VALUES ('"public"."customers"', '2', 1799164906273, '{-5729667045033475906,1799164906294}', NULL, '2027-01-05 16:01:46.285177+00');
INSERT INTO throughline.shard_map VALUES ('(this grid has plain maps, so it needs Throughline 0.3.0 or later)', 271, '{}');
INSERT INTO throughline.shard_map VALUES ('shard-1', 271, '{0,2,4,6,8,10,12,14,16,18,20,22,24,26,28,30,32,34,36,38,40,42,44,46,48,50,52,54,56,58,60,62,64,66,68,70,72,74,76,78,80,82,84,86,88,90,92,94,96,98,100,102,104,106,108,110,112,114,116,118,120,122,124,126,128,130,132,134,136,138,140,142,144,146,148,150,152,154,156,158,160,162,164,166,168,170,172,174,176,178,180,182,184,186,188,190,192,194,196,198,200,202,204,206,208,210,212,214,216,218,220,222,224,226,228,230,232,234,236,238,240,242,244,246,248,250,252,254,256,258,260,262,264,266,268,270}');
INSERT INTO throughline.shard_map VALUES ('shard-2', 271, '{1,3,5,7,9,11,13,15,17,19,21,23,25,27,29,31,33,35,37,39,41,43,45,47,49,51,53,55,57,59,61,63,65,67,69,71,73,75,77,79,81,83,85,87,89,91,93,95,97,99,101,103,105,107,109,111,113,115,117,119,121,123,125,127,129,131,133,135,137,139,141,143,145,147,149,151,153,155,157,159,161,163,165,167,169,171,173,175,177,179,181,183,185,187,189,191,193,195,197,199,201,203,205,207,209,211,213,215,217,219,221,223,225,227,229,231,233,235,237,239,241,243,245,247,249,251,253,255,257,259,261,263,265,267,269}');
INSERT INTO throughline.writer VALUES ('50d4f900-4807-4887-b55e-0980e38546b0', '127.0.0.1:5701', 4, true, '50d4f900-4807-4887-b55e-0980e38546b0', '2027-01-05 16:01:04.721568+00');
INSERT INTO throughline.writer VALUES ('9eaf01f6-cde8-4f95-88ba-596ba9363450', '127.0.0.1:5702', 3, true, '9eaf01f6-cde8-4f95-88ba-596ba9363450', '2027-01-05 16:01:07.918619+00');
INSERT INTO throughline.writer VALUES ('7269a9ca-42e4-4a4e-bd38-956b3bd2ed15', '127.0.0.1:5703', 2, true, '7269a9ca-42e4-4a4e-bd38-956b3bd2ed15', '2027-01-05 16:01:08.145217+00');
INSERT INTO throughline.writer VALUES ('5313ee8d-7756-434e-b5e6-7e74341ef177', '127.0.0.1:5701', 0, false, '00000000-0000-0000-0000-000000000000', NULL);
INSERT INTO throughline.writer_seen VALUES ('5313ee8d-7756-434e-b5e6-7e74341ef177', '2027-01-05 16:01:50.473556+00');
INSERT INTO throughline.writer_seen VALUES ('50d4f900-4807-4887-b55e-0980e38546b0', '2027-01-05 16:01:02.879113+00');
INSERT INTO throughline.writer_seen VALUES ('7269a9ca-42e4-4a4e-bd38-956b3bd2ed15', '2027-01-05 16:01:05.922082+00');
INSERT INTO throughline.writer_seen VALUES ('9eaf01f6-cde8-4f95-88ba-596ba9363450', '2027-01-05 16:01:06.589398+00');
INSERT INTO undeclared_maps.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-05 16:00:22.000096', 4, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-05 16:00:22.015384', 6, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-05 16:00:22.0349', 15, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-05 16:00:22.064353', 4, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (5, '5', 'statistics', 'SQL', 'V5__statistics.sql', -16864197, 'throughline_owner', '2027-01-05 16:00:22.077719', 3, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (6, NULL, 'rights', 'SQL', 'R__rights.sql', 351467381, 'throughline_owner', '2027-01-05 16:00:22.088881', 2, true);
SELECT pg_catalog.setval('public.customers_id_seq', 1, false);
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
ALTER TABLE ONLY public.customers
    ADD CONSTRAINT customers_pkey PRIMARY KEY (id);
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
CREATE TRIGGER throughline_delete AFTER DELETE ON public.customers REFERENCING OLD TABLE AS throughline_old FOR EACH STATEMENT WHEN (((current_setting('throughline.member'::text, true) IS DISTINCT FROM 'on'::text) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.note_change_9f88679699e637f78e2778ef928cb96a();
CREATE TRIGGER throughline_truncate AFTER TRUNCATE ON public.customers FOR EACH STATEMENT EXECUTE FUNCTION throughline.note_change_9f88679699e637f78e2778ef928cb96a();
CREATE TRIGGER throughline_update AFTER UPDATE ON public.customers REFERENCING OLD TABLE AS throughline_old FOR EACH STATEMENT WHEN (((current_setting('throughline.member'::text, true) IS DISTINCT FROM 'on'::text) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.note_change_9f88679699e637f78e2778ef928cb96a();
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
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.customers TO throughline;
GRANT TRIGGER ON TABLE public.customers TO throughline_owner;
GRANT USAGE ON SEQUENCE public.customers_id_seq TO throughline;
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
