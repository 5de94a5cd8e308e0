# Stops the failover packages of a node: on request, when the permission to run them expires, and when the process of the node has ended. In the
# last two cases it then notifies other nodes, with a secret as proof, so that they need not wait until the leases expire. Runs in bash, or in ash
# of busybox. $1 is the path of busybox, if installed; $2 is a directory that no other supervisor uses. Reads commands, one per line, and confirms
# each on standard output:
#   watch HERE SECRET        sets the prefix of the mark of all package processes, which the token follows, and the proof that all are stopped
#   held TOKEN LIMIT TROUBLE STOP   registers a package before it starts: the shell command that stops it, its time limit in seconds, and the
#                            secret that proves that the package could not be stopped
#   after TOKEN CENTIS FILE ...   delays the stop of a package until the runs with these start files are stopped, at most for this time
#   kill TOKEN SECONDS COMMAND   sets the shell command that kills the systemd units of a package if its stop has not succeeded by the time
#                            in TOKEN.kill-at, and the time limit of that command
#   until CENTIS             permits all packages to run until this value of /proc/uptime, in hundredths of a second; "expired" follows then
#   stop TOKEN               stops a package now; "stopped TOKEN CODE" follows, with the exit code of its stop command
#   free TOKEN               removes a stopped package and its files
#   tell HOST PORT ...       sets the nodes to notify, and replaces the previous list
#   bye                      ends this shell; no package is registered any longer
busybox=$1 dir=$2 here='' secret='' ears='' held='' until=0
trap '' HUP INT TERM
trap : PIPE # a confirmation that the ended process no longer reads must not end this shell

