package io.arewealive.core.fleet.probe;

import io.arewealive.core.fleet.service.UnitState;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.exec.Execution;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/** Asks systemd for the state of the units of a service. {@link #get} blocks for at most five seconds. Thread-safe. */
public record SystemdUnits(List<String> units, NodeExec exec) implements Supplier<UnitState> {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Queries the unit state on another thread. Any failure results in an unknown state. */
    public static CompletableFuture<UnitState> query(Supplier<UnitState> units, Executor executor) {
        try {
            return CompletableFuture.supplyAsync(units, executor).exceptionally(failure -> new UnitState.Unknown());
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(new UnitState.Unknown());
        }
    }

    @Override
    public UnitState get() {
        List<String> command = new ArrayList<>(List.of(
                "systemctl",
                "show",
                "--property=Id,LoadState,ActiveState,Type,Job,ActiveEnterTimestampMonotonic",
                "--"));
        command.addAll(units);
        try {
            Execution shown =
                    exec.runUnrecorded("the state of " + String.join(", ", units), ProgramCall.of(command, TIMEOUT));
            return shown.isDone() ? parse(shown.out()) : new UnitState.Unknown();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new UnitState.Unknown();
        }
    }

    /** Combines the states in the output of {@code systemctl show}, which has one paragraph for each unit. */
    static UnitState parse(String output) {
        UnitState failed = null;
        UnitState.Active newest = null;
        UnitState otherwise = new UnitState.Unknown();
        for (String unit : output.split("\n\n", -1)) {
            if (!property(unit, "LoadState").equals("loaded")) {
                continue;
            }
            String id = property(unit, "Id");
            String state = property(unit, "ActiveState");
            if (state.endsWith("activating") || property(unit, "Job").matches("[1-9].*")) {
                return new UnitState.Changing(id);
            } else if (state.equals("failed")) {
                failed = new UnitState.Down(id);
            } else if (!state.equals("inactive")) {
                long since = activeSinceNanos(unit);
                newest = newest == null || since > newest.sinceNanos() ? new UnitState.Active(id, since) : newest;
            } else if (!property(unit, "Type").equals("oneshot")) { // a oneshot unit is also inactive after success
                otherwise = new UnitState.Down(id);
            }
        }
        return Objects.requireNonNullElse(failed, Objects.requireNonNullElse(newest, otherwise));
    }

    /**
     * Returns the time at which the unit became active. The result is comparable with {@link System#nanoTime}, because
     * on Linux both systemd and the JVM use {@code CLOCK_MONOTONIC}.
     */
    private static long activeSinceNanos(String unit) {
        String micros = property(unit, "ActiveEnterTimestampMonotonic");
        return micros.matches("\\d{1,15}") ? Long.parseLong(micros) * 1_000 : 0;
    }

    private static String property(String unit, String name) {
        return unit.lines()
                .filter(line -> line.startsWith(name + "="))
                .map(line -> line.substring(name.length() + 1))
                .findFirst()
                .orElse("");
    }
}
