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
CREATE TABLE public.products (
    code text NOT NULL,
    stock integer NOT NULL
);
ALTER TABLE public.products OWNER TO postgres;
CREATE UNLOGGED TABLE throughline.change (
    xid xid8 DEFAULT pg_current_xact_id() NOT NULL,
    table_name text NOT NULL,
    maps text[],
    keys text[]
);
ALTER TABLE ONLY throughline.change ALTER COLUMN maps SET STORAGE EXTERNAL;
ALTER TABLE ONLY throughline.change ALTER COLUMN keys SET STORAGE EXTERNAL;
ALTER TABLE throughline.change OWNER TO throughline_owner;
CREATE UNLOGGED SEQUENCE throughline.change_read_at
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
INSERT INTO codes.entries VALUES ('lasting', 225, 'for decades', 0, NULL, '2026-12-28 11:43:14.448497+00', '2066-12-18 11:43:14.448497+00');
INSERT INTO codes.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2026-12-28 11:42:21.087197', 7, true);
INSERT INTO codes.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2026-12-28 11:42:21.109251', 2, true);
INSERT INTO codes.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2026-12-28 11:42:21.121825', 2, true);
INSERT INTO codes.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2026-12-28 11:42:21.13116', 1, true);
INSERT INTO codes.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', -305182797, 'throughline_owner', '2026-12-28 11:42:21.140466', 1, true);
INSERT INTO devices.entries VALUES ('00000000-0000-0001-0000-000000000002', 37, 'printer', 0, NULL, '2026-12-28 11:43:14.417786+00');
INSERT INTO devices.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2026-12-28 11:42:21.20999', 5, true);
INSERT INTO devices.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2026-12-28 11:42:21.22707', 7, true);
INSERT INTO devices.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2026-12-28 11:42:21.255133', 7, true);
INSERT INTO devices.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2026-12-28 11:42:21.278285', 3, true);
INSERT INTO devices.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', -1213551237, 'throughline_owner', '2026-12-28 11:42:21.292493', 2, true);
INSERT INTO documents.entries VALUES ('array', 35, '[ ]', 0, NULL, '2026-12-28 11:43:05.123645+00');
INSERT INTO documents.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2026-12-28 11:42:20.676249', 8, true);
INSERT INTO documents.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2026-12-28 11:42:20.707859', 2, true);
INSERT INTO documents.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2026-12-28 11:42:20.720081', 3, true);
INSERT INTO documents.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2026-12-28 11:42:20.733533', 2, true);
INSERT INTO documents.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', 843009813, 'throughline_owner', '2026-12-28 11:42:20.744751', 3, true);
INSERT INTO kv.entries VALUES ('lines', 217, 'one
two
three	tab', 0, NULL, '2026-12-28 11:43:02.387923+00');
INSERT INTO kv.entries VALUES (' spaces ', 263, ' kept ', 0, NULL, '2026-12-28 11:43:02.411+00');
INSERT INTO kv.entries VALUES ('long-kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk', 59, 'xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx', 0, NULL, '2026-12-28 11:43:02.411051+00');
INSERT INTO kv.entries VALUES ('overwritten', 137, 'new', 0, NULL, '2026-12-28 11:43:02.411102+00');
INSERT INTO kv.entries VALUES ('attempt-0', 205, 'through the cache', -1798458195275, '{-3505190533857257560,1798458194986}', '2026-12-28 11:43:14.986444+00');
INSERT INTO kv.entries VALUES ('gone-2', 167, 'for a while', -1798458195347, '{4842340587059668298,1798458195054}', '2026-12-28 11:43:15.054349+00');
INSERT INTO kv.entries VALUES ('gone-3', 123, 'for a while', -1798458195368, '{6545010958217598816,1798458195071}', '2026-12-28 11:43:15.071328+00');
INSERT INTO kv.entries VALUES ('attempt-1', 39, 'decided by the shard', 1798458195084, '{-3468276529795470021,1798458195106,-7636875480836749136,1798458195022}', '2026-12-28 11:43:15.10614+00');
INSERT INTO kv.entries VALUES ('gone-0', 65, NULL, 1798458195160, '{2005081263455324140,1798458195163,-5825284208626506398,1798458195013}', '2026-12-28 11:43:15.16342+00');
INSERT INTO kv.entries VALUES ('attempt-4', 3, 'was absent', 1798458195171, '{-991951928242617989,1798458195176}', '2026-12-28 11:43:15.176483+00');
INSERT INTO kv.entries VALUES ('gone-1', 207, NULL, 1798458195527, '{3527331671001634086,1798458195531,-9134359003007501504,1798458195030}', '2026-12-28 11:43:15.530631+00');
INSERT INTO kv.entries VALUES ('attempt-5', 117, 'past the cache, and new', 1798458196137, '{2219205041025342928,1798458196141}', '2026-12-28 11:43:16.14148+00');
INSERT INTO kv.entries VALUES ('attempt-3', 69, 'through the cache again', 1798458196940, '{-3802094503639040838,1798458196950,-4723764385405680484,1798458195065}', '2026-12-28 11:43:16.949579+00');
INSERT INTO kv.entries VALUES ('imported-2', 187, 'first', 0, NULL, '2026-12-28 11:43:19.007739+00');
INSERT INTO kv.entries VALUES ('imported-3', 233, 'first', 0, NULL, '2026-12-28 11:43:19.020153+00');
INSERT INTO kv.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2026-12-28 11:42:20.518736', 7, true);
INSERT INTO kv.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2026-12-28 11:42:20.547054', 3, true);
INSERT INTO kv.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2026-12-28 11:42:20.561839', 6, true);
INSERT INTO kv.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2026-12-28 11:42:20.582184', 3, true);
INSERT INTO kv.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', 1350543802, 'throughline_owner', '2026-12-28 11:42:20.593896', 5, true);
INSERT INTO objects.entries VALUES ('\x00000000fffffff80000000000000011', 13, '\x01ffffffc9c96212a0ec6272b10000001e66c6aaebdf65e4400000000a000000064c6f6e646f6e00000000034164610017d18d155c', 0, NULL, '2026-12-28 11:43:14.268507+00');
INSERT INTO objects.entries VALUES ('\x00000000ffffffc98ab931f52135d15b00000007', 23, '\x01fffffff50000000574616b656e821a01a3', 0, NULL, '2026-12-28 11:43:14.315192+00');
INSERT INTO objects.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2026-12-28 11:42:20.953047', 16, true);
INSERT INTO objects.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2026-12-28 11:42:20.980979', 7, true);
INSERT INTO objects.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2026-12-28 11:42:20.999578', 3, true);
INSERT INTO objects.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2026-12-28 11:42:21.012925', 1, true);
INSERT INTO objects.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', -732223193, 'throughline_owner', '2026-12-28 11:42:21.021025', 1, true);
INSERT INTO orders_any.entries VALUES (2, 15, NULL, 1798458196489, '{-4327453114488524412,1798458196495}', '2026-12-28 11:43:16.494658+00', 'orders-2026');
INSERT INTO orders_any.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2026-12-28 11:42:21.458705', 9, true);
INSERT INTO orders_any.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2026-12-28 11:42:21.484744', 9, true);
INSERT INTO orders_any.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2026-12-28 11:42:21.509439', 2, true);
INSERT INTO orders_any.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2026-12-28 11:42:21.521481', 5, true);
INSERT INTO orders_any.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', -386126709, 'throughline_owner', '2026-12-28 11:42:21.538356', 9, true);
INSERT INTO pictures.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2026-12-28 11:42:20.82416', 8, true);
INSERT INTO pictures.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2026-12-28 11:42:20.849407', 2, true);
INSERT INTO pictures.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2026-12-28 11:42:20.862979', 4, true);
INSERT INTO pictures.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2026-12-28 11:42:20.875115', 1, true);
INSERT INTO pictures.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', -225454044, 'throughline_owner', '2026-12-28 11:42:20.883763', 1, true);
INSERT INTO prices.entries VALUES (2, 5, '4.50', 0, NULL, '2026-12-28 11:43:14.481272+00');
INSERT INTO prices.entries VALUES (1, 31, 'changed by SQL', 0, NULL, '2026-12-28 11:43:14.468468+00');
INSERT INTO prices.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2026-12-28 11:42:21.344557', 6, true);
INSERT INTO prices.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2026-12-28 11:42:21.359589', 9, true);
INSERT INTO prices.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2026-12-28 11:42:21.381781', 2, true);
INSERT INTO prices.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2026-12-28 11:42:21.392617', 1, true);
INSERT INTO prices.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', 134105566, 'throughline_owner', '2026-12-28 11:42:21.403715', 1, true);
INSERT INTO public.products VALUES ('tea', 12);
INSERT INTO throughline.change VALUES ('925', '"prices".entries', NULL, '{1}');
INSERT INTO throughline.compact_schema VALUES (-3935562641998449999, 'Person', '{address,name}', '{COMPACT,STRING}');
INSERT INTO throughline.compact_schema VALUES (7405794567299392576, 'Address', '{city}', '{STRING}');
INSERT INTO throughline.compact_schema VALUES (-8450668296890101413, 'Seat', '{row}', '{INT32}');
INSERT INTO throughline.compact_schema VALUES (-8470678660016318740, 'Product', '{stock}', '{INT32}');
INSERT INTO throughline.compact_schema VALUES (3096284229493347517, 'Product', '{code,stock}', '{STRING,INT32}');
INSERT INTO throughline.flyway_schema_history VALUES (1, '1', 'grid', 'SQL', 'V1__grid.sql', -1140022258, 'throughline_owner', '2026-12-28 11:42:20.268759', 14, true);
INSERT INTO throughline.flyway_schema_history VALUES (2, '2', 'writers', 'SQL', 'V2__writers.sql', 249330548, 'throughline_owner', '2026-12-28 11:42:20.308726', 9, true);
INSERT INTO throughline.flyway_schema_history VALUES (3, '3', 'replica identity', 'SQL', 'V3__replica_identity.sql', 1111637532, 'throughline_owner', '2026-12-28 11:42:20.33253', 3, true);
INSERT INTO throughline.flyway_schema_history VALUES (4, '4', 'compact schemas', 'SQL', 'V4__compact_schemas.sql', -1138804553, 'throughline_owner', '2026-12-28 11:42:20.346502', 7, true);
INSERT INTO throughline.flyway_schema_history VALUES (5, '5', 'user tables', 'SQL', 'V5__user_tables.sql', 1941470109, 'throughline_owner', '2026-12-28 11:42:20.372754', 19, true);
INSERT INTO throughline.flyway_schema_history VALUES (6, '6', 'refusals without rows', 'SQL', 'V6__refusals_without_rows.sql', -1651424515, 'throughline_owner', '2026-12-28 11:42:20.407462', 2, true);
INSERT INTO throughline.flyway_schema_history VALUES (7, NULL, 'rights', 'SQL', 'R__rights.sql', -584376057, 'throughline_owner', '2026-12-28 11:42:20.422362', 10, true);
INSERT INTO throughline.grid VALUES ('2eb0ac39-c882-4c4e-bd47-090f0c257f69', 'shard-2', NULL);
INSERT INTO throughline.shard_map VALUES ('shard-1', 271, '{0,2,4,6,8,10,12,14,16,18,20,22,24,26,28,30,32,34,36,38,40,42,44,46,48,50,52,54,56,58,60,62,64,66,68,70,72,74,76,78,80,82,84,86,88,90,92,94,96,98,100,102,104,106,108,110,112,114,116,118,120,122,124,126,128,130,132,134,136,138,140,142,144,146,148,150,152,154,156,158,160,162,164,166,168,170,172,174,176,178,180,182,184,186,188,190,192,194,196,198,200,202,204,206,208,210,212,214,216,218,220,222,224,226,228,230,232,234,236,238,240,242,244,246,248,250,252,254,256,258,260,262,264,266,268,270}');
INSERT INTO throughline.shard_map VALUES ('shard-2', 271, '{1,3,5,7,9,11,13,15,17,19,21,23,25,27,29,31,33,35,37,39,41,43,45,47,49,51,53,55,57,59,61,63,65,67,69,71,73,75,77,79,81,83,85,87,89,91,93,95,97,99,101,103,105,107,109,111,113,115,117,119,121,123,125,127,129,131,133,135,137,139,141,143,145,147,149,151,153,155,157,159,161,163,165,167,169,171,173,175,177,179,181,183,185,187,189,191,193,195,197,199,201,203,205,207,209,211,213,215,217,219,221,223,225,227,229,231,233,235,237,239,241,243,245,247,249,251,253,255,257,259,261,263,265,267,269}');
INSERT INTO throughline.writer VALUES ('6f24648f-d7da-4591-9fae-fa5671fbfbc6', '127.0.0.1:5701', 0, true, '6f24648f-d7da-4591-9fae-fa5671fbfbc6', '2026-12-28 11:42:37.535613+00');
INSERT INTO throughline.writer VALUES ('237a25fa-f5d4-4ae1-a873-58248a74ae99', '127.0.0.1:5701', 0, false, NULL, NULL);
INSERT INTO throughline.writer_seen VALUES ('6f24648f-d7da-4591-9fae-fa5671fbfbc6', '2026-12-28 11:42:37.188948+00');
INSERT INTO throughline.writer_seen VALUES ('237a25fa-f5d4-4ae1-a873-58248a74ae99', '2026-12-28 11:44:03.142395+00');
INSERT INTO undeclared_maps.entries VALUES ('\x00000000fffffff500000004616e6e61', 229, '\x01ffffffe300000002fffffff500000003746561fffffff5000000046d696c6b6a65c6e8', 0, NULL, '2026-12-28 11:43:14.397572+00', 'carts');
INSERT INTO undeclared_maps.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2026-12-28 11:42:21.614615', 9, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2026-12-28 11:42:21.63638', 7, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2026-12-28 11:42:21.657587', 3, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2026-12-28 11:42:21.670965', 6, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', 351467381, 'throughline_owner', '2026-12-28 11:42:21.688394', 2, true);
SELECT pg_catalog.setval('throughline.change_read_at', 1798458237, true);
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
ALTER TABLE ONLY public.products
    ADD CONSTRAINT products_pkey PRIMARY KEY (code);
ALTER TABLE ONLY throughline.compact_schema
    ADD CONSTRAINT compact_schema_pkey PRIMARY KEY (id);
ALTER TABLE ONLY throughline.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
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
GRANT USAGE ON SCHEMA codes TO throughline;
GRANT USAGE ON SCHEMA devices TO throughline;
GRANT USAGE ON SCHEMA documents TO throughline;
GRANT USAGE ON SCHEMA kv TO throughline;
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
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE objects.entries TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders_any.entries TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE pictures.entries TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE prices.entries TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.products TO throughline;
GRANT SELECT,DELETE ON TABLE throughline.change TO throughline;
GRANT SELECT,UPDATE ON SEQUENCE throughline.change_read_at TO throughline;
GRANT SELECT,INSERT,UPDATE ON TABLE throughline.compact_schema TO throughline;
GRANT SELECT ON TABLE throughline.grid TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE throughline.row_guard TO throughline;
GRANT SELECT ON TABLE throughline.shard_map TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE throughline.writer TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE throughline.writer_seen TO throughline;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE undeclared_maps.entries TO throughline;
