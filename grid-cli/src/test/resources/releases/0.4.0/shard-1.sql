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
CREATE TABLE public.customers (
    id bigint NOT NULL,
    full_name text NOT NULL,
    balance numeric(10,2) DEFAULT 0,
    secret text
);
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
ALTER TABLE ONLY public.customers ALTER COLUMN id SET DEFAULT nextval('public.customers_id_seq'::regclass);
INSERT INTO codes.entries VALUES ('permanent', 200, 'for ever', 0, NULL, '2027-01-01 10:53:15.182098+00', NULL);
INSERT INTO codes.entries VALUES ('direct', 218, 'past the cache', 1798800797604, '{3654374427582106176,1798800797619}', '2027-01-01 10:53:17.618892+00', '2066-12-22 10:53:17.618892+00');
INSERT INTO codes.entries VALUES ('expired', 248, 'not purged yet', 0, NULL, '2027-01-01 10:54:22.20247+00', '2020-01-01 00:00:00+00');
INSERT INTO codes.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-01 10:51:47.400032', 15, true);
INSERT INTO codes.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-01 10:51:47.441961', 4, true);
INSERT INTO codes.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-01 10:51:47.456394', 5, true);
INSERT INTO codes.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-01 10:51:47.476896', 2, true);
INSERT INTO codes.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', -305182797, 'throughline_owner', '2027-01-01 10:51:47.488727', 3, true);
INSERT INTO devices.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-01 10:51:47.619388', 8, true);
INSERT INTO devices.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-01 10:51:47.650521', 8, true);
INSERT INTO devices.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-01 10:51:47.677346', 3, true);
INSERT INTO devices.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-01 10:51:47.693199', 1, true);
INSERT INTO devices.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', -1213551237, 'throughline_owner', '2027-01-01 10:51:47.702886', 3, true);
INSERT INTO documents.entries VALUES ('same', 68, '{"a":1,"a":2}', 0, NULL, '2027-01-01 10:53:05.224426+00');
INSERT INTO documents.entries VALUES ('null', 42, 'null', 0, NULL, '2027-01-01 10:53:05.236814+00');
INSERT INTO documents.entries VALUES ('string', 122, '"text"', 0, NULL, '2027-01-01 10:53:05.236893+00');
INSERT INTO documents.entries VALUES ('number', 140, '1.0', 0, NULL, '2027-01-01 10:53:05.258191+00');
INSERT INTO documents.entries VALUES ('object', 54, '{"b": 1,  "a": [1.10, 2e3, null, true], "ü": "\u00fc"}', 0, NULL, '2027-01-01 10:53:05.25825+00');
INSERT INTO documents.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-01 10:51:46.918487', 7, true);
INSERT INTO documents.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-01 10:51:46.941167', 4, true);
INSERT INTO documents.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-01 10:51:46.95751', 8, true);
INSERT INTO documents.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-01 10:51:46.977719', 2, true);
INSERT INTO documents.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', 843009813, 'throughline_owner', '2027-01-01 10:51:46.988002', 5, true);
INSERT INTO kv.entries VALUES ('null', 42, 'null', 0, NULL, '2027-01-01 10:53:02.692947+00');
INSERT INTO kv.entries VALUES ('plain', 86, 'text', 0, NULL, '2027-01-01 10:53:02.693534+00');
INSERT INTO kv.entries VALUES ('a ''quoted'' "key"', 126, 'it''s \ and "that",; and a comma', 0, NULL, '2027-01-01 10:53:02.708561+00');
INSERT INTO kv.entries VALUES ('empty', 56, '', 0, NULL, '2027-01-01 10:53:02.708617+00');
INSERT INTO kv.entries VALUES ('größe', 188, 'Müller 😀', 0, NULL, '2027-01-01 10:53:02.708626+00');
INSERT INTO kv.entries VALUES ('attempt-2', 118, 'past the cache', 1798800796616, '{-5891384499359759072,1798800796630,866225235131312098,1798800796125}', '2027-01-01 10:53:16.629774+00');
INSERT INTO kv.entries VALUES ('imported-1', 70, 'first', 0, NULL, '2027-01-01 10:53:22.092408+00');
INSERT INTO kv.entries VALUES ('imported-4', 6, 'first', 0, NULL, '2027-01-01 10:53:22.109749+00');
INSERT INTO kv.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-01 10:51:46.712667', 8, true);
INSERT INTO kv.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-01 10:51:46.743888', 7, true);
INSERT INTO kv.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-01 10:51:46.771674', 9, true);
INSERT INTO kv.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-01 10:51:46.791143', 2, true);
INSERT INTO kv.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', 1350543802, 'throughline_owner', '2027-01-01 10:51:46.812726', 4, true);
INSERT INTO notes.entries VALUES ('\x00000000fffffff5000000097065726d616e656e74', 200, '\x01fffffff500000008666f722065766572cadec0b5', 0, NULL, '2027-01-01 10:53:15.416636+00', NULL, 0, 0, '2027-01-01 10:53:15.416641+00', NULL);
INSERT INTO notes.entries VALUES ('\x00000000fffffff50000000469646c65', 210, '\x01fffffff5000000107768696c6520697420697320726561647b1b6730', 0, NULL, '2027-01-01 10:53:15.452879+00', '2066-12-22 10:54:15.45288+00', 0, 1261440000000, '2027-01-01 10:53:15.452883+00', NULL);
INSERT INTO notes.entries VALUES ('\x00000000fffffff500000006646972656374', 218, '\x01fffffff50000000e7061737420746865206361636865b21d91ec', 1798800797664, '{3376643511288842868,1798800797680}', '2027-01-01 10:53:17.679801+00', NULL, 0, 0, '2027-01-01 10:53:17.679802+00', NULL);
INSERT INTO notes.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-01 10:51:47.883124', 6, true);
INSERT INTO notes.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-01 10:51:47.902203', 8, true);
INSERT INTO notes.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-01 10:51:47.923371', 4, true);
INSERT INTO notes.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-01 10:51:47.944941', 5, true);
INSERT INTO notes.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', 1303332606, 'throughline_owner', '2027-01-01 10:51:47.96109', 1, true);
INSERT INTO objects.entries VALUES ('\x00000000fffffff900000011', 128, '\x01ffffffcd000007170c0a415e6680', 0, NULL, '2027-01-01 10:53:15.010973+00');
INSERT INTO objects.entries VALUES ('\x00000000fffffff500000006646972656374', 218, '\x01fffffff63ff8000000000000f11725a3', 1798800797696, '{-4368662958390836962,1798800797709}', '2027-01-01 10:53:17.709452+00');
INSERT INTO objects.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-01 10:51:47.218707', 10, true);
INSERT INTO objects.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-01 10:51:47.242833', 10, true);
INSERT INTO objects.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-01 10:51:47.279153', 9, true);
INSERT INTO objects.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-01 10:51:47.298096', 2, true);
INSERT INTO objects.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', -732223193, 'throughline_owner', '2027-01-01 10:51:47.307085', 1, true);
INSERT INTO orders_any.entries VALUES (1, 110, 'delivered', 0, NULL, '2027-01-01 10:53:15.0563+00', 'orders-2025');
INSERT INTO orders_any.entries VALUES (1, 110, 'open', 0, NULL, '2027-01-01 10:53:15.08205+00', 'orders-2026');
INSERT INTO orders_any.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-01 10:51:48.053424', 5, true);
INSERT INTO orders_any.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-01 10:51:48.074438', 12, true);
INSERT INTO orders_any.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-01 10:51:48.099875', 2, true);
INSERT INTO orders_any.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-01 10:51:48.110899', 4, true);
INSERT INTO orders_any.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', -386126709, 'throughline_owner', '2027-01-01 10:51:48.123689', 2, true);
INSERT INTO pictures.entries VALUES ('all', 194, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff', 0, NULL, '2027-01-01 10:53:08.208882+00');
INSERT INTO pictures.entries VALUES ('none', 204, '\x', 0, NULL, '2027-01-01 10:53:08.223256+00');
INSERT INTO pictures.entries VALUES ('png', 106, '\x89504e470d0a1a0a', 0, NULL, '2027-01-01 10:53:08.224686+00');
INSERT INTO pictures.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-01 10:51:47.084632', 8, true);
INSERT INTO pictures.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-01 10:51:47.1062', 2, true);
INSERT INTO pictures.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-01 10:51:47.117257', 2, true);
INSERT INTO pictures.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-01 10:51:47.127688', 3, true);
INSERT INTO pictures.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', -225454044, 'throughline_owner', '2027-01-01 10:51:47.143411', 2, true);
INSERT INTO prices.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-01 10:51:47.761323', 6, true);
INSERT INTO prices.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-01 10:51:47.779149', 9, true);
INSERT INTO prices.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-01 10:51:47.799268', 3, true);
INSERT INTO prices.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-01 10:51:47.814632', 2, true);
INSERT INTO prices.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', 134105566, 'throughline_owner', '2027-01-01 10:51:47.824158', 4, true);
INSERT INTO public.customers VALUES (1, 'Ada', 0.00, NULL);
INSERT INTO public.customers VALUES (2, 'Grace', 7.50, NULL);
INSERT INTO throughline.backup_claim VALUES ('3c763bde-1192-49a5-b05e-5eac70cd6a29', true, '2027-01-01 10:53:43.95006+00');
INSERT INTO throughline.compact_schema VALUES (-3935562641998449999, 'Person', '{address,name}', '{COMPACT,STRING}');
INSERT INTO throughline.compact_schema VALUES (7405794567299392576, 'Address', '{city}', '{STRING}');
INSERT INTO throughline.compact_schema VALUES (-8450668296890101413, 'Seat', '{row}', '{INT32}');
INSERT INTO throughline.compact_schema VALUES (-8470678660016318740, 'Product', '{stock}', '{INT32}');
INSERT INTO throughline.compact_schema VALUES (3096284229493347517, 'Product', '{code,stock}', '{STRING,INT32}');
INSERT INTO throughline.flyway_schema_history VALUES (1, '1', 'grid', 'SQL', 'V1__grid.sql', -1140022258, 'throughline_owner', '2027-01-01 10:51:46.234036', 15, true);
INSERT INTO throughline.flyway_schema_history VALUES (2, '2', 'writers', 'SQL', 'V2__writers.sql', 249330548, 'throughline_owner', '2027-01-01 10:51:46.318051', 18, true);
INSERT INTO throughline.flyway_schema_history VALUES (3, '3', 'replica identity', 'SQL', 'V3__replica_identity.sql', 1111637532, 'throughline_owner', '2027-01-01 10:51:46.36534', 7, true);
INSERT INTO throughline.flyway_schema_history VALUES (4, '4', 'compact schemas', 'SQL', 'V4__compact_schemas.sql', -1138804553, 'throughline_owner', '2027-01-01 10:51:46.391161', 16, true);
INSERT INTO throughline.flyway_schema_history VALUES (5, '5', 'user tables', 'SQL', 'V5__user_tables.sql', 1941470109, 'throughline_owner', '2027-01-01 10:51:46.427895', 19, true);
INSERT INTO throughline.flyway_schema_history VALUES (6, '6', 'refusals without rows', 'SQL', 'V6__refusals_without_rows.sql', -1651424515, 'throughline_owner', '2027-01-01 10:51:46.482628', 4, true);
INSERT INTO throughline.flyway_schema_history VALUES (7, '7', 'intercepted maps', 'SQL', 'V7__intercepted_maps.sql', -820258951, 'throughline_owner', '2027-01-01 10:51:46.509851', 9, true);
INSERT INTO throughline.flyway_schema_history VALUES (8, '8', 'backup claims', 'SQL', 'V8__backup_claims.sql', -2059976810, 'throughline_owner', '2027-01-01 10:51:46.540948', 5, true);
INSERT INTO throughline.flyway_schema_history VALUES (9, NULL, 'rights', 'SQL', 'R__rights.sql', -307208226, 'throughline_owner', '2027-01-01 10:51:46.565394', 8, true);
INSERT INTO throughline.grid VALUES ('aefcda11-f71e-48d8-8ca7-fe6070800dce', 'shard-1', '2027-01-01 10:51:50.092499+00');
INSERT INTO throughline.row_guard VALUES ('"public"."customers"', '2', 1798800798061, '{3825744932070063906,1798800798074}', NULL, '2027-01-01 10:53:18.069555+00');
INSERT INTO throughline.shard_map VALUES ('(this grid has plain maps, so it needs Throughline 0.3.0 or later)', 271, '{}');
INSERT INTO throughline.shard_map VALUES ('shard-1', 271, '{0,2,4,6,8,10,12,14,16,18,20,22,24,26,28,30,32,34,36,38,40,42,44,46,48,50,52,54,56,58,60,62,64,66,68,70,72,74,76,78,80,82,84,86,88,90,92,94,96,98,100,102,104,106,108,110,112,114,116,118,120,122,124,126,128,130,132,134,136,138,140,142,144,146,148,150,152,154,156,158,160,162,164,166,168,170,172,174,176,178,180,182,184,186,188,190,192,194,196,198,200,202,204,206,208,210,212,214,216,218,220,222,224,226,228,230,232,234,236,238,240,242,244,246,248,250,252,254,256,258,260,262,264,266,268,270}');
INSERT INTO throughline.shard_map VALUES ('shard-2', 271, '{1,3,5,7,9,11,13,15,17,19,21,23,25,27,29,31,33,35,37,39,41,43,45,47,49,51,53,55,57,59,61,63,65,67,69,71,73,75,77,79,81,83,85,87,89,91,93,95,97,99,101,103,105,107,109,111,113,115,117,119,121,123,125,127,129,131,133,135,137,139,141,143,145,147,149,151,153,155,157,159,161,163,165,167,169,171,173,175,177,179,181,183,185,187,189,191,193,195,197,199,201,203,205,207,209,211,213,215,217,219,221,223,225,227,229,231,233,235,237,239,241,243,245,247,249,251,253,255,257,259,261,263,265,267,269}');
INSERT INTO throughline.writer VALUES ('e0573455-6133-4f7f-9017-f849f4c95bea', '127.0.0.1:5701', 5, true, 'e0573455-6133-4f7f-9017-f849f4c95bea', '2027-01-01 10:52:39.146048+00');
INSERT INTO throughline.writer VALUES ('30495d70-b67e-45c9-a6b6-1434480ac65d', '127.0.0.1:5702', 3, true, '30495d70-b67e-45c9-a6b6-1434480ac65d', '2027-01-01 10:52:41.372968+00');
INSERT INTO throughline.writer VALUES ('3c763bde-1192-49a5-b05e-5eac70cd6a29', '127.0.0.1:5703', 3, true, '3c763bde-1192-49a5-b05e-5eac70cd6a29', '2027-01-01 10:52:42.011985+00');
INSERT INTO throughline.writer VALUES ('d562589d-d7c6-415e-83ae-0818c81f31f3', '127.0.0.1:5701', 0, false, '00000000-0000-0000-0000-000000000000', NULL);
INSERT INTO throughline.writer_seen VALUES ('d562589d-d7c6-415e-83ae-0818c81f31f3', '2027-01-01 10:54:20.445354+00');
INSERT INTO throughline.writer_seen VALUES ('e0573455-6133-4f7f-9017-f849f4c95bea', '2027-01-01 10:52:38.608141+00');
INSERT INTO throughline.writer_seen VALUES ('30495d70-b67e-45c9-a6b6-1434480ac65d', '2027-01-01 10:52:38.70405+00');
INSERT INTO throughline.writer_seen VALUES ('3c763bde-1192-49a5-b05e-5eac70cd6a29', '2027-01-01 10:52:40.683908+00');
INSERT INTO undeclared_maps.flyway_schema_history VALUES (1, '1', 'entries', 'SQL', 'V1__entries.sql', -826956598, 'throughline_owner', '2027-01-01 10:51:48.195097', 7, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (2, '2', 'key type', 'SQL', 'V2__key_type.sql', 722687146, 'throughline_owner', '2027-01-01 10:51:48.213733', 7, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (3, '3', 'serialized', 'SQL', 'V3__serialized.sql', 1739306770, 'throughline_owner', '2027-01-01 10:51:48.236284', 4, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (4, '4', 'shared table', 'SQL', 'V4__shared_table.sql', 150696988, 'throughline_owner', '2027-01-01 10:51:48.249667', 4, true);
INSERT INTO undeclared_maps.flyway_schema_history VALUES (5, NULL, 'rights', 'SQL', 'R__rights.sql', 351467381, 'throughline_owner', '2027-01-01 10:51:48.264498', 2, true);
SELECT pg_catalog.setval('public.customers_id_seq', 1, false);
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
ALTER TABLE ONLY public.customers
    ADD CONSTRAINT customers_pkey PRIMARY KEY (id);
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
CREATE TRIGGER throughline_delete AFTER DELETE ON public.customers REFERENCING OLD TABLE AS throughline_old FOR EACH STATEMENT WHEN (((current_setting('throughline.member'::text, true) IS DISTINCT FROM 'on'::text) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.note_change_9f88679699e637f78e2778ef928cb96a();
CREATE TRIGGER throughline_truncate AFTER TRUNCATE ON public.customers FOR EACH STATEMENT EXECUTE FUNCTION throughline.note_change_9f88679699e637f78e2778ef928cb96a();
CREATE TRIGGER throughline_update AFTER UPDATE ON public.customers REFERENCING OLD TABLE AS throughline_old FOR EACH STATEMENT WHEN (((current_setting('throughline.member'::text, true) IS DISTINCT FROM 'on'::text) OR (pg_trigger_depth() > 0))) EXECUTE FUNCTION throughline.note_change_9f88679699e637f78e2778ef928cb96a();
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
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.customers TO throughline;
GRANT TRIGGER ON TABLE public.customers TO throughline_owner;
GRANT USAGE ON SEQUENCE public.customers_id_seq TO throughline;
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
