# shellcheck shell=bash disable=SC2034,SC2154 # The parts of grid-restore share their variables.
# Restores a shard that Patroni runs. It needs the variables that run-patroni exports.
# Patroni is paused meanwhile, so it promotes no standby that still has the mistake, and it keeps its settings in etcd.

nodes() { patronictl list --format tsv | awk -F '\t' "NR > 1 && ($1) { print \$2 }"; }
# shellcheck disable=SC2016
leader() { nodes '$4 == "Leader"'; }

# api HOST:PORT PATH
api() (
  exec 3<> "/dev/tcp/${1%:*}/${1##*:}" || exit
  printf 'GET %s HTTP/1.0\r\n\r\n' "$2" >&3
  timeout 10 cat <&3 | tr -d '\r\n'
)

# Sets $survivors to lines of "node timeline position" for the nodes that have data. An unknown timeline is 0.
list_survivors() {
  local members node address status position
  members="$(api "$NODE_ADDRESS:$API_PORT" /cluster | sed 's/{"name"/\n/g' | sed -nE 's|^: "([^"]+)".*"api_url": "http://([^/]+).*|\1 \2|p')" \
    || fail "Patroni does not answer on this node. Start all nodes first."
  while read -r node address; do
    status="$(api "$address" /patroni 2> /dev/null)" || status=""
    # This node's own folder is kept in any case.
    [[ $status != *'"role": "uninitialized"'* && ($node != "$PATRONI_NAME" || $status = *location*) ]] || continue
    position="$(grep -oP 'location": \K\d+' <<< "$status" | sort -n | tail -1)" \
      || fail "$node may have writes that the archive lacks, but does not tell its position. Start it, move its data folder away, or name a moment."
    survivors+="$node $(grep -oP '"timeline": \K\d+' <<< "$status" || echo 0) $position"$'\n'
  done <<< "$members"
}

# Patroni deletes a standby's folder when it clones it. Without a primary, that folder may have the last copy of acknowledged writes.
refuse_survivor_ahead() {
  local node its_timeline position
  while read -r node its_timeline position; do
    ((its_timeline > 0)) || its_timeline="$timeline"
    ((its_timeline < timeline || its_timeline == timeline && position <= $(position "$end"))) \
      || fail "$node has writes that the archive lacks, and a restore would delete them. Promote it instead, which loses none of its rows:
  run-patroni failover --force --candidate $node
To give those writes up, name a moment."
  done < <(printf %s "$survivors" | sort -k3,3nr)
}

start_as_primary() {
  patronictl restart --force "$PATRONI_SCOPE" "$PATRONI_NAME" > /dev/null
  for _ in {1..120}; do
    [ "$(leader)" != "$PATRONI_NAME" ] || [ "$(query 'SELECT pg_is_in_recovery()' 2> /dev/null)" != f ] || return 0
    sleep 1
  done
  fail "$PATRONI_NAME has not become the primary, and Patroni is still paused. See its log, and run this command again."
}

give_up() {
  discard
  [ -z "$primary" ] || start_as_primary
  [ -n "$paused" ] || patronictl resume
  [ -z "$paused" ] || echo "Patroni was paused before, and still is. It starts and promotes no server until: run-patroni resume" >&2
  fail "$PATRONI_SCOPE was not restored, and has the same rows as before."
}

restore_under_patroni() {
  prepare_replacement
  primary="$(leader)"
  [ "${primary:-$PATRONI_NAME}" = "$PATRONI_NAME" ] || fail "Run this command on $primary, which is the primary of $PATRONI_SCOPE." 2
  if [ -n "$primary" ]; then
    refuse_members
    archive_newest_wal
  fi
  survivors=""
  [[ -n $primary || $moment != latest ]] || list_survivors

  paused="$(patronictl show-config | grep -x 'pause: true' || true)"
  [ -n "$paused" ] || patronictl pause --wait
  [ "$(leader)" = "$primary" ] || { primary=""; give_up; }
  trap give_up EXIT
  stop_server
  recover_primary
  refuse_survivor_ahead
  swap_folders
  record_restore
  start_as_primary

  # etcd still lists a node that has just been lost. It must not keep Patroni paused, or the other standby from being cloned.
  standbys=()
  for node in $(nodes "\$2 != \"$PATRONI_NAME\""); do
    if patronictl reinit --force "$PATRONI_SCOPE" "$node" &> /dev/null; then
      standbys+=("$node")
    else
      echo "$node does not answer, and keeps the undone writes. As soon as it is back, run: run-patroni reinit $PATRONI_SCOPE $node" >&2
    fi
  done
  patronictl resume
  for standby in "${standbys[@]}"; do
    echo "Waiting until $standby has been cloned."
    until [ "$(query "SELECT count(*) FROM pg_stat_replication WHERE application_name = '$standby' AND state = 'streaming'")" != 0 ]; do sleep 1; done
  done
  pgbackrest check || fail "$PATRONI_SCOPE is restored, but it cannot archive its WAL."
  echo "$PATRONI_SCOPE is restored, and archives its WAL. Start the members."
}

# Patroni runs this on an empty node of a shard that has backups, but that etcd does not know.
bootstrap_for_patroni() {
  [[ -n $patroni && -z $(ls -A "$PGDATA" 2> /dev/null) ]] || fail "Only an empty node under Patroni can be bootstrapped." 2
  prepare_replacement
  trap discard EXIT
  recover_primary
  [ ! -d "$PGDATA" ] || rmdir "$PGDATA"
  swap_folders
  record_restore
}
