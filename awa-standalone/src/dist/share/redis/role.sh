#!/bin/sh
# The promote and demote command for Redis 6.2 or later; see "Switch the primary" in the manual. It needs redis-cli, which takes a password
# from REDISCLI_AUTH. Arguments are passed on to redis-cli, for example --user awa. Both actions can be repeated.
set -eu
options=$*
self=$AWA_HOST:$AWA_SERVICE_PORT
other=$AWA_OTHER_HOST:$AWA_OTHER_PORT

fail() {
  echo "$*" >&2
  exit 1
}

# redis HOST:PORT COMMAND...
redis() {
  host=${1%:*} port=${1##*:}
  shift
  # shellcheck disable=SC2086 # one argument for each word
  timeout 5 redis-cli $options -e -h "$host" -p "$port" "$@"
}

# info HOST:PORT FIELD
info() {
  redis "$1" info replication | tr -d '\r' | sed -n "s/^$2://p"
}

# follow HOST:PORT PRIMARY_HOST PRIMARY_PORT: the role is saved, so that it survives a reboot.
follow() {
  redis "$1" replicaof "$2" "$3" && redis "$1" config rewrite
}

has_caught_up() {
  [ "$(info "$other" master_replid)" = "$history" ] && [ "$(info "$other" slave_repl_offset)" -ge "$offset" ] 2>/dev/null
}

# Writes stay paused for longer than all following steps can take, and resume when this script exits.
pause_and_await_replica() {
  trap 'redis "$self" client unpause >/dev/null || true' EXIT
  trap 'exit 1' TERM INT HUP
  redis "$self" client pause 60000 write
  deadline=$(($(date +%s) + 10))
  history=$(info "$self" master_replid)
  offset=$(info "$self" master_repl_offset)
  until has_caught_up; do
    [ "$(date +%s)" -lt "$deadline" ] || fail "$AWA_OTHER_SERVICE has not caught up within 10 s, so $AWA_SERVICE remains the primary"
    sleep 0.05
  done
}

demote() {
  [ -n "$AWA_OTHER_PORT" ] || fail "$AWA_SERVICE has no primary to follow; use awa services switch"
  role=$(info "$self" role)
  [ -n "$role" ] || fail "cannot read the role of $AWA_SERVICE at $self; check that it runs, and the password"
  if [ "$role" = master ] && [ "$AWA_ROLE" = master ]; then
    # Find out now, and not halfway through the switch, whether both can save their roles.
    for server in "$self" "$other"; do
      redis "$server" config rewrite || fail "CONFIG REWRITE failed at $server, so $AWA_SERVICE remains the primary; see the log of Redis"
    done
    pause_and_await_replica
  fi
  follow "$self" "$AWA_OTHER_HOST" "$AWA_OTHER_PORT"
}

promote() {
  follow "$self" no one || exit 1
  for replica in $AWA_GROUP_ADDRESSES; do
    # A replica that is down must not fail the switch, and a second primary may have data that nobody else has.
    if [ "$(info "$replica" role)" = slave ]; then follow "$replica" "$AWA_HOST" "$AWA_SERVICE_PORT" || true; fi
  done
}

case $AWA_ACTION in
  demote) demote ;;
  promote) promote ;;
  *) fail "use this script only as the promote and demote command" ;;
esac
