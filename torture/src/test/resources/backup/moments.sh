# shellcheck shell=bash
# The steps of RestoredMomentsTest, on one server with Debian's layout. Each mark is a row, and names the moment after its commit.
export PGDATA="$WORK/15/main" PGHOST="$WORK" PGUSER=postgres POSTGRESQL_CONF="$WORK/etc/postgresql.conf"
export PGBACKREST_CONFIG=/dev/null PGBACKREST_STANZA=shard-1 PGBACKREST_REPO1_PATH="$WORK/repository" PGBACKREST_REPO1_RETENTION_FULL=9
export PGBACKREST_PG1_PATH="$PGDATA" PGBACKREST_PG1_SOCKET_PATH="$WORK" PGBACKREST_PG1_PORT="$PGPORT" PGBACKREST_PG1_USER=postgres
export PGBACKREST_LOCK_PATH="$WORK/locks" PGBACKREST_SPOOL_PATH="$WORK/spool" PGBACKREST_LOG_LEVEL_FILE=off
export PGBACKREST_COMPRESS_TYPE=lz4 PGBACKREST_REPO1_BUNDLE=y PGBACKREST_START_FAST=y

sql() { psql -qAt -c "$@"; }
start() { pg_ctl start -s -l "$WORK/postgres.log" -o "-c config_file=$POSTGRESQL_CONF"; }
mark() { sql "INSERT INTO marks VALUES ('$1')" && date -u '+%F %T.%6N+00' > "$1.moment"; }
marks() { sql "SELECT 'marks: ' || string_agg(mark, '' ORDER BY mark) || '.' FROM marks" "$@"; }
restore() { grid-restore shard "$(cat "$1.moment")" && start && marks; }
copy() { grid-restore copy "$(cat "$1.moment")" --port "$COPY_PORT" && marks -h 127.0.0.1 -p "$COPY_PORT"; }
look() { copy "$1" && grid-restore remove-copy; }
refused() { if "$@"; then exit 1; else echo "exit code $?"; fi; }

# pgBackRest knows a backup's end in whole seconds.
backup() {
  pgbackrest backup --type=full
  local ended=$EPOCHSECONDS
  until ((EPOCHSECONDS > ended)); do sleep 0.1; done
}

# The server becomes its own standby, so that the old timeline's last file is never archived under its own name.
fail_over() {
  pg_ctl stop -s -m immediate
  touch "$PGDATA/standby.signal"
  start
  pg_ctl promote -s
}

create() {
  initdb --no-sync --wal-segsize=1 -A trust -U postgres > /dev/null
  mkdir etc
  mv "$PGDATA"/{postgresql,pg_hba,pg_ident}.conf etc
  printf '%s\n' 'local all all trust' 'host postgres all 127.0.0.1/32 trust' > etc/pg_hba.conf
  printf '%s\n' "data_directory = '$PGDATA'" "hba_file = '$WORK/etc/pg_hba.conf'" "ident_file = '$WORK/etc/pg_ident.conf'" \
    "external_pid_file = '$WORK/main.pid'" "unix_socket_directories = '$WORK'" "listen_addresses = ''" 'fsync = off' \
    'autovacuum = off' 'archive_mode = on' "archive_command = 'pgbackrest archive-push %p'" >> "$POSTGRESQL_CONF"
  echo latest > latest.moment
  touch strays strays.begun
  start
  sql 'CREATE TABLE marks (mark text)'
  pgbackrest stanza-create
  backup
}

timeline() { sql "SELECT ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::integer"; }
take_backup() { "$WORK/docker/patroni/take-backup" && sleep 1; }
is_archived() { [ "$(sql "SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'")" = 0 ]; }
has_failed_to_archive() { [ "$(sql 'SELECT failed_count > 0 FROM pg_stat_archiver')" = t ]; }
has_standby() { [ "$(sql "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND sync_state = 'sync'")" = 1 ]; }

# From now on a commit needs a standby, as on a real shard. pg_receivewal stands in for one, and follows each server that starts here.
require_standby() {
  echo 'local replication all trust' >> etc/pg_hba.conf
  sql "ALTER SYSTEM SET synchronous_standby_names = '*'" -c 'SELECT pg_reload_conf()'
  while sleep 0.2 && [ -d "$WORK/etc" ]; do
    rm -rf "$WORK/standby" && mkdir "$WORK/standby"
    pg_receivewal --synchronous --no-loop --directory "$WORK/standby" || true
  done &> /dev/null &
  until has_standby; do sleep 0.1; done
}

# Runs a command on a spare server, which has the shard's settings and repository, and no standby.
elsewhere() (
  mkdir -p spare
  sed "s|$PGDATA|$WORK/spare/data|; s|main.pid|spare.pid|" "$POSTGRESQL_CONF" > spare/postgresql.conf
  export PGDATA="$WORK/spare/data" PGPORT="$COPY_PORT" POSTGRESQL_CONF="$WORK/spare/postgresql.conf"
  export PGBACKREST_PG1_PATH="$PGDATA" PGBACKREST_PG1_PORT="$PGPORT" PGOPTIONS='-c synchronous_commit=local'
  "$@"
)

# The spare server takes a write, archives it, and is thrown away. The file "strays" lists what it has archived.
misbehave() {
  sql "INSERT INTO marks VALUES ('!')"
  local segment number
  segment="$(sql 'SELECT pg_walfile_name(pg_switch_wal())')"
  until is_archived || has_failed_to_archive; do sleep 0.1; done
  pg_ctl stop -s -m immediate
  number="${segment:0:8}"
  find repository/archive -name "$number*-*" -newer strays.begun >> strays
  rm -r spare
}

# These two run their arguments as a command while the spare server is a primary.
stray_promotion() {
  rm -rf spare && touch strays.begun
  pg_basebackup --no-sync --checkpoint fast --pgdata spare/data
  touch spare/data/standby.signal
  elsewhere start
  elsewhere pg_ctl promote -s
  "$@"
  elsewhere misbehave
}

restore_elsewhere() {
  rm -rf spare && touch strays.begun
  elsewhere grid-restore shard latest || return 0
  elsewhere start
  "$@"
  elsewhere misbehave
}

lose_all() { pg_ctl stop -s -m immediate && rm -r 15/*; }
