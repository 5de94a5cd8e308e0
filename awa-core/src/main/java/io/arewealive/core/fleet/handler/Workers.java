package io.arewealive.core.fleet.handler;

import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.failover.leadership.LeadershipController;
import io.arewealive.event.Events;
import io.arewealive.failover.Failover;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.LeadershipOptions;
import io.arewealive.heartbeat.Worker;
import io.arewealive.part.Registration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The workers registered on this node. If several nodes have a worker with the same name, only the worker on the node
 * that holds the leadership {@code worker.NAME} is active. Thread-safe.
 */
public final class Workers {

    /** The prefix of the leadership name of each worker. */
    static final String LEADERSHIP_PREFIX = "worker.";

    private final LeadershipController leaderships;
    private final ControllerContext context;
    private final Events events;
    private final Map<String, Leadership> working = new ConcurrentHashMap<>();

    public Workers(LeadershipController leaderships, ControllerContext context, Events events) {
        this.leaderships = leaderships;
        this.context = context;
        this.events = events;
    }

    /** Adds a worker, which joins the election until the returned registration is closed. */
    public Registration add(String name, Worker worker) {
        if (!Failover.isName(LEADERSHIP_PREFIX + name)) {
            throw new IllegalArgumentException(
                    "\"" + name + "\" is not a valid name: use 1 to 57 letters, digits, '.', '_' and '-'");
        }
        Leadership leadership = leaderships.leadership(LEADERSHIP_PREFIX + name, LeadershipOptions.DEFAULT);
        if (working.putIfAbsent(name, leadership) != null) {
            throw new IllegalArgumentException(
                    "this node already has a worker " + name + "; close it first, or choose another name");
        }
        leadership.whileLeader(new WorkerDelivery(name, worker, context, events));
        return () -> {
            if (working.remove(name, leadership)) {
                leadership.close();
            }
        };
    }
}
