-- Stands in place of a new value for a unique column that a sequence fills and that is not the map's key.
-- It is strict, so a null passes, with which no later value collides.
CREATE OR REPLACE FUNCTION "${schema}".refuse_sequence_value(of_column text, value anyelement)
RETURNS anyelement LANGUAGE plpgsql STRICT AS $$
BEGIN
    RAISE EXCEPTION USING ERRCODE = 'integrity_constraint_violation',
        MESSAGE = format('the column %I takes its values from a sequence, so a put cannot set it to %s', of_column, value),
        DETAIL = 'Leave the field out, or give the column read-only: true. If you set allow-inserts: true for the map '
            'instead, a later insert of another program fails when the sequence reaches this value.';
END
$$;
