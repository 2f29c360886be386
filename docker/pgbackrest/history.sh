# shellcheck shell=bash disable=SC2034,SC2154 # The parts of grid-restore share their variables.
# The record of the timelines on which the grid has written. Any promoted or restored server adds a timeline to the archive, so the archive
# alone cannot tell.
#
# Each such timeline has a file TIMELINE.used in the archive, whose first line is "origin since until segment". The times are in microseconds.
# The origin "restored" means that a restore has put the timeline into service at "since". With "seen", that is when it was first found in
# use. It was last found in use at "until", and had archived that segment by then. A copy of the timeline's history file follows, because a stray
# timeline with the same number replaces the original.

# For this long after a restore no backup expires, so that the restore can be repeated with another moment.
readonly KEPT_AFTER_RESTORE_DAYS=3

origin=() since=() until=() reached=() ancestry=() own_timeline="" serving_at=""

read_record() {
  local name number
  while read -r name; do
    number=$((16#${name%.*}))
    fetch "$name"
    read -r 'origin[number]' 'since[number]' 'until[number]' 'reached[number]' _ < "$work/wal/$name" || true
    ancestry[number]="$(tail -n +2 "$work/wal/$name")"
    [[ "${since[number]} ${until[number]}" =~ ^[0-9]+\ [0-9]+$ ]] || fail "The file $name in the archive of $shard is damaged. Delete it."
  done < <(grep -xE '[0-9A-F]{8}\.used' <<< "$archived")
}

own_history() { cat "$PGDATA/pg_wal/$(history_name "$1")" 2> /dev/null || true; }

# Fetches a timeline's history file, and puts the recorded one back if another server has replaced it.
fetch_history() {
  local name
  name="$(history_name "$1")"
  fetch "$name"
  [[ -n ${ancestry[$1]:-} && ${ancestry[$1]} != "$(< "$work/wal/$name")" ]] || return 0
  echo "${ancestry[$1]}" > "$work/wal/$name"
  push "$name" || fail "Another server has replaced $name in the archive of $shard, and the recorded file cannot be put back."
}

# write_record TIMELINE ORIGIN TIME: the timeline is that of PGDATA.
write_record() {
  local name
  printf -v name '%08X.used' "$1"
  origin[$1]="${origin[$1]:-$2}" since[$1]="${since[$1]:-$3}" until[$1]="$3"
  reached[$1]="$( { echo "${reached[$1]:-}" && segments_of "$1"; } | LC_ALL=C sort | tail -1)"
  ancestry[$1]="${ancestry[$1]:-$(own_history "$1")}"
  printf '%s\n' "${origin[$1]} ${since[$1]} $3 ${reached[$1]}" "${ancestry[$1]}" > "$work/wal/$name"
  push "$name" || echo "The archive has not taken $name, so a later restore may ask for the timeline." >&2
}

# Prints the timeline of a data folder. The control file learns of a promotion only with the next checkpoint.
timeline_of() {
  local file highest
  highest="$(control_value "$1" "Latest checkpoint's TimeLineID")"
  for file in "$1"/pg_wal/*.history; do
    file="$(basename "$file" .history)"
    [[ ! $file =~ ^[0-9A-F]{8}$ ]] || ((16#$file < highest)) || highest=$((16#$file))
  done
  echo "$highest"
}

# Sets $serving_at if the running primary can acknowledge writes. A stray primary cannot, because no standby follows it.
look_at_primary() {
  local now serves
  now="$(microseconds now)"
  serves="$(query "SELECT current_setting('synchronous_standby_names') = ''
    OR EXISTS (SELECT FROM pg_stat_replication WHERE state = 'streaming' AND sync_state IN ('sync', 'quorum'))")" || exit 1
  [ "$serves" = f ] || serving_at="$now"
}

# Reads the record, and adds what this server knows.
update_record() {
  read_record
  pg_controldata "$PGDATA" &> /dev/null && is_same_shard || return 0
  own_timeline="$(timeline_of "$PGDATA")"
  refuse_shared_timeline
  [ -z "$serving_at" ] || write_record "$own_timeline" seen "$serving_at"
}

# A promoted standby does not ask the archive for a free number, so it can take that of a stray timeline. A replay would mix their WAL.
refuse_shared_timeline() {
  local segment
  [[ -z ${ancestry[own_timeline]:-} || $(own_history "$own_timeline") =~ ^("${ancestry[own_timeline]}")?$ ]] \
    || fail "This server's timeline $own_timeline is not the one that the grid has used under that number. Stop it, and move $PGDATA away." "$UNFIT"
  [ ! -f "$PGDATA/standby.signal" ] || return 0
  for segment in $(LC_ALL=C comm -12 <(segments_of "$own_timeline") <(LC_ALL=C ls "$PGDATA/pg_wal")); do
    [ ! -f "$PGDATA/pg_wal/archive_status/$segment.done" ] || continue
    fetch "$segment"
    cmp --silent "$work/wal/$segment" "$PGDATA/pg_wal/$segment" || [ ! -f "$PGDATA/pg_wal/$segment" ] \
      || fail "Another server has archived $segment, so two servers have used timeline $own_timeline of $shard. If this one is the grid's,
stop the other, and delete that timeline's segments from the archive, beginning with that one." "$UNFIT"
    rm "$work/wal/$segment"
  done
}

# Notes the restore whose result is now in PGDATA. On a server that the grid has not used, it may be a rehearsal, and so does not count yet.
record_restore() {
  local new folder="$PGDATA"
  new="$(timeline_of "$folder")"
  echo "$EPOCHSECONDS" > "$work/wal/last.restore"
  push last.restore || echo "The archive has not taken note of this restore, so the next backups may expire the one that it has used." >&2
  [[ -n $own_timeline && (-n ${since[own_timeline]:-} || ${#since[@]} = 0) ]] || return 0
  # With its history file, no later restore takes the timeline's number, even if this server is never started.
  cp "$folder/pg_wal/$(history_name "$new")" "$work/wal"
  ! push "$(history_name "$new")" || write_record "$new" restored "$(microseconds now)"
}

# A stray primary's backups would expire the grid's own, and their WAL. A primary that has only lost its standbys needs a backup most.
refuse_stray_primary() {
  local number newest="" fork last
  [[ -z ${since[own_timeline]:-} && ${#since[@]} != 0 && -n $(own_history "$own_timeline") ]] || return 0
  for number in "${!until[@]}"; do
    [[ -n $newest ]] && ((until[newest] > until[number])) || newest="$number"
  done
  read -r _ fork _ <<< "$(own_history "$own_timeline" | grep '^[0-9]' | tail -1)"
  last="$(segments_of "$newest" | tail -1)"
  [[ ! $last > $(segment_name "$newest" "$(position "$fork")") ]] \
    || fail "No backup was taken. This primary has no standby, and the grid has written on timeline $newest after the place where this server's
timeline $own_timeline begins. If this is the grid's restored primary, clone its standbys first. Otherwise stop it." "$UNFIT"
}

# take-backup runs this on a primary. It prints the options that the backup needs.
before_backup() {
  local highest
  folder="$PGDATA" work="$(mktemp -d)"
  trap 'rm -rf "$work"' EXIT
  mkdir "$work/wal"
  look_at_primary
  read_catalog
  list_archive "$(grep -oP '\{"id":\d+,"repo-key":\d+\}(?=,"id")' <<< "$catalog" | sort -t : -k3,3nr -k2,2n | tail -1)"
  if is_archived last.restore && fetch last.restore && ((EPOCHSECONDS < $(< "$work/wal/last.restore") + KEPT_AFTER_RESTORE_DAYS * 86400)); then
    echo "No backup of $shard expires until $KEPT_AFTER_RESTORE_DAYS days after its last restore." >&2
    echo --no-expire-auto
  fi
  update_record
  refuse_stray_primary
  # doctor reads this setting.
  highest="$(archived_timelines | tail -1 || true)"
  PGOPTIONS='-c synchronous_commit=local -c default_transaction_read_only=off' query "ALTER ROLE ALL SET throughline.archived_timeline = '${highest:-0}'"
  ((${highest:-0} <= own_timeline)) || echo "The archive of $shard has the stray timeline $highest. See: grid doctor" >&2
}
