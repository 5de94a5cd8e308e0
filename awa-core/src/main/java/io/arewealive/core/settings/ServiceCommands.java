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

/** What the commands in the settings of a service act on. */
public record ServiceCommands(ServiceSettings service) {
    private static final String PROGRAM = "\\s*(?:sudo\\s+(?:-\\S+\\s+)*)?(?:/\\S*/)?";
    private static final Pattern SERVICE_MANAGER =
            Pattern.compile(PROGRAM + "(?:systemctl|service)\\s.*", Pattern.DOTALL);
    private static final Pattern PROCESS_SEARCH = Pattern.compile(PROGRAM + "(?:pgrep|pidof)\\s.*", Pattern.DOTALL);
    private static final Pattern NO_UNIT =
            Pattern.compile("-.*|.*/.*|sudo|systemctl|service|(re)?start|stop|reload|true|exit|\\d*");
    private static final Pattern UNIT_START =
            Pattern.compile("(?!.*\\s(?:--user|-M|--machine)).*\\s(?:re)?start(?:\\s.*)?");
    private static final Pattern OTHER_HOST = Pattern.compile("\\s(?:-H|--host)");

    /** The commands that decide whether the service runs. A package that runs it does that alone. */
    private static final List<String> LIFECYCLE = List.of("start", "stop", "restart", "remove");

    /** Returns the package that runs the service. */
    public Optional<String> packageName() {
        return service.find("package");
    }

    /** Returns the commands that this node runs, by the name of their action. */
    public Map<String, String> byAction() {
        Map<String, String> commands = new TreeMap<>();
        for (String action : ServiceKeys.actionNames()) {
            if (packageName().isEmpty() || !LIFECYCLE.contains(action)) {
                service.find(action).ifPresent(line -> commands.put(action, line));
            }
        }
        return commands;
    }

    /** Returns the names of the actions that act on the host of this node. */
    public Set<String> localActions() {
        Set<String> local = new TreeSet<>();
        byAction().forEach((action, line) -> {
            if (scope().map(ServiceKeys.CommandScope.LOCAL::equals).orElseGet(() -> callsServiceManager(line))) {
                local.add(action);
            }
        });
        if (canRestart() && !byAction().containsKey("restart") && (local.contains("start") || local.contains("stop"))) {
            local.add("restart");
        }
        return local;
    }

    private Optional<ServiceKeys.CommandScope> scope() {
        return service.find("commands").map(ServiceKeys.COMMANDS.type()::parse);
    }

    private static boolean callsServiceManager(String line) {
        return SERVICE_MANAGER.matcher(line).matches()
                && !OTHER_HOST.matcher(line).find();
    }

    /**
     * Returns whether its probe finds another program on each host.
     *
     * @param examinesOwnHost what the probe itself says. That may be a tunnel, and a command cannot say it
     */
    public boolean isProbeLocal(boolean examinesOwnHost) {
        boolean searchesLocally = service.find("command")
                .filter(line -> callsServiceManager(line)
                        || PROCESS_SEARCH.matcher(line).matches())
                .isPresent();
        return (examinesOwnHost || searchesLocally) && !scope().equals(Optional.of(ServiceKeys.CommandScope.ANYWHERE));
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

    /** Returns the systemd units that its commands start or stop, with their suffix. */
    public Set<String> units() {
        return LIFECYCLE.stream()
                .flatMap(action -> unitsIn(byAction().getOrDefault(action, "")).stream())
                .collect(Collectors.toSet());
    }

    /** Returns the units that its commands are certain to start on this host. Unlike {@link #units}, it omits whatever is in doubt. */
    public List<String> startedUnits() {
        Set<String> units = new TreeSet<>();
        for (String action : List.of("start", "restart")) {
            String line = byAction().getOrDefault(action, "");
            if (line.contains("||") || (line.matches("(?s).*['\"].*") && !callsServiceManager(line))) {
                continue; // it has alternatives, or the quoted part may run elsewhere, as with ssh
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

    /** Returns the full name of a unit. */
    public static String unit(String name) {
        return name.matches(".*\\.(service|socket|timer|mount|target|path)") ? name : name + ".service";
    }

    /** Reports commands that cannot do what their settings suggest. */
    void check(SettingValues values) {
        BiConsumer<String, String> warn = (part, text) ->
                values.problems().warn(service.prefix() + part, values.origin(service.prefix() + part), text);
        packageName()
                .ifPresent(name -> Stream.concat(
                                LIFECYCLE.stream(), Stream.of("repair").filter(any -> wantsRestart()))
                        .filter(part -> service.find(part).isPresent())
                        .forEach(part -> warn.accept(
                                part,
                                "it has no effect, because only the package " + name
                                        + " starts and stops the service")));
        if (restarts() && !canRestart()) {
            String key = service.prefix() + "repair";
            values.problems()
                    .error(
                            key,
                            values.origin(key),
                            "it needs the command " + service.prefix() + "restart, or both start and stop");
        }
        boolean isOnThisHost = service.host().matches("localhost|127\\..*|\\[?::1]?");
        if (scope().isEmpty() && !isOnThisHost) {
            byAction().keySet().stream()
                    .filter(action -> !localActions().contains(action))
                    .findFirst()
                    .ifPresent(action -> warn.accept(
                            action,
                            "while the node on " + service.host()
                                    + " is offline, any node with this command runs it; set " + service.prefix()
                                    + "commands to local, or to anywhere if the command works from any host"));
        }
    }
}
