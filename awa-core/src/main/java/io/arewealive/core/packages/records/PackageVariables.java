package io.arewealive.core.packages.records;

import io.arewealive.core.base.values.IpPrefix;
import io.arewealive.core.settings.types.UsualForms;
import io.arewealive.failover.Packages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Converts the variables that a control script defines into the definition of a package. The methods throw an
 * {@link IllegalArgumentException} that names the variable if a value is invalid. Not thread-safe.
 */
public final class PackageVariables {

    /** The variable that enables the watchdog. */
    public static final String WATCHDOG = "watchdog";

    /** The value of {@link #WATCHDOG} with which the fence agents are tried first. */
    public static final String FALLBACK = "fallback";

    /** The variable that declares that the package has a fence command. */
    public static final String FENCE = "fence";

    /** The variable that disables link monitoring. */
    public static final String IGNORE_LINK = "ignore_link";

    /** The variable that names an address that must respond to pings, such as the gateway. */
    public static final String PING = "ping_address";

    /** The maximum value of a time variable, in seconds. */
    public static final int MAX_SECONDS = 3_600;

    private static final int MAX_ADDRESSES = 64;

    private static final int MAX_RESTARTS = 100;

    private final Function<String, Optional<String>> source;
    private final Set<String> names = new TreeSet<>();
    private final Map<String, String> values = new TreeMap<>();

    /**
     * Creates a converter.
     *
     * @param source returns the value of a variable, if it is defined
     */
    public PackageVariables(Function<String, Optional<String>> source) {
        this.source = source;
    }

    /** Returns the definition that an operator requests; see {@link Packages#define}. */
    public static PackageDefinition definitionOf(Map<String, String> variables) {
        var all = new PackageVariables(name -> Optional.ofNullable(variables.get(name)));
        PackageDefinition definition = all.flag(Packages.SCRIPTED, true) ? all.definition() : all.addressDefinition();
        variables.keySet().stream()
                .filter(name -> !all.names.contains(name))
                .findFirst()
                .ifPresent(unknown -> {
                    throw new IllegalArgumentException(
                            unknown + " is not a known variable; use one of " + String.join(", ", all.names));
                });
        return definition;
    }

    /** Returns the names of all variables that have been read. */
    public Set<String> names() {
        return names;
    }

    /** Returns the variables that are defined, by name. */
    public Map<String, String> values() {
        return values;
    }

    /** Returns the definition of a package with a control script. */
    public PackageDefinition definition() {
        PackageDefinition defaults = PackageDefinition.DEFAULT;
        if (source.apply("pace").isPresent()) {
            throw new IllegalArgumentException("pace=, which has been renamed to status_interval; use the new name");
        }
        boolean isFallback = find(WATCHDOG).filter(FALLBACK::equalsIgnoreCase).isPresent();
        return new PackageDefinition(
                time("start_timeout", defaults.start()),
                time("stop_timeout", defaults.stop()),
                time("timeout", defaults.status()),
                time("status_interval", defaults.pace()),
                words("preferred_owner"),
                flag("failback", false),
                new RestartLimit(
                        (int) number("restarts", 0, MAX_RESTARTS), time("restart_expiry", RestartLimit.NONE.expiry())),
                addresses(),
                true,
                List.of(),
                constraints(),
                freezesOnQuorumLoss(),
                flag(FENCE, false),
                watchdog(isFallback),
                isFallback,
                ignoresLink(),
                ping());
    }

    private Optional<IpPrefix> ping() {
        return find(PING).map(value -> {
            try {
                return IpPrefix.parse(value);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(PING + "=" + value + "; it must be one IP address", e);
            }
        });
    }

    private boolean ignoresLink() {
        boolean ignores = flag(IGNORE_LINK, false);
        if (!ignores) {
            values.remove(IGNORE_LINK); // omit the default, because earlier versions reject this variable
        }
        return ignores;
    }

    private boolean watchdog(boolean isFallback) {
        if (!isFallback && !flag(WATCHDOG, false)) {
            values.remove(WATCHDOG); // omit the default, because earlier versions reject this variable
            return false;
        }
        if (freezesOnQuorumLoss()) {
            throw new IllegalArgumentException(
                    "watchdog=yes with quorum_loss=freeze, but the watchdog resets a host that continues without a quorum; remove one of them");
        }
        if (flag(FENCE, false)) {
            throw new IllegalArgumentException(
                    "watchdog=yes with fence, but the watchdog replaces the fence; remove one of them");
        }
        return true;
    }

    private PackageDefinition addressDefinition() {
        List<ServiceAddress> addresses = addresses();
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("a package without a control script needs an address in ip");
        }
        return PackageDefinition.of(addresses, words(Packages.NODES), constraints(), ignoresLink(), ping());
    }

    private PlacementConstraints constraints() {
        return new PlacementConstraints(words("before"), words("together"), words("apart"));
    }

    private boolean freezesOnQuorumLoss() {
        String value = find("quorum_loss").orElse("stop").toLowerCase(Locale.ROOT);
        if (!value.equals("stop") && !value.equals("freeze")) {
            throw new IllegalArgumentException("quorum_loss=" + value + "; it must be stop or freeze");
        }
        return value.equals("freeze");
    }

    private boolean flag(String variable, boolean defaultValue) {
        return find(variable)
                .map(value -> UsualForms.parseFlag(value.toLowerCase(Locale.ROOT))
                        .orElseThrow(
                                () -> new IllegalArgumentException(variable + "=" + value + "; it must be yes or no")))
                .orElse(defaultValue);
    }

    private List<String> words(String variable) {
        return find(variable)
                .map(value -> Arrays.stream(value.split("[ ,]+", -1)).toList())
                .orElse(List.of());
    }

    /**
     * Returns the addresses from {@code ip}, {@code prefix} and {@code netdev}, and from the same names with the
     * suffixes _0, _1 and so on.
     */
    private List<ServiceAddress> addresses() {
        List<ServiceAddress> all = new ArrayList<>();
        address("").ifPresent(all::add);
        address("_0").ifPresent(all::add);
        for (int number = 1; number <= MAX_ADDRESSES; number++) {
            Optional<ServiceAddress> next = address("_" + number);
            if (next.isEmpty()) {
                break;
            }
            all.add(next.get());
        }
        return all;
    }

    private Optional<ServiceAddress> address(String suffix) {
        return find("ip" + suffix).map(ip -> {
            try {
                String length = find("prefix" + suffix).map(each -> "/" + each).orElse("");
                return new ServiceAddress(IpPrefix.parse(ip + length), find("netdev" + suffix));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("ip" + suffix + "=" + ip + ": " + e.getMessage(), e);
            }
        });
    }

    private Duration time(String variable, Duration defaultValue) {
        return Duration.ofSeconds(number(variable, defaultValue.toSeconds(), MAX_SECONDS));
    }

    private long number(String variable, long defaultValue, long maximum) {
        Optional<String> value = find(variable);
        if (value.isPresent() && (!value.get().matches("\\d{1,6}") || Long.parseLong(value.get()) > maximum)) {
            throw new IllegalArgumentException(
                    variable + "=" + value.get() + "; it must be a number from 0 to " + maximum);
        }
        return value.map(Long::parseLong).orElse(defaultValue);
    }

    private Optional<String> find(String variable) {
        names.add(variable);
        Optional<String> value = source.apply(variable).filter(text -> !text.isEmpty());
        value.ifPresent(text -> values.put(variable, text));
        return value;
    }
}
