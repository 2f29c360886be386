# shellcheck shell=bash disable=SC2034,SC2154 # The parts of grid-restore share their variables.
# Reads pgBackRest's repository, and adds small files to its archive. pgBackRest finds the archive by the control file in $folder.

position() { echo $((16#${1%/*} << 32 | 16#${1#*/})); }
history_name() { printf '%08X.history' "$1"; }

# segment_name TIMELINE POSITION, with the position as a number.
segment_name() {
  printf '%08X%08X%08X' "$1" $(($2 >> 32)) $((($2 & 0xFFFFFFFF) / $(control_value "$folder" 'Bytes per WAL segment')))
}

# pgBackRest prints one line, with the keys of each object in alphabetical order, and times in whole seconds.
read_catalog() {
  catalog="$(pgbackrest info --output=json)" || fail "pgBackRest cannot read its repository: $catalog"
  # pgBackRest reports an error of the repository as this status, and ends with 0.
  [[ $catalog != *'"status":{"code":99,"lock"'* ]] \
    || fail "pgBackRest cannot read the backups of $shard. Check the repository's path, rights and passphrase. See: pgbackrest info"
}

# Sets $all_backups, the newest first, as lines of "label timeline end-position end-time bytes". Sets $backups to those that ended before
# the moment, and lists their archive.
list_backups() {
  local ended=$((1 << 62)) database
  local pattern='^:"(.{8}).*"database":(\{[^}]*\}).*"size":([0-9]+)\},"label":"([^"]+)".*"lsn":\{[^}]*"stop":"([^"]+)".*"timestamp":\{[^}]*"stop":([0-9]+).*'
  read_catalog
  [ "$moment" = latest ] || ended="$(date --date "$moment" +%s)"
  all_backups="$(sed -nE "s/$pattern/\4 \1 \5 \6 \3 \2/p" <<< "${catalog//'"archive":{"start"'/$'\n'}" | sort -k4,4nr)"
  # Each major version of PostgreSQL has its own archive, in which timelines count from 1 again.
  database="$(awk -v ended="$ended" '$4 < ended { print $6; exit }' <<< "$all_backups")"
  [ -n "$database" ] || fail "$shard has no backup that ended before the moment $moment. See: pgbackrest info"
  all_backups="$(grep -F "$database" <<< "$all_backups" | cut -d ' ' -f 1-5)"
  backups="$(awk -v ended="$ended" '$4 < ended' <<< "$all_backups")"
  list_archive "$database"
}

# list_archive DATABASE: takes that object of the catalog. Sets $archived to the sorted names of its archive's files.
list_archive() {
  local repository="${1##*:}"
  [[ $catalog =~ "$1"',"id":"'([^\"]+) ]] || fail "$shard has no archive. See: pgbackrest info"
  archived="$(pgbackrest repo-ls --repo="${repository%\}}" --recurse "archive/$shard/${BASH_REMATCH[1]}")" \
    || fail "pgBackRest cannot list the archive of $shard."
  # A server that dies while it archives leaves a file with a second suffix, which does not count.
  archived="$(sed -nE 's|^.*/([0-9A-F]{24})-[0-9a-f]{40}(\.[a-z0-9]+)?$|\1|p; /^[0-9A-Za-z]+\.[a-z]+$/p' <<< "$archived" | LC_ALL=C sort -u)"
}

is_archived() { grep -qxF "$1" <<< "$archived"; }
segments_of() { grep -xE "$(printf %08X "$1")[0-9A-F]{16}" <<< "$archived" || true; }
archived_timelines() { grep -oE '^[0-9A-F]{8}' <<< "$archived" | uniq | while read -r number; do echo $((16#$number)); done; }

# Copies a file to $work/wal, and returns 1 if the archive lacks it.
fetch() {
  pgbackrest archive-get --pg1-path="$folder" --no-archive-async --log-level-console=warn "$1" "$work/wal/$1" >&2 && return
  (($? == 1)) || fail "pgBackRest cannot read $1 from the archive."
  return 1
}

# Adds a file of $work/wal. pgBackRest treats every file that is no segment as it treats a history file: it stores and replaces it unread.
push() {
  # With archive-push-queue-max, pgBackRest looks into this folder.
  mkdir -p "$work/wal/archive_status"
  pgbackrest archive-push --pg1-path="$folder" --no-archive-async --log-level-console=warn "$work/wal/$1" >&2
}

# Prints the forks in a timeline's history file, which has been fetched, the newest first, as lines of "parent position reason".
forks() { grep -s '^[0-9]' "$work/wal/$(history_name "$1")" | tac || true; }

# timed_records SEGMENT [OPTION...]: prints "kind time" for each record that has a time. Only a promoted standby writes END_OF_RECOVERY.
timed_records() {
  # A damaged file must not block the moments before it. A replay that needs the file fails.
  (fetch "$1") || return 0
  # pg_waldump reports the end of the WAL as an error.
  TZ=UTC LC_ALL=C pg_waldump "${@:2}" "$work/wal/$1" 2> /dev/null \
    | sed -nE 's/.*desc: (END_OF_RECOVERY|COMMIT|ABORT) (.*time )?([0-9-]{10} [0-9:.]+) UTC.*/\1 \3+00/p' || true
  rm "$work/wal/$1"
}

# first_record TIMELINE FORK: prints the timeline's first record that has a time. It prints "none" if the timeline's WAL has no such record,
# and "missing" if the archive lacks its beginning.
first_record() {
  local at records start=(--start "$2") outcome=missing
  at="$(position "$2")"
  while is_archived "$(segment_name "$1" "$at")"; do
    records="$(timed_records "$(segment_name "$1" "$at")" "${start[@]}")"
    [ -z "$records" ] || { echo "${records%%$'\n'*}" && return; }
    start=() outcome=none at=$((at + $(control_value "$folder" 'Bytes per WAL segment')))
  done
  echo "$outcome"
}

# Prints the time of a timeline's last archived commit in microseconds, or 0.
last_commit() {
  local segment records
  for segment in $(segments_of "$1" | tac); do
    records="$(timed_records "$segment" --rmgr Transaction | tail -1)"
    [ -z "$records" ] || { microseconds "${records#* }" && return; }
  done
  echo 0
}
