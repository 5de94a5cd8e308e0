# shellcheck shell=sh
# Presents the systemd unit $2 as an OCF resource agent, and ends with an exit code of that specification. The caller limits the time. $1 is:
#   start, stop   as for an agent
#   kill          sends SIGKILL to the unit and to the services that stop with it, and prints their names
#   probe         reports the state
#   monitor       the same during a run, with the restarts by systemd, which are counted in the file $AWA_RESOURCE_FILE
#   stopping      prints the unit for which a stop is waiting, and fails if there is none
#   inspect       prints properties of the unit, the stop limits of the services that stop with it, what else starts it, what it mounts, and
#                 the commands of the unit and these services
# Indentation and lines with only a comment are removed before it runs.
action=$1 unit=$2 restarts=0

# While systemd is executed again, as in its upgrade, calls fail or lose their reply. That says nothing about the unit.
show() {
  until state=$(systemctl show "$@" -- "$unit") && [ -n "$state" ]; do
    [ $? != 127 ] && [ "$(systemctl is-system-running)" != offline ] || exit 5
    sleep 0.2
  done
}

query() {
  show -p Id,LoadState,ActiveState,Result,Job,InvocationID,NRestarts,ConditionResult,ControlGroup,KillMode
  for each in $state; do
    case $each in
      Id=*) id=${each#*=} ;;
      LoadState=*) load=${each#*=} ;;
      ActiveState=*) active=${each#*=} ;;
      Result=*) result=${each#*=} ;;
      Job=*) pending=${each#*=} ;;
      InvocationID=*) invocation=${each#*=} ;;
      NRestarts=*) restarts=${each#*=} ;;
      ConditionResult=*) condition=${each#*=} ;;
      ControlGroup=*) group=${each#*=} ;;
      KillMode=*) kill_mode=${each#*=} ;;
    esac
  done
}

# After a stop timeout, a unit with SendSIGKILL=no is "failed" although its process still runs. The result names only the first failure, such as that
# of ExecStop, so other results count too, unless the unit leaves its children behind on purpose. "systemctl reset-failed" makes such a unit
# "inactive", and does not touch its processes. Uses the last query.
has_survivor() {
  case $result:$kill_mode in
    timeout:*) ;;
    *:process | *:none) return 1 ;;
  esac
  case $active in failed | inactive) ;; *) return 1 ;; esac
  [ -n "$group" ] &&
    grep -qrs --include=cgroup.procs . "/sys/fs/cgroup$group" "/sys/fs/cgroup/unified$group" "/sys/fs/cgroup/systemd$group"
}

# any_survivor UNIT...
any_survivor() (
  for unit; do
    query
    ! has_survivor || exit 0
  done
  exit 1
)

# related PROPERTIES TYPES: prints the units of these types, as in socket|timer, in these properties, one in each line
related() {
  show --value -p "LoadState,$1"
  printf %s "$state" | tr -d '"' | tr -s '\\ ' '\\\n' | grep -E "[.]($2)\$"
}

# Sets parts to the services that stop with the unit, and fails if there are none.
find_parts() {
  parts=$(related Triggers,ConsistsOf,BoundBy service)
}

triggers() {
  related TriggeredBy 'socket|timer|path|automount'
}

# boot_targets UNIT: prints the targets that start it. It changes $unit, so call it only in $(...)
boot_targets() {
  unit=$1
  related WantedBy,RequiredBy target
}

job() {
  said=$(systemctl --no-ask-password "$@" -- "$unit" 2>&1) && return
  code=$?
  printf 'ocf-exit-reason:%s\n' "$said" >&2
  [ $code != 5 ] || exit 5
  query
  return 1
}

name_hold() {
  hold=awa-holds-$(printf %s "$unit" | cksum | tr ' ' -).service
}

# At a shutdown, systemd would stop all units at once. So each has a transient unit that must stop before it, and that lasts until the server
# releases it or has ended. An order between the unit and the server itself would form a cycle with After=multi-user.target, which systemd breaks
# by dropping any stop. Such a unit also delays the stop of the server, so the transient unit begins that.
hold() {
  name_hold
  server=$(sed -n 's|.*:/system[.]slice/\(.*[.]slice/\)*\([^/]*[.]service\).*|\2|p' /proc/self/cgroup | head -n 1)
  [ -n "$server" ] || return 0
  stop_server="! systemctl is-system-running | grep -qx stopping || systemctl stop --job-mode=ignore-dependencies '$server'"
  for _ in 1 2 3 4; do
    query
    systemctl --quiet is-active "$hold" && return
    systemd-run --quiet --no-ask-password --collect --unit="$hold" --description="AWA stops $unit" \
      -p "After=$(printf %s "$id" | sed 's/\\/&&/g')" -p KillMode=mixed -p SuccessExitStatus=SIGKILL -p TimeoutStopSec=30min \
      /bin/sh -c "trap : TERM; sleep infinity & wait; $stop_server" && return
  done
  return 1
}

