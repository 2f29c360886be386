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
INSERT INTO codes.entries VALUES ('lasting', 225, 'for decades', 0, NULL, '2026-12-30 23:56:04.807613+00', '2066-12-20 23:56:04.807613+00');
INSERT INTO codes.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2026-12-30 23:54:59.818437', 12, true);
INSERT INTO codes.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2026-12-30 23:54:59.847318', 3, true);
INSERT INTO codes.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2026-12-30 23:54:59.865388', 4, true);
INSERT INTO codes.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2026-12-30 23:54:59.880112', 5, true);
INSERT INTO codes.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', -305182797, 'throughline_owner', '2026-12-30 23:54:59.902165', 5, true);
INSERT INTO devices.entries VALUES ('00000000-0000-0001-0000-000000000002', 37, 'printer', 0, NULL, '2026-12-30 23:56:04.722583+00');
INSERT INTO devices.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2026-12-30 23:55:00.003969', 10, true);
INSERT INTO devices.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2026-12-30 23:55:00.032621', 12, true);
INSERT INTO devices.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2026-12-30 23:55:00.067358', 4, true);
INSERT INTO devices.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2026-12-30 23:55:00.085383', 2, true);
INSERT INTO devices.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', -1213551237, 'throughline_owner', '2026-12-30 23:55:00.098997', 1, true);
INSERT INTO documents.entries VALUES ('array', 35, '[ ]', 0, NULL, '2026-12-30 23:55:53.001909+00');
INSERT INTO documents.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2026-12-30 23:54:59.125844', 13, true);
INSERT INTO documents.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2026-12-30 23:54:59.16638', 7, true);
INSERT INTO documents.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2026-12-30 23:54:59.184916', 6, true);
INSERT INTO documents.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2026-12-30 23:54:59.205717', 1, true);
INSERT INTO documents.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', 843009813, 'throughline_owner', '2026-12-30 23:54:59.228921', 1, true);
INSERT INTO kv.entries VALUES (' spaces ', 263, ' kept ', 0, NULL, '2026-12-30 23:55:48.712958+00');
INSERT INTO kv.entries VALUES ('lines', 217, 'one
two
three	tab', 0, NULL, '2026-12-30 23:55:48.716699+00');
INSERT INTO kv.entries VALUES ('long-kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk', 59, 'xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx', 0, NULL, '2026-12-30 23:55:48.716721+00');
INSERT INTO kv.entries VALUES ('overwritten', 137, 'new', 0, NULL, '2026-12-30 23:55:48.716799+00');
INSERT INTO kv.entries VALUES ('attempt-0', 205, 'through the cache', -1798674965863, '{-7643195125399577034,1798674965582}', '2026-12-30 23:56:05.581819+00');
INSERT INTO kv.entries VALUES ('gone-2', 167, 'for a while', -1798674966001, '{835680359945425940,1798674965709}', '2026-12-30 23:56:05.708867+00');
INSERT INTO kv.entries VALUES ('gone-3', 123, 'for a while', -1798674966026, '{2758943884053883452,1798674965737}', '2026-12-30 23:56:05.736923+00');
INSERT INTO kv.entries VALUES ('attempt-1', 39, 'decided by the shard', 1798674965767, '{6061231555518515567,1798674965800,6720025164717064892,1798674965642}', '2026-12-30 23:56:05.799712+00');
INSERT INTO kv.entries VALUES ('gone-0', 65, NULL, 1798674965973, '{5340643751827036718,1798674965980,167641411184284780,1798674965621}', '2026-12-30 23:56:05.979817+00');
INSERT INTO kv.entries VALUES ('attempt-4', 3, 'was absent', 1798674965995, '{-7862667966144054573,1798674965999}', '2026-12-30 23:56:05.998528+00');
INSERT INTO kv.entries VALUES ('gone-1', 207, NULL, 1798674966409, '{1414921646598075316,1798674966412,168537424666953880,1798674965661}', '2026-12-30 23:56:06.411691+00');
INSERT INTO kv.entries VALUES ('attempt-5', 117, 'past the cache, and new', 1798674967025, '{6675024123039712198,1798674967034}', '2026-12-30 23:56:07.03396+00');
INSERT INTO kv.entries VALUES ('attempt-3', 69, 'through the cache again', 1798674968110, '{194785650657975012,1798674968118,-7122336138380884312,1798674965719}', '2026-12-30 23:56:08.117576+00');
INSERT INTO kv.entries VALUES ('imported-2', 187, 'first', 0, NULL, '2026-12-30 23:56:14.875076+00');
INSERT INTO kv.entries VALUES ('imported-3', 233, 'first', 0, NULL, '2026-12-30 23:56:14.881758+00');
INSERT INTO kv.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2026-12-30 23:54:58.872648', 19, true);
INSERT INTO kv.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2026-12-30 23:54:58.917164', 2, true);
INSERT INTO kv.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2026-12-30 23:54:58.933119', 8, true);
INSERT INTO kv.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2026-12-30 23:54:58.957012', 1, true);
INSERT INTO kv.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', 1350543802, 'throughline_owner', '2026-12-30 23:54:58.973735', 7, true);
INSERT INTO notes.entries VALUES ('\x00000000fffffff5000000076c617374696e67', 225, '\x01fffffff50000000b666f722064656361646573915ab586', 0, NULL, '2026-12-30 23:56:05.043732+00', '2066-12-20 23:56:05.043733+00', 1261440000000, 0, '2026-12-30 23:56:05.043737+00', NULL);
INSERT INTO notes.entries VALUES ('\x0000096c000000001f7e97083f6251ad964eedd0c73e7183c53234876da2e55dc8da82143d9a3d6c', 59, '\x01fffffff50000000e6861732061206c6f6e67206b65791dabb17e', 0, NULL, '2026-12-30 23:56:05.091839+00', NULL, 0, 0, '2026-12-30 23:56:05.091842+00', '\x00000000fffffff5000009606c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e676c6f6e67');
INSERT INTO notes.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2026-12-30 23:55:00.354962', 13, true);
INSERT INTO notes.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2026-12-30 23:55:00.387908', 12, true);
INSERT INTO notes.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2026-12-30 23:55:00.424164', 6, true);
INSERT INTO notes.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2026-12-30 23:55:00.450187', 3, true);
INSERT INTO notes.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', 1303332606, 'throughline_owner', '2026-12-30 23:55:00.465962', 7, true);
INSERT INTO objects.entries VALUES ('\x00000000fffffff80000000000000011', 13, '\x01ffffffc9c96212a0ec6272b10000001e66c6aaebdf65e4400000000a000000064c6f6e646f6e00000000034164610017d18d155c', 0, NULL, '2026-12-30 23:56:04.414277+00');
INSERT INTO objects.entries VALUES ('\x00000000ffffffc98ab931f52135d15b00000007', 23, '\x01fffffff50000000574616b656e821a01a3', 0, NULL, '2026-12-30 23:56:04.521888+00');
INSERT INTO objects.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2026-12-30 23:54:59.625507', 12, true);
INSERT INTO objects.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2026-12-30 23:54:59.661863', 16, true);
INSERT INTO objects.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2026-12-30 23:54:59.6992', 4, true);
INSERT INTO objects.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2026-12-30 23:54:59.72182', 3, true);
INSERT INTO objects.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', -732223193, 'throughline_owner', '2026-12-30 23:54:59.738304', 7, true);
INSERT INTO orders_any.entries VALUES (2, 15, NULL, 1798674967505, '{-2994412980559094994,1798674967512}', '2026-12-30 23:56:07.511904+00', 'orders-2026');
INSERT INTO orders_any.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2026-12-30 23:55:00.606904', 9, true);
INSERT INTO orders_any.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2026-12-30 23:55:00.638417', 15, true);
INSERT INTO orders_any.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2026-12-30 23:55:00.673361', 4, true);
INSERT INTO orders_any.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2026-12-30 23:55:00.690189', 11, true);
INSERT INTO orders_any.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', -386126709, 'throughline_owner', '2026-12-30 23:55:00.719159', 2, true);
INSERT INTO pictures.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2026-12-30 23:54:59.339577', 14, true);
INSERT INTO pictures.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2026-12-30 23:54:59.389869', 11, true);
INSERT INTO pictures.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2026-12-30 23:54:59.418247', 8, true);
INSERT INTO pictures.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2026-12-30 23:54:59.440602', 7, true);
INSERT INTO pictures.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', -225454044, 'throughline_owner', '2026-12-30 23:54:59.462116', 7, true);
INSERT INTO prices.entries VALUES (2, 5, '4.50', 0, NULL, '2026-12-30 23:56:04.854867+00');
INSERT INTO prices.entries VALUES (1, 31, 'changed by SQL', 0, NULL, '2026-12-30 23:56:04.8394+00');
INSERT INTO prices.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2026-12-30 23:55:00.172858', 4, true);
INSERT INTO prices.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2026-12-30 23:55:00.19546', 19, true);
INSERT INTO prices.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2026-12-30 23:55:00.232981', 4, true);
INSERT INTO prices.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2026-12-30 23:55:00.25682', 3, true);
INSERT INTO prices.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', 134105566, 'throughline_owner', '2026-12-30 23:55:00.269748', 3, true);
INSERT INTO public.products VALUES ('tea', 12);
INSERT INTO throughline.change VALUES ('951', '"prices".entries', NULL, '{1}');
INSERT INTO throughline.compact_schema VALUES (-3935562641998449999, 'Person', '{address,name}', '{COMPACT,STRING}');
INSERT INTO throughline.compact_schema VALUES (7405794567299392576, 'Address', '{city}', '{STRING}');
INSERT INTO throughline.compact_schema VALUES (-8450668296890101413, 'Seat', '{row}', '{INT32}');
INSERT INTO throughline.compact_schema VALUES (-8470678660016318740, 'Product', '{stock}', '{INT32}');
INSERT INTO throughline.compact_schema VALUES (3096284229493347517, 'Product', '{code,stock}', '{STRING,INT32}');
INSERT INTO throughline.flyway_schema_history VALUES (1, '1', 'grid', 'SQL', 'V1__grid.sql', -1140022258, 'throughline_owner', '2026-12-30 23:54:58.49675', 26, true);
INSERT INTO throughline.flyway_schema_history VALUES (2, '2', 'writers', 'SQL', 'V2__writers.sql', 249330548, 'throughline_owner', '2026-12-30 23:54:58.553264', 18, true);
INSERT INTO throughline.flyway_schema_history VALUES (3, '3', 'replica identity', 'SQL', 'V3__replica_identity.sql', 1111637532, 'throughline_owner', '2026-12-30 23:54:58.590709', 8, true);
INSERT INTO throughline.flyway_schema_history VALUES (4, '4', 'compact schemas', 'SQL', 'V4__compact_schemas.sql', -1138804553, 'throughline_owner', '2026-12-30 23:54:58.617381', 9, true);
INSERT INTO throughline.flyway_schema_history VALUES (5, '5', 'user tables', 'SQL', 'V5__user_tables.sql', 1941470109, 'throughline_owner', '2026-12-30 23:54:58.648965', 14, true);
INSERT INTO throughline.flyway_schema_history VALUES (6, '6', 'refusals without rows', 'SQL', 'V6__refusals_without_rows.sql', -1651424515, 'throughline_owner', '2026-12-30 23:54:58.681988', 2, true);
INSERT INTO throughline.flyway_schema_history VALUES (7, '7', 'intercepted maps', 'SQL', 'V7__intercepted_maps.sql', -820258951, 'throughline_owner', '2026-12-30 23:54:58.701835', 12, true);
INSERT INTO throughline.flyway_schema_history VALUES (8, NULL, 'rights', 'SQL', 'R__rights.sql', 2082947330, 'throughline_owner', '2026-12-30 23:54:58.724135', 13, true);
INSERT INTO throughline.grid VALUES ('3b028ded-28c8-4942-a518-0f714bd9492e', 'shard-2', NULL);
INSERT INTO throughline.shard_map VALUES ('(this grid has plain maps, so it needs Throughline 0.3.0 or later)', 271, '{}');
INSERT INTO throughline.shard_map VALUES ('shard-1', 271, '{0,2,4,6,8,10,12,14,16,18,20,22,24,26,28,30,32,34,36,38,40,42,44,46,48,50,52,54,56,58,60,62,64,66,68,70,72,74,76,78,80,82,84,86,88,90,92,94,96,98,100,102,104,106,108,110,112,114,116,118,120,122,124,126,128,130,132,134,136,138,140,142,144,146,148,150,152,154,156,158,160,162,164,166,168,170,172,174,176,178,180,182,184,186,188,190,192,194,196,198,200,202,204,206,208,210,212,214,216,218,220,222,224,226,228,230,232,234,236,238,240,242,244,246,248,250,252,254,256,258,260,262,264,266,268,270}');
INSERT INTO throughline.shard_map VALUES ('shard-2', 271, '{1,3,5,7,9,11,13,15,17,19,21,23,25,27,29,31,33,35,37,39,41,43,45,47,49,51,53,55,57,59,61,63,65,67,69,71,73,75,77,79,81,83,85,87,89,91,93,95,97,99,101,103,105,107,109,111,113,115,117,119,121,123,125,127,129,131,133,135,137,139,141,143,145,147,149,151,153,155,157,159,161,163,165,167,169,171,173,175,177,179,181,183,185,187,189,191,193,195,197,199,201,203,205,207,209,211,213,215,217,219,221,223,225,227,229,231,233,235,237,239,241,243,245,247,249,251,253,255,257,259,261,263,265,267,269}');
INSERT INTO throughline.writer VALUES ('3f5f0b14-638a-44a3-a2b3-81057e91bd47', '127.0.0.1:5701', 0, true, '3f5f0b14-638a-44a3-a2b3-81057e91bd47', '2026-12-30 23:55:23.10354+00');
INSERT INTO throughline.writer VALUES ('9ec08300-d622-4a85-a587-804f518f824d', '127.0.0.1:5701', 0, false, '00000000-0000-0000-0000-000000000000', NULL);
INSERT INTO throughline.writer_seen VALUES ('3f5f0b14-638a-44a3-a2b3-81057e91bd47', '2026-12-30 23:55:21.371909+00');
INSERT INTO throughline.writer_seen VALUES ('9ec08300-d622-4a85-a587-804f518f824d', '2026-12-30 23:58:02.429862+00');
INSERT INTO undeclared_maps.entries VALUES ('\x00000000fffffff500000004616e6e61', 229, '\x01ffffffe300000002fffffff500000003746561fffffff5000000046d696c6b6a65c6e8', 0, NULL, '2026-12-30 23:56:04.690982+00', 'carts');
INSERT INTO undeclared_maps.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2026-12-30 23:55:00.810763', 6, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2026-12-30 23:55:00.831264', 7, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2026-12-30 23:55:00.85305', 5, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2026-12-30 23:55:00.873596', 11, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', 351467381, 'throughline_owner', '2026-12-30 23:55:00.908261', 5, true);
SELECT pg_catalog.setval('throughline.change_read_at', 1798675080, true);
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
ALTER TABLE ONLY public.products
    ADD CONSTRAINT products_pkey PRIMARY KEY (code);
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
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.products TO throughline;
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
