package io.arewealive.standalone;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how {@link RecordedInterface} treats additions and removals. */
class RecordingTest {

    private Path list;

    @BeforeEach
    void createList(@TempDir Path directory) throws IOException {
        list = Files.write(directory.resolve("options.txt"), List.of("--old"));
    }

    @Test
    void additionFailsUntilItIsRecorded() throws IOException {
        Set<String> present = Set.of("--old", "--new");
        var failure = assertThrows(AssertionError.class, () -> RecordedInterface.check(list, present, false));
        assertTrue(failure.getMessage().endsWith("--new"), failure.getMessage());

        RecordedInterface.check(list, present, true);

        RecordedInterface.check(list, present, false);
        assertEquals(List.of("--new", "--old"), Files.readAllLines(list));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void removalFailsEvenWhileRecording(boolean records) throws IOException {
        var failure = assertThrows(AssertionError.class, () -> RecordedInterface.check(list, Set.of("--new"), records));

        assertTrue(failure.getMessage().endsWith("--old"), failure.getMessage());
        assertEquals(List.of("--old"), Files.readAllLines(list));
    }
}