# A start is repeated only while it is pending, or if it has not reached the unit.
start() {
  hold || true >"$AWA_RESOURCE_FILE.unheld"
  # The last stop has ended these triggers, and the unit may need its socket without requiring it.
  for trigger in $(triggers); do
    [ -z "$(boot_targets "$trigger")" ] || systemctl --no-ask-password start -- "$trigger"
  done
  query
  former=$invocation
  for _ in 1 2 3 4; do
    if job start || [ "$active" = active ]; then
      query
      case $active:$pending:$condition:$result in
        inactive::no:* | inactive::*:exec-condition)
          echo 'ocf-exit-reason:systemd skipped its start, because a condition of the unit is not met' >&2
          exit 1
          ;;
      esac
      echo "$restarts 0" >"$AWA_RESOURCE_FILE"
      exit 0
    fi
    [ -n "$pending" ] || [ "$invocation" = "$former" ] || break
  done
  exit 1
}

# They would start the unit again on this host.
stop_triggers() {
  for trigger in $(triggers); do systemctl --no-ask-password stop --job-mode="$mode" -- "$trigger"; done
}

# systemd does not stop the service of a timer, and does not wait for those of a target. A service that refuses its stop is awaited.
stop_parts() {
  find_parts || return 0
  # shellcheck disable=SC2086 # one argument for each service
  systemctl --no-ask-password stop --job-mode="$mode" -- $parts && return
  for unit in $parts; do
    until job stop --job-mode="$mode" || [ "$active" = inactive ] || [ "$active" = failed ]; do sleep 1; done
  done
}

stop() {
  name_hold
  for _ in 1 2 3 4; do
    systemctl --no-ask-password kill -s KILL "$hold" 2>/dev/null
    # At a shutdown, the stop of a mount would wait for that of the server, which waits for this one.
    mode=replace
    [ "$(systemctl is-system-running)" != stopping ] || mode=ignore-dependencies
    stop_triggers
    job stop --job-mode="$mode" || continue
    own=$unit
    stop_parts
    # shellcheck disable=SC2086 # one argument for each service
    if any_survivor "$own" $parts; then
      echo 'ocf-exit-reason:systemd considers it stopped, but its processes are still running' >&2
      while any_survivor "$own" $parts; do sleep 0.2; done
    fi
    exit 0
  done
  exit 1
}

may_have_processes() {
  query
  case $active:$result in
    failed:timeout) ;;
    failed:* | inactive:*) has_survivor ;;
  esac
}

# The stop job comes first, so that Restart= does not start the unit again. A call may also fail after it has sent the signal.
kill_unit() {
  may_have_processes || return
  for _ in 1 2 3 4; do
    systemctl --no-ask-password stop --no-block -- "$unit"
    case $id in *.service | *.scope) ;; *) return ;; esac
    if systemctl --no-ask-password kill -s KILL -- "$unit" || ! may_have_processes; then
      printf '%s\n' "$id"
      return
    fi
  done
}

# Everything runs at once, because another node takes over about a second later.
kill_all() {
  case $unit in *.mount) exit 0 ;; esac
  for trigger in $(triggers); do systemctl --no-ask-password stop --no-block -- "$trigger"; done &
  kill_unit &
  find_parts
  for unit in $parts; do kill_unit & done
  wait
}

