# Runs the programs that AWA and the examples of the manual call, with the restrictions of the server.

# programs_run HOST: they are a further command of its unit, so a failure fails the restart.
programs_run() {
  cat >"$work/$1/usr/local/bin/programs" <<'END'
#!/bin/sh -ex
ping -c 1 10.0.0.254
arping -D -c 1 -I eth0 10.0.0.99
arping -U -c 1 -I eth0 "$(ip -o -4 address show dev eth0 | sed -n '1s/.*inet \([0-9.]*\).*/\1/p')"
ip address replace 10.0.0.98/32 dev eth0 valid_lft 3 preferred_lft 3
ip address del 10.0.0.98/32 dev eth0
ip neighbour flush to 10.0.0.99 dev eth0
curl -sS -m 2 http://127.0.0.1:1/ || [ $? = 7 ]
touch /run/awa/flag
rm /run/awa/flag
setsid timeout -s KILL 5 bash -c 'sleep 0.1'
cp /bin/sleep /tmp/feed
chown "$(id -u):$(id -g)" /tmp/feed
if [ "$(id -u)" != 0 ] && chown root /tmp/feed; then exit 1; fi
/tmp/feed 60 &
until pgrep -x feed; do sleep 0.1; done
pkill -x feed
systemctl is-active --quiet dbus
systemctl show --property=ActiveState --value dbus
systemd-notify STATUS=tested
systemd-run --version
wdctl --version
END
  chmod +x "$work/$1/usr/local/bin/programs"
  mkdir -p "$work/$1/etc/systemd/system/awa.service.d"
  printf '[Service]\nExecStartPost=/usr/local/bin/programs\n' >"$work/$1/etc/systemd/system/awa.service.d/programs.conf"
  on "$1" 'systemctl daemon-reload && systemctl restart awa' || fail "a program does not run in the unit of $1"
  on "$1" 'rm /etc/systemd/system/awa.service.d/programs.conf && systemctl daemon-reload'
  all_healthy
}
