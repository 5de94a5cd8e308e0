package io.arewealive.core.fleet.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadProbeTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"0, 1", "0-3, 4", "'0-3,6', 5", "'0,2-3,8-15', 11"})
    void countsOnlineCores(String online, int cores) throws IOException {
        Path file = Files.writeString(directory.resolve("online"), online + "\n");

        assertEquals(cores, LoadProbe.Cores.of(file, 1));
    }

    @Test
    void usesCoresOfJvmIfListIsMissing() {
        assertEquals(2, LoadProbe.Cores.of(directory.resolve("none"), 2));
    }

    @ParameterizedTest
    @CsvSource({"0, 5000, 0", "-5000, 0, 0", "5000, 5001, 5000", "-5001, -5000, -5000"})
    void onlyTheWrongOneOfThreeClocksHasAnOffset(double lower, double upper, double offset) {
        assertEquals(offset, LoadProbe.Clock.median(List.of(lower, upper)));
    }
}
