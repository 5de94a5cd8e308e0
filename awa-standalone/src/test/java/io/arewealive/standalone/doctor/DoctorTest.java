package io.arewealive.standalone.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.security.KeyStatus;
import io.arewealive.standalone.doctor.Finding.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoctorTest {

    @ParameterizedTest
    @CsvSource({
        "0,    000001ffffffffff, 0000000000000000, OK", // root
        "0,    000001ffffffefff, 0000000000000000, FAIL", // root in a container, or with a bounding set
        "1000, 000001ffffffffff, 0000000000003000, OK", // CAP_NET_ADMIN and CAP_NET_RAW
        "1000, 000001ffffffffff, 0000000000002000, FAIL",
        "1000, 000001ffffffffff, 0000000000000000, FAIL"
    })
    void requiresCapabilitiesForServiceAddresses(int user, String bounding, String ambient, Level level) {
        String status = "Name:\tjava\nUid:\t" + user + "\t" + user + "\t0\t0\nCapBnd:\t" + bounding + "\nCapAmb:\t"
                + ambient + "\n";

        assertEquals(level, PackagesCheck.evaluate(status).level());
    }

    private static final Instant NOON = Instant.parse("2026-11-27T12:00:00Z");
    private static final Instant LONG_AGO = NOON.minus(Duration.ofDays(1_000));

    @ParameterizedTest
    @CsvSource({"100,FAIL", "1000,WARN", "1024,OK", "1048576,OK", "unlimited,OK"})
    void warnsOfLowLimitOfOpenFiles(String soft, Level level) {
        String limits = "Limit                     Soft Limit           Hard Limit           Units\n"
                + "Max open files            " + soft + "                 524288               files\n";

        assertEquals(level, LimitsCheck.evaluate(limits).level());
    }

    @Test
    void warnsOfServerAsProcess1ThatDoesNotReapChildren() {
        assertEquals(List.of(), InitCheck.findings(withProcess(7)));
        assertEquals(Level.WARN, InitCheck.findings(withProcess(1)).get(0).level());
    }

    private static DoctorContext withProcess(long pid) {
        return new DoctorContext(
                Optional.empty(), Path.of("data"), Optional.empty(), OptionalLong.of(pid), List.of(), NOON);
    }

    @Test
    void warnsBeforeKeysExpire() {
        assertEquals(List.of(Level.OK), levels(key("key-1", 400)));
        assertEquals(List.of(Level.WARN), levels(key("key-1", 59)));
        assertEquals(List.of(Level.FAIL, Level.WARN), levels(key("key-1", -1)));
        assertEquals(List.of(Level.OK, Level.OK), levels(key("key-1", 400), key("key-2", 3_650)));
        assertEquals(List.of(Level.FAIL), levels());
        KeyStatus trusted = new KeyStatus("key-1", "CN=AWA", LONG_AGO, NOON.plus(Duration.ofDays(9)), false);
        assertEquals(List.of(Level.OK, Level.OK), levels(trusted, key("key-2", 3_650)));
    }

    @Test
    void suggestsRenewalOnlyWhileTheKeysStillConnectTheNodes() {
        Finding expiring =
                KeysCheck.evaluate("f", List.of(key("key-1", 1)), NOON).get(0);
        Finding expired =
                KeysCheck.evaluate("f", List.of(key("key-1", -1)), NOON).get(0);

        assertEquals("renew them with: awa keys renew", expiring.remedy());
        assertEquals("f contains no private key that is valid now, 2026-11-27", expired.message());
        assertEquals("create new keys and copy them to all nodes, as docs/security.md describes", expired.remedy());
    }

    @Test
    void blamesClockThatIsOlderThanKeys() {
        Finding first = KeysCheck.evaluate("f", List.of(key("key-1", 99)), LONG_AGO.minusSeconds(1))
                .get(0);

        assertTrue(first.toString().contains("correct this machine's clock"), first::toString);
    }

    @Test
    void marksOldestValidKeyAsPresented() {
        List<Finding> found =
                KeysCheck.evaluate("f", List.of(key("key-1", -1), key("key-2", 99), key("key-3", 999)), NOON);

        assertEquals(
                List.of("trusted, currently not valid", "presented", "trusted"),
                found.stream()
                        .map(Finding::message)
                        .map(text -> text.substring(text.indexOf("-", text.indexOf("until") + 12) + 5))
                        .toList());
    }

    @Test
    void measuresDiskAndLeavesNoFile(@TempDir Path directory) throws Exception {
        List<Finding> found = DiskCheck.findings(context(directory.resolve("data")));

        assertEquals(2, found.size());
        assertTrue(found.get(1).message().contains("syncing a block to disk takes"), found::toString);
        try (Stream<Path> remaining = Files.list(directory)) {
            assertEquals(List.of(), remaining.toList());
        }
        Files.writeString(directory.resolve("file"), "");
        assertEquals(
                Level.FAIL,
                DiskCheck.findings(context(directory.resolve("file/data")))
                        .get(0)
                        .level());
    }

    @Test
    void examinesWhatExistsWithoutSettingsAndServer(@TempDir Path directory) {
        List<Finding> found = Doctor.examine(context(directory));

        assertEquals(
                List.of("software", "limits", "network", "data", "data", "cluster"),
                found.stream().map(Finding::subject).toList());
        assertTrue(found.get(5).remedy().contains("awa server"), found::toString);
    }

    private static DoctorContext context(Path data) {
        return new DoctorContext(Optional.empty(), data, Optional.empty(), OptionalLong.empty(), List.of(), NOON);
    }

    private static List<Level> levels(KeyStatus... entries) {
        return KeysCheck.evaluate("cluster.p12", List.of(entries), NOON).stream()
                .map(Finding::level)
                .toList();
    }

    private static KeyStatus key(String alias, int days) {
        return new KeyStatus(alias, "CN=AWA cluster x", LONG_AGO, NOON.plus(Duration.ofDays(days)), true);
    }
}
