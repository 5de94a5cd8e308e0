# Replacements for programs that the documentation uses. Machines.java sources this file before the commands that it runs on a simulated machine.
# $MACHINE is the name of the machine, $HOME its directory, $ADDRESS its address, $MACHINES the directory of all machines, and $AWA the launcher.

cd "$(cat "$HOME/.directory" 2>/dev/null || echo "$HOME")"
trap 'pwd >"$HOME/.directory"' EXIT

awa() {
  case $1 in
    demo) "$HOME/awa/bin/awa" --version ;; # the unpacked distribution; the CI runs the demo
    init) # all names refer to the same host here
      shift
      if [ "$1" = --renew ]; then "$AWA" init "$@"; else "$AWA" init --name "$MACHINE" --host "$ADDRESS" "$@"; fi ;;
    join-token) "$AWA" "$@" | tee "$MACHINES/join-token" ;;
    join) # a reader copies the token
      "$AWA" join "$2" --token "$(grep -Eo '[0-9a-f]{32}\.[0-9a-f]{32}' "$MACHINES/join-token")" --name "$MACHINE" --host "$ADDRESS" ;;
    server) # runs in the foreground; a reader continues in another terminal
      "$AWA" "$@" >server.log 2>&1 </dev/null &
      echo $! >>pids
      until grep -q ' serves at ' server.log; do
        kill -0 $! 2>/dev/null || { cat server.log && return 1; }
        sleep 0.1
      done ;;
    status | check | history) "$AWA" "$@" || [ $? -le 2 ] ;; # 1 and 2 report problems, which a busy host may cause
    services) # a new service appears after its first probe
      if [ "$2" != status ]; then "$AWA" "$@"; else until "$AWA" "$@" | grep '^db '; do sleep 0.2; done; fi ;;
    doctor) "$AWA" "$@" || [ $? -le 1 ] ;;
    *) "$AWA" "$@" ;;
  esac
}

ssh() { # runs a command in the home directory of another machine
  local machine=$1
  shift
  (cd "$MACHINES/$machine" && "$@")
}

scp() { # db-2:awa/ is the directory awa in the home of db-2
  local to=${!#} options=()
  [ "$1" != -p ] || { options=(-p) && shift; }
  mkdir -p "$MACHINES/${to%%:*}"
  cp "${options[@]}" "${@:1:$#-1}" "$MACHINES/${to%%:*}/${to#*:}"
}

hostname() { echo "$MACHINE"; }

jconsole() { :; } # requires a display

snmpget() { snmp snmpget "$@"; }
snmptable() { snmp snmptable "$@"; }
snmp() { # .ci/run installs it
  ! type -P "$1" >/dev/null || command "$@"
}
