package io.arewealive.core.fleet.service;

import io.arewealive.check.CheckSeal;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A check that nodes perform periodically.
 *
 * @param type its type
 * @param depends the check that must succeed for the result of this one to be meaningful; empty if there is none
 * @param interval the time between two runs
 * @param check a JSON object that contains only this check
 * @param author who scheduled it
 * @param since when it was scheduled
 * @param seal the signature of an operator, for nodes that require one
 * @param nodes the nodes that run it
 * @param repairs the name of the service that it repairs
 */
public record ScheduledCheck(
        String type,
        String depends,
        Duration interval,
        String check,
        String author,
        Instant since,
        Optional<CheckSeal> seal,
        NodeNames nodes,
        Optional<String> repairs) {

    /** Prefix of the id of its signature. It prevents that checks signed for a single run are scheduled. */
    public static final String SEAL_ID_PREFIX = "schedule-";

    /** Returns whether the other check has the same interval, definition and signature. */
    public boolean isEquivalent(ScheduledCheck other) {
        return interval.equals(other.interval) && check.equals(other.check) && seal.equals(other.seal);
    }

    public ScheduledCheck withNodes(NodeNames other) {
        return new ScheduledCheck(type, depends, interval, check, author, since, seal, other, repairs);
    }

    /** Returns the signature if it is for a schedule and has not expired. */
    public Optional<CheckSeal> sealAt(Instant now) {
        return seal.filter(each -> each.id().startsWith(SEAL_ID_PREFIX) && now.isBefore(each.expires()));
    }

    /** Describes the check on a node with this host. */
    public ServiceInfo info(String host) {
        return new ServiceInfo("check", type, "na", depends, host);
    }
}
