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
ALTER TABLE prices.flyway_schema_history OWNER TO throughline_owner;
CREATE TABLE public.deliveries (
    customer bigint NOT NULL,
    depot text NOT NULL,
    day date NOT NULL,
    parcels integer NOT NULL
);
ALTER TABLE public.deliveries OWNER TO postgres;
CREATE TABLE public.products (
    code text NOT NULL,
    stock integer NOT NULL
);
ALTER TABLE public.products OWNER TO postgres;
CREATE TABLE throughline.backup_claim (
    member uuid NOT NULL,
    excused boolean NOT NULL,
    ends_at timestamp with time zone NOT NULL
);
ALTER TABLE throughline.backup_claim OWNER TO throughline_owner;
CREATE UNLOGGED TABLE throughline.change (
    xid xid8 DEFAULT pg_current_xact_id() NOT NULL,
    table_name text NOT NULL,
    maps text[],
    keys text[]
);
ALTER TABLE ONLY throughline.change ALTER COLUMN maps SET STORAGE EXTERNAL;
ALTER TABLE ONLY throughline.change ALTER COLUMN keys SET STORAGE EXTERNAL;
ALTER TABLE throughline.change OWNER TO throughline_owner;
CREATE SEQUENCE throughline.change_read_at
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER SEQUENCE throughline.change_read_at OWNER TO throughline_owner;
CREATE TABLE throughline.compact_schema (
    id bigint NOT NULL,
    type_name text NOT NULL,
    field_names text[] NOT NULL,
    field_kinds text[] NOT NULL
);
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
ALTER TABLE throughline.flyway_schema_history OWNER TO throughline_owner;
CREATE TABLE throughline.grid (
    grid_id uuid NOT NULL,
    shard text NOT NULL,
    made_at timestamp with time zone
);
ALTER TABLE ONLY throughline.grid REPLICA IDENTITY FULL;
ALTER TABLE throughline.grid OWNER TO throughline_owner;
CREATE TABLE throughline.intercepted_map (
    map text NOT NULL
);
ALTER TABLE throughline.intercepted_map OWNER TO throughline_owner;
CREATE TABLE throughline.row_guard (
    table_name text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    not_before bigint DEFAULT 0 NOT NULL,
    attempts bigint[],
    admitted bigint[],
    written_at timestamp with time zone NOT NULL
)
WITH (fillfactor='70');
ALTER TABLE throughline.row_guard OWNER TO throughline_owner;
CREATE TABLE throughline.shard_map (
    shard text NOT NULL,
    partition_count smallint NOT NULL,
    partitions smallint[] NOT NULL,
    CONSTRAINT shard_map_partition_count_check CHECK ((partition_count > 0))
);
ALTER TABLE throughline.shard_map OWNER TO throughline_owner;
CREATE TABLE throughline.writer (
    member uuid NOT NULL,
    address text DEFAULT ''::text NOT NULL,
    epoch bigint DEFAULT 0 NOT NULL,
    fenced boolean DEFAULT false NOT NULL,
    fenced_by uuid,
    fenced_at timestamp with time zone
);
ALTER TABLE throughline.writer OWNER TO throughline_owner;
CREATE TABLE throughline.writer_seen (
    member uuid NOT NULL,
    seen_at timestamp with time zone NOT NULL
);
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
ALTER TABLE undeclared_maps.flyway_schema_history OWNER TO throughline_owner;
INSERT INTO codes.entries VALUES ('lasting', 225, 'for decades', 0, NULL, '2027-01-01 10:53:15.201205+00', '2066-12-22 10:53:15.201205+00');
INSERT INTO codes.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-01 10:51:49.132766', 5, true);
INSERT INTO codes.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-01 10:51:49.150897', 2, true);
INSERT INTO codes.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-01 10:51:49.162494', 2, true);
INSERT INTO codes.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-01 10:51:49.177217', 2, true);
INSERT INTO codes.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', -305182797, 'throughline_owner', '2027-01-01 10:51:49.18672', 2, true);
INSERT INTO devices.entries VALUES ('00000000-0000-0001-0000-000000000002', 37, 'printer', 0, NULL, '2027-01-01 10:53:15.151004+00');
INSERT INTO devices.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-01 10:51:49.261521', 5, true);
INSERT INTO devices.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-01 10:51:49.281351', 7, true);
INSERT INTO devices.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-01 10:51:49.301238', 2, true);
INSERT INTO devices.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-01 10:51:49.311497', 1, true);
INSERT INTO devices.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', -1213551237, 'throughline_owner', '2027-01-01 10:51:49.318818', 1, true);
INSERT INTO documents.entries VALUES ('array', 35, '[ ]', 0, NULL, '2027-01-01 10:53:05.251545+00');
INSERT INTO documents.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-01 10:51:48.768846', 5, true);
INSERT INTO documents.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-01 10:51:48.786801', 3, true);
INSERT INTO documents.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-01 10:51:48.799426', 2, true);
INSERT INTO documents.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-01 10:51:48.809592', 1, true);
INSERT INTO documents.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', 843009813, 'throughline_owner', '2027-01-01 10:51:48.818061', 3, true);
INSERT INTO kv.entries VALUES (' spaces ', 263, ' kept ', 0, NULL, '2027-01-01 10:53:02.694084+00');
INSERT INTO kv.entries VALUES ('lines', 217, 'one
two
three	tab', 0, NULL, '2027-01-01 10:53:02.694562+00');
INSERT INTO kv.entries VALUES ('long-kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk', 59, 'xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx', 0, NULL, '2027-01-01 10:53:02.694583+00');
INSERT INTO kv.entries VALUES ('overwritten', 137, 'new', 0, NULL, '2027-01-01 10:53:02.694608+00');
INSERT INTO kv.entries VALUES ('attempt-0', 205, 'through the cache', -1798800796337, '{2655382311038977198,1798800796051}', '2027-01-01 10:53:16.050645+00');
INSERT INTO kv.entries VALUES ('gone-2', 167, 'for a while', -1798800796436, '{-5263116272439606064,1798800796155}', '2027-01-01 10:53:16.154713+00');
INSERT INTO kv.entries VALUES ('gone-3', 123, 'for a while', -1798800796478, '{1200247863742364328,1798800796184}', '2027-01-01 10:53:16.183715+00');
INSERT INTO kv.entries VALUES ('attempt-1', 39, 'decided by the shard', 1798800796193, '{-3220096894586632745,1798800796211,7187057442718194132,1798800796084}', '2027-01-01 10:53:16.210992+00');
INSERT INTO kv.entries VALUES ('gone-0', 65, NULL, 1798800796241, '{2506689066354094256,1798800796254,334877085872574744,1798800796070}', '2027-01-01 10:53:16.253801+00');
INSERT INTO kv.entries VALUES ('attempt-4', 3, 'was absent', 1798800796266, '{-4603520965748727735,1798800796272}', '2027-01-01 10:53:16.272197+00');
INSERT INTO kv.entries VALUES ('gone-1', 207, NULL, 1798800796639, '{6958755487123248324,1798800796645,1609195693761364128,1798800796100}', '2027-01-01 10:53:16.645127+00');
INSERT INTO kv.entries VALUES ('attempt-5', 117, 'past the cache, and new', 1798800797266, '{8062157519200973806,1798800797278}', '2027-01-01 10:53:17.277709+00');
INSERT INTO kv.entries VALUES ('attempt-3', 69, 'through the cache again', 1798800798203, '{-765818626843121556,1798800798214,-3349502561426518928,1798800796171}', '2027-01-01 10:53:18.214363+00');
INSERT INTO kv.entries VALUES ('imported-2', 187, 'first', 0, NULL, '2027-01-01 10:53:22.117797+00');
INSERT INTO kv.entries VALUES ('imported-3', 233, 'first', 0, NULL, '2027-01-01 10:53:22.117855+00');
INSERT INTO kv.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-01 10:51:48.644284', 5, true);
INSERT INTO kv.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-01 10:51:48.660456', 2, true);
INSERT INTO kv.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-01 10:51:48.669332', 8, true);
INSERT INTO kv.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-01 10:51:48.685236', 1, true);
INSERT INTO kv.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', 1350543802, 'throughline_owner', '2027-01-01 10:51:48.692951', 1, true);
INSERT INTO notes.entries VALUES ('\x00000000fffffff5000000076c617374696e67', 225, '\x01fffffff50000000b666f722064656361646573915ab586', 0, NULL, '2027-01-01 10:53:15.437958+00', '2066-12-22 10:53:15.437958+00', 1261440000000, 0, '2027-01-01 10:53:15.437965+00', NULL);
INSERT INTO notes.entries VALUES ('\x0000096c000000001f7e97083f6251ad964eedd0c73e7183c53234876da2e55dc8da82143d9a3d6c', 59, '\x01fffffff50000000e6861732061206c6f6e67206b65791dabb17e', 0, NULL, '2027-01-01 10:53:15.472029+00', NULL, 0, 0, '2027-01-01 10:53:15.472031+00', '\x00000000fffffff5000009606c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e67');
INSERT INTO notes.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-01 10:51:49.520615', 6, true);
INSERT INTO notes.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-01 10:51:49.541453', 10, true);
INSERT INTO notes.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-01 10:51:49.564172', 5, true);
INSERT INTO notes.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-01 10:51:49.578404', 2, true);
INSERT INTO notes.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', 1303332606, 'throughline_owner', '2027-01-01 10:51:49.587663', 2, true);
INSERT INTO objects.entries VALUES ('\x00000000fffffff80000000000000011', 13, '\x01ffffffc9c96212a0ec6272b10000001e66c6aaebdf65e4400000000a000000064c6f6e646f6e00000000034164610017d18d155c', 0, NULL, '2027-01-01 10:53:14.994152+00');
INSERT INTO objects.entries VALUES ('\x00000000ffffffc98ab931f52135d15b00000007', 23, '\x01fffffff50000000574616b656e821a01a3', 0, NULL, '2027-01-01 10:53:15.031252+00');
INSERT INTO objects.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-01 10:51:49.016582', 5, true);
INSERT INTO objects.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-01 10:51:49.033858', 7, true);
INSERT INTO objects.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-01 10:51:49.05405', 3, true);
INSERT INTO objects.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-01 10:51:49.065399', 1, true);
INSERT INTO objects.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', -732223193, 'throughline_owner', '2027-01-01 10:51:49.073746', 2, true);
INSERT INTO orders_any.entries VALUES (2, 15, NULL, 1798800797722, '{5147475764525199928,1798800797741}', '2027-01-01 10:53:17.741366+00', 'orders-2026');
INSERT INTO orders_any.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-01 10:51:49.705488', 5, true);
INSERT INTO orders_any.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-01 10:51:49.725587', 8, true);
INSERT INTO orders_any.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-01 10:51:49.750007', 5, true);
INSERT INTO orders_any.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-01 10:51:49.765905', 7, true);
INSERT INTO orders_any.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', -386126709, 'throughline_owner', '2027-01-01 10:51:49.791413', 3, true);
INSERT INTO pictures.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-01 10:51:48.881509', 6, true);
INSERT INTO pictures.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-01 10:51:48.900074', 2, true);
INSERT INTO pictures.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-01 10:51:48.909616', 3, true);
INSERT INTO pictures.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-01 10:51:48.920981', 4, true);
INSERT INTO pictures.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', -225454044, 'throughline_owner', '2027-01-01 10:51:48.933906', 3, true);
INSERT INTO prices.entries VALUES (2, 5, '4.50', 0, NULL, '2027-01-01 10:53:15.245471+00');
INSERT INTO prices.entries VALUES (1, 31, 'changed by SQL', 0, NULL, '2027-01-01 10:53:15.228937+00');
INSERT INTO prices.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-01 10:51:49.387424', 6, true);
INSERT INTO prices.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-01 10:51:49.405708', 8, true);
INSERT INTO prices.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-01 10:51:49.427095', 7, true);
INSERT INTO prices.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-01 10:51:49.444446', 1, true);
INSERT INTO prices.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', 134105566, 'throughline_owner', '2027-01-01 10:51:49.454095', 2, true);
INSERT INTO public.deliveries VALUES (17, 'Zürich, "Nord"', '2026-01-31', 1);
INSERT INTO public.deliveries VALUES (17, 'attempt', '2026-01-31', 2);
INSERT INTO public.deliveries VALUES (17, 'bulk', '2026-01-31', 3);
INSERT INTO public.deliveries VALUES (17, 'direct', '2026-01-31', 4);
INSERT INTO public.products VALUES ('tea', 12);
INSERT INTO throughline.backup_claim VALUES ('3c763bde-1192-49a5-b05e-5eac70cd6a29', true, '2027-01-01 10:53:43.966274+00');
INSERT INTO throughline.change VALUES ('1042', '"public"."deliveries"', NULL, '{"[\"17\", \"gone\", \"2026-01-31\"]"}');
INSERT INTO throughline.change VALUES ('1046', '"prices".entries', NULL, '{1}');
INSERT INTO throughline.compact_schema VALUES (-3935562641998449999, 'Person', '{address,name}', '{COMPACT,STRING}');
INSERT INTO throughline.compact_schema VALUES (7405794567299392576, 'Address', '{city}', '{STRING}');
INSERT INTO throughline.compact_schema VALUES (-8450668296890101413, 'Seat', '{row}', '{INT32}');
INSERT INTO throughline.compact_schema VALUES (-8470678660016318740, 'Product', '{stock}', '{INT32}');
INSERT INTO throughline.compact_schema VALUES (3096284229493347517, 'Product', '{code,stock}', '{STRING,INT32}');
INSERT INTO throughline.flyway_schema_history VALUES (1, '1', 'grid', 'SQL', 'V1__grid.sql', -1140022258, 'throughline_owner', '2027-01-01 10:51:48.419554', 14, true);
INSERT INTO throughline.flyway_schema_history VALUES (2, '2', 'writers', 'SQL', 'V2__writers.sql', 249330548, 'throughline_owner', '2027-01-01 10:51:48.449599', 7, true);
INSERT INTO throughline.flyway_schema_history VALUES (3, '3', 'replica identity', 'SQL', 'V3__replica_identity.sql', 1111637532, 'throughline_owner', '2027-01-01 10:51:48.470185', 2, true);
INSERT INTO throughline.flyway_schema_history VALUES (4, '4', 'compact schemas', 'SQL', 'V4__compact_schemas.sql', -1138804553, 'throughline_owner', '2027-01-01 10:51:48.484934', 4, true);
INSERT INTO throughline.flyway_schema_history VALUES (5, '5', 'user tables', 'SQL', 'V5__user_tables.sql', 1941470109, 'throughline_owner', '2027-01-01 10:51:48.49961', 11, true);
INSERT INTO throughline.flyway_schema_history VALUES (6, '6', 'refusals without rows', 'SQL', 'V6__refusals_without_rows.sql', -1651424515, 'throughline_owner', '2027-01-01 10:51:48.523732', 2, true);
INSERT INTO throughline.flyway_schema_history VALUES (7, '7', 'intercepted maps', 'SQL', 'V7__intercepted_maps.sql', -820258951, 'throughline_owner', '2027-01-01 10:51:48.536275', 5, true);
INSERT INTO throughline.flyway_schema_history VALUES (8, '8', 'backup claims', 'SQL', 'V8__backup_claims.sql', -2059976810, 'throughline_owner', '2027-01-01 10:51:48.553183', 4, true);
INSERT INTO throughline.flyway_schema_history VALUES (9, NULL, 'rights', 'SQL', 'R__rights.sql', -307208226, 'throughline_owner', '2027-01-01 10:51:48.568223', 7, true);
INSERT INTO throughline.grid VALUES ('aefcda11-f71e-48d8-8ca7-fe6070800dce', 'shard-2', NULL);
INSERT INTO throughline.row_guard VALUES ('"public"."deliveries"', '[17, "attempt", "2026-01-31"]', 0, '{-5101081551704002874,1798800795795}', NULL, '2027-01-01 10:53:15.792341+00');
INSERT INTO throughline.row_guard VALUES ('"public"."deliveries"', '[17, "bulk", "2026-01-31"]', 1798800795871, '{7127485462239265510,1798800795943}', NULL, '2027-01-01 10:53:15.934004+00');
INSERT INTO throughline.row_guard VALUES ('"public"."deliveries"', '[17, "direct", "2026-01-31"]', 1798800798090, '{7018560067776939688,1798800798110}', NULL, '2027-01-01 10:53:18.105088+00');
INSERT INTO throughline.row_guard VALUES ('"public"."deliveries"', '[17, "gone", "2026-01-31"]', 1798800798117, '{3167076399854352892,1798800798149,-6903317638752381750,1798800795826}', NULL, '2027-01-01 10:53:18.126304+00');
INSERT INTO throughline.shard_map VALUES ('(this grid has plain maps, so it needs Throughline 0.3.0 or later)', 271, '{}');
INSERT INTO throughline.shard_map VALUES ('shard-1', 271, '{0,2,4,6,8,10,12,14,16,18,20,22,24,26,28,30,32,34,36,38,40,42,44,46,48,50,52,54,56,58,60,62,64,66,68,70,72,74,76,78,80,82,84,86,88,90,92,94,96,98,100,102,104,106,108,110,112,114,116,118,120,122,124,126,128,130,132,134,136,138,140,142,144,146,148,150,152,154,156,158,160,162,164,166,168,170,172,174,176,178,180,182,184,186,188,190,192,194,196,198,200,202,204,206,208,210,212,214,216,218,220,222,224,226,228,230,232,234,236,238,240,242,244,246,248,250,252,254,256,258,260,262,264,266,268,270}');
INSERT INTO throughline.shard_map VALUES ('shard-2', 271, '{1,3,5,7,9,11,13,15,17,19,21,23,25,27,29,31,33,35,37,39,41,43,45,47,49,51,53,55,57,59,61,63,65,67,69,71,73,75,77,79,81,83,85,87,89,91,93,95,97,99,101,103,105,107,109,111,113,115,117,119,121,123,125,127,129,131,133,135,137,139,141,143,145,147,149,151,153,155,157,159,161,163,165,167,169,171,173,175,177,179,181,183,185,187,189,191,193,195,197,199,201,203,205,207,209,211,213,215,217,219,221,223,225,227,229,231,233,235,237,239,241,243,245,247,249,251,253,255,257,259,261,263,265,267,269}');
INSERT INTO throughline.writer VALUES ('e0573455-6133-4f7f-9017-f849f4c95bea', '127.0.0.1:5701', 5, true, 'e0573455-6133-4f7f-9017-f849f4c95bea', '2027-01-01 10:52:39.15438+00');
INSERT INTO throughline.writer VALUES ('30495d70-b67e-45c9-a6b6-1434480ac65d', '127.0.0.1:5702', 3, true, '30495d70-b67e-45c9-a6b6-1434480ac65d', '2027-01-01 10:52:41.372124+00');
INSERT INTO throughline.writer VALUES ('3c763bde-1192-49a5-b05e-5eac70cd6a29', '127.0.0.1:5703', 3, true, '3c763bde-1192-49a5-b05e-5eac70cd6a29', '2027-01-01 10:52:42.015919+00');
INSERT INTO throughline.writer VALUES ('d562589d-d7c6-415e-83ae-0818c81f31f3', '127.0.0.1:5701', 0, false, '00000000-0000-0000-0000-000000000000', NULL);
INSERT INTO throughline.writer_seen VALUES ('d562589d-d7c6-415e-83ae-0818c81f31f3', '2027-01-01 10:54:20.456747+00');
INSERT INTO throughline.writer_seen VALUES ('e0573455-6133-4f7f-9017-f849f4c95bea', '2027-01-01 10:52:38.59563+00');
INSERT INTO throughline.writer_seen VALUES ('30495d70-b67e-45c9-a6b6-1434480ac65d', '2027-01-01 10:52:38.669503+00');
INSERT INTO throughline.writer_seen VALUES ('3c763bde-1192-49a5-b05e-5eac70cd6a29', '2027-01-01 10:52:39.245796+00');
INSERT INTO undeclared_maps.entries VALUES ('\x00000000fffffff500000004616e6e61', 229, '\x01ffffffe300000002fffffff500000003746561fffffff5000000046d696c6b6a65c6e8', 0, NULL, '2027-01-01 10:53:15.122877+00', 'carts');
INSERT INTO undeclared_maps.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-01 10:51:49.875842', 9, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-01 10:51:49.908048', 12, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-01 10:51:49.940385', 4, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-01 10:51:49.958015', 6, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', 351467381, 'throughline_owner', '2027-01-01 10:51:49.982492', 3, true);
SELECT pg_catalog.setval('throughline.change_read_at', 1798800856, true);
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
ALTER TABLE ONLY throughline.compact_schema
    ADD CONSTRAINT compact_schema_pkey PRIMARY KEY (id);
ALTER TABLE ONLY throughline.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY throughline.intercepted_map
    ADD CONSTRAINT intercepted_map_pkey PRIMARY KEY (map);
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
GRANT ALL ON FUNCTION throughline.write_each(statements text[], keys text[], documents text[], deadlines bigint[], ids bigint[]) TO throughline;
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
GRANT SELECT,INSERT,UPDATE ON TABLE throughline.compact_schema TO throughline;
GRANT SELECT ON TABLE throughline.grid TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE throughline.intercepted_map TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE throughline.row_guard TO throughline;
GRANT SELECT ON TABLE throughline.shard_map TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE throughline.writer TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE throughline.writer_seen TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE undeclared_maps.entries TO throughline;
