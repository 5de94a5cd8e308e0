package io.arewealive.snmp.mib;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MibTextTest {

    private static final Path SHIPPED = Path.of("../awa-standalone/src/dist/share/AWA-MIB.txt");

    @Test
    void shippedFileEqualsGeneratedText() throws IOException {
        String printed = MibText.of(new Root(AwaMib.DEFAULT_ROOT));

        if (!printed.equals(Files.exists(SHIPPED) ? Files.readString(SHIPPED) : "")) {
            Path expected = Files.writeString(Path.of("target/AWA-MIB.txt"), printed);
            throw new AssertionError("copy " + expected.toAbsolutePath() + " to " + SHIPPED);
        }
    }

    @Test
    void keepsNamesAndOids() {
        var mib = AwaMib.at(new Root(AwaMib.DEFAULT_ROOT));

        assertEquals(AwaMib.DEFAULT_ROOT + ".1.1.1", mib.oid("awaClusterName").toString());
        assertEquals(
                AwaMib.DEFAULT_ROOT + ".1.1.7", mib.oid("awaClusterNodesOnline").toString());
        assertEquals(
                AwaMib.DEFAULT_ROOT + ".1.1.12", mib.oid("awaClusterSynced").toString());
        assertEquals(
                AwaMib.DEFAULT_ROOT + ".1.1.14",
                mib.oid("awaClusterMasterToken").toString());
        assertEquals(
                AwaMib.DEFAULT_ROOT + ".1.5.1.3", mib.oid("awaLeadershipLeader").toString());
        assertEquals(
                AwaMib.DEFAULT_ROOT + ".1.9.1.3", mib.oid("awaPackageState").toString());
        assertEquals(AwaMib.DEFAULT_ROOT + ".1.2.1.5", mib.oid("awaNodeStatus").toString());
        assertEquals(AwaMib.DEFAULT_ROOT + ".1.2.1.13", mib.oid("awaNodeReason").toString());
        assertEquals(
                AwaMib.DEFAULT_ROOT + ".0.4",
                mib.noticeOid(mib.notice("awaQuorumLost")).toString());
        assertEquals(
                AwaMib.DEFAULT_ROOT + ".0.9",
                mib.noticeOid(mib.notice("awaPackageMoved")).toString());
        assertEquals(
                AwaMib.DEFAULT_ROOT + ".0.6",
                mib.noticeOid(mib.notice("awaServiceStatusChanged")).toString());
        assertEquals(AwaMib.DEFAULT_ROOT + ".1.6.1.3", mib.oid("awaServiceCode").toString());
        assertEquals(
                AwaMib.DEFAULT_ROOT + ".0.10",
                mib.noticeOid(mib.notice("awaPackageFailed")).toString());
        String states = Description.PACKAGE_STATE.listed(); // new ones come last
        assertTrue(
                states.startsWith("waiting(1), starting(2), running(3), degraded(4), halting(5), halted(6), failing(7),"
                        + " failed(8), blocked(9)"),
                states);
        assertEquals(AwaMib.DEFAULT_ROOT + ".1.2.1.18", mib.oid("awaNodeHealth").toString());
        assertEquals(
                AwaMib.DEFAULT_ROOT + ".1.14.1.5",
                mib.oid("awaHealthCheckSeverity").toString());
        assertEquals("unknown(1), up(2), degraded(3), down(4)", Description.HEALTH.listed());
        assertEquals("unknown(1), online(2), suspect(3), offline(4), left(5)", Description.NODE_STATE.listed());
        assertEquals("none(1), observer(2), voter(3), leader(4), witness(5)", Description.ROLE.listed());
    }

    @Test
    void notificationsReferToExistingObjects() {
        var mib = AwaMib.at(new Root(AwaMib.DEFAULT_ROOT));

        mib.notices().forEach(notice -> notice.objects().forEach(mib::oid));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1",
                "3.1",
                "1.40",
                "1.3.6.1.2.1.1",
                "1.3.6.1.2.1",
                "1.3.6.1.2.1.1.9",
                "1.x",
                "",
                "1.3.4294967296",
                "1..3",
                ".",
                "..1.3.6.1.4.1.99999",
                "1.3.6.1.4.1.99999.",
                ".1.3.6.1.2.1.99"
            })
    void rejectsInvalidRootOid(String text) {
        var failure = assertThrows(IllegalArgumentException.class, () -> new Root(text));

        assertTrue(failure.getMessage().contains("\"" + text + "\""), failure.getMessage());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1.3",
                "1.3.6.1",
                "1.3.6.1.1",
                "1.3.6.1.2",
                "1.3.6.1.2.1.2",
                "1.3.6.1.02.1.2",
                "1.3.6.1.3",
                "1.3.6.1.4",
                "1.3.6.1.4.1",
                "1.3.6.1.4.2.1",
                "1.3.6.1.5.77",
                "1.3.6.1.30.1",
                "1.3.6.1.6.3.15.1",
                "1.3.6.1.6.77"
            })
    void rejectsRootOidInStandardTrees(String text) {
        var failure = assertThrows(IllegalArgumentException.class, () -> new Root(text));

        assertEquals(
                "\"" + text
                        + "\" conflicts with the standard trees; choose one below 1.3.6.1.4.1 or 1.3.6.1.3, such as "
                        + AwaMib.DEFAULT_ROOT,
                failure.getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.3.6.1.4.1.99999", "1.3.6.1.3.77", "1.3.6.10.1", "1.2.840.5", "1.3.60.1", "2.16.840.5"})
    void acceptsOtherRootOidsAndNormalizesThem(String text) {
        assertEquals(text, new Root(text).text());
        assertEquals(text, new Root("." + text).text());
        assertEquals(text, new Root("0" + text).text());
    }
}
