package io.arewealive.core.packages.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.core.base.values.IpPrefix;
import io.arewealive.core.records.StoredTexts;
import io.arewealive.kv.KvValue;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("R19")
class PackageRecordsTest {

    @Test
    void readsStoredDefinition() {
        var definition = PackageDefinition.of(
                List.of(
                        new ServiceAddress(IpPrefix.parse("10.0.0.50/24"), Optional.of("eth0")),
                        new ServiceAddress(IpPrefix.parse("fd00::50/64"), Optional.empty())),
                List.of("a", "b"),
                PlacementConstraints.NONE,
                true,
                Optional.of(IpPrefix.parse("127.0.0.254")));

        assertEquals(
                Optional.of(definition),
                PackageRecords.DEFINITIONS.find("db", PackageRecords.DEFINITIONS.write(definition)));
    }

    @Test
    void formatsAreThoseOfReleasedVersions() {
        StoredTexts.assertUnchanged("package-definition", PackageRecords.DEFINITIONS);
        StoredTexts.assertUnchanged("package-state", PackageRecords.DESIRED_STATES);
        StoredTexts.assertUnchanged("package-report", PackageRecords.REPORTS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{",
                "{\"v\":99}",
                "{\"v\":1,\"start\":7}",
                "{\"v\":1,\"addresses\":[{\"ip\":\"db-1\"}]}",
                "{\"v\":1,\"addresses\":[{\"ip\":\"10.0.0.50/24\",\"netdev\":\"eth0; reboot\"}]}",
                "{\"v\":1,\"addresses\":[{\"ip\":\"127.0.0.1\"}]}"
            })
    void ignoresInvalidDefinition(String text) {
        assertEquals(Optional.empty(), PackageRecords.DEFINITIONS.find("db", KvValue.of(text)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-o", "eth0 up", "eth0;x", "../eth0", "a234567890123456"})
    void rejectsInvalidInterfaceName(String device) {
        assertThrows(
                IllegalArgumentException.class,
                () -> new ServiceAddress(IpPrefix.parse("10.0.0.50"), Optional.of(device)));
    }
}
