package io.arewealive.core.failover.agents;

/**
 * The shell commands for the systemd unit {@code $unit}. They are joined into one line, so each ends with a semicolon. Their caller limits
 * their time.
 */
final class SystemdCommands {
    /** While systemd is executed again, as in its upgrade, calls fail or lose their reply. That says nothing about the unit. */
    private static final String QUERY = """
            query() {
              until state=$(systemctl show -p LoadState,ActiveState,Result,Job,InvocationID -- "$unit") && [ -n "$state" ]; do
                [ $? != 127 ] && [ "$(systemctl is-system-running)" != offline ] || exit 5;
                sleep 0.2;
              done;
              for each in $state; do
                case $each in
                  LoadState=*) load=${each#*=} ;; ActiveState=*) active=${each#*=} ;; Result=*) result=${each#*=} ;;
                  Job=*) pending=${each#*=} ;; InvocationID=*) invocation=${each#*=} ;;
                esac;
              done;
            };
            """;

    private static final String JOB = """
            job() {
              said=$(systemctl --no-ask-password "$@" -- "$unit" 2>&1) && return;
              code=$?; printf 'ocf-exit-reason:%s\\n' "$said" >&2; [ $code != 5 ] || exit 5;
              query; return 1;
            };
            """;

    /** A start is repeated only while it is pending, or if it has not reached the unit. */
    private static final String START = """
            query; former=$invocation;
            for try in 1 2 3 4; do
              if job start || [ "$active" = active ]; then exit 0; fi;
              [ -n "$pending" ] || [ "$invocation" = "$former" ] || break;
            done;
            exit 1
            """;

    private static final String STOP = """
            for try in 1 2 3 4; do
              job stop && exit;
            done;
            exit 1
            """;

    /** A unit that systemd is restarting has failed: it could otherwise do so for ever, and would not move. */
    private static final String STATE = """
            echo "LoadState=$load ActiveState=$active Result=$result" >&2;
            case $active in active|reloading|refreshing) exit 0 ;; inactive|failed) ;; *) exit 1 ;; esac;
            [ "$load" = loaded ] || exit 5;
            exit 7
            """;

    private SystemdCommands() {}

    static String of(Resource.Call call) {
        String commands = switch (call.action()) {
            case START -> JOB + START;
            case STOP -> JOB + STOP;
            case MONITOR -> "query; " + STATE;
        };
        return (QUERY + commands).replaceAll("\\s+", " ");
    }
}
