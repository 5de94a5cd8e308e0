package io.arewealive.core.packages.host;

import io.arewealive.core.packages.rules.ResourceState;
import io.arewealive.core.process.NodeExec;
import io.arewealive.exec.Execution;
import io.arewealive.exec.Execution.ExecutionOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;

/** The control of a package without a script. It does nothing, because {@link HeldAddresses} manages the addresses. */
record AddressOnlyControl(String name) implements PackageControl {

    @Override
    public Execution call(NodeExec exec, String word, PackageToken run, Duration timeout, boolean stays) {
        return new Execution(0, word, Instant.EPOCH, Duration.ZERO, ExecutionOutcome.DONE, OptionalLong.of(0), "", "");
    }

    @Override
    public ResourceState status(NodeExec exec, PackageToken run, Duration timeout) {
        return new ResourceState.Running("it has only addresses");
    }

    @Override
    public String stopLine(PackageToken run) {
        return "true";
    }

    @Override
    public boolean hasFence() {
        return false;
    }
}
