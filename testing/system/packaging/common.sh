# Functions of the tests of the packaging. The caller sets $work, and defines "on HOST COMMAND".

# require PROGRAM…: skips the test unless it runs as root and has these programs.
require() {
  local program
  for program; do
    if [ "$(id -u)" != 0 ] || ! command -v "$program" >/dev/null; then
      echo "skipped: needs root and $program"
      exit 0
    fi
  done
}

step() { echo "== $((SECONDS)) s: $*"; }

# expect HOST COMMAND PATTERN
expect() {
  local output
  output=$(on "$1" "$2" 2>&1) || fail "$1# $2: $output"
  grep -Eq -- "$3" <<<"$output" || fail "$1# $2: no \"$3\" in: $output"
}

fail() {
  echo "FAILED: $*" >&2
  exit 1
}

# await WHAT COMMAND…: repeats the command until it succeeds, for up to two minutes.
await() {
  local what=$1 end=$((SECONDS + 120))
  shift
  until "$@" >"$work/last" 2>&1; do
    ((SECONDS < end)) || fail "$what: $(cat "$work/last")"
    sleep 0.3
  done
}

# bootstrap DIRECTORY: creates a bare Debian, unless it exists.
bootstrap() {
  [ ! -e "$1/.complete" ] || return 0
  debootstrap --variant=minbase --include=systemd,systemd-sysv,dbus bookworm "$1" >"$work/debootstrap.log"
  touch "$1/.complete"
}

# Creates $work/repository, which shares the downloads of the local Maven repository, but not the artifacts of AWA.
create_repository() {
  local entry
  mkdir -p "$work/repository/io"
  for entry in ~/.m2/repository/{,io/}*; do
    [[ ! -e $entry || $entry = */repository/io || $entry = */io/arewealive ]] || ln -s "$entry" "$work/repository/${entry#*/.m2/repository/}"
  done
}
