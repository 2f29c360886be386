# shellcheck shell=bash disable=SC2034,SC2154 # The parts of grid-restore share their variables.
# Decides which timeline and which backup lead to $moment.
#
# Every restore and every failover begins a timeline with a higher number. PostgreSQL follows the one that it is told, and stops at
# the first commit after the moment. On a timeline that forked before the moment but began after it, that gives the rows of the fork,
# without an error. pgBackRest chooses a backup by its time alone, even one that a restore has undone.
#
# The shard's timeline at a moment is the last one that had begun by then. Only its first WAL records tell when it began: a history
# file has the place of the fork, and a file's date changes when the repository is copied. If those records are missing, an older
# timeline is chosen. That one has no commit after the moment, so the replay fails.

position() { echo $((16#${1%/*} << 32 | 16#${1#*/})); }

# Sets $backups to those that ended before the moment, the newest first, as lines of "label timeline end-position".
# Sets $last_segment to the end of their archive.
list_backups() {
  local catalog ended=$((1 << 62)) database
  catalog="$(pgbackrest info --output=json)" || fail "pgBackRest cannot read its repository: $catalog"
  [ "$moment" = latest ] || ended="$(date --date "$moment" +%s)"
  # pgBackRest prints one line, with the keys of each object in alphabetical order, and times in whole seconds.
  backups="$(sed -nE 's/^:"(.{8}).*"database":(\{[^}]*\}).*"label":"([^"]+)".*"lsn":\{[^}]*"stop":"([^"]+)".*"timestamp":\{[^}]*"stop":([0-9]+).*/\3 \1 \4 \5 \2/p' \
    <<< "${catalog//'"archive":{"start"'/$'\n'}" | awk -v ended="$ended" '$4 < ended' | sort -k4,4nr)"
  [ -n "$backups" ] || fail "$shard has no backup that ended before the moment $moment. See: pgbackrest info"
  # Each major version of PostgreSQL has its own archive, in which timelines count from 1 again.
  read -r _ _ _ _ database <<< "$backups"
  backups="$(grep -F "$database" <<< "$backups" | cut -d ' ' -f 1-3)"
  [[ $catalog =~ "$database"',"id":"'[^\"]+'","max":"'([0-9A-F]{24}) ]] || fail "The archive of $shard has no WAL. See: pgbackrest info"
  last_segment="${BASH_REMATCH[1]}"
}

# Returns 1 if the archive lacks the file. pgBackRest finds the archive by the control file in $folder.
fetch() {
  pgbackrest archive-get --pg1-path="$folder" --no-archive-async --log-level-console=warn "$1" "$work/wal/$1" >&2 && return
  (($? == 1)) || fail "pgBackRest cannot read $1 from the archive."
  return 1
}

history_name() { printf '%08X.history' "$1"; }

# Prints a timeline's forks, the newest first, as lines of "parent position reason".
forks() { grep '^[0-9]' "$work/wal/$(history_name "$1")" | tac; }

# first_record TIMELINE FORK: prints the first record that has a time, as "kind time". The kind is END_OF_RECOVERY only if a standby
# was promoted. It prints "none" if the timeline's WAL has no such record, and "missing" if the archive lacks its beginning.
first_record() {
  local size number segment record start=(--start "$2") outcome=missing
  size="$(control_value "$folder" 'Bytes per WAL segment')"
  for ((number = $(position "$2") / size; ; number++)); do
    printf -v segment '%08X%08X%08X' "$1" $((number * size >> 32)) $((number % ((1 << 32) / size)))
    fetch "$segment" || break
    # pg_waldump reports the end of the WAL as an error.
    record="$(TZ=UTC LC_ALL=C pg_waldump "${start[@]}" "$work/wal/$segment" 2> /dev/null \
      | sed -nE '/desc: (END_OF_RECOVERY|COMMIT|ABORT) /{s/.*desc: ([A-Z_]+) (.*time )?([0-9-]{10} [0-9:.]+) UTC.*/\1 \3+00/p;q}' || true)"
    rm "$work/wal/$segment"
    [ -z "$record" ] || { echo "$record" && return; }
    start=() outcome=none
  done
  echo "$outcome"
}

# choose_timeline FIRST: sets $timeline to the shard's timeline at the moment, which is FIRST or a later one, and $begin to its fork.
# Sets $successor to the last timeline that continues it through failovers alone.
choose_timeline() {
  local next last=$((16#${last_segment:0:8})) parent fork reason record chain="$1"
  timeline="$1" successor="$1" begin=0/0
  for ((next = $1 + 1; ; next++)); do
    if ! fetch "$(history_name "$next")"; then
      ((next < last)) || break
      chain=""
      continue
    fi
    read -r parent fork reason <<< "$(forks "$next")"
    record="$(first_record "$next" "$fork")"
    if has_begun "$record"; then
      timeline="$next" successor="$next" chain="$next" begin="$fork"
    elif [[ $parent = "$chain" && $reason = 'no recovery target specified' && $record =~ ^(END_OF_RECOVERY|missing) ]]; then
      chain="$next"
      [ "$record" = missing ] || successor="$next"
    else
      chain=""
    fi
  done
  [[ $moment != latest || -n $chain ]] || fail "The archive lacks the beginning of the last timeline, so its end may have undone writes. Name a moment."
}

has_begun() {
  if [ "$moment" = latest ]; then
    [ "$1" != missing ]
  else
    [[ $1 = *' '* ]] && (($(microseconds "${1#* }") <= $(microseconds "$moment")))
  fi
}

# backup_for TIMELINE: prints the label and the timeline of the newest backup that lies wholly in that timeline's past.
backup_for() {
  local label own end parent fork
  while read -r label own end; do
    own=$((16#$own))
    ((own != $1)) || { echo "$label $own" && return; }
    while read -r parent fork _ && (($(position "$end") <= $(position "$fork"))); do
      ((own != parent)) || { echo "$label $own" && return; }
    done <<< "$(forks "$1")"
  done <<< "$backups"
  fail "$shard was on timeline $1 at the moment $moment, and no backup leads there. See: pgbackrest info"
}
