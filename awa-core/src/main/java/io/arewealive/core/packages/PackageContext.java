package io.arewealive.core.packages;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.failover.leadership.LeadershipController;
import io.arewealive.core.packages.host.FenceDevices;
import io.arewealive.core.packages.host.PreviousSupervisors;
import io.arewealive.core.packages.host.Watchdog;
import io.arewealive.core.packages.records.HostGuard;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.rules.LocalNode;
import io.arewealive.core.process.NodeExec;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The services that all packages of this node share.
 *
 * @param supervisors returns the stop supervisor that is responsible for a package with the given definition
 * @param fenceDelay see {@link LocalNode#fenceDelay}
 * @param isOwnIncarnation see {@link LocalNode#isOwnIncarnation}
 * @param runs see {@link LocalNode#runs}
 * @param wakeUp wakes the controller thread, so that it evaluates the rules
 */
record PackageContext(
        Threads threads,
        NodeExec exec,
        ControllerContext node,
        LeadershipController leaderships,
        Function<PackageDefinition, StopSupervisorClient> supervisors,
        PreviousSupervisors previousSupervisors,
        FinalReports finalReports,
        Optional<FenceDevices> fenceDevices,
        Supplier<Duration> fenceDelay,
        Watchdog watchdog,
        LongPredicate isOwnIncarnation,
        Predicate<String> runs,
        BooleanSupplier isClosing,
        Runnable wakeUp) {

    HostGuard guard(PackageDefinition definition) {
        return HostGuard.of(definition, fenceDevices.isPresent(), watchdog.resetTime());
    }
}
