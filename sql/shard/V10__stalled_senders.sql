-- Lists Throughline's sessions that wait for their sender inside a transaction, and ends some of them (docs/internals/write-path.md).
-- A session's mark changes with each message that it receives, and with the progress of a COPY. So a session that has moved on since
-- the caller saw it is not ended. An overdue session is ended only if another session waits for it, and an abandoned one in any case.
CREATE OR REPLACE FUNCTION "${schema}".waiting_senders(overdue text[], abandoned text[])
RETURNS TABLE (mark text, description text, retries boolean, writes boolean, waited_millis bigint, outcome text) LANGUAGE plpgsql
SET search_path = pg_catalog, pg_temp AS $$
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
$$;

-- A role can see and end only its own sessions. This function lets members reach those of the mover, and those of users' resilient
-- clients if the owner has pg_read_all_stats and pg_signal_backend. Members so need no right to end sessions in general.
CREATE OR REPLACE FUNCTION "${schema}".waiting_senders_as_owner(overdue text[], abandoned text[])
RETURNS TABLE (mark text, description text, retries boolean, writes boolean, waited_millis bigint, outcome text) LANGUAGE plpgsql
SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN QUERY SELECT * FROM "${schema}".waiting_senders(overdue, abandoned);
END
$$;
REVOKE ALL ON FUNCTION "${schema}".waiting_senders_as_owner FROM PUBLIC;
