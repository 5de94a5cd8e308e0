package io.arewealive.core.settings;

import io.arewealive.core.settings.keys.ServiceKeys;
import io.arewealive.core.settings.keys.SettingValues;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Analyzes the commands that are configured for a service, to determine which host and which systemd units they affect.
 */
public record ServiceCommands(ServiceSettings service) {
    private static final String PROGRAM = "\\s*(?:sudo\\s+(?:-\\S++\\s++)*+)?(?:/\\S*/)?";
    private static final Pattern SERVICE_MANAGER =
            Pattern.compile(PROGRAM + "(?:systemctl|service)\\s.*", Pattern.DOTALL);
    private static final Pattern PROCESS_SEARCH = Pattern.compile(PROGRAM + "(?:pgrep|pidof)\\s.*", Pattern.DOTALL);
    private static final Pattern NO_UNIT =
            Pattern.compile("-.*|.*/.*|sudo|systemctl|service|(re)?start|stop|reload|true|exit|\\d*");
    private static final Pattern UNIT_START =
            Pattern.compile("(?!.*\\s(?:--user|-M|--machine)).*\\s(?:re)?start(?:\\s.*)?");
    private static final Pattern OTHER_HOST = Pattern.compile("\\s(?:-H|--host)");

    /**
     * The actions that start or stop the service. Their commands are ignored if a failover package runs the service,
     * because only the package may start and stop it.
     */
    private static final List<String> LIFECYCLE = List.of("start", "stop", "restart", "remove");

    /** Returns the name of the failover package that runs the service, if any. */
    public Optional<String> packageName() {
        return service.find("package");
    }

    /** Returns the commands that this node can run for the service, indexed by action name. */
    public Map<String, String> byAction() {
        Map<String, String> commands = new TreeMap<>();
        for (String action : ServiceKeys.actionNames()) {
            if (packageName().isEmpty() || !LIFECYCLE.contains(action)) {
                service.find(action).ifPresent(line -> commands.put(action, line));
            }
        }
        return commands;
    }

    /** Returns the names of the actions that are bound to the service's host: all, unless {@code commands=anywhere}. */
    public Set<String> localActions() {
        if (worksAnywhere()) {
            return Set.of();
        }
        Set<String> local = new TreeSet<>(byAction().keySet());
        if (canRestart()) {
            local.add("restart");
        }
        return Set.copyOf(local);
    }

    /**
     * Returns true if the service has commands, and nothing says where they work. A call of the local service manager
     * cannot work on another host, even if the service's host is an alias that matches no node.
     */
    public boolean isLocalByDefault() {
        return scope().isEmpty()
                && !byAction().isEmpty()
                && byAction().values().stream().noneMatch(ServiceCommands::callsServiceManager);
    }

    private boolean worksAnywhere() {
        return scope().equals(Optional.of(ServiceKeys.CommandScope.ANYWHERE));
    }

    private Optional<ServiceKeys.CommandScope> scope() {
        return service.find("commands").map(ServiceKeys.COMMANDS.type()::parse);
    }

    private static boolean callsServiceManager(String line) {
        return SERVICE_MANAGER.matcher(line).matches()
                && !OTHER_HOST.matcher(line).find();
    }

    /**
     * Returns true if the probe is host-local, which means that each node examines the program on its own host.
     *
     * <p>The result can differ from {@code examinesOwnHost} in two cases. First, a local port may be a tunnel to a
     * single server. The setting {@code commands=anywhere} declares that case, and makes this method return false.
     * Second, a command probe does not know what its command examines. This method treats the command as host-local if
     * it calls the service manager or searches for a process.
     *
     * @param examinesOwnHost whether the probe reports that it examines the host on which it runs
     */
    public boolean isProbeLocal(boolean examinesOwnHost) {
        boolean searchesLocally = service.find("command")
                .filter(line -> callsServiceManager(line)
                        || PROCESS_SEARCH.matcher(line).matches())
                .isPresent();
        return (examinesOwnHost || searchesLocally) && !worksAnywhere();
    }

    /** Returns whether this node restarts the service after a failure. */
    public boolean restarts() {
        return wantsRestart() && packageName().isEmpty();
    }

    private boolean wantsRestart() {
        return service.find("repair")
                .map(ServiceKeys.REPAIR.type()::parse)
                .equals(Optional.of(ServiceKeys.Repair.RESTART));
    }

    private boolean canRestart() {
        return byAction().containsKey("restart") || byAction().keySet().containsAll(List.of("start", "stop"));
    }

    /** Returns the full names of the systemd units that the service's commands start or stop. */
    public Set<String> units() {
        return LIFECYCLE.stream()
                .flatMap(action -> unitsIn(byAction().getOrDefault(action, "")).stream())
                .collect(Collectors.toSet());
    }

    /**
     * Returns the systemd units that the service's start and restart commands are certain to start on this host. Unlike
     * {@link #units}, this method skips commands that may not run, or that may run on another host.
     */
    public List<String> startedUnits() {
        Set<String> units = new TreeSet<>();
        for (String action : List.of("start", "restart")) {
            String line = byAction().getOrDefault(action, "");
            if (line.contains("||") || (line.matches("(?s).*['\"].*") && !callsServiceManager(line))) {
                // Skip doubtful commands. With ||, it is not known which alternative runs. A quoted part may run on
                // another host, as with ssh.
                continue;
            }
            for (String command : line.split("[;&\n]+", -1)) {
                if (UNIT_START.matcher(command).matches()) {
                    units.addAll(unitsIn(command));
                }
            }
        }
        return List.copyOf(units);
    }

    /** Returns the units that a command passes to the service manager of its host. */
    public static List<String> unitsIn(String line) {
        return callsServiceManager(line)
                ? Stream.of(line.strip().split("[\\s;&|'\"]+"))
                        .filter(word -> !NO_UNIT.matcher(word).matches())
                        .map(ServiceCommands::unit)
                        .toList()
                : List.of();
    }

    /** Returns the full name of a systemd unit, appending {@code .service} if the name has no unit suffix. */
    public static String unit(String name) {
        return name.matches(".*\\.(service|socket|timer|mount|target|path)") ? name : name + ".service";
    }

    /** Reports commands that have no effect, are missing for a repair, or may run on the wrong host. */
    void check(SettingValues values) {
        BiConsumer<String, String> warn = (part, text) ->
                values.problems().warn(service.prefix() + part, values.origin(service.prefix() + part), text);
        Optional<String> owner = packageName();
        if (owner.isPresent()) {
            String message =
                    "it has no effect, because only the package " + owner.get() + " starts and stops the service";
            for (String part : LIFECYCLE) {
                if (service.find(part).isPresent()) {
                    warn.accept(part, message);
                }
            }
            if (wantsRestart()) {
                warn.accept("repair", message);
            }
        }
        if (restarts() && !canRestart()) {
            String key = service.prefix() + "repair";
            values.problems()
                    .error(
                            key,
                            values.origin(key),
                            "it needs the command " + service.prefix() + "restart, or both start and stop");
        }
        boolean isOnThisHost = service.host().matches("localhost|127\\..*|\\[?::1]?");
        if (isLocalByDefault() && !isOnThisHost) {
            warn.accept(
                    byAction().keySet().iterator().next(),
                    "unless " + service.host() + " is the name or address of a node, any node with this command"
                            + " runs it; set " + service.prefix()
                            + "commands to local, or to anywhere if the command works from any host");
        }
    }
}
