# shellcheck shell=bash disable=SC2034,SC2154 # The parts of grid-restore share their variables.
# Restores the present moment into a copy, compares its rows with the shard's, and deletes it.

rehearsal_settings() {
  printf '%s\n' "listen_addresses = ''" 'ssl = off' "ident_file = '/dev/null'" 'archive_mode = off'
}

on_shard() { psql --no-psqlrc --quiet -At --set ON_ERROR_STOP=1 "$@"; }

# count_rows PSQL DATABASE XID: prints "rows|rows that are older than XID|table" for each table.
count_rows() {
  PGDATABASE="$2" PGOPTIONS='-c search_path=pg_catalog -c statement_timeout=0' "$1" --set horizon="$3" << 'SQL'
SELECT format('SELECT count(*), count(*) FILTER (WHERE age(xmin) > age(%L::xid8::xid)), %L FROM ONLY %s',
    :'horizon', current_database() || '.' || oid::regclass, oid::regclass)
FROM pg_class WHERE relkind = 'r' AND relpersistence = 'p' AND oid >= 16384 ORDER BY oid::regclass::text \gexec
SQL
}

# The shard goes on writing, so the counts may differ. But the copy must have as many rows as the shard has kept unchanged since the moment.
compare_rows() {
  local databases database
  databases="$(query 'SELECT datname FROM pg_database WHERE datallowconn AND NOT datistemplate AND datconnlimit <> -2 ORDER BY 1')" || exit 1
  while IFS= read -r database; do
    count_rows on_shard "$database" "$1" >> "$work/shard.rows" || fail "The shard's rows in $database cannot be counted."
    count_rows recovered "$database" "$1" >> "$work/copy.rows" || fail "The restored rows in $database cannot be counted."
  done <<< "$databases"
  awk -F '|' '
    BEGIN { printf "%12s %12s  %s\n", "restored", "on the shard", "table" }
    { table = substr($0, length($1 $2) + 3) }
    FILENAME == ARGV[1] { restored[table] = $1; next }
    $1 > 0 || restored[table] > 0 {
      lacks = restored[table] + 0 < $2 + 0
      failed = failed || lacks
      printf "%12.0f %12.0f  %s%s\n", restored[table], $1, table, lacks ? " LACKS ROWS" : ""
    }
    END { exit failed }' "$work/copy.rows" "$work/shard.rows"
}

rehearse() {
  local role horizon
  role="$(server_role)"
  [ "$role" = primary ] || fail "Run this command on the running primary of $shard, with whose rows it compares the restored ones." 2
  # pgBackRest knows a backup's end in whole seconds.
  sleep 1
  horizon="$(query 'SELECT pg_snapshot_xmin(pg_current_snapshot())')"
  moment="$(query "SELECT to_char(clock_timestamp() AT TIME ZONE 'UTC', 'YYYY-MM-DD HH24:MI:SS.US+00')")"
  recover_copy rehearsal_settings
  trap 'discard; rm -rf "$copy"' EXIT
  compare_rows "$horizon" || fail "The rehearsal has failed, because the restored tables lack rows. Unless one was just renamed, take a full backup, and rehearse again."
  echo "The rehearsal has restored $shard in $SECONDS s. Counts differ only where the shard has written since. Nothing was changed."
}
