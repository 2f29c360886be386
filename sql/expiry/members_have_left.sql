-- Removes the constraint of wait_for_members.sql once it refuses nothing. It only costs a little time, so a busy table may keep it.
DO $$
BEGIN
    IF NOT EXISTS (
        SELECT FROM pg_constraint JOIN throughline.writer ON strpos(pg_get_constraintdef(pg_constraint.oid), member::text) > 0
        WHERE conrelid = '"${schema}".entries'::regclass AND conname = 'writer_needs_restarted_members' AND NOT fenced
    ) THEN
        SET LOCAL lock_timeout = '100ms';
        ALTER TABLE "${schema}".entries DROP CONSTRAINT writer_needs_restarted_members;
    END IF;
EXCEPTION WHEN lock_not_available THEN
    NULL;
END
$$;
