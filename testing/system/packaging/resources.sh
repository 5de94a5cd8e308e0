# The steps of "run" for docs/resources.md: a mount and a systemd unit that needs it.

# serves HOST
serves() {
  on "$1" 'findmnt /srv/site && systemctl is-active site && awa package status | grep -E "^site +running"'
}

step 'the doctor misses the drop-in for resources'
for host in "${hosts[@]}"; do
  mkdir -p "$work/$host"/{etc/awa/packages,srv/site}
  cat >"$work/$host/etc/awa/packages/site.properties" <<'END'
resource_1 = ocf:heartbeat:Filesystem device=tmpfs directory=/srv/site fstype=tmpfs
resource_2 = systemd:site
preferred_owner = db-1 db-2
END
  cat >"$work/$host/etc/systemd/system/site.service" <<'END'
[Service]
ExecStartPre=mountpoint /srv/site
ExecStart=sleep infinity
ExecStop=sleep 1
ExecStop=sh -c 'mountpoint /srv/site && touch /run/stopped-in-order'
END
done
expect db-1 'AWA_PACKAGES=/etc/awa/packages awa doctor || true' 'install the drop-in'

step 'with it, the host sees the mount'
recipe=$(sed -n '/^```sh$/,/^```$/{/^```/!p;}' "${page%/*}/resources.md")
for host in "${hosts[@]}"; do
  on "$host" "set -e; $recipe" >"$work/output" 2>&1 || fail "$(cat "$work/output")"
  all_healthy
done
programs_run db-1
expect db-1 'awa doctor || true' 'shares the mounts of the host'
expect db-1 'echo "resource_1 = systemd:sight" >typo.properties; ! awa package init typo.properties' 'systemd cannot load it'
on db-1 'awa package init /etc/awa/packages/site.properties'
await 'db-1 has the resources' serves db-1

step 'an upgrade of systemd is no failure of a unit'
on db-1 'touch /run/upgrading; while [ -e /run/upgrading ]; do systemctl daemon-reexec; sleep 0.5; done' &
for host in db-2 db-1; do on db-3 "awa package move site $host --once"; done
on db-1 'rm /run/upgrading /run/stopped-in-order'
wait $!
on db-1 '! awa events | grep -E "site (has failed|is blocked)"'

step 'resources stop in order after the end of the server, and move when their unit fails'
on db-1 'awa package ban site db-3; systemctl kill --kill-whom=main -s KILL awa'
await 'the stop' on db-1 'test -e /run/stopped-in-order'
all_healthy
on db-2 'awa package move site db-2 --once'
serves db-2
on db-2 'systemctl kill -s KILL site'
await 'db-1 has them again' serves db-1
expect db-2 '! findmnt /srv/site && awa events' 'resource_2 .systemd:site., which returned 7'
on db-1 'awa package delete site'

step 'a shutdown stops a mount and two units in the order of the package'
for host in "${hosts[@]}"; do
  units=$work/$host/etc/systemd/system
  cat >"$work/$host/etc/awa/packages/shop.properties" <<'END'
resource_1 = systemd:srv-my\\x2dshop.mount
resource_2 = systemd:shop@my\\x2ddb
resource_3 = systemd:shop-app
preferred_owner = db-1 db-2
END
  printf '[Mount]\nWhat=tmpfs\nWhere=/srv/my-shop\nType=tmpfs\n' >"$units/srv-my\\x2dshop.mount"
  cat >"$units/shop@.service" <<'END'
[Service]
ExecStart=sleep infinity
ExecStop=sh -c 'mountpoint /srv/my-shop && echo db >>/root/stops'
END
  cat >"$units/shop-app.service" <<'END'
[Unit]
After=multi-user.target
[Service]
Restart=always
ExecStart=sleep infinity
ExecStop=sh -c 'sleep 2; echo app >>/root/stops'
END
done
on db-1 'awa package init /etc/awa/packages/shop.properties'
await 'db-1 has the shop' on db-3 'awa package status | grep -E "^shop +running +db-1"'
began=$SECONDS
on db-1 'systemctl poweroff' || true
await 'db-2 has the shop' on db-3 'awa package status | grep -E "^shop +running +db-2"'
await 'db-1 is off' test ! -e "/proc/$(cat "$work/db-1.pid")/fd/0"
echo "moved and off after $((SECONDS - began)) s"
[[ $(xargs <"$work/db-1/root/stops") = 'app db' ]] || fail "order of the stops: $(cat "$work/db-1/root/stops")"
((SECONDS - began < 60)) || fail 'a stop has waited for its time limit'
power_on db-1
all_healthy
on db-2 'systemctl restart awa'
expect db-2 '! systemctl list-units --all | grep awa-holds && xargs </root/stops' '^app db$'
all_healthy

