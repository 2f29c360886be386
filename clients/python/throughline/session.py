"""Overrides the settings of the server, the database and the role that our SQL depends on. SessionSettings.java explains each."""

import psycopg
from psycopg.rows import TupleRow

# If the role or the database prefers serializable transactions, a standby refuses every query. This statement holds for the
# rest of its message, and leaves nothing in a session that a pooler shares.
_READ_COMMITTED = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED;"

_SETTINGS = """
SELECT set_config(name, own, false)
FROM (VALUES ('default_transaction_isolation', 'read committed'), ('default_transaction_deferrable', 'off'),
             ('statement_timeout', '0'), ('lock_timeout', '0'), ('transaction_timeout', '0'),
             ('idle_in_transaction_session_timeout', '0'), ('idle_session_timeout', '0'),
             ('client_min_messages', 'warning'), ('exit_on_error', 'off'),
             ('row_security', 'off'), ('gin_fuzzy_search_limit', '0'), ('enable_bitmapscan', 'on'),
             ('standard_conforming_strings', 'on'), ('array_nulls', 'on'), ('quote_all_identifiers', 'off'),
             ('extra_float_digits', '1'), ('bytea_output', 'hex'), ('DateStyle', 'ISO')) AS session (name, own)
WHERE current_setting(name, true) IS NOT NULL;
SET throughline.follows_routes = on;
RESET TimeZone;
SELECT set_config('search_path', ltrim(string_agg(part, ',' ORDER BY btrim(part, ' "') = '$user', place)), false)
FROM unnest(string_to_array(current_setting('search_path'), ',')) WITH ORDINALITY AS path (part, place)
HAVING current_user = 'throughline' AND count(*) > 1"""


def early_row(connection: psycopg.Connection[TupleRow], query: str) -> TupleRow:
    """Returns the one row of a query, in a session that is not set up yet."""
    # psycopg would prepare a query that it sees often, in whichever session a pooler happens to give it.
    cursor = connection.execute(_READ_COMMITTED + query, prepare=False)
    cursor.nextset()
    return cursor.fetchall()[0]


def set_up(connection: psycopg.Connection[TupleRow]) -> None:
    """To be called once the connection is known to keep its session."""
    connection.execute(_READ_COMMITTED + _SETTINGS, prepare=False)
