package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.WebhookServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replaces three servers of an earlier release by current ones, one after the other, while commands of both versions write.
 */
@Tag("long")
@Timeout(900)
@ParameterizedClass
@ValueSource(strings = {RollingUpgradeIT.PROTOCOL_2, "bd9d5501", "403d4884", "159dc12c", EarlierRelease.PREVIOUS})
class RollingUpgradeIT {

    static final String PROTOCOL_2 = "527a4fb7";

    private static final Set<String> WITHOUT_LONG_LEASES = Set.of(PROTOCOL_2, "bd9d5501", "403d4884");

    private static final int NODES = 3;
    private static final int WRITES_BETWEEN = 20;

    /** No leader, no quorum, or an unknown outcome: a client tries again. */
    private static final Set<Integer> RETRYABLE = Set.of(106, 107, 124);

    private static EarlierRelease earlier;

    @Parameter
    String commit;

    @TempDir
    private Path home;

    private final List<Box> boxes = new ArrayList<>();
    private int written;

    @BeforeParameterizedClassInvocation
    static void build(String commit) throws Exception {
        earlier = EarlierRelease.build(commit);
    }

    /** After the installation of a new version, its commands meet the server that has not been restarted yet. */
    @Test
    void newCommandsWorkAtEarlierServerOrSayThatItIsTooOld() throws Exception {
        try (Box box = new Box(home, "db-1")) {
            MarkerPackage.configure(box, home, "");
            earlier.start(box, box);
            var disk = new MarkerPackage(home, "disk");

            assertDone(box.awa("package", "init", disk.write("stop_timeout=3")));
            disk.awaitState(box, "running on db-1");
            assertDone(box.awa("package", "init", disk.write("stop_timeout=4")));
            assertDone(box.awa("package", "stop", "disk"));
            disk.awaitState(box, "halted .*");
            assertDone(box.awa("package", "run", "disk"));
            assertDone(box.awa("package", "move", "disk", "db-1", "--once"));
            assertDone(box.awa("package", "delete", "disk"));
            disk.awaitState(box, "");

            if (!commit.equals(PROTOCOL_2)) {
                return;
            }
            for (Box.Result refused : List.of(box.awa("keys", "renew"), box.awa("join-token", "create"))) {
                assertEquals(1, refused.code(), refused::toString);
                assertTrue(refused.err().contains("the server on db-1 is too old for"), refused::toString);
            }
        }
    }

