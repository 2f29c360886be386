#!/bin/bash
# Kills its parent, a member, once that is silent and a majority of the members have closed their connections to it. See Watchdog.java.
#
# Arguments: the member's process id, the seconds for which it may be silent, and the kernel's tables of TCP sockets.
# Input: lines such as "majority 2 4711 4712|4713", with one word for each other member: the inodes of the sockets that lead to it.
# Output: one line, which is "ready" or the reason why there can be no watchdog.
member=$1 max_silence=$2 tables=("${@:3}")

# A signal to the whole process group is meant for the member. This shell ends when the member's end closes the pipe.
trap '' HUP INT QUIT TERM TSTP

# A process gets a new parent before the id of its old parent can be used again. $PPID would not show that change.
member_is_parent() {
  local parent
  read -r _ _ _ parent _ < /proc/self/stat && [[ $parent == "$member" ]]
}

# The state 01 is ESTABLISHED. A socket that the other side has closed has another state, and one that it has reset is not listed.
majority_has_closed() {
  local IFS='|' established peer closed=0
  ((${#peers[@]} >= majority)) || return
  established=$(grep -hE "^ *([^ ]+ +){3}01 +([^ ]+ +){5}(${peers[*]}) " "${tables[@]}")
  (($? <= 1)) || return
  for peer in "${peers[@]}"; do
    [[ $established =~ \ ($peer)\  ]] || ((++closed))
  done
  ((closed >= majority))
}

explain() {
  printf 'grid-member: killed by its watchdog at %(%FT%T%z)T: %s %s %s\n' -1 \
    "this member was frozen for more than $max_silence s, and a majority of the members have closed their connections to it." \
    "If a garbage collection, a heap dump or a debugger has paused it," \
    "raise throughline.max.silence.seconds" >&2
}

refuse() {
  echo "$1"
  exit
}

((BASH_VERSINFO[0] * 100 + BASH_VERSINFO[1] >= 402)) || refuse "it needs bash 4.2 or newer, but found $BASH_VERSION"
command -v grep > /dev/null || refuse "it needs grep on the PATH"
((member != 1)) || refuse "nothing inside a container can kill process 1. Start the member under an init process, such as tini"
member_is_parent || refuse "/proc does not show the member as the parent of its shell"
echo ready

majority=1 peers=() looks=0 timeout=$max_silence
while :; do
  if read -r -t "$timeout" -a words; then
    looks=0 timeout=$max_silence
    # The rest of a line that a timeout has cut in two lacks the first word.
    if [[ ${words[0]} == majority ]]; then
      majority=${words[1]} peers=("${words[@]:2}")
    fi
  elif (($? <= 128)); then
    exit
  # The kernel can skip a socket while others open and close, so look twice. A member that has resumed meanwhile exits by itself.
  elif majority_has_closed && majority_has_closed && ! read -r -t 0; then
    # The message comes first, because systemd and containers end this shell with the member. A blocked log must not prevent the kill.
    read -r -t 0.5 < <(explain; echo)
    member_is_parent && kill -KILL "$member"
    exit
  elif ((++looks < 30)); then
    timeout=0.1
  else
    # The expulsion is overdue and may never come, and each look makes the kernel walk all its sockets.
    timeout=1
  fi
done
