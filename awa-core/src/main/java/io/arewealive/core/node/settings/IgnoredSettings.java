package io.arewealive.core.node.settings;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.core.remedy.Wording;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ClusterSettings;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Logs one warning for each cluster-wide setting in this node's configuration that has no effect. Called from the loop
 * only.
 */
public final class IgnoredSettings {
    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");

    /**
     * The delay before a warning. It gives the cluster time to adopt new values after the last node of a rollout has
     * joined.
     */
    private static final long DELAY_NANOS = Duration.ofSeconds(5).toNanos();

    /**
     * How long to postpone the warning about a value that the cluster may still adopt, counted from when this node
     * joined. The cluster adopts such a value once all nodes have it, and the deployment of the other nodes may still
     * be in progress.
     */
    private static final long DEPLOYMENT_NANOS = Duration.ofMinutes(15).toNanos();

    private final AwaConfig config;
    private final LeaseTimes leases;
    private final ReleaseValues changeable;
    private final Set<String> warned = new HashSet<>();
    private Optional<Map<String, String>> seen = Optional.empty();
    private boolean usedOwnLease;
    private boolean isDue;
    private long dueNanos;
    private OptionalLong joinedNanos = OptionalLong.empty();

    public IgnoredSettings(AwaConfig config, LeaseTimes leases) {
        this.config = config;
        this.leases = leases;
        this.changeable = ReleaseValues.of(config).changeable();
    }

    public void update(NodeSnapshot snapshot, long nowNanos) {
        if (!snapshot.joined()) {
            return;
        }
        joinedNanos = OptionalLong.of(joinedNanos.orElse(nowNanos));
        boolean usesOwnLease = leases.usesOwnLease(snapshot);
        if (!seen.equals(Optional.of(snapshot.settings())) || usesOwnLease != usedOwnLease) {
            seen = Optional.of(snapshot.settings());
            usedOwnLease = usesOwnLease;
            isDue = true;
            dueNanos = nowNanos + DELAY_NANOS;
        } else if (isDue && nowNanos - dueNanos >= 0) {
            isDue = false;
            Map<String, String> ignored = ClusterSettings.overridden(config, snapshot.settings());
            ignored.keySet().removeIf(key -> usesOwnLease && key.equals(LeaseTimes.KEY));
            long deployedNanos = joinedNanos.getAsLong() + DEPLOYMENT_NANOS;
            if (deployedNanos - nowNanos > 0 && ignored.keySet().removeAll(awaitingAdoption(snapshot))) {
                isDue = true;
                dueNanos = deployedNanos;
            }
            warned.retainAll(ignored.keySet());
            ignored.forEach((key, effective) -> {
                if (warned.add(key)) {
                    warn(key, effective);
                }
            });
        }
    }

    private Set<String> awaitingAdoption(NodeSnapshot snapshot) {
        return snapshot.keys()
                .view()
                .find(ReleaseValues.AGREED.key(""))
                .flatMap(entry -> ReleaseValues.AGREED.find("", entry.value()))
                .map(changeable::changedSince)
                .orElse(changeable.values().keySet());
    }

    private void warn(String key, String effective) {
        String own = config.clusterSeed().getOrDefault(key, "");
        LOG.warn(
                "node={} {}={} has no effect, because the cluster uses {}{}; remove it from the configuration, or apply it with: {}",
                config.identity().name(),
                key,
                own,
                effective,
                changeable.values().containsKey(key)
                        ? ", and adopts a new value only when all nodes have that value"
                        : "",
                Wording.COMMANDS.name(Remedies.changeSetting(key, own)));
    }
}
