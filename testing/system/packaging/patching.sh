# The steps of "patching". The database runs on db-1, and the client commits rows.

is_intact() {
  [ ! -s "$shared/fences" ] || fail 'a host was fenced'
  [ ! -e "$shared/disorder" ] || fail "the database has stopped before its application on $(cat "$shared/disorder")"
  ! grep -E 'immediate shutdown|was interrupted|automatic recovery' "$shared/postgres.log" || fail 'PostgreSQL has crashed'
}

step 'the precaution for stop_timeout'
for host in "${hosts[@]}"; do on "$host" 'sed -i /^stop_timeout/d /etc/awa/packages/db.properties'; done
on db-1 "set -e; cd /; awa package init /etc/awa/packages/db.properties; awa maintenance on db
  systemctl stop app@2 app@1; runuser -u postgres -- $postgres/pg_ctl -D /srv/db/data stop; umount /srv/db
  awa package stop db; awa maintenance off db; awa package run db"
runs_on db-1
is_intact

for patched in db-3 db-2 db-1; do
  step "patch and reboot $patched"
  on "$patched" "awa maintenance on $patched --for 1h"
  runs_on "db-[^${patched#db-}]"
  on "$patched" 'apt-get -qq install -y ./next.deb && systemctl daemon-reexec' >"$work/output" 2>&1 || fail "$(cat "$work/output")"
  shut_down "$patched"
  power_on "$patched"
  all_healthy
  on "$patched" "awa maintenance off $patched"
  is_intact
done

step 'the server has priority, and the database has not'
runs_on db-2
expect db-2 'cut -d" " -f19 /proc/{$(systemctl show -P MainPID awa),$(head -1 /srv/db/data/postmaster.pid)}/stat | xargs' '^-10 0$'

step 'the database keeps running while AWA is stopped and upgraded'
before="$(sql 'select pg_postmaster_start_time()') $(wc -l <"$work/refused")"
on db-2 'awa maintenance on db --keep-running && systemctl stop awa'
await 'rows for longer than the lease' has_committed $(($(wc -l <"$work/committed") + 120))
runs_on db-2
for command in 'systemctl start awa' 'apt-get -qq install -y --reinstall ./next.deb'; do
  on db-2 "$command" >"$work/output" 2>&1 || fail "$(cat "$work/output")"
  await 'the address expires again' on db-2 'ip -o address show to 10.0.0.51 | grep "valid_lft [0-3]sec"'
  all_healthy
done
on db-2 'awa maintenance off db'
runs_on db-2
[ "$before" = "$(sql 'select pg_postmaster_start_time()') $(wc -l <"$work/refused")" ] || fail 'the client was interrupted'

step 'a reboot stops it in order, despite that option'
on db-2 'awa maintenance on db --keep-running'
shut_down db-2
power_on db-2
runs_on db-2
on db-2 'awa maintenance off db'
all_healthy
is_intact

step 'a reboot without preparation moves it'
shut_down db-2
runs_on db-1
power_on db-2
all_healthy

rm "$work/writing"
wait "$client"
sql 'select n from orders' | sort >"$work/stored"
lost=$(sort "$work/committed" | comm -23 - "$work/stored")
[ -z "$lost" ] || fail "lost rows: $lost"
on db-1 'awa package delete db'
is_intact
echo "$(wc -l <"$work/committed") committed rows, none lost; $(grep -c 'ready to accept' "$shared/postgres.log") clean starts"

step 'a package that has not survived the absence of its server starts again, and so does an address'
echo 'resource_1 = systemd:app@3' >"$work/db-1/etc/awa/packages/app.properties"
on db-1 'awa package init /etc/awa/packages/app.properties && awa package address web 10.0.0.50 --nodes db-1'
await 'the starts' on db-1 '[ "$(awa package status | grep -c " running ")" = 2 ]'
on db-1 'awa maintenance on app --keep-running && awa maintenance on web --keep-running && systemctl stop awa'
expect db-1 'systemctl is-active app@3 && ip -o address show to 10.0.0.50' 'valid_lft forever'
power_off db-1
power_on db-1
await 'the new starts' on db-1 'systemctl is-active app@3 && ip -o address show to 10.0.0.50 | grep dynamic'
on db-1 'awa package delete app && awa package delete web'

step 'a failed stop does not hang the shutdown, is not reported as done, and leaves the watchdog armed'
exec 7<>"$shared/watchdog"
printf '[Unit]\nRefuseManualStop=yes\nDefaultDependencies=no\n[Service]\nExecStart=sleep infinity\n' >"$work/db-1/etc/systemd/system/stuck.service"
printf '%s\n' 'resource_1 = systemd:app@3' 'resource_2 = systemd:stuck' 'stop_timeout = 10' 'watchdog = yes' >"$work/db-1/etc/awa/packages/stuck.properties"
on db-1 'awa package init /etc/awa/packages/stuck.properties'
await 'the start' on db-2 'awa package status | grep -E "^stuck +running +db-1"'
expect db-2 '! awa maintenance on stuck --keep-running' 'the watchdog would reset'
echo >&7
read -r _ <&7 # the test of the device has disarmed it
began=$SECONDS
shut_down db-1
echo "down after $((SECONDS - began)) s"
((SECONDS - began < 80)) || fail 'the shutdown has waited for a time limit of systemd'
echo >&7
read -r fed <&7
[[ $fed = .* && $fed != *V* ]] || fail "the watchdog has received: $fed"
expect db-2 'awa package status || true' '^stuck +blocked +db-1'
on db-2 '! awa events | grep "stuck is stopped"'

step 'a database that Debian starts at boot is a warning, although its unit is disabled'
on db-2 'pg_createcluster 15 main && systemctl disable postgresql@15-main && systemctl daemon-reload' >/dev/null
on db-2 'echo "resource_1 = systemd:postgresql@15-main" >/etc/awa/packages/debian.properties'
expect db-2 'awa doctor || true' 'with postgresql.service.*start.conf'
on db-2 'echo manual >/etc/postgresql/15/main/start.conf && systemctl daemon-reload && ! awa doctor | grep start.conf'
