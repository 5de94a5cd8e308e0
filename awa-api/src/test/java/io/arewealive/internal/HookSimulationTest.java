package io.arewealive.internal;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the rules of a hook in virtual time, against a model of the program that it controls. Each call succeeds, fails or outlasts its time,
 * while the node gains and loses the leadership at any moment, crashes, or closes. A pause shows as two changes without a step between.
 */
@Tag("C6")
class HookSimulationTest {
    private static final int SEEDS = 3_000;
    private static final int FAULTY_STEPS = 60;
    private static final int QUIET_STEPS = 120;
    private static final long STEP_NANOS = 1_000_000_000;

    @Test
    void everyStartIsFollowedByAStop() {
        for (int seed = 0; seed < SEEDS; seed++) {
            new Simulation(seed).run();
        }
    }

    private static final class Simulation {
        private final SplittableRandom random;
        private final List<String> trace = new ArrayList<>();
        private HookRules rules = new HookRules();
        private Optional<HookRules.Call> call = Optional.empty();
        private long nanos;
        private long token;
        private long lastToken;
        private boolean isClosed;
        private boolean isFaulty = true;
        private int abandonedStarts;
        private boolean programRuns;
        private boolean hasStopFailed;

        /** The token of a start of this process after which no stop has returned. */
        private long unstoppedToken;

        Simulation(int seed) {
            random = new SplittableRandom(seed);
            trace.add("seed " + seed);
        }

        void run() {
            lead(random.nextBoolean());
            for (int step = 0; step < FAULTY_STEPS + QUIET_STEPS; step++) {
                isFaulty = step < FAULTY_STEPS;
                nanos += STEP_NANOS;
                while (isFaulty && random.nextInt(5) == 0) {
                    injectFault();
                }
                advance();
                require(
                        token != 0 || rules.isStopPending() == (unstoppedToken != 0),
                        "the next leader waits exactly until the stop");
            }
            require(token != 0 || unstoppedToken == 0, "a stop follows the last start");
            require(
                    programRuns == (token != 0) || (isClosed && hasStopFailed),
                    "the program runs exactly on the leader");
            require(rules.isDone() == isClosed, "the run ends after close");
        }

        private void injectFault() {
            int kind = random.nextInt(30);
            if (kind == 0) {
                trace.add("close");
                isClosed = true;
                rules.close();
            } else if (kind == 1 && !isClosed) {
                trace.add("crash");
                rules = new HookRules();
                call = Optional.empty();
                abandonedStarts = 0;
                unstoppedToken = 0;
            }
            lead(random.nextBoolean());
        }

        private void lead(boolean leads) {
            long told = leads ? ++lastToken : 0;
            trace.add("token " + told);
            rules.setToken(told);
            token = isClosed ? 0 : told;
        }

        private void advance() {
            if (abandonedStarts > 0 && (!isFaulty || random.nextInt(6) == 0)) {
                trace.add("late start");
                abandonedStarts--;
                programRuns = true;
                rules.abandonedStartEnded();
            }
            if (call.isPresent() && (!isFaulty || random.nextBoolean())) {
                end(call.get(), !isFaulty || random.nextBoolean());
            } else if (call.isEmpty()
                    && rules.delay(nanos).filter(Duration::isZero).isPresent()) {
                begin(rules.begin());
            }
        }

        private void begin(HookRules.Call next) {
            trace.add(next.name());
            call = Optional.of(next);
            if (next == HookRules.Call.START) {
                require(token != 0, "only the leader starts");
                require(
                        unstoppedToken == 0 || unstoppedToken == token,
                        "a stop lies between the starts of two leaderships");
                unstoppedToken = token;
                programRuns = true;
            }
        }

        private void end(HookRules.Call ended, boolean isSuccess) {
            trace.add(isSuccess ? "done" : "failed");
            call = Optional.empty();
            rules.returned(isSuccess, nanos);
            if (ended == HookRules.Call.STOP) {
                unstoppedToken = 0;
                programRuns &= !isSuccess;
                hasStopFailed = !isSuccess;
            } else if (!isSuccess && random.nextInt(4) == 0) {
                abandonedStarts++;
                rules.startAbandoned();
            }
            if (rules.resignation().isPresent() && random.nextBoolean()) {
                rules.resigned();
                lead(false);
            }
        }

        private void require(boolean holds, String what) {
            assertTrue(holds, () -> what + ": " + trace);
        }
    }
}