read_now() { # sets now to the hundredths of a second since the host was started
  read -r up _ </proc/uptime
  now=${up%.*}${up#*.}
}

left() { # TOKEN: prints the processes of a package, which have its mark or are in the control group of one of its starts
  marks=$here-$1
  while read -r mark; do marks="$marks|$mark"; done 2>/dev/null <"$dir/$1.marks" # of the runs that this one has adopted
  grep -Elz "^AWA_PACKAGE_RUN=($marks)\$" /proc/[0-9]*/environ 2>/dev/null | cut -d/ -f3
  while read -r _ group; do [ -z "$group" ] || cat "$group/cgroup.procs"; done 2>/dev/null <"$dir/$1.start"
  return 0
}

try_stop() { # TOKEN: runs the stop command, and kills it after its time limit, or at the later time that the server has written to TOKEN.extension
  # This shell ignores signals, but its programs must not: the stop command may end its own helpers with TERM.
  # The command may contain passwords, so it is no argument.
  (trap - HUP INT TERM && AWA_PACKAGE_RUN=$here-$1 AWA_STOP=$stop exec setsid sh -c 'eval "unset AWA_STOP; $AWA_STOP"') </dev/null >>"$dir/$1.log" 2>&1 &
  stopper=$!
  read_now
  last=$((now + limit * 100)) ended=''
  while kill -0 "$stopper" 2>/dev/null; do
    read_now
    if [ "$now" -ge "$last" ] && read -r extension 2>/dev/null <"$dir/$1.extension"; then last=$extension; fi
    if [ "$now" -ge "$last" ]; then kill -KILL "-$stopper" 2>/dev/null && ended=1; fi
    sleep 0.02
  done
  wait "$stopper" 2>/dev/null
  code=$?
}

remove_addresses() { # TOKEN: removes the service addresses of a package; sets code to 1 if one remains
  while read -r address device; do
    ip address del "$address" dev "$device" 2>/dev/null
    if [ -n "$(ip -o address show dev "$device" to "${address%/*}" 2>/dev/null)" ]; then code=1; fi
  done 2>/dev/null <"$dir/$1.addresses"
}

await_order() { # TOKEN: waits until the first stop of each package that stops before has ended
  eval "delay=\${delay_$1-0} first=\${first_$1-}"
  read_now
  last=$((now + delay))
  for file in $first; do
    while [ -e "$dir/$file" ] && [ ! -e "$dir/${file%.*}.code" ] && [ "$now" -lt "$last" ]; do
      sleep 0.02
      read_now
    done
  done
}

store() { # FILE TEXT: on a full disk the file stays empty, so its existence must suffice
  echo "$2" >"$dir/$1" || [ -e "$dir/$1" ] || mv "$dir/$1-spare" "$dir/$1"
}

# The deadline is the value of /proc/uptime shortly before other nodes may assume that the package is stopped, or 0 if they may not.
is_kill_pending() { # TOKEN: sets deadline and now
  read_now
  [ ! -e "$dir/$1.killed" ] && ! is_stopped "$1" && read -r deadline 2>/dev/null <"$dir/$1.kill-at" && [ "${deadline:-0}" -gt 0 ]
}

kill_at_deadline() { # TOKEN
  while is_kill_pending "$1"; do
    if [ "$now" -ge "$deadline" ]; then
      units=$(timeout -s KILL "$kill_limit" sh -c "$killer")
      [ $? -gt 128 ] || { store "$1.killed" "$units"; return; } # a late kill is better than none, so repeat it after a timeout
    fi
    sleep 0.05
  done
}

start_kill_timer() { # TOKEN: the timer outlasts a failed stop, because the lease may expire between two attempts
  eval "killer=\${killer_$1-} kill_limit=\${kill_limit_$1-} delay=\${delay_$1-0}"
  [ -n "$killer" ] || return 0
  deadline=''
  read -r deadline <"$dir/$1.kill-at"
  # The server has set the deadline, unless this shell began the stop by itself.
  [ -n "$deadline" ] || printf '%18d\n' $((until + delay + limit * 100)) 1<>"$dir/$1.kill-at"
  if read -r timer 2>/dev/null <"$dir/$1.timer" && kill -0 "$timer" 2>/dev/null; then return; fi
  { kill_at_deadline "$1"; rm -f "$dir/$1.timer"; } </dev/null >/dev/null 2>&1 &
  echo $! >"$dir/$1.timer"
}

await_kill() { # TOKEN: waits for a kill that is due within a second, and succeeds if units were killed
  while is_kill_pending "$1" && [ $((deadline - now)) -lt 100 ] && [ $((now - deadline)) -lt $((kill_limit * 100)) ]; do sleep 0.02; done
  grep -qs . "$dir/$1.killed"
}

finish() { # TOKEN: forbids starts, kills one in progress, runs the stop command, kills remaining processes, removes addresses
  if [ -e "$dir/$1.stopped" ]; then # by the shell before this one. Its commands may need packages that were stopped after it
    echo "stopped $1 0"
    return
  fi
  eval "limit=\$limit_$1 stop=\$stop_$1"
  store "$1.closed" ''
  start_kill_timer "$1"
  may_kill=''
  if is_kill_pending "$1"; then may_kill=1; fi
  if [ "$stop" = true ]; then remove_addresses "$1"; fi # it has no processes, and other nodes wait only briefly
  start=''
  while read -r each _; do start=$each; done 2>/dev/null <"$dir/$1.start"
  if [ -n "$start" ] && left "$1" | grep -qx "$start"; then kill -KILL "-$start" 2>/dev/null; fi
  await_order "$1"
  : >"$dir/$1.log"
  try_stop "$1"
  if [ -n "$may_kill" ] && await_kill "$1" && [ "$code" -ne 0 ]; then try_stop "$1"; fi # stops the resources that the units were using
  # shellcheck disable=SC2086
  while pids=$(left "$1") && [ -n "$pids" ]; do kill -KILL $pids 2>/dev/null; done
  if [ "$code" -ne 0 ]; then # the package may be stopped nevertheless; with AWA_LOOK the command only checks that
    stop="AWA_LOOK=1; $stop"
    try_stop "$1"
  fi
  while read -r _ group; do [ -z "$group" ] || rmdir "$group"; done 2>/dev/null <"$dir/$1.start"
  remove_addresses "$1" # no process is left that could add them again
  read_now
  [ "$code" -ne 0 ] || store "$1.stopped" "$now"
  store "$1.code" "$code" # without the file above, the stop has failed
  echo "stopped $1 $code"
}

is_stopped() { # TOKEN
  [ -e "$dir/$1.stopped" ]
}

say() { # HOST PORT SECRET
  if [ -n "${BASH_VERSION-}" ]; then
    printf 'AWA-ENDED %s\n' "$3" >"/dev/tcp/$1/$2"
  else
    printf 'AWA-ENDED %s\n' "$3" | "$busybox" nc -w 2 "$1" "$2"
  fi
}

speaking() {
  jobs >/dev/null # reaps jobs that have ended
  for each in $pids; do
    if kill -0 "$each" 2>/dev/null; then return 0; fi
  done
  return 1
}

tell() { # SECRET: sends it to all nodes, within 2 s. Otherwise a network that drops packets would delay the next start of this node by minutes
  word=$1 pids='' looks=0
  # shellcheck disable=SC2086
  set -- $ears
  while [ $# -gt 1 ]; do
    say "$1" "$2" "$word" 2>/dev/null &
    pids="$pids $!"
    shift 2
  done
  while speaking; do
    looks=$((looks + 1))
    # shellcheck disable=SC2086
    if [ "$looks" -gt 100 ]; then kill -KILL $pids 2>/dev/null; fi
    sleep 0.02
  done
}

all_stopped() { # repeats failed stops
  for token in $all; do
    is_stopped "$token" || finish "$token" >/dev/null
    is_stopped "$token" || return 1
  done
}

tell_failure() { # TOKEN: notifies other nodes if the package is not stopped
  eval "trouble=\$trouble_$1"
  is_stopped "$1" || tell "$trouble"
}

end() { # [gone]: stops all packages, and sends the proof only if all are stopped. With an argument, it repeats failed stops
  # A failure is sent at once, because other nodes do not wait for the stops of other packages.
  for token in $held; do { finish "$token" >/dev/null; tell_failure "$token"; } & done
  wait
  for token in $all; do
    case " $held " in
      *" $token "*) ;;
      *) tell_failure "$token" ;;
    esac
  done
  trap 'exit 1' TERM # failures have been sent, and a shutdown of the host would wait 90 s for the retries
  tries=0
  until all_stopped; do # an operator may resolve the cause; a node that is running, or is started again, retries this itself
    [ -n "${1-}" ] || exit 1
    tries=$((tries + 1)) waits=0
    while [ "$waits" -lt 20 ]; do
      if [ ! -d "$dir" ] || [ -e "$dir/next" ] || [ "$tries" -ge 10000 ]; then
        # The next server waits for this shell, so that no kill can hit a new start.
        for token in $all; do while is_kill_pending "$token" && [ $((now - deadline)) -lt 500 ]; do sleep 0.05; done; done
        exit 1
      fi
      waits=$((waits + 1))
      sleep 0.25
    done
  done
  tell "$secret"
  exit 0
}

without() { # TOKEN LIST: sets others to the rest of the list
  others=''
  for each in $2; do [ "$each" = "$1" ] || others="$others $each"; done
}

all=''
while :; do
  read_now
  rest=$((until - now)) wait_s=3600
  if [ "$until" -gt 0 ] && [ -n "$held" ]; then
    if [ "$rest" -le 0 ]; then
      echo expired
      end
    fi
    part=$((rest % 100))
    [ "$part" -ge 10 ] || part=0$part
    wait_s=$((rest / 100)).$part
  fi
  if read -r -t "$wait_s" word a b c; then
    case $word in
      watch) here=$a secret=$b ;;
      held)
        eval "limit_$a=\$b trouble_$a=\${c%% *} stop_$a=\${c#* }"
        for file in log closed-spare stopped-spare code-spare; do true >>"$dir/$a.$file"; done # the disk may be full at the stop
        case " $all " in
          *" $a "*) ;; # its stop command was changed
          *) held="$held $a" all="$all $a" ;;
        esac
        ;;
      after) eval "delay_$a=\$b first_$a=\$c" ;;
      kill)
        eval "kill_limit_$a=\$b killer_$a=\$c"
        [ -s "$dir/$a.kill-at" ] || printf '%18s\n' '' >"$dir/$a.kill-at" # the disk may be full at the stop
        true >>"$dir/$a.killed-spare"
        ;;
      until) until=$a ;;
      stop)
        without "$a" "$held" && held=$others
        finish "$a" &
        ;;
      free)
        without "$a" "$held" && held=$others
        without "$a" "$all" && all=$others
        unset "limit_$a" "trouble_$a" "stop_$a" "delay_$a" "first_$a" "killer_$a" "kill_limit_$a"
        rm -f "$dir/$a".*
        ;;
      tell) ears="$a $b $c" ;;
      bye) exit 0 ;;
    esac
    echo "ok $word $a"
  else # at a timeout, bash returns more than 128; busybox does not, but then the time is over
    code=$?
    read_now
    if [ "$code" -le 128 ] && { [ "$until" -eq 0 ] || [ -z "$held" ] || [ $((until - now)) -gt 1 ]; }; then end gone; fi
  fi
done
