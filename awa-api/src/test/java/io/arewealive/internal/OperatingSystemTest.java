package io.arewealive.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperatingSystemTest {

    @ParameterizedTest
    @CsvSource({"Linux, LINUX", "Windows 11, WINDOWS", "Windows Server 2022, WINDOWS", "Mac OS X, OTHER_UNIX"})
    void recognizesNameThatJavaReports(String name, OperatingSystem system) {
        assertEquals(system, OperatingSystem.named(name));
    }
}
