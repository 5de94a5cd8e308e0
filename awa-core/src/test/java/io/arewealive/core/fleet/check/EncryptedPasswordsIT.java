package io.arewealive.core.fleet.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.fleet.operation.CheckOperations;
import io.arewealive.core.fleet.probe.ProbeCalls;
import io.arewealive.core.fleet.service.ScheduledCheck;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.records.RejectedException;
import io.arewealive.core.scenario.Operator;
import io.arewealive.core.scenario.Scenario;
import io.arewealive.core.security.SecretCipher;
import io.arewealive.core.settings.ExecSettings;
import io.arewealive.exec.ExecMode;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** How the password of a scheduled check is stored. */
@EnabledOnOs(OS.LINUX)
class EncryptedPasswordsIT {

    private static final Optional<SecretCipher> KEYS = Optional.of(new SecretCipher("cluster password"));
    private static final CheckPasswords ENCRYPTING = new CheckPasswords(KEYS, true);
    private static final CheckPasswords DEFAULT = new CheckPasswords(KEYS, false);

    private final Scenario cluster = new Scenario();
    private final String check = "{\"c\":{\"type\":\"http\",\"password\":\"top-secret\",\"user\":\"alice\","
            + "\"url\":\"http://127.0.0.1:" + Ports.free() + "/\"}}";

    @TempDir
    private Path directory;

    private CheckNode node(CheckPasswords passwords) throws IOException {
        return new CheckNode(cluster, directory, new ExecSettings(ExecMode.NONE, List.of()), List.of(), passwords);
    }

    private ScheduledCheck schedule(CheckPasswords passwords) throws IOException {
        try (CheckNode node = node(passwords)) {
            new CheckOperations(new Operator(cluster).context(node.service))
                    .schedule(CheckDefinition.object(check), Map.of(), Duration.ofMinutes(1));
        }
        return cluster.registry().checks().get("c").record().orElseThrow();
    }

    private StateCode probe(CheckPasswords passwords) throws IOException {
        try (CheckNode node = node(passwords)) {
            ServiceDefinition definition = new ScheduledChecks(node.service, node.threads, "n1.test")
                    .definitions(cluster.n1.context().records().snapshot())
                    .get(0);
            return ProbeCalls.run(definition.probe(), cluster.now(), definition.probeTimeout())
                    .code();
        }
    }

    @Test
    void everyNodeWithTheKeysRestoresTheSignedTextAndRunsTheCheck() throws IOException {
        ScheduledCheck stored = schedule(ENCRYPTING);

        assertFalse(stored.check().contains("top-secret"), stored::check);
        assertEquals(check, DEFAULT.decrypt("c", stored).orElseThrow().check());
        assertEquals(StateCode.WRONG_ANSWER, probe(DEFAULT), "nothing listens on the port");
        assertEquals(StateCode.UNKNOWN, probe(new CheckPasswords(Optional.of(new SecretCipher("other")), false)));
    }

    @Test
    void schedulingAgainChangesOnlyTheEncryption() throws IOException {
        assertEquals(check, schedule(DEFAULT).check());

        ScheduledCheck encrypted = schedule(ENCRYPTING);
        assertFalse(encrypted.check().contains("top-secret"), encrypted::check);
        assertEquals(encrypted, schedule(ENCRYPTING));

        assertEquals(check, schedule(DEFAULT).check(), "the previous release can run it again");
    }

    @Test
    void clusterWithoutKeysRefusesToEncrypt() {
        String message = assertThrows(
                        RejectedException.class, () -> schedule(new CheckPasswords(Optional.empty(), true)))
                .getMessage();

        assertTrue(message.contains("has no keys"), message);
    }
}