step 'a package in maintenance starts again after a restart of its server'
on db-1 'awa package move shop db-1 --once && awa maintenance on shop && systemctl restart awa'
await 'the start' on db-1 'systemctl is-active shop-app && awa package status | grep -E "^shop +running +db-1"'
on db-1 'awa maintenance off shop'

step 'one restart by systemd is an event, and the second one a failure'
on db-1 'systemctl kill -s KILL shop-app'
await 'the event' on db-1 'awa events | grep "shop is degraded on db-1.*has restarted it"'
on db-1 'systemctl kill -s KILL shop-app'
await 'the failure' on db-1 'awa events | grep "shop has failed on db-1.*restarted it repeatedly"'
expect db-1 'echo "resource_1 = systemd:systemd-user-sessions" >/etc/awa/packages/empty.properties; awa doctor || true' 'stays active without a process'
on db-1 'awa package delete shop'

step 'a stop includes the run of a timer, the parts of a target, and the socket of a service'
units=$work/db-1/etc/systemd/system
slow=$'[Service]\nExecStart=sleep infinity\nExecStop=sleep 2'
printf '[Timer]\nOnActiveSec=0\nAccuracySec=1ms\n' >"$units/export.timer"
echo "$slow" >"$units/export.service"
printf '[Unit]\nWants=my\\x2dpart.service\n' >"$units/suite.target"
printf '[Unit]\nPartOf=suite.target\nRefuseManualStop=yes\n%s\nTimeoutStopSec=5min\n' "$slow" >"$units/my\\x2dpart.service"
printf '[Socket]\nListenStream=/run/door\n' >"$units/door.socket"
printf '[Unit]\nRequires=door.socket\n%s\n' "$slow" >"$units/door.service"
printf 'resource_%s\n' '1 = systemd:suite.target' '2 = systemd:export.timer' '3 = systemd:door' >"$work/db-1/etc/awa/packages/suite.properties"
on db-1 'systemctl daemon-reload'
expect db-1 'awa package init /etc/awa/packages/suite.properties 2>&1' 'suite.target.*stop to 5min'
await 'the suite' on db-1 'systemctl is-active export && awa package status | grep -E "^suite +running"'
expect db-1 'awa package delete suite --timeout 1m && systemctl is-active export "my\x2dpart" door.socket | xargs' '^inactive inactive inactive$'
expect db-1 'awa events | grep -c "suite.*not stopped" || true' '^0$'

step 'a socket that the unit does not require stops and starts with it'
printf '[Socket]\nListenStream=/run/gate\n[Install]\nWantedBy=sockets.target\n' >"$units/gate.socket"
printf '[Service]\nExecStart=sleep infinity\n' >"$units/gate.service"
on db-1 'systemctl enable --now gate.socket && echo "resource_1 = systemd:gate" >/etc/awa/packages/gate.properties'
expect db-1 'awa package init /etc/awa/packages/gate.properties 2>&1' 'gate.socket starts at boot'
await 'the gate' on db-1 'awa package status | grep -E "^gate +running"'
on db-1 'awa package stop gate'
await 'the stop' on db-1 'awa package status | grep -E "^gate +halted"'
on db-1 '! systemctl is-active gate.socket && awa package run gate'
await 'the socket' on db-1 'systemctl is-active gate.socket && awa package status | grep -E "^gate +running"'

step 'the later of two packages with one unit waits'
invocation=$(on db-1 'systemctl show -P InvocationID gate')
on db-1 'echo "resource_1 = systemd:gate.service" >/etc/awa/packages/entry.properties'
expect db-1 'awa doctor || true' 'systemd:gate is also in the package entry'
expect db-1 'awa package init /etc/awa/packages/entry.properties 2>&1' 'systemd:gate is also in the package gate'
await 'the problem' on db-2 'awa status | grep "systemd:gate belongs to the package gate"'
expect db-1 'awa package delete entry --timeout 1m && systemctl is-active gate && systemctl show -P InvocationID gate' "$invocation"
on db-1 'awa package delete gate --timeout 1m'

step 'a mount from fstab is a warning, unless it has noauto'
on db-1 'echo "resource_1 = systemd:srv-disk.mount" >/etc/awa/packages/disk.properties'
expect db-1 'echo tmpfs /srv/disk tmpfs defaults >/etc/fstab && systemctl daemon-reload; awa doctor || true' 'local-fs.target.*noauto'
on db-1 'echo tmpfs /srv/disk tmpfs noauto >/etc/fstab && systemctl daemon-reload && ! awa doctor | grep noauto'
