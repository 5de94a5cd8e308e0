package io.arewealive.core.failover.packages;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.values.IpPrefix;
import io.arewealive.core.failover.packages.PackageController.Place;
import io.arewealive.core.process.NodeExec;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the packages that this node can run: those for which it has a control script, or the right to assign their addresses.
 */
final class PackageControls {

    private static final AsyncLogger LOG = AsyncLogger.of(PackageControls.class);

    private final Threads threads;
    private final Place place;

    private final AddressRights rights;
    private final Map<String, String> reportedProblems = new HashMap<>();

    PackageControls(Threads threads, Place place, NodeExec exec) {
        this.threads = threads;
        this.place = place;

        this.rights = new AddressRights(exec);
    }

    /** Returns the control of a package; empty if this node cannot or may not run it. */
    Optional<PackageControl> find(String name, PackageDefinition definition) {
        try {
            return read(name, definition);
        } catch (IOException | RuntimeException e) { // whatever a file contains, it affects only its package
            reportProblem(name, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private Optional<PackageControl> read(String name, PackageDefinition definition) throws IOException {
        Optional<ControlScript> script =
                definition.scripted() && place.scripts().isPresent()
                        ? ControlScript.find(place.scripts().get(), name, threads.node())
                        : Optional.empty();
        if (definition.scripted() && script.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> refusal = script.flatMap(ControlScript::refusal).or(() -> refusal(definition));
        refusal.ifPresentOrElse(why -> reportProblem(name, why), () -> reportedProblems.remove(name));
        return refusal.isPresent()
                ? Optional.empty()
                : script.<PackageControl>map(Function.identity()).or(() -> Optional.of(new AddressOnlyControl(name)));
    }

    /**
     * Returns why the addresses of a package are not allowed. Any client may write definitions, so the configuration of this node limits
     * which addresses of its host they can change.
     */
    private Optional<String> refusal(PackageDefinition definition) {
        return definition.addresses().stream()
                .filter(each ->
                        !IpPrefix.contain(place.networks(), each.prefix().address()))
                .findFirst()
                .map(each -> "its address " + each.prefix().ip() + " is in no network that this node allows;"
                        + " add its network to awa.packages.networks, and restart the node")
                .or(() -> definition.addresses().isEmpty() ? Optional.empty() : rights.refusal());
    }

    private void reportProblem(String name, String why) {
        if (!why.equals(reportedProblems.put(name, why))) {
            LOG.warn("node={} package {} cannot run on this node: {}", threads.node(), name, why);
        }
    }
}