    private static void assertDone(Box.Result result) {
        assertEquals(0, result.code(), result::toString);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void losesNoWriteDuringRollingUpgrade(boolean tls) throws Exception {
        try {
            for (int i = 1; i <= NODES; i++) {
                boxes.add(new Box(home, "db-" + i));
            }
            for (Box box : boxes) {
                if (tls) {
                    createKeys(box);
                }
                earlier.start(box, boxes.get(0));
            }
            awaitAllOnline();

            for (Box next : boxes) {
                write(WRITES_BETWEEN);
                next.stop();
                next.start().awaitServing();
                awaitAllOnline();
                assertLongLeaseNeedsAllNodes(next);
            }
            write(WRITES_BETWEEN);

            assertAllHaveTheWrites();
        } finally {
            boxes.forEach(Box::close);
        }
    }

    /** The recipe of docs/upgrading.md. The nodes have a lease in their configuration that the cluster does not use. */
    @Test
    void goesBackNodeByNodeUntilTheLastOneIsUpgradedAndThenByTheBackup() throws Exception {
        Path backup = home.resolve("before.backup");
        try {
            for (int i = 1; i <= NODES; i++) {
                boxes.add(new Box(home, "db-" + i));
                earlier.start(boxes.get(i - 1), boxes.get(0));
                Files.writeString(boxes.get(i - 1).directory().resolve("awa.properties"), "awa.lease=10s\n");
            }
            awaitAllOnline();
            write(NODES);
            assertDone(earlier.awa(boxes.get(0), "backup", backup.toString()));

            List<Box> allButOne = boxes.subList(0, NODES - 1);
            replace(allButOne, box -> box.start().awaitServing());
            replace(allButOne, earlier::startWith);
            assertAllHaveTheWrites();

            replace(boxes, box -> box.start().awaitServing());
            for (Box box : boxes) {
                box.stop();
                Files.move(box.data(), box.directory().resolve("upgraded"));
            }
            assertDone(earlier.awa(boxes.get(0), "restore", backup.toString()));
            earlier.startWith(boxes.get(0));
            boxes.subList(1, NODES).forEach(box -> earlier.start(box, boxes.get(0)));
            written = NODES;
            assertAllHaveTheWrites();
        } finally {
            boxes.forEach(Box::close);
        }
    }

    @Test
    void upgradeRaisesNoAlertButACrashUnderTheEarlierLeaderRaisesOne() throws Exception {
        try (var chat = new WebhookServer()) {
            for (int i = 1; i <= NODES; i++) {
                boxes.add(new Box(home, "db-" + i));
                earlier.start(boxes.get(i - 1), boxes.get(0));
            }
            awaitAllOnline();
            Consumer<Box> withReceiver = box -> startWithReceiver(box, chat.url());
            replace(boxes.subList(1, NODES), withReceiver);

            boxes.get(2).kill9();
            awaitAlerts(chat, 1);
            boxes.get(2).start().awaitServing();
            awaitAlerts(chat, 2);

            replace(boxes.subList(0, 1), earlier::startWith);
            Box.Result events = earlier.awa(boxes.get(0), "events");
            assertEquals(
                    1,
                    events.out()
                            .lines()
                            .filter(line -> line.contains("critical"))
                            .count(),
                    events::toString);
            replace(boxes.subList(0, 1), withReceiver);
            assertEquals(List.of("raised node-offline db-3", "cleared node-offline db-3"), chat.alerts());
        } finally {
            boxes.forEach(Box::close);
        }
    }

    private void awaitAlerts(WebhookServer chat, int count) {
        await().atMost(Box.LONGEST)
                .untilAsserted(() -> assertTrue(
                        chat.alerts().size() >= count,
                        () -> chat.alerts() + "\n" + boxes.get(1).log()));
    }

    private static void startWithReceiver(Box box, String url) {
        try {
            Path file = Files.writeString(
                    box.directory().resolve("awa.properties"),
                    "awa.receivers.ops.kind=webhook\nawa.receivers.ops.url=" + url);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        box.start().awaitServing();
    }

    private void replace(List<Box> some, Consumer<Box> start) throws Exception {
        for (Box box : some) {
            box.stop();
            start.accept(box);
            awaitAllOnline();
            write(NODES);
        }
    }

    private void assertAllHaveTheWrites() {
        for (Box box : boxes) {
            await().atMost(Box.LONGEST)
                    .untilAsserted(() -> assertEquals(
                            written, box.awa("kv", "list", "app").out().lines().count()));
        }
    }

    private void assertLongLeaseNeedsAllNodes(Box upgraded) {
        if (!WITHOUT_LONG_LEASES.contains(commit) || upgraded.equals(boxes.get(NODES - 1))) {
            await().atMost(Box.LONGEST).untilAsserted(() -> assertDone(upgraded.awa("kv", "lease", "grant", "25h")));
            return;
        }
        Box.Result result = await().atMost(Box.LONGEST)
                .until(() -> upgraded.awa("kv", "lease", "grant", "25h"), each -> !RETRYABLE.contains(each.code()));
        assertTrue(result.err().contains("runs an older version of AWA"), result::toString);
    }

    /** Writes with commands of the current and of the earlier release in turn, to each server in turn. */
    private void write(int count) {
        for (int i = 0; i < count; i++) {
            written++;
            Box box = boxes.get(i % NODES);
            String[] command = {"kv", "set", "app/" + written, "value " + written};
            await().atMost(Box.LONGEST).until(() -> {
                Box.Result result = written % 2 == 0 ? box.awa(command) : earlier.awa(box, command);
                assertTrue(result.code() == 0 || RETRYABLE.contains(result.code()), result::toString);
                return result.code() == 0;
            });
        }
    }

    private void createKeys(Box box) throws IOException {
        Box first = boxes.get(0);
        Box.Result made = box.equals(first)
                ? earlier.awa(box, "init", "--cluster", "orders", "--name", box.name(), "--host", "127.0.0.1")
                : earlier.awa(
                        box,
                        "init",
                        "--from",
                        first.directory().toString(),
                        "--name",
                        box.name(),
                        "--host",
                        "127.0.0.1");
        assertEquals(0, made.code(), made::toString);
        Files.writeString(
                box.directory().resolve("node.properties"),
                "awa.node.name=" + box.name() + "\nawa.node.host=127.0.0.1\nawa.node.port=" + box.port() + "\n");
    }

    private void awaitAllOnline() {
        for (Box box : boxes) {
            await().atMost(Box.LONGEST)
                    .until(() -> box.status().getJsonObject("summary").getInt("online") == NODES);
        }
    }
}
