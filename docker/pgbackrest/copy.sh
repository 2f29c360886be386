# shellcheck shell=bash disable=SC2034,SC2154 # The parts of grid-restore share their variables.
# A read-only copy of the shard in the folder $copy.

# The copy must add no timeline to the archive.
copy_settings() {
  printf '%s\n' "listen_addresses = '$listen'" "ident_file = '$(setting ident_file)'" "cluster_name = 'restored copy'" \
    'archive_mode = off'
}

# Makes the copy a standby without a source of WAL, which takes no write, and which no client takes for a primary. Had it only paused
# at the moment, it would keep the locks of the next commit for ever, such as that of a mistaken DROP TABLE.
freeze() {
  pg_ctl stop --silent --pgdata "$folder" --timeout 86400
  sed -i '/^recovery_target/d' "$folder/postgresql.auto.conf"
  printf '%s\n' "restore_command = ''" 'recovery_target_timeline = current' 'hot_standby = on' >> "$folder/postgresql.auto.conf"
  touch "$folder/standby.signal"
  cat "$1" >> "$work/pg_hba.conf"
  start_recovery
  # "grid export" refuses a standby that has not paused.
  until [ "$(ask 'SELECT pg_get_wal_replay_pause_state() FROM pg_wal_replay_pause()' 2> /dev/null)" = paused ]; do
    kill -0 "$postmaster" 2> /dev/null || fail "The copy did not start: $(tail -20 "$work/log")"
    sleep 0.2
  done
}

removal() {
  if [ "$copy" = "$PGDATA.copy" ]; then echo "$me remove-copy"; else echo "$me remove-copy --folder ${copy@Q}"; fi
}

# recover_copy SETTINGS
recover_copy() {
  local role
  work="$copy" folder="$copy/data"
  [ ! -f "$copy/restored-copy" ] || fail "$copy has a copy already. Name another --folder and --port, or run: $(removal)" 2
  [[ ! -e $copy && $copy != "$PGDATA"/* ]] || fail "The copy needs a new folder outside PGDATA, which $copy is not. Name another --folder." 2
  refuse_tablespaces
  role="$(server_role)"
  lock_work
  trap 'discard; rm -rf "$copy"; echo "No copy was made." >&2' EXIT
  touch "$copy/restored-copy"
  [ "$role" != primary ] || archive_newest_wal
  recover "$1"
}

start_copy() {
  local rules=""
  [ ! -f "$config" ] || rules="$(setting hba_file)"
  recover_copy copy_settings
  keep_own_files
  freeze "${rules:-$folder/pg_hba.conf}"
  trap - EXIT
  echo "A read-only copy of $shard at $moment is running. Read it with: grid export MAP FILE --from $listen:$port"
  echo "Then remove it with: $(removal)"
}

remove_copy() {
  work="$copy" folder="$copy/data"
  [ -f "$copy/restored-copy" ] || fail "$copy is no copy that this command has made. If yours is elsewhere, name its --folder." 2
  lock_work
  discard
  rm -rf "$copy"
  echo "The copy in $copy is removed."
}
