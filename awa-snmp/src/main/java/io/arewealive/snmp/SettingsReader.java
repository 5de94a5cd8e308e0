package io.arewealive.snmp;

import io.arewealive.config.ConfigException;
import io.arewealive.config.ConfigProblem;
import io.arewealive.config.Setting;
import io.arewealive.snmp.agent.Community;
import io.arewealive.snmp.agent.ListenAddress;
import io.arewealive.snmp.agent.Principals;
import io.arewealive.snmp.agent.Secret;
import io.arewealive.snmp.agent.Subnet;
import io.arewealive.snmp.agent.User;
import io.arewealive.snmp.mib.AwaMib;
import io.arewealive.snmp.mib.Root;
import io.arewealive.snmp.trap.Receiver;
import io.arewealive.spi.ExtensionSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads the {@code awa.snmp.*} settings, and collects all configuration problems. */
final class SettingsReader {

    private static final String USERS = "awa.snmp.users.";
    static final String TRAPS = "awa.snmp.trap.";
    private static final String SOURCES = "awa.snmp.v2c.sources";
    private static final String ROOT = "awa.snmp.root-oid";
    private static final int MAX_USER_NAME = 32;

    private final ExtensionSettings settings;
    private final Map<String, String> origins;
    private final List<ConfigProblem> problems = new ArrayList<>();

    private SettingsReader(ExtensionSettings settings) {
        this.settings = settings;
        this.origins = settings.effective().stream()
                .collect(Collectors.toMap(Setting::key, Setting::origin, (a, b) -> b, TreeMap::new));
    }

    /**
     * Returns the SNMP settings of this node.
     *
     * @throws ConfigException if the settings are invalid; the exception lists all problems
     */
    static SnmpSettings read(ExtensionSettings settings) {
        var reader = new SettingsReader(settings);
        SnmpSettings read = reader.read();
        if (!reader.problems.isEmpty()) {
            throw new ConfigException(reader.problems);
        }
        return read;
    }

    /** Returns all problems with the settings. */
    static List<ConfigProblem> problems(ExtensionSettings settings) {
        var reader = new SettingsReader(settings);
        reader.read();
        return List.copyOf(reader.problems);
    }

    private SnmpSettings read() {
        var address = new ListenAddress(text("awa.snmp.bind").orElse("127.0.0.1"), port());
        Root root = checked(ROOT, text(ROOT).orElse(AwaMib.DEFAULT_ROOT), Root::new)
                .orElseGet(() -> new Root(AwaMib.DEFAULT_ROOT));
        List<User> users = users();
        Optional<Community> community = community();
        List<Receiver> receivers = new ReceiverReader(this, names(USERS), community).read(names(TRAPS));
        if (users.isEmpty() && community.isEmpty() && problems.isEmpty()) {
            problem(
                    "awa.snmp.enabled",
                    "the agent is enabled, but nobody has access; create a user with awa init, or set " + USERS
                            + "NAME.auth-password and " + USERS + "NAME.priv-password, or awa.snmp.v2c.community");
        }
        return new SnmpSettings(address, root, new Principals(users, community), receivers);
    }

    private OptionalInt port() {
        return text("awa.snmp.port").map(Integer::valueOf).map(OptionalInt::of).orElseGet(OptionalInt::empty);
    }

    private List<User> users() {
        return names(USERS).stream().flatMap(name -> user(name).stream()).toList();
    }

    private List<String> names(String family) {
        return origins.keySet().stream()
                .filter(key -> key.startsWith(family))
                .map(key -> key.substring(family.length(), key.lastIndexOf('.')))
                .distinct()
                .toList();
    }

    private Optional<User> user(String name) {
        String key = USERS + name + ".";
        if (name.length() > MAX_USER_NAME) {
            problem(key + "auth-password", "the name of an SNMPv3 user has at most " + MAX_USER_NAME + " characters");
        }
        Optional<Secret> auth = password(key + "auth-password");
        Optional<Secret> priv = password(key + "priv-password");
        return auth.flatMap(known -> priv.map(secret -> new User(
                name,
                User.Auth.valueOf(text(key + "auth-protocol").orElse("SHA-256").replace('-', '_')),
                known,
                text(key + "priv-protocol").orElse("AES-128").equals("AES-256"),
                secret)));
    }

    private Optional<Secret> password(String key) {
        Optional<String> text = text(key);
        if (text.isEmpty()) {
            problem(key, "an SNMPv3 user needs an auth-password and a priv-password of at least 8 characters");
        }
        return text.map(Secret::new);
    }

    private Optional<Community> community() {
        return text("awa.snmp.v2c.community").map(word -> new Community(new Secret(word), sources()));
    }

    private List<Subnet> sources() {
        List<Subnet> networks = new ArrayList<>();
        for (String each : list(SOURCES, "127.0.0.0/8,::1")) {
            checked(SOURCES, each, Subnet::parse).ifPresent(networks::add);
        }
        return networks;
    }

    List<String> list(String key, String defaultValue) {
        return Arrays.stream(text(key).orElse(defaultValue).split(","))
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .toList();
    }

    private <T> Optional<T> checked(String key, String text, Function<String, T> parse) {
        try {
            return Optional.of(parse.apply(text));
        } catch (IllegalArgumentException e) {
            problem(key, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    Optional<String> text(String key) {
        return settings.setting(key).filter(value -> !value.isBlank());
    }

    void problem(String key, String message) {
        problems.add(new ConfigProblem(key, origins.getOrDefault(key, "not set"), message));
    }
}
