-- Shows a user only the guards of the tables that it may write to. A row policy cannot do that, because members of every
-- release switch row_security off.
SET LOCAL lock_timeout = '2s';

-- The writer of a map that omits columns has no grant on the whole table. It is known by xmin, which every direct write reads.
CREATE OR REPLACE FUNCTION throughline.may_guard(table_name text) RETURNS boolean LANGUAGE plpgsql STABLE
SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    parts name[] := parse_ident(table_name);
BEGIN
    RETURN EXISTS (
        SELECT FROM pg_class AS class JOIN pg_namespace AS schema ON schema.oid = relnamespace
        WHERE nspname = parts[1] AND relname = parts[2] AND relkind IN ('r', 'p') AND relpersistence <> 't'
          AND has_schema_privilege(schema.oid, 'USAGE') AND has_column_privilege(class.oid, 'xmin', 'SELECT')
          AND (has_table_privilege(class.oid, 'DELETE') OR has_any_column_privilege(class.oid, 'INSERT, UPDATE')));
END
$$;

-- ON CONFLICT reaches the rows that a view hides, and a CHECK OPTION is tested only afterwards.
CREATE OR REPLACE FUNCTION throughline.check_guard() RETURNS trigger LANGUAGE plpgsql
SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF NOT throughline.may_guard(NEW.table_name) THEN
        RAISE insufficient_privilege USING MESSAGE = format('permission denied for table %s', NEW.table_name);
    END IF;
    RETURN NEW;
END
$$;

CREATE OR REPLACE TRIGGER check_guard BEFORE INSERT ON throughline.row_guard FOR EACH ROW
WHEN (NOT has_table_privilege('throughline.row_guard'::regclass, 'INSERT')) EXECUTE FUNCTION throughline.check_guard();

-- The condition is one for the index. With a filter, EXPLAIN ANALYZE would count the hidden rows that match a key.
CREATE OR REPLACE VIEW throughline.own_row_guard WITH (security_barrier) AS
SELECT * FROM throughline.row_guard WHERE table_name = ANY (ARRAY(
    WITH RECURSIVE guarded (name) AS (
        SELECT min(table_name) FROM throughline.row_guard
        UNION ALL
        SELECT (SELECT min(table_name) FROM throughline.row_guard WHERE table_name > name) FROM guarded WHERE name IS NOT NULL)
    SELECT name FROM guarded WHERE name IS NOT NULL AND throughline.may_guard(name)));
