#!/bin/sh
# The steps of installation and removal, for both package formats. src/build/stage appends the calls.
set -e

# Exists from the stop for an upgrade until the new version is started.
was_running=/run/awa.was-running

has_systemd() {
  [ -d /run/systemd/system ]
}

# invoke start|stop: on Debian, the operator's policy-rc.d may forbid it.
invoke() {
  if command -v deb-systemd-invoke >/dev/null; then deb-systemd-invoke "$1" awa.service; else systemctl "$1" awa.service; fi
}

# deb-systemd-invoke does not start a disabled service, but one that ran before an upgrade must run after it.
start_again() {
  if systemctl is-enabled --quiet awa.service; then invoke start; else systemctl start awa.service; fi
}

# A running JVM loads classes from its JAR files until it ends, so it must stop before they are replaced.
stop_for_upgrade() {
  has_systemd || return 0
  case $(systemctl is-active awa.service) in
    active | activating)
      touch "$was_running"
      invoke stop
      ;;
  esac
}

set_up() {
  getent group awa >/dev/null || groupadd --system awa
  getent passwd awa >/dev/null ||
    useradd --system --gid awa --no-create-home --home-dir /nonexistent --shell /usr/sbin/nologin --comment 'AWA server' awa
  mkdir -p /etc/awa /var/backups /var/cache/awa
  [ -e /etc/awa/node.properties ] || chown awa:awa /etc/awa
  [ -d /var/lib/awa ] || install -d -o awa -g awa -m 0750 /var/lib/awa
  [ -d /var/backups/awa ] || install -d -o awa -g awa -m 0700 /var/backups/awa
  # The class archive, which makes starts faster.
  rm -rf /var/cache/awa/*
  AWA_CDS=now /usr/bin/awa --version >/dev/null || true
}

start_if_it_ran() {
  has_systemd || return 0
  systemctl daemon-reload
  if [ -e "$was_running" ]; then
    rm "$was_running"
    start_again || echo 'awa: the server did not start; see why with: journalctl -u awa -n 20' >&2
  elif [ ! -e /etc/awa/node.properties ]; then
    echo 'awa: create a cluster with "awa init --cluster NAME", or join one with "awa join"'
  elif ! systemctl is-enabled --quiet awa.service; then
    echo 'awa: start the server that was set up here with: systemctl enable --now awa'
  fi
}

stop_for_removal() {
  if has_systemd; then
    invoke stop
    systemctl --quiet disable awa.service
  fi
  rm -rf /var/cache/awa
}

after_removal() {
  if has_systemd; then systemctl daemon-reload; fi
}

# The user remains, because it may own the backups.
purge() {
  rm -rf /var/lib/awa /etc/awa
  if [ -d /var/backups/awa ] && ! rmdir /var/backups/awa 2>/dev/null; then
    echo 'awa: the backups in /var/backups/awa are kept'
  fi
}
