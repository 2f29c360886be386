# shellcheck shell=bash disable=SC2034,SC2154 # The parts of grid-restore share their variables.
# Decides which timeline and which backup lead to $moment, or names the choices.
#
# Every restore and every failover begins a timeline. PostgreSQL follows the one that it is told, and stops at the first commit after the
# moment. On a timeline that forked before the moment but began after it, that gives the rows of the fork, without an error. pgBackRest
# chooses a backup by its time alone, even one that a restore has undone.
#
# The record (history.sh) settles the moments between its times. For any other moment, the shard's timeline is the last one that had begun
# by then, provided that something vouches for it and no other timeline has lived beside it. Only its first WAL records tell when a timeline
# began: a history file has the place of the fork, and a file's date changes when the repository is copied. If those records are missing, an
# older timeline is chosen. That one has no commit after the moment, so the replay fails.

readonly NEVER=$((1 << 62))

# These arrays have an element for each timeline, and times are in microseconds.
#   parent, fork   where it branches off
#   kind           "failover" if it continues all WAL that its server had, as a promoted standby does
#   begun          its first record's time; NEVER if it has none, and unset if the archive lacks its beginning
#   confirmed      its last record or backup
#   alive          the later of that time and its last commit
parent=() fork=() kind=() begun=() confirmed=() alive=() trusted=() stray=()

