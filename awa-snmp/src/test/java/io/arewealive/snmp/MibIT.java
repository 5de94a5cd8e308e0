package io.arewealive.snmp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the MIB module with libsmi and Net-SNMP. */
class MibIT {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {Mib.DEFAULT_ROOT, "1.3.6.1.4.1.99999", "1.3.6.1.3.77", "2.16.840.5"})
    void smilintReportsNoProblem(String root) throws Exception {
        Path file = Files.writeString(directory.resolve("AWA-MIB"), Mib.text(root));

        assertEquals("", lint(file));
    }

    /** Simulates a Debian machine with the package snmp, which does not include the standard modules. */
    @ParameterizedTest
    @ValueSource(strings = {Mib.DEFAULT_ROOT, "1.3.6.1.4.1.99999", "1.3.6.1.3.77", "2.16.840.5"})
    void netSnmpNeedsNoOtherModule(String root) throws Exception {
        Files.writeString(directory.resolve("AWA-MIB.txt"), Mib.text(root));

        Tool translated =
                Tool.run("snmptranslate", "-M", directory.toString(), "-m", "AWA-MIB", "-On", "AWA-MIB::awaNodeHost.7");

        assertEquals("." + root + ".1.2.1.3.7\n", translated.out());
    }

    @Test
    void smilintReportsPlantedError() throws Exception {
        Path file = Files.writeString(
                directory.resolve("AWA-MIB"),
                Mib.text(Mib.DEFAULT_ROOT).replace("awaClusterProblem\n", "awaClusterProblems\n"));

        assertEquals(true, lint(file).contains("awaClusterProblem"));
    }

    @Test
    void changesSinceThePreviousReleaseArePermittedByTheRfcs() throws Exception {
        assertEquals("", illegalChanges(Mib.text(Mib.DEFAULT_ROOT)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "202612280000Z   | 202612270000Z                | revision-removed",
                "awaProblemCode, | awaProblemCode, awaCodeName, | member-added",
                "awaJobGroup,    | awaJobGroup, awaCodeGroup,   | mandatory-added"
            })
    void smidiffReportsPlantedChange(String before, String after, String error) throws Exception {
        String report = illegalChanges(Mib.text(Mib.DEFAULT_ROOT).replace(before, after));

        assertTrue(report.contains(error), report);
    }

    /** The levels above 4 are additions and changed descriptions. */
    private String illegalChanges(String module) throws Exception {
        Path file = Files.writeString(directory.resolve("AWA-MIB"), module);
        return Tool.run("smidiff", "-l", "4", "-m", "./src/test/mibs/released/AWA-MIB", file.toString())
                .out();
    }

    private static String lint(Path file) throws Exception {
        return Tool.run("smilint", "-l", "6", "-s", file.toString()).out();
    }
}
