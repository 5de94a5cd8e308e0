package io.arewealive.core.simulation;

import io.arewealive.core.consensus.step.Input;
import io.arewealive.node.NodeId;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** A server outside of the cluster. It can be unreachable, hang, execute requests late, and lose its responses. */
public abstract class SimStorage {
    /** The nodes that cannot reach it. */
    public final Set<NodeId> cutOff = new HashSet<>();

    public boolean isUnavailable;

    /** Until when writes wait, as for a lock. They are executed afterwards, even if their sender has ended. */
    public long hangsUntilNanos;

    /** The percentage of requests for which the node receives an error, although most of them are executed sooner or later. */
    public int faultPercent;

    final Random random;

    SimStorage(long seed) {
        random = new Random(seed);
    }

    final <A> void call(
            LocalCluster cluster,
            SimHost host,
            boolean writes,
            Supplier<A> request,
            A failure,
            Function<A, Input> input) {
        var process = host.machine;
        Consumer<A> reply = answer -> cluster.after(random.nextInt(4_000_000), () -> {
            if (host.machine.equals(process)) {
                cluster.post(host.id, input.apply(answer));
            }
        });
        long delay = Math.max(0, writes ? hangsUntilNanos - cluster.nanos() : 0) + random.nextInt(8_000_000);
        if (isUnavailable || cutOff.contains(host.id) || random.nextInt(300) < faultPercent) {
            reply.accept(failure);
        } else if (random.nextInt(100) < faultPercent) {
            reply.accept(failure);
            cluster.after(delay + random.nextInt(3) * random.nextLong(1_500_000_000), () -> {
                A unused = request.get();
            });
        } else {
            cluster.after(delay, () -> reply.accept(request.get()));
        }
    }

    /** Goes back to earlier content, as after a restore or a failover that loses commits. Returns whether a decision is lost. */
    abstract boolean restoreBackup();
}
