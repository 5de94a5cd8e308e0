# Feeds the watchdog $DEVICE while every run of a package is stopped, or is before its deadline without a failed stop. $2 is the directory of the
# stop supervisor; the server writes the deadline of each run to RUN.deadline there, in hundredths of a second of /proc/uptime. Prints a line when
# the watchdog is armed. After the end of standard input, it disarms the watchdog as soon as all runs are stopped, or leaves it armed if the stop
# supervisor has ended before. Runs in bash, or in ash of busybox.
dir=$2 armed=''
trap '' HUP INT TERM PIPE
exec 3<&0
(read -r _ <&3) >/dev/null &
reader=$!

is_alive() { # PID: unlike kill -0, it fails for a process that has ended and was not reaped
  [ -e "/proc/$1/exe" ]
}

survey() { # sets running and permitted
  running='' permitted=1
  [ -e "$dir/pid" ] || running=1 permitted='' # the deadlines were deleted with the directory
  read -r up _ </proc/uptime
  for file in "$dir"/*.deadline; do
    [ -e "$file" ] && [ ! -e "${file%.*}.stopped" ] || continue
    running=1
    read -r deadline _ <"$file" && [ "${up%.*}${up#*.}" -lt "$deadline" ] || permitted=''
    if [ -e "${file%.*}.code" ] && [ ! -e "${file%.*}.stopped" ]; then permitted=''; fi
  done
}

while :; do
  # In this order, because the supervisor ends right after its last stop.
  server='' supervisor=''
  if is_alive "$reader"; then server=1; fi
  read -r pid <"$dir/pid"
  if is_alive "$pid"; then supervisor=1; fi
  survey
  if [ -n "$running" ] && [ -z "$server$supervisor" ]; then exit 1; fi
  if [ -n "$permitted" ]; then
    if [ -z "$armed" ]; then # opening feeds it, too
      { [ -c "$DEVICE" ] || [ -p "$DEVICE" ]; } && command exec 9>"$DEVICE" || exit 1
      armed=1
      echo armed
    fi
    if [ -z "$running$server" ]; then
      printf V >&9
      exit 0
    fi
    printf . >&9
  fi
  sleep 0.25 9>&-
done
