-- Removes the triggers of the change feed from all tables. The owner of a trigger's function may do that without any
-- right on the table.
DO $$
DECLARE
    logging regprocedure;
BEGIN
    SET LOCAL lock_timeout = '2s';
    FOR logging IN
        SELECT oid FROM pg_proc WHERE pronamespace = to_regnamespace('throughline') AND starts_with(proname, 'note_change_')
    LOOP
        EXECUTE format('DROP FUNCTION %s CASCADE', logging);
    END LOOP;
END
$$;
