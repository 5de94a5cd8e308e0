package io.arewealive.core.packages.host;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.core.base.values.IpPrefix;
import io.arewealive.core.base.values.OperatingSystem;
import io.arewealive.core.packages.agents.Resource;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.settings.PackageSettings;
import io.arewealive.internal.show.FailureText;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the control for each package. This node can run a package if it has the package's control script, or permission
 * to assign the package's addresses.
 */
public final class PackageControls {

    private static final AsyncLogger LOG = AsyncLogger.of(PackageControls.class);
    private static final int MAX_RESOURCES = 4_096;

    private final Threads threads;
    private final PackageSettings settings;

    private final AddressRights rights;
    private final Map<String, List<String>> logged = new HashMap<>();
    private final Map<Resource, Resource.Inspection> inspections =
            Collections.synchronizedMap(new BoundedMap<>(MAX_RESOURCES));

    public PackageControls(Threads threads, PackageSettings settings, NodeExec exec) {
        this.threads = threads;
        this.settings = settings;

        this.rights = new AddressRights(exec);
        if (!OperatingSystem.isLinux()) {
            LOG.warn("node={} {}", threads.node(), OperatingSystem.needsLinux("failover packages"));
        }
    }

    /**
     * The result of looking up a package's control on this node.
     *
     * @param control the control; empty if this node cannot or may not run the package
     * @param defect why this node cannot run the package; present only if the node has the control script or the
     *     definition names the node
     * @param fenceWarning why the fence command is expected to fail; present only if the command would be used
     */
    public record Found(Optional<PackageControl> control, Optional<String> defect, Optional<String> fenceWarning) {
        public static final Found NOTHING = new Found(Optional.empty(), Optional.empty(), Optional.empty());

        /** Returns the package's systemd units, in the form {@code systemd:nginx}. */
        public List<String> units() {
            return control.stream()
                    .flatMap(each -> each.resources().stream())
                    .filter(Resource::isUnit)
                    .map(Resource::agent)
                    .toList();
        }
    }

    public Found find(String name, PackageDefinition definition) {
        Optional<ControlScript> script = Optional.empty();
        Optional<String> defect;
        try {
            OperatingSystem.requireLinux("failover packages");
            if (definition.scripted() && settings.scripts().isPresent()) {
                script = ControlScript.find(settings.scripts().get(), name, threads.node());
            }
            defect = script.flatMap(ControlScript::refusal);
        } catch (IOException | RuntimeException e) { // a broken file must affect only its own package
            defect = Optional.of(FailureText.firstLine(e));
        }
        boolean isMissing = definition.scripted() && script.isEmpty();
        Optional<String> refusal = defect.or(() -> isMissing ? Optional.empty() : refusal(definition));
        log(
                name,
                refusal.map(why -> List.of("it cannot run on this node: " + why))
                        .orElse(script.map(ControlScript::warnings).orElse(List.of())));
        if (isMissing || refusal.isPresent()) {
            boolean isExpected = definition.nodes().isEmpty()
                    ? definition.scripted() || definition.prefer().contains(threads.node())
                    : definition.nodes().contains(threads.node());
            return new Found(Optional.empty(), isExpected ? refusal : defect, Optional.empty());
        }
        PackageControl control = script.<PackageControl>map(
                        each -> each.resources().isEmpty() ? each : new ResourceControl(each, definition, inspections))
                .orElseGet(() -> new AddressOnlyControl(name));
        boolean isFenceCalled = settings.fenceFile().isEmpty() && !definition.watchdog();
        return new Found(
                Optional.of(control), Optional.empty(), isFenceCalled ? control.fenceWarning() : Optional.empty());
    }

    /**
     * Returns why this node may not assign a package's addresses; empty if it may. The addresses must be in a network
     * that this node's own configuration allows. Any client may write package definitions, and could otherwise add any
     * address to this host.
     */
    private Optional<String> refusal(PackageDefinition definition) {
        return definition.addresses().stream()
                .filter(each ->
                        !IpPrefix.contain(settings.networks(), each.prefix().address()))
                .findFirst()
                .map(each -> "its address " + each.prefix().ip() + " is in no network that this node allows;"
                        + " add its network to awa.packages.networks, and restart the node")
                .or(() -> definition.addresses().isEmpty() ? Optional.empty() : rights.refusal());
    }

    private void log(String name, List<String> warnings) {
        if (!warnings.equals(logged.put(name, warnings))) {
            warnings.forEach(each -> LOG.warn("node={} package {}: {}", threads.node(), name, each));
        }
    }
}
