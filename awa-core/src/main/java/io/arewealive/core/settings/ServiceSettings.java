package io.arewealive.core.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.core.base.values.ServiceRoles;
import io.arewealive.core.base.values.UrlHost;
import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.core.settings.keys.Families;
import io.arewealive.core.settings.keys.FormerNames;
import io.arewealive.core.settings.keys.InstanceKeys;
import io.arewealive.core.settings.keys.KeySpec;
import io.arewealive.core.settings.keys.ReadSettings;
import io.arewealive.core.settings.keys.ServiceKeys;
import io.arewealive.core.settings.keys.SettingValues;
import io.arewealive.core.settings.types.Origins;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.ProbeProvider;
import io.arewealive.node.Node;
import io.arewealive.part.PartSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * The configuration of one monitored service or instance (machine).
 *
 * @param family the key prefix, which distinguishes services from instances
 * @param name the name of the service or instance
 * @param settings the settings, indexed by the last part of their keys
 */
public record ServiceSettings(String family, String name, Map<String, String> settings) implements PartSettings {

    private static final int MAX_SERVICES = 1_000;
    private static final Pattern URL_PORT = Pattern.compile("[^/]*//[^/?;,]*:(\\d+)(?:[/?;]|$)");

    /** Copies the map. */
    public ServiceSettings {
        settings = Map.copyOf(settings);
    }

    /** Creates the settings of a service, as opposed to an instance. */
    public ServiceSettings(String name, Map<String, String> said) {
        this(ServiceKeys.SERVICES, name, said);
    }

    /** Returns the services of a validated configuration, ordered by name. */
    public static List<ServiceSettings> of(AwaConfig config) {
        return services(config.texts().byKey());
    }

    /** Returns the instances of a validated configuration, ordered by name. */
    public static List<ServiceSettings> instances(AwaConfig config) {
        return instances(config.texts().byKey());
    }

    private static List<ServiceSettings> services(Map<String, SettingValues.Value> texts) {
        return Families.of(texts, ServiceKeys.SERVICES).entrySet().stream()
                .map(each -> new ServiceSettings(each.getKey(), each.getValue()))
                .toList();
    }

    /**
     * Returns the configured instances. For an instance, {@code host} defaults to its {@code ip} setting, and the probe
     * defaults to {@code ssh}.
     */
    private static List<ServiceSettings> instances(Map<String, SettingValues.Value> texts) {
        return Families.of(texts, InstanceKeys.INSTANCES).entrySet().stream()
                .map(each -> {
                    Map<String, String> said = new TreeMap<>(each.getValue());
                    said.putIfAbsent("probe", "ssh");
                    said.putIfAbsent("host", said.getOrDefault("ip", ""));
                    return new ServiceSettings(InstanceKeys.INSTANCES, each.getKey(), said);
                })
                .toList();
    }

    /**
     * Creates the settings of a service that is defined by an operator command or in the replicated store. Such a
     * service applies to all nodes, so it must not contain secrets or anything that a node would execute.
     *
     * @throws IllegalArgumentException if a setting is invalid; the message names the setting
     */
    public static ServiceSettings forAllNodes(String name, Map<String, String> said) {
        Node.requireName(name);
        if (List.of("all", "local").contains(name)) {
            throw new IllegalArgumentException("a service cannot have the name " + name
                    + ": the name is reserved, because commands use it to select several services");
        }
        said.forEach((part, text) -> {
            String key = ServiceKeys.SERVICES + name + "." + part;
            KeySpec<?> spec = Catalogue.find(key)
                    .orElseThrow(() -> new IllegalArgumentException(key + " " + Catalogue.describeUnknown(key)));
            if (ServiceKeys.NODE_LOCAL.contains(spec)) {
                throw new IllegalArgumentException(
                        key + " can be set only in the configuration of a node, not in the replicated store");
            }
            requireValid(spec, key, text);
        });
        var settings = new ServiceSettings(name, said);
        ProbeProvider provider = probeProviders().get(settings.require("probe"));
        if (provider != null && provider.isOfOneNode()) {
            throw new IllegalArgumentException("a probe of the kind " + provider.kind()
                    + " can be set only in the configuration of a node, not in the replicated store");
        }
        return settings;
    }

