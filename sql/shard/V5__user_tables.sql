-- What maps on users' own tables need, because Throughline adds nothing to such a table.

-- The guard of a key that a resilient client has written. A table of ours has not_before and attempts in each row
-- (docs/attempts.md). Plain puts and deletes never touch this table.
CREATE TABLE IF NOT EXISTS "${schema}".row_guard (
    table_name  text COLLATE "C",
    key         text COLLATE "C",
    not_before  bigint      NOT NULL DEFAULT 0,
    attempts    bigint[],
    admitted    bigint[],   -- the id and the deadline of the write under way; afterwards null, or only the id if the row did not take it
    written_at  timestamptz NOT NULL,
    PRIMARY KEY (table_name, key)
) WITH (fillfactor = 70);

-- Writes rows one by one, each under a savepoint, and returns those that PostgreSQL has refused. A batch that has met a
-- violation needs only one more round trip this way. The statements run with the caller's own rights.
CREATE OR REPLACE FUNCTION "${schema}".write_each(
    statements text[], keys text[], documents text[], deadlines bigint[], ids bigint[])
RETURNS TABLE (number integer, state text, message text) LANGUAGE plpgsql AS $$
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
            number := place;
            state := SQLSTATE;
            message := concat_ws('. ', SQLERRM, nullif(rtrim(detail, '.'), ''),
                'Constraint: ' || nullif(of_constraint, ''), 'Column: ' || nullif(of_column, ''));
            RETURN NEXT;
        END;
    END LOOP;
END
$$;

-- Stands in place of a new row's key where a sequence makes the keys.
CREATE OR REPLACE FUNCTION "${schema}".refuse_new_key(key anyelement) RETURNS anyelement LANGUAGE plpgsql AS $$
BEGIN
    RAISE EXCEPTION USING ERRCODE = 'no_data_found',
        MESSAGE = format('no row has the key %s, and the table takes new keys from a sequence', key),
        DETAIL = 'Insert the row with SQL. If you set allow-inserts: true for the map instead, a later insert of '
            'another program fails when the sequence reaches this key.';
END
$$;
