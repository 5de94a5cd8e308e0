package io.arewealive.core.fleet.service;

import io.arewealive.check.CheckSeal;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A check that nodes run periodically.
 *
 * @param type the probe type
 * @param depends the check that must pass for this check's result to be meaningful; empty if there is none
 * @param interval the time between two runs
 * @param check a JSON object that contains only this check
 * @param author who scheduled the check
 * @param since when the check was scheduled
 * @param seal the signature of an operator, for nodes that require one
 * @param nodes the nodes that run the check
 * @param repairs the name of the service that the check repairs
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

    /**
     * The required prefix of a scheduled check's signature id. The prefix prevents a check that was signed for a
     * one-off run from being scheduled.
     */
    public static final String SEAL_ID_PREFIX = "schedule-";

    /** Returns whether the other check has the same interval, definition and signature. */
    public boolean isEquivalent(ScheduledCheck other) {
        return interval.equals(other.interval) && check.equals(other.check) && seal.equals(other.seal);
    }

    public ScheduledCheck withCheck(String other) {
        return new ScheduledCheck(type, depends, interval, other, author, since, seal, nodes, repairs);
    }

    public ScheduledCheck withNodes(NodeNames other) {
        return new ScheduledCheck(type, depends, interval, check, author, since, seal, other, repairs);
    }

    /** Returns the signature if it is for a schedule and has not expired. */
    public Optional<CheckSeal> sealAt(Instant now) {
        return seal.filter(each -> each.id().startsWith(SEAL_ID_PREFIX) && now.isBefore(each.expires()));
    }

    /** Returns the {@link ServiceInfo} that represents this check on the given host. */
    public ServiceInfo info(String host) {
        return new ServiceInfo("check", type, "na", depends, host);
    }
}
