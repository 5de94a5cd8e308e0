package io.arewealive.core.packages.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DeviceCheckTest {

    private static final long SECOND = 1_000_000_000;
    private static final Optional<String> FAILURE = Optional.of("no login");

    @Test
    void nodesThatShareOneSessionReportNothing() {
        List<DeviceCheck> nodes = new ArrayList<>(Collections.nCopies(5, DeviceCheck.first(0)));
        long busyUntil = 0;
        for (long now = 0; now < 3_600 * SECOND; now += SECOND) {
            for (int rank = 0; rank < nodes.size(); rank++) {
                if (nodes.get(rank).isDue(now)) {
                    boolean isBusy = now < busyUntil;
                    busyUntil = isBusy ? busyUntil : now + 10 * SECOND;
                    nodes.set(rank, nodes.get(rank).after(FAILURE.filter(any -> isBusy), rank, now));
                    assertEquals(Optional.empty(), nodes.get(rank).problem());
                }
            }
        }
    }

    @Test
    void wrongPasswordIsReportedAtTheSecondTestAndThenTriedRarely() {
        DeviceCheck check = DeviceCheck.first(0);
        List<String> tests = new ArrayList<>();
        for (long second = 0; second < 1_300; second++) {
            if (check.isDue(second * SECOND)) {
                check = check.after(FAILURE, 0, second * SECOND);
                tests.add(second + " " + check.problem().isPresent());
            }
        }
        assertEquals(List.of("0 false", "15 true", "615 true", "1215 true"), tests);
    }

    @Test
    void changedSettingsEndTheProblemOnlyIfTheyWork() {
        DeviceCheck changed =
                DeviceCheck.first(0).after(FAILURE, 0, 0).after(FAILURE, 0, 0).changed(0);
        assertTrue(changed.isDue(0));
        assertEquals(Optional.empty(), changed.after(Optional.empty(), 0, 0).problem());
        assertEquals(FAILURE, changed.after(FAILURE, 0, 0).problem());
        assertTrue(changed.after(FAILURE, 0, 0).isDue(15 * SECOND));
    }
}