survey_timelines() {
  local number lowest reason record stop
  while read -r _ number _ stop _; do
    number=$((16#$number))
    : "${confirmed[number]:=$((stop * 1000000))}"
    begun[number]=$((stop * 1000000))
  done <<< "$all_backups"
  # Older timelines have expired.
  lowest="$(printf '%s\n' "${!begun[@]}" ${own_timeline:+"$own_timeline"} | sort -n | sed -n 1p)"
  for number in $(archived_timelines); do
    ((number >= lowest)) || continue
    ((${until[number]:-0} <= ${confirmed[number]:=0})) || confirmed[number]="${until[number]}"
    alive[number]="$(last_commit "$number")"
    ((alive[number] > confirmed[number])) || alive[number]="${confirmed[number]}"
    [ -z "${since[number]:-}" ] || ((${begun[number]:-NEVER} < since[number])) || begun[number]="${since[number]}"
    parent[number]=0 fork[number]=0/0 kind[number]=restore
    is_archived "$(history_name "$number")" || continue
    fetch_history "$number"
    read -r 'parent[number]' 'fork[number]' reason <<< "$(forks "$number")"
    record="$(first_record "$number" "${fork[number]}")"
    [[ $reason != 'no recovery target specified' || ! $record =~ ^(END_OF_RECOVERY|missing) ]] || kind[number]=failover
    # The former primary serves until the restore is complete, which is after the new timeline's first commit.
    [ "${origin[number]:-}" != restored ] || { kind[number]=restore && continue; }
    case "$record" in
      *' '*) begun[number]="$(microseconds "${record#* }")" ;;
      none) : "${begun[number]:=$NEVER}" ;;
    esac
  done
  begun[lowest]=0
  judge_timelines
}

# A timeline is stray if it began while the grid was on another, and has no record. It is trusted if the record, this server or the
# operator vouches for it, or for a failover from it. So is one that began before the first record, because release 0.5.0 kept none.
judge_timelines() {
  local number other first
  first="$(printf '%s\n' "$NEVER" "${since[@]}" | sort -n | sed -n 1p)"
  for number in $(printf '%s\n' "${!parent[@]}" | tac); do
    if [[ -n ${since[number]:-} || $number = "$picked" ]]; then
      trusted[number]=true
    else
      for other in "${!since[@]}"; do
        ! ((${begun[other]:-NEVER} <= ${begun[number]:-NEVER} && ${begun[number]:-NEVER} <= until[other])) || stray[number]=true
      done
      [[ $number != "$own_timeline" ]] && ((${begun[number]:-NEVER} > first)) || trusted[number]=true
    fi
    [[ -z ${trusted[number]:-} || ${kind[number]} != failover ]] || trusted[parent[number]]=true
  done
}

time_of() { date -u --date "@$(($1 / 1000000))" '+%F %T+00'; }

# unclear REASON
unclear() {
  local number line
  echo "The history of $shard does not settle the moment $moment. $1 These are the timelines:" >&2
  for number in "${!parent[@]}"; do
    line="  Timeline $number"
    ((parent[number] == 0)) || line+=" came from timeline ${parent[number]} by a ${kind[number]/failover/promotion}"
    ((${begun[number]:-0} % NEVER == 0)) || line+=" at $(time_of "${begun[number]}")"
    line+=" ($(segments_of "$number" | wc -l) files of WAL"
    ((alive[number] == 0)) || line+=", active until $(time_of "${alive[number]}")"
    if [ -n "${since[number]:-}" ]; then line+=", recorded in use until $(time_of "${until[number]}"))"; else line+=", never recorded in use)"; fi
    echo "$line" >&2
  done
  fail "Repeat this command with --timeline and the one that the grid used. \"$me copy\" takes that option too, so you can look first."
}

# Sets $timeline if the record has one for the instant $1.
follow_record() {
  local number
  if [ "$moment" = latest ]; then
    [ -z "$serving_at" ] || timeline="$own_timeline"
    return
  fi
  for number in "${!parent[@]}"; do
    ! ((${since[number]:-NEVER} <= $1 && $1 <= ${until[number]:-0})) || timeline="$number"
  done
  for number in "${!parent[@]}"; do
    [[ -z $timeline || $number = "$timeline" ]] || ! ((${since[number]:-NEVER} <= $1 && $1 <= alive[number])) \
      || unclear "The timelines $number and $timeline were both in use."
  done
}

# Sets $timeline to the last one that had begun by the instant $1.
follow_archive() {
  local number candidates=()
  for number in "${!parent[@]}"; do
    [[ -z ${stray[number]:-} && ${begun[number]:-NEVER + 1} -le $1 ]] || continue
    candidates+=("$number")
    [[ -n $timeline ]] && ((begun[timeline] > begun[number])) || timeline="$number"
  done
  [ -n "$timeline" ] || fail "The archive of $shard has no WAL. See: pgbackrest info"
  [ -n "${trusted[timeline]:-}" ] || unclear "Nothing says that the grid has used timeline $timeline."
  for number in "${candidates[@]}"; do
    ((number != timeline && alive[number] > begun[timeline])) || continue
    # A former primary may commit a little longer, without acknowledging anything. That is over if the grid was seen on the new one afterwards.
    ((confirmed[number] <= begun[timeline] && alive[number] < $1 && alive[number] < confirmed[timeline])) \
      || unclear "Timeline $number went on after timeline $timeline had begun."
  done
  for number in "${!stray[@]}"; do
    ((begun[number] > $1 || alive[number] <= alive[timeline] || $1 <= alive[timeline])) \
      || unclear "Timeline $number went on after timeline $timeline had ended."
  done
  [ "$moment" = latest ] || return 0
  [ -n "$(segments_of "$timeline")" ] || unclear "The archive has no WAL of timeline $timeline."
  ((${own_timeline:-0} <= timeline)) || [ -n "${stray[own_timeline]:-}" ] \
    || [ "${parent[own_timeline]:-} ${kind[own_timeline]:-}" = "$timeline failover" ] \
    || unclear "This server is on timeline $own_timeline, of which the archive has no WAL."
  for number in "${!parent[@]}"; do
    ((number < timeline)) || [[ -n ${begun[number]:-} || "${parent[number]} ${kind[number]}" = "$timeline failover" ]] \
      || unclear "The archive lacks the beginning of timeline $number, which may have undone writes."
  done
}

# Sets $timeline to the shard's timeline at the moment, and $successor to the last one that continues it through failovers alone.
choose_timeline() {
  local number instant="$NEVER"
  [ "$moment" = latest ] || instant="$(microseconds "$moment")"
  update_record
  survey_timelines
  [[ -z $picked || -n $(segments_of "$picked") ]] || fail "The archive of $shard has no WAL of timeline $picked." 2
  timeline=""
  # A timeline that began after the moment can only be a successor.
  [ -z "$picked" ] || ((${begun[picked]:-0} > instant)) || timeline="$picked"
  [ -n "$timeline" ] || follow_record "$instant"
  [ -n "$timeline" ] || follow_archive "$instant"
  [ "$timeline" = "$own_timeline" ] || went_back=on
  successor="$timeline"
  for number in "${!parent[@]}"; do
    [[ -n ${trusted[number]:-} && -z ${stray[number]:-} && $number -gt $timeline && ${begun[number]:-0} -gt $instant ]] || continue
    [ "${parent[number]} ${kind[number]}" = "$successor failover" ] || break
    successor="$number"
  done
}

# Prints the segment that a replay to the end must reach. The record also knows of one that the archive has lost.
last_segment() {
  { segments_of "$timeline" && { [ -n "$picked" ] || echo "${reached[timeline]:-}"; }; } | LC_ALL=C sort | tail -1
}

# backup_for TIMELINE: prints the label and the timeline of the newest backup that lies wholly in that timeline's past.
backup_for() {
  local label own end ancestor place
  while read -r label own end _; do
    own=$((16#$own))
    ((own != $1)) || { echo "$label $own" && return; }
    while read -r ancestor place _ && [ -n "$place" ] && (($(position "$end") <= $(position "$place"))); do
      ((own != ancestor)) || { echo "$label $own" && return; }
    done <<< "$(forks "$1")"
  done <<< "$backups"
  fail "$shard was on timeline $1 at the moment $moment, and no backup leads there. See: pgbackrest info"
}