# One restart by systemd is reported once, and a second one within ten minutes is a failure: the unit could otherwise crash for ever, and would
# not move. The file has the restarts that were seen, and the uptime until which another one is a failure.
check_restarts() {
  if ! read -r seen until <"$AWA_RESOURCE_FILE"; then
    seen=$restarts until=0
    echo "$seen 0" >"$AWA_RESOURCE_FILE"
  fi
  read -r up _ </proc/uptime
  while :; do
    if [ $((restarts - seen)) -gt $((${up%.*} < until ? 0 : 1)) ]; then
      echo 'ocf-exit-reason:systemd has restarted it repeatedly' >&2
      exit 1
    fi
    # A unit is inactive, with a pending job, while one that it requires is restarted.
    case $active:$pending in
      activating:* | deactivating:* | inactive:[1-9]*) sleep 0.2 ;;
      *) break ;;
    esac
    query
  done
  if [ "$restarts" -gt "$seen" ] && [ "$active" = active ]; then
    echo "$restarts $((${up%.*} + 600))" >"$AWA_RESOURCE_FILE"
    echo 'ocf-exit-reason:systemd has restarted it' >&2
    exit 190
  fi
  [ "$restarts" -ge "$seen" ] || echo "$restarts $until" >"$AWA_RESOURCE_FILE"
}

check_hold() {
  if [ -e "$AWA_RESOURCE_FILE.unheld" ] && [ "$active" = active ]; then
    echo 'ocf-exit-reason:systemd-run has failed at its start, so a shutdown of the host may stop it out of order' >&2
    exit 190
  fi
}

report_state() {
  echo "LoadState=$load ActiveState=$active Result=$result" >&2
  case $active in
    active | reloading | refreshing) exit 0 ;;
    inactive | failed) ;;
    *) exit 1 ;;
  esac
  ! has_survivor || exit 1
  [ "$load" = loaded ] || exit 5
  # shellcheck disable=SC2086 # one argument for each service
  if find_parts; then
    case $(systemctl is-active -- $parts) in *deactivating*) exit 1 ;; esac
    ! any_survivor $parts || exit 1
  fi
  exit 7
}

# has_stop UNIT STATE: whether $queue has a job in that state that stops the unit
has_stop() {
  case $queue in *" $1 stop $2"* | *" $1 restart $2"*) return 0 ;; esac
  return 1
}

# A unit stays active while its stop is queued behind those of the units that are ordered after it. Follows these, and exits if one is stopping.
print_blocking() {
  unit=$1
  while has_stop "$unit" waiting; do
    next=
    for later in $(related Before '[a-z]+'); do
      ! has_stop "$later" running || { printf '%s\n' "$later"; exit 0; }
      ! has_stop "$later" waiting || next=$later
    done
    unit=$next
  done
}

# systemd enforces the time limits of a unit itself, so one that is deactivating is within them.
print_stopping() {
  query
  [ "$active" != deactivating ] || { printf '%s\n' "$id"; exit 0; }
  own=$active own_id=$id
  find_parts
  for unit in $parts $(related RequiredBy service); do
    query
    [ "$active" != deactivating ] || { printf '%s\n' "$unit"; exit 0; }
  done
  queue=$(systemctl list-jobs --no-legend --plain --full | tr -s ' ')
  for waiting in "$own_id" $parts; do print_blocking "$waiting"; done
  [ "$own" = inactive ] || [ "$own" = failed ] || exit 1
  for unit in $parts; do
    query
    case $active in inactive | failed) continue ;; esac
    show -p RefuseManualStop
    [ "$state" != RefuseManualStop=yes ] || { printf '%s\n' "$unit"; exit 0; }
  done
  exit 1
}

inspect() {
  systemctl show -p LoadState,UnitFileState,RemainAfterExit,SendSIGKILL,TimeoutStartUSec,TimeoutStopUSec -- "$unit" || exit
  # shellcheck disable=SC2086 # one argument for each service
  if find_parts; then systemctl show -p TimeoutStopUSec -- $parts; fi
  for each in $(related WantedBy,RequiredBy '[a-z]+'); do printf 'StartedBy=%s\n' "$each"; done
  for trigger in $(triggers); do
    for target in $(boot_targets "$trigger"); do printf 'Trigger=%s %s\n' "$trigger" "$target"; done
  done
  # Read the unit file, because the properties of an active bind mount describe the underlying disk.
  case $unit in
    *.mount | *.automount) systemctl cat -- "${unit%.*}.mount" | sed -En 's/^[[:space:]]*(What|Type|Options)[[:space:]]*=/Mount\1=/p' ;;
  esac
  # shellcheck disable=SC2086 # one argument for each service
  systemctl show -p Id,ExecStart,ExecStopPost -- "$unit" $parts
  exit 0
}

case $action in
  start) start ;;
  stop) stop ;;
  kill) kill_all ;;
  probe)
    query
    report_state
    ;;
  monitor)
    query
    check_restarts
    check_hold
    report_state
    ;;
  stopping) print_stopping ;;
  inspect) inspect ;;
  *) exit 3 ;;
esac
