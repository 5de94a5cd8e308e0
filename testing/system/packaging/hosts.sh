# Three Debian hosts db-1 to db-3 (10.0.0.1 to 10.0.0.3) with systemd, in network namespaces without a route out. The caller sets $work and $page.

prefix=awa-hosts-${work##*[!A-Za-z0-9]}
hosts=(db-1 db-2 db-3)
nspawn_options=()

# download_dependencies ROOT PACKAGE…: fills the cache of apt, because the hosts cannot reach a mirror.
download_dependencies() {
  local root=$1
  shift
  chroot "$root" apt-get -qq update
  chroot "$root" apt-get -qq install -y --download-only "$@"
}

# create_hosts BASE
create_hosts() {
  ip netns add "$prefix"
  ip -n "$prefix" link add switch up type bridge
  ip -n "$prefix" address add 10.0.0.254/24 dev switch
  for host in "${hosts[@]}"; do
    cp -a "$1" "$work/$host"
    echo "$host" >"$work/$host/etc/hostname"
    : >"$work/$host/etc/machine-id"
    : >"$work/$host/etc/resolv.conf"
    ip netns add "$prefix-$host"
    ip -n "$prefix" link add "$host" up master switch type veth peer name eth0 netns "$prefix-$host"
    power_on "$host"
  done
}

power_on() {
  ip -n "$prefix-$1" address flush dev eth0
  ip -n "$prefix-$1" address add "10.0.0.${1#db-}/24" dev eth0
  ip -n "$prefix-$1" link set eth0 up
  # The hosts need control groups of their own.
  local group
  for group in $(control_groups "$1"); do mkdir -p "$group"; done
  (
    for group in $(control_groups "$1"); do echo "$BASHPID" >"$group/cgroup.procs"; done
    exec setsid systemd-nspawn --quiet --boot --register=no --keep-unit --console=read-only --resolv-conf=off --link-journal=no \
      --directory="$work/$1" --network-namespace-path="/run/netns/$prefix-$1" --capability=CAP_NET_ADMIN "${nspawn_options[@]}"
  ) </dev/null >>"$work/$1.log" 2>&1 &
  echo $! >"$work/$1.pid"
  disown
  await "$1 boots" on "$1" 'systemctl is-active basic.target'
}

control_groups() {
  local hierarchy
  for hierarchy in /sys/fs/cgroup /sys/fs/cgroup/unified /sys/fs/cgroup/systemd; do
    if [ -e "$hierarchy/cgroup.procs" ]; then echo "$hierarchy/$prefix-$1"; fi
  done
}

init_of() {
  pgrep -P "$(cat "$work/$1.pid")" -x systemd
}

# Kills all processes of the host at once.
power_off() {
  local init
  init=$(init_of "$1") || return 0
  kill -KILL "$init"
  await "$1 is off" test ! -e "/proc/$(cat "$work/$1.pid")/fd/0"
}

# shut_down HOST: begins a reboot, at the end of which systemd-nspawn exits.
shut_down() {
  on "$1" 'systemctl reboot' || true
  await "$1 is down" test ! -e "/proc/$(cat "$work/$1.pid")/fd/0"
}

# on HOST COMMAND: runs a shell command there, as root.
on() {
  local init
  init=$(init_of "$1") || return
  nsenter --target "$init" --all env -i PATH=/usr/sbin:/usr/bin HOME=/root TERM=dumb DEBIAN_FRONTEND=noninteractive bash -c "cd; $2"
}

destroy_hosts() {
  for host in "${hosts[@]}"; do
    if [ -e "$work/$host.pid" ]; then power_off "$host"; fi
    ip netns delete "$prefix-$host" 2>/dev/null || true
    for group in $(control_groups "$host"); do find "$group" -depth -type d -delete 2>/dev/null || true; done
  done
  ip netns delete "$prefix" 2>/dev/null || true
}

clean_up() {
  local code=$?
  if ((code != 0)); then
    for host in "${hosts[@]}"; do on "$host" 'journalctl --no-pager -u awa -n 25' || true; done
  fi
  destroy_hosts
  rm -rf --one-file-system "$work"
  exit "$code"
}

all_healthy() {
  for host in "${hosts[@]}"; do
    await "$host is healthy" on "$host" 'status=$(awa status); code=$?; echo "$status"; [[ $code = 0 && $status = *"3 of 3 online"* ]]'
  done
}

# Runs the lines "HOST# COMMAND" of a section of the page. TOKEN is what the previous commands have printed.
run_section() {
  local line command token=
  while read -r line <&3; do
    command=${line#*# }
    echo "$line"
    on "${line%%#*}" "${command/TOKEN/$token}" >"$work/output" 2>&1 </dev/null || [[ $command = "awa status" ]] || fail "$(cat "$work/output")"
    [[ $command = apt* ]] || cat "$work/output"
    token=$(grep -Eo '[0-9a-f]{32}\.[0-9a-f]{32}' "$work/output" || echo "$token")
  done 3< <(sed -n "/^## $1\$/,/^## /p" "$page" | grep -E '^db-[0-9]# ' || echo 'db-1# false')
}
