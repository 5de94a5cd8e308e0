package io.arewealive.core.simulation;

import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.LeaseMessage;
import io.arewealive.core.consensus.step.MonitoringMessage;
import io.arewealive.core.consensus.step.RoutedMessage;
import io.arewealive.event.EventStream;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Records what happens in a simulation. */
final class Trace {
    enum Detail {
        NONE,
        DIGEST,
        EVENTS,
        MESSAGES
    }

    /** The states that are worth counting, each with the class of a message or an effect that shows it. */
    private static final Map<Class<?>, String> RARE = Map.of(
            Effect.PersistSnapshot.class, "snapshot installed",
            Effect.NewEpoch.class, "log set aside",
            Effect.SetMemberAddresses.class, "view suspended",
            MonitoringMessage.Report.class, "monitoring by neighbours",
            MonitoringMessage.Relay.class, "observations relayed",
            MonitoringMessage.UpstreamLost.class, "upstream node lost",
            RoutedMessage.ToLeader.class, "report routed along the tiers",
            LeaseMessage.KeepAliveReply.class, "keep-alive");

    final Set<String> rareStates = new TreeSet<>();

    /** A hash of all effects and their times, unless the detail is {@code NONE}. */
    long digest;

    private final LocalCluster cluster;
    private final Detail detail;
    private final Map<SimHost, String> roles = new HashMap<>();

    Trace(LocalCluster cluster, Detail detail) {
        this.cluster = cluster;
        this.detail = detail;
    }

    void print(Object subject, Object what) {
        if (detail.compareTo(Detail.EVENTS) >= 0) {
            String line = String.format(Locale.ROOT, "%8.3f %s %s", cluster.nanos() / 1e9, subject, what);
            System.out.println(Pattern.compile("0{8}-[-0]{24}(\\w{3})")
                    .matcher(line)
                    .replaceAll(id -> "n" + Integer.parseInt(id.group(1), 16)));
        }
    }

    void reached(String state, boolean isReached) {
        if (isReached) {
            rareStates.add(state);
        }
    }

    void step(SimHost host, List<Effect> effects) {
        for (Effect effect : effects) {
            String state = RARE.get((effect instanceof Effect.Send send ? send.message() : effect).getClass());
            reached(state, state != null);
        }
        if (detail != Detail.NONE) {
            effects.forEach(effect -> record(host, effect));
            String role = host.raft().role() + " " + host.raft().membership()
                    + (host.raft().isAlone() ? " alone" : "");
            if (!role.equals(roles.put(host, role))) {
                print(host, role);
            }
        }
    }

    private void record(SimHost host, Effect effect) {
        Object content = effect;
        if (effect instanceof Effect.Publish publish) {
            content = List.of(publish.snapshot().status(), publish.snapshot().log());
        } else if (effect instanceof Effect.SaveSnapshot save) {
            content = save.meta();
        } else if (effect instanceof Effect.EncodeSnapshot encode) {
            content = encode.meta(); // the text of its data contains an address of this JVM
        } else if (effect instanceof Effect.Persist persist) {
            persist.work().entries().forEach(entry -> digest += entry.payload().hashCode());
        } else if (effect instanceof Effect.PublishEvent published && published.event().stream() == EventStream.LOCAL) {
            print(host, published.event().message());
        } else if (effect instanceof Effect.LogLine || (effect instanceof Effect.Send && detail == Detail.MESSAGES)) {
            print(host, effect);
        }
        digest = 31 * digest + cluster.nanos() + content.toString().hashCode();
    }
}
