# shellcheck shell=bash disable=SC2034,SC2154 # The parts of grid-restore share their variables.
# The server in PGDATA, which may be running, stopped or lost.

# Sets $config to the server's postgresql.conf, which may be lost too.
find_server() {
  # Debian keeps the settings of /var/lib/postgresql/15/main in /etc/postgresql/15/main, and its programs off the PATH.
  local version program
  version="$(cat "$PGDATA/PG_VERSION" 2> /dev/null || basename "$(dirname "$PGDATA")")"
  command -v pg_ctl > /dev/null || PATH="/usr/lib/postgresql/$version/bin:$PATH"
  for program in pgbackrest postgres psql pg_ctl pg_controldata pg_isready pg_waldump; do
    command -v "$program" > /dev/null || fail "$program is not on the PATH. Install it, or add its folder." 2
  done
  config="$PGDATA/postgresql.conf"
  [[ -f $config || -n $patroni ]] || config="${PG_CLUSTER_CONF_ROOT:-/etc/postgresql}/$version/$(basename "$PGDATA")/postgresql.conf"
  [[ -z ${POSTGRESQL_CONF:-} || -f $POSTGRESQL_CONF ]] || fail "POSTGRESQL_CONF names $POSTGRESQL_CONF, which is no file." 2
  config="$(realpath -ms "${POSTGRESQL_CONF:-$config}")"
  PGDATA="$(realpath -m "$PGDATA")"
}

query() { psql --no-psqlrc --quiet -At --dbname postgres --command "$1"; }
is_running() { pg_ctl status --pgdata "$1" &> /dev/null; }
setting() { postgres -C "$1" -D "$(dirname "$config")" -c config_file="$config"; }
control_value() { LC_ALL=C pg_controldata "$1" | sed -n "s/^$2: *//p"; }

# Fails if $folder is of another shard than PGDATA. A lost PGDATA fits any.
is_same_shard() {
  local own
  own="$(control_value "$PGDATA" 'Database system identifier' 2> /dev/null || true)"
  [[ -z $own || $own = "$(control_value "$folder" 'Database system identifier')" ]]
}

# Prints primary, standby or stopped.
server_role() {
  local answer
  # A mistyped PGDATA looks like a lost one, and its restore would leave the real server as it is.
  is_running "$PGDATA" || pg_isready --quiet || { echo stopped && return; }
  answer="$(query "SELECT CASE WHEN pg_is_in_recovery() THEN 'standby' ELSE 'primary' END, current_setting('data_directory')")" \
    || fail "A server runs, but does not answer. Set PGHOST, PGPORT and PGUSER for the superuser of the one in $PGDATA, or stop it."
  [ "${answer#*|}" -ef "$PGDATA" ] || fail "PGHOST and PGPORT lead to the server in ${answer#*|}, but PGDATA is $PGDATA." 2
  echo "${answer%%|*}"
}

stop_server() {
  ! is_running "$PGDATA" || pg_ctl stop --silent --timeout 600
}

# A second server would write into the first one's tablespaces, because their paths are in the backup and in the WAL.
refuse_tablespaces() {
  [ -z "$(ls -A "$PGDATA/pg_tblspc" 2> /dev/null)" ] || fail "$PGDATA has tablespaces, so nothing can be restored beside it. Use an empty server." 2
}

refuse_members() {
  local members
  members="$(query "SELECT string_agg(DISTINCT host(client_addr), ', ') FROM pg_stat_activity WHERE application_name ^@ 'throughline member'")" || exit 1
  [ -z "$members" ] || fail "Stop all members first, because their memory is newer than the restored rows. Some are connected from $members."
}

# Only a restore to the newest write of a running primary undoes nothing.
went_back=on

archive_newest_wal() {
  look_at_primary
  echo "Archiving the newest WAL."
  # A recovery ends at the first commit after its moment, so there has to be one in the archive.
  if ! query 'SET synchronous_commit = local; SELECT pg_current_xact_id()' > /dev/null || ! pgbackrest check; then
    # A recovery fails if it misses its moment, but it takes any end of the archive for the latest.
    [ "$moment" != latest ] || fail "The archive lacks the newest writes of $shard. Mend the archiving first, or name a moment."
    echo "The newest WAL could not be archived, so the restore may not reach a recent moment." >&2
  fi
  [ "$moment" != latest ] || went_back=off
}