    /**
     * Validates a setting of a check. The rules are those of the service setting with the same name.
     *
     * @param part the last part of the key; if services have no such setting, the text is not validated
     * @throws IllegalArgumentException if the text is invalid; the message names the part and the problem
     */
    public static void requireValid(String part, String text) {
        if (ServiceKeys.TRUST.name().endsWith("." + part)) {
            throw new IllegalArgumentException(
                    part + " is a file on one node and can be set only in the configuration of that node: "
                            + ServiceKeys.TRUST.name());
        }
        Catalogue.find(ServiceKeys.SERVICES + "x." + part).ifPresent(spec -> requireValid(spec, part, text));
    }

    private static void requireValid(KeySpec<?> spec, String shown, String text) {
        try {
            spec.canonical(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(shown + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns a checksum of the settings, excluding secrets and node-local settings. All AWA versions compute the same
     * checksum, so a renamed setting is included under its former name.
     */
    public String fingerprint() {
        var sum = new CRC32();
        Map<String, String> parts = new TreeMap<>();
        settings.forEach((part, text) -> parts.put(FormerNames.formerPart(part), text));
        parts.forEach((part, text) -> {
            String key = prefix() + FormerNames.currentPart(part);
            boolean isShared = Catalogue.find(key)
                    .filter(spec -> !spec.secret() && !ServiceKeys.NODE_LOCAL.contains(spec))
                    .isPresent();
            if (isShared) {
                sum.update((part + "=" + text + "\n").getBytes(UTF_8));
            } else if (part.equals("replication")) {
                // Include only the setting's name. Each node needs a replication command, but the commands may differ.
                sum.update(part.getBytes(UTF_8));
            }
        });
        return Long.toHexString(sum.getValue());
    }

    @Override
    public String prefix() {
        return family + name + ".";
    }

    @Override
    public Optional<String> find(String key) {
        return Optional.ofNullable(settings.get(key));
    }

    /** Returns the host on which a service runs. */
    public String host() {
        return find("host")
                .or(() -> find("address"))
                .or(() -> find("url").flatMap(UrlHost::namesIn))
                .orElse("127.0.0.1");
    }

    /**
     * Returns the port of the service: the {@code port} setting, the port in the URL, or the default Redis port for a
     * Redis probe. Returns an empty string if there is no port.
     */
    public String port() {
        return find("port")
                .or(() -> find("url")
                        .map(URL_PORT::matcher)
                        .filter(Matcher::lookingAt)
                        .map(url -> url.group(1)))
                .orElse(isRedis() ? "6379" : "");
    }

    /**
     * Returns the HTTP URL without its credentials and query, or otherwise {@code host:port}. Returns an empty string
     * if there is neither an HTTP URL nor a port.
     */
    public String address() {
        String url = find("url").orElse("");
        if (url.regionMatches(true, 0, "http", 0, 4)) {
            return url.replaceFirst("://[^/?#]*@", "://").replaceFirst("[?#;].*", "");
        }
        return port().isEmpty() ? "" : host() + ":" + port();
    }

    public boolean isRedis() {
        return find("probe").equals(Optional.of("redis"));
    }

    /**
     * Returns the probe providers by kind. A provider on the class path replaces the built-in provider of the same
     * kind.
     */
    public static Map<String, ProbeProvider> probeProviders() {
        ClassLoader loader = ServiceSettings.class.getClassLoader();
        Map<String, ProbeProvider> providers = new TreeMap<>();
        Consumer<ProbeProvider> add = provider -> providers.putIfAbsent(provider.kind(), provider);
        ServiceLoader.load(ProbeProvider.class, loader).forEach(add);
        ServiceLoader.load(ProbeCatalogue.class, loader)
                .forEach(catalogue -> catalogue.providers().forEach(add));
        return providers;
    }

    /**
     * Creates the probe.
     *
     * @throws IllegalArgumentException if a setting is missing or invalid; the message names the setting
     */
    public Probe probe(Map<String, ProbeProvider> providers) {
        return probe(this, providers);
    }

    private static Probe probe(PartSettings settings, Map<String, ProbeProvider> providers) {
        String kind = settings.require("probe");
        if (!providers.containsKey(kind)) {
            throw new IllegalArgumentException("there is no probe of the kind \"" + kind
                    + "\"; the available kinds are " + String.join(", ", providers.keySet()) + " on this class path");
        }
        return providers.get(kind).create(settings);
    }

    boolean changesRoles() {
        return settings.containsKey("promote") || settings.containsKey("demote");
    }

    /**
     * Warns if a primary that has replicas is restarted automatically. Replicas that are configured only on other nodes
     * are not visible here, so a promote or demote command also counts as evidence of replicas.
     */
    private void checkRestartOfPrimary(List<ServiceSettings> all, SettingValues values) {
        if (!hasRole("master") || !new ServiceCommands(this).restarts()) {
            return;
        }
        if (changesRoles()
                || all.stream()
                        .anyMatch(
                                other -> other.hasRole("slave") && other.group().equals(group()))) {
            String key = prefix() + "repair";
            values.problems()
                    .warn(
                            key,
                            values.origin(key),
                            "a primary that restarts from an old snapshot can erase newer writes on its replicas; remove this setting unless the service saves every write to disk");
        }
    }

    private boolean hasRole(String role) {
        return find("role").map(ServiceRoles::canonical).equals(Optional.of(role));
    }

    private List<Optional<String>> group() {
        return List.of(find("kind").or(() -> find("probe")), find("cluster"));
    }

    /**
     * Returns the names of the configured settings that only a probe can use. If the probe does not read such a
     * setting, the setting has no effect.
     */
    private List<String> ofProbe() {
        return settings.keySet().stream()
                // Skip the Redis user and password, which the replication code reads too.
                .filter(part -> !(isRedis() && List.of("user", "password").contains(part)))
                .filter(part -> !(part.equals("port") && changesRoles()))
                .filter(part -> !ServiceKeys.isGeneral(part)
                        && !(family.equals(InstanceKeys.INSTANCES)
                                && List.of("ip", "status").contains(part)))
                .toList();
    }

    /**
     * Validates the services and instances by creating their probes. A failure is reported as an error on the
     * {@code probe} setting, and each setting that the probe ignores causes a warning.
     */
    static void check(SettingValues values) {
        // Skip the validation if there are already errors, so that an invalid value is not reported twice.
        boolean isValid = values.problems().errors().isEmpty();
        List<ServiceSettings> services = isValid
                ? Stream.concat(services(values.texts()).stream(), instances(values.texts()).stream())
                        .toList()
                : List.of();
        if (services.size() > MAX_SERVICES) {
            values.problems()
                    .error(
                            services.get(MAX_SERVICES).prefix() + "probe",
                            Origins.DEFAULT,
                            services.size() + " services and instances are too many for a node; it monitors "
                                    + MAX_SERVICES + " at most");
        }
        Map<String, ProbeProvider> kinds = services.isEmpty() ? Map.of() : probeProviders();
        for (ServiceSettings service : services) {
            try {
                var read = new ReadSettings(service);
                probe(read, kinds);
                read.warnAboutUnread(service.ofProbe(), "a probe of the kind " + service.require("probe"), values);
                if (service.family().equals(InstanceKeys.INSTANCES)) {
                    service.require("ip");
                } else {
                    new ServiceCommands(service).check(values);
                    service.checkRestartOfPrimary(services, values);
                }
                ProbeAdvice.ofProperties(service.require("probe"), service)
                        .forEach((part, text) -> values.problems()
                                .warn(service.prefix() + part, values.origin(service.prefix() + part), text));
            } catch (IllegalArgumentException e) {
                String key = service.prefix() + "probe";
                values.problems().error(key, values.origin(key), String.valueOf(e.getMessage()));
            }
        }
    }
}
