package io.arewealive.core.failover.agents;

/**
 * The shell commands for the systemd unit {@code $unit}. They are joined into one line, so each ends with a semicolon. Their caller limits
 * their time.
 */
final class SystemdCommands {
    /** While systemd is executed again, as in its upgrade, calls fail or lose their reply. That says nothing about the unit. */
    private static final String QUERY = """
            restarts=0;
            show() {
              until state=$(systemctl show "$@" -- "$unit") && [ -n "$state" ]; do
                [ $? != 127 ] && [ "$(systemctl is-system-running)" != offline ] || exit 5;
                sleep 0.2;
              done;
            };
            query() {
              show -p Id,LoadState,ActiveState,Result,Job,InvocationID,NRestarts;
              for each in $state; do
                case $each in
                  LoadState=*) load=${each#*=} ;; ActiveState=*) active=${each#*=} ;; Result=*) result=${each#*=} ;;
                  Id=*) id=${each#*=} ;; Job=*) pending=${each#*=} ;; InvocationID=*) invocation=${each#*=} ;; NRestarts=*) restarts=${each#*=} ;;
                esac;
              done;
            };
            related() { show --value -p "LoadState,$1"; printf %s "$state" | tr -d '"' | tr -s '\\\\ ' '\\\\\\n' | grep "[.]$2\\$"; };
            parts() { parts=$(related Triggers,ConsistsOf,BoundBy service); };
            """;

    private static final String JOB = """
            job() {
              said=$(systemctl --no-ask-password "$@" -- "$unit" 2>&1) && return;
              code=$?; printf 'ocf-exit-reason:%s\\n' "$said" >&2; [ $code != 5 ] || exit 5;
              query; return 1;
            };
            """;

    /**
     * At a shutdown, systemd would stop all units at once. So each has a transient unit that must stop before it, and that lasts until the
     * server releases it or has ended. An order between the unit and the server itself would form a cycle with {@code
     * After=multi-user.target}, which systemd breaks by dropping any stop. Such a unit also delays the stop of the server, so the transient
     * unit begins that.
     */
    private static final String HOLD = """
            server=$(sed -n 's|.*:/system[.]slice/\\(.*[.]slice/\\)*\\([^/]*[.]service\\).*|\\2|p' /proc/self/cgroup | head -n 1);
            [ -z "$server" ] || for try in 1 2 3 4; do
              query; systemctl --quiet is-active "$hold" && break;
              systemd-run --quiet --no-ask-password --collect --unit="$hold" --description="AWA stops $unit"
                -p "After=$(printf %s "$id" | sed 's/\\\\/&&/g')" -p KillMode=mixed -p SuccessExitStatus=SIGKILL -p TimeoutStopSec=30min
                /bin/sh -c "trap : TERM; sleep infinity & wait;
                  ! systemctl is-system-running | grep -qx stopping || systemctl stop --job-mode=ignore-dependencies '$server'" && break;
            done;
            """;

    private static final String HOLD_NAME = "hold=awa-holds-$(printf %s \"$unit\" | cksum | tr ' ' -).service; ";

    /** A start is repeated only while it is pending, or if it has not reached the unit. */
    private static final String START = """
            query; former=$invocation;
            for try in 1 2 3 4; do
              if job start || [ "$active" = active ]; then query; echo "$restarts 0" >"$AWA_RESOURCE_FILE"; exit 0; fi;
              [ -n "$pending" ] || [ "$invocation" = "$former" ] || break;
            done;
            exit 1
            """;

    /**
     * At a shutdown, the stop of a mount would wait for that of the server, which waits for this one. A socket that the unit has pulled in would start
     * it again. systemd does not stop the service of a timer, and does not wait for those of a target. A service that refuses its stop is awaited.
     */
    private static final String STOP = """
            for try in 1 2 3 4; do
              systemctl --no-ask-password kill -s KILL "$hold" 2>/dev/null;
              mode=replace; [ "$(systemctl is-system-running)" != stopping ] || mode=ignore-dependencies;
              for socket in $(related TriggeredBy socket); do
                related Requires,Wants socket | grep -qxF -- "$socket" && systemctl --no-ask-password stop --job-mode=$mode -- "$socket";
              done;
              job stop --job-mode=$mode || continue;
              ! parts || systemctl --no-ask-password stop --job-mode=$mode -- $parts || for unit in $parts; do
                until job stop --job-mode=$mode || [ "$active" = inactive ] || [ "$active" = failed ]; do sleep 1; done;
              done;
              exit 0;
            done;
            exit 1
            """;

    /**
     * One restart by systemd is reported once, and a second one within ten minutes is a failure: the unit could otherwise crash for ever,
     * and would not move. The file has the restarts that were seen, and the uptime until which another one is a failure. A unit is inactive, with a
     * pending job, while one that it requires is restarted.
     */
    private static final String RESTARTS = """
            query;
            read -r seen until <"$AWA_RESOURCE_FILE" || { seen=$restarts until=0; echo "$seen 0" >"$AWA_RESOURCE_FILE"; };
            read -r up _ </proc/uptime;
            while :; do
              if [ $((restarts - seen)) -gt $((${up%.*} < until ? 0 : 1)) ]; then
                echo "ocf-exit-reason:systemd has restarted it repeatedly" >&2; exit 1;
              fi;
              case $active:$pending in activating:*|deactivating:*|inactive:[1-9]*) sleep 0.2; query ;; *) break ;; esac;
            done;
            if [ "$restarts" -gt "$seen" ] && [ "$active" = active ]; then
              echo "$restarts $((${up%.*} + 600))" >"$AWA_RESOURCE_FILE";
              echo "ocf-exit-reason:systemd has restarted it" >&2; exit 190;
            fi;
            [ "$restarts" -ge "$seen" ] || echo "$restarts $until" >"$AWA_RESOURCE_FILE";
            """;

    private static final String STATE = """
            echo "LoadState=$load ActiveState=$active Result=$result" >&2;
            case $active in active|reloading|refreshing) exit 0 ;; inactive|failed) ;; *) exit 1 ;; esac;
            [ "$load" = loaded ] || exit 5;
            parts && systemctl is-active -- $parts | grep -qx deactivating && exit 1;
            exit 7
            """;

    /** Prints the properties of the unit {@code $1}, and the stop limits of the services that stop with it. */
    static final String INSPECT = "unit=$1; " + QUERY + """
            systemctl show -p LoadState,UnitFileState,RemainAfterExit,TimeoutStartUSec,TimeoutStopUSec -- "$unit" || exit;
            ! parts || systemctl show -p TimeoutStopUSec -- $parts || true
            """;

    private SystemdCommands() {}

    static String of(Resource.Call call) {
        String commands = switch (call.action()) {
            case START -> JOB + HOLD_NAME + HOLD + START;
            case STOP -> JOB + HOLD_NAME + STOP;
            case MONITOR -> (call.interval().isZero() ? "query; " : RESTARTS) + STATE;
        };
        return (QUERY + commands).replaceAll("\\s+", " ");
    }
}
