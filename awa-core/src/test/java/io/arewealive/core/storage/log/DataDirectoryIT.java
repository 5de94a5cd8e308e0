package io.arewealive.core.storage.log;

import static io.arewealive.core.storage.log.FileLogContract.append;
import static io.arewealive.core.storage.log.FileLogContract.entries;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.StartException;
import io.arewealive.StartException.Reason;
import io.arewealive.core.consensus.raft.Incarnation;
import io.arewealive.node.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class DataDirectoryIT {

    @TempDir
    private Path temp;

    @Test
    void createsIdOnceAndNewIncarnationAtEachStart() throws IOException {
        Identity first = startedAndStopped();
        Identity second = startedAndStopped();

        assertEquals(first.node(), second.node());
        assertEquals(1, Incarnation.count(first.incarnation()));
        assertEquals(2, Incarnation.count(second.incarnation()));
        assertEquals("orders", second.clusterName());
    }

    @Test
    void remembersItsClusterAndJoinsNoOther() throws IOException {
        UUID cluster = UUID.randomUUID();
        try (DataDirectory data = DataDirectory.open(directory(), "orders")) {
            assertEquals(Optional.empty(), data.identity().clusterId());
            data.joined(cluster);
            data.joined(cluster);
            assertThrows(IllegalStateException.class, () -> data.joined(UUID.randomUUID()));
            assertThrows(IllegalStateException.class, () -> data.adopt(NodeId.random()));
        }

        assertEquals(Optional.of(cluster), startedAndStopped().clusterId());
    }

    @Test
    void nodeWithoutClusterMayAdoptReservedId() throws IOException {
        NodeId reserved = NodeId.random();
        try (DataDirectory data = DataDirectory.open(directory(), "orders")) {
            data.adopt(reserved);
            assertEquals(reserved, data.identity().node());
        }

        assertEquals(reserved, startedAndStopped().node());
    }

    @Test
    void forcedRecoveryReadsLogThatWasNamedWithOtherDigits() throws IOException {
        withLog();
        Path segment = directory().resolve("log/segment-0000000001");
        Files.move(segment, segment.resolveSibling("segment-" + "\u0660".repeat(9) + "\u0661"));

        try (SurvivorDirectory survivor = SurvivorDirectory.open(directory())) {
            assertEquals(entries(1, 3, 1), survivor.recovered().entries());
        }
    }

    @Test
    @Tag("R13")
    void refusesSecondInstanceInTheSameProcess() throws IOException {
        try (DataDirectory data = DataDirectory.open(directory(), "orders")) {
            StartException e = assertThrows(StartException.class, () -> DataDirectory.open(directory(), "orders"));

            assertEquals(Reason.IN_USE, e.reason());
            assertTrue(
                    e.getMessage().contains(directory() + " is in use by another instance in this process"),
                    e::getMessage);
            assertEquals(1, Incarnation.count(data.identity().incarnation()));
        }
        assertEquals(2, Incarnation.count(startedAndStopped().incarnation()));
    }

    /** An application that closes its service and starts it again does not know how long the disk takes. */
    @Test
    void nextInstanceWaitsForOneThatIsBeingClosed() throws Exception {
        DataDirectory first = DataDirectory.open(directory(), "orders");
        first.announceClose();
        var next = CompletableFuture.supplyAsync(() -> DataDirectory.open(directory(), "orders"));
        assertThrows(TimeoutException.class, () -> next.get(300, TimeUnit.MILLISECONDS));

        first.close();

        try (DataDirectory second = next.get(10, TimeUnit.SECONDS)) {
            assertEquals(2, Incarnation.count(second.identity().incarnation()));
            assertThrows(
                    StartException.class, () -> DataDirectory.open(directory(), "orders"), "it is not being closed");
        }
    }

    @Test
    @Tag("R13")
    void refusesSecondProcessAndNamesTheFirst() throws Exception {
        try (ChildJvm child = new ChildJvm(Holder.class, directory())) {
            assertEquals("held", child.line());

            StartException e = assertThrows(StartException.class, () -> DataDirectory.open(directory(), "orders"));

            assertEquals(Reason.IN_USE, e.reason());
            assertTrue(e.getMessage().contains("in use by process " + child.pid() + ";"), e::getMessage);
        }
    }

    @Test
    @Tag("R13")
    void refusedInstanceKeepsOtherProcessesLockedOut() throws Exception {
        try (DataDirectory data = DataDirectory.open(directory(), "orders")) {
            assertThrows(StartException.class, () -> DataDirectory.open(directory(), "orders"));
            assertThrows(StartException.class, () -> DataDirectory.open(directory(), "orders"));

            try (ChildJvm child = new ChildJvm(Holder.class, directory())) {
                assertEquals("IN_USE", child.line());
            }
            try (ChildJvm child = new ChildJvm(Holder.class, directory())) {
                assertEquals("IN_USE", child.line());
            }
            assertEquals(1, Incarnation.count(data.identity().incarnation()));
        }
    }

    @Test
    @Tag("R13")
    void killedProcessLeavesNoLock() throws Exception {
        try (ChildJvm child = new ChildJvm(Holder.class, directory())) {
            assertEquals("held", child.line());
            child.kill();
        }

        assertEquals(2, Incarnation.count(startedAndStopped().incarnation()));
    }

    @Test
    void refusesDirectoryThatCannotBeCreated() throws IOException {
        Path file = Files.writeString(temp.resolve("file"), "not a directory");

        StartException e = assertThrows(StartException.class, () -> DataDirectory.open(file, "orders"));

        assertEquals(Reason.DATA_NOT_WRITABLE, e.reason());
        assertTrue(e.getMessage().contains(file.toString()) && e.getMessage().contains("awa.data"), e::getMessage);
    }

    @Test
    void refusesDirectoryWithoutWriteAccess() throws IOException {
        Files.createDirectories(directory().resolve("log"));
        assumeTrue(directory().toFile().setWritable(false) && !Files.isWritable(directory()), "runs as root");

        StartException e = assertThrows(StartException.class, () -> DataDirectory.open(directory(), "orders"));

        assertEquals(Reason.DATA_NOT_WRITABLE, e.reason());
        assertTrue(e.getMessage().contains("access denied"), e::getMessage);
    }

    @Test
    void refusesDamagedIdentityAndReleasesTheLock() throws IOException {
        startedAndStopped();
        Path identity = directory().resolve("identity");
        String text = Files.readString(identity);
        Files.writeString(identity, text.replace("incarnation = 1", "incarnation = 9"));

        StartException e = assertThrows(StartException.class, () -> DataDirectory.open(directory(), "orders"));
        assertEquals(Reason.DATA_DAMAGED, e.reason());
        assertTrue(e.getMessage().contains(identity.toString()), e::getMessage);

        Files.writeString(identity, text);
        assertEquals(2, Incarnation.count(startedAndStopped().incarnation()));
    }

    @Test
    void refusesLogWithoutIdentity() throws IOException {
        withLog();
        Files.delete(directory().resolve("identity"));

        StartException e = assertThrows(StartException.class, () -> DataDirectory.open(directory(), "orders"));

        assertEquals(Reason.DATA_DAMAGED, e.reason());
    }

    @Test
    void missingLogIsNotTakenForNewOne() throws IOException {
        withLog();
        deleteLog();
        String identity = identityFile();

        try (DataDirectory data = DataDirectory.open(directory(), "orders")) {
            StartException e = assertThrows(StartException.class, () -> data.openLog(LogOptions.small(), () -> 0));
            assertEquals(Reason.DATA_DAMAGED, e.reason());
            assertTrue(e.getMessage().contains("term and vote"), e::getMessage);
        }
        assertEquals(identity, identityFile(), "a start that was refused does not count");
    }

    @Test
    void refusesDamagedLogWithExitCode74() throws IOException {
        withLog();
        Path segment = directory().resolve("log").resolve(LogRecovery.segmentName(1));
        byte[] bytes = Files.readAllBytes(segment);
        bytes[600] ^= 1;
        Files.write(segment, bytes);
        String identity = identityFile();

        for (int attempt = 0; attempt < 3; attempt++) {
            try (DataDirectory data = DataDirectory.open(directory(), "orders")) {
                StartException e = assertThrows(StartException.class, () -> data.openLog(LogOptions.small(), () -> 0));
                assertEquals(74, e.reason().exitCode());
                assertTrue(e.getMessage().contains(segment + " is damaged at byte 512"), e::getMessage);
            }
            assertEquals(identity, identityFile(), "a start that was refused does not count");
        }
        bytes[600] ^= 1;
        Files.write(segment, bytes);
        try (DataDirectory data = DataDirectory.open(directory(), "orders");
                FileLog log = data.openLog(LogOptions.small(), () -> 0)) {
            assertEquals(entries(1, 3, 1), log.recovered().entries());
            assertEquals(2, Incarnation.count(data.identity().incarnation()));
        }
        assertEquals(3, Incarnation.count(startedAndLogged().incarnation()));
    }

    @Test
    void readsTheLogAfterRestart() throws IOException {
        withLog();

        try (DataDirectory data = DataDirectory.open(directory(), "orders");
                FileLog log = data.openLog(LogOptions.small(), () -> 0)) {
            assertEquals(entries(1, 3, 1), log.recovered().entries());
        }
    }

    @Test
    void nodeInMemoryHasNewIdAndCreatesNoFile() throws IOException {
        try (DataDirectory one = DataDirectory.inMemory("orders");
                DataDirectory two = DataDirectory.inMemory("orders");
                FileLog log = one.openLog(LogOptions.small(), () -> 0)) {
            log.persist(append(entries(1, 3, 1)));
            one.joined(UUID.randomUUID());

            assertNotEquals(one.identity().node(), two.identity().node());
            assertEquals(Optional.empty(), one.path());
            assertTrue(one.identity().clusterId().isPresent());
        }
    }

    @Test
    void closesAllFilesAndMayBeClosedTwice() throws IOException {
        assumeTrue(Files.isDirectory(Path.of("/proc/self/fd")));
        for (int i = 0; i < 20; i++) {
            DataDirectory data = DataDirectory.open(directory(), "orders");
            FileLog log = data.openLog(LogOptions.small(), () -> 0);
            long next = log.status().lastIndex() + 1;
            log.persist(append(entries(next, next, 1)));
            assertThrows(StartException.class, () -> DataDirectory.open(directory(), "orders"));
            log.close();
            log.close();
            data.close();
            data.close();
        }

        assertEquals(List.of(), openFiles());
    }

    private List<String> openFiles() throws IOException {
        try (Stream<Path> handles = Files.list(Path.of("/proc/self/fd"))) {
            return handles.map(DataDirectoryIT::target)
                    .filter(target -> target.startsWith(directory().toString()))
                    .toList();
        }
    }

    private static String target(Path handle) {
        try {
            return Files.readSymbolicLink(handle).toString();
        } catch (IOException e) {
            return ""; // closed in the meantime
        }
    }

    private Path directory() {
        return temp.resolve("a/b/data");
    }

    private String identityFile() throws IOException {
        return Files.readString(directory().resolve(IdentityFile.NAME));
    }

    private Identity startedAndStopped() throws IOException {
        try (DataDirectory data = DataDirectory.open(directory(), "orders")) {
            return data.identity();
        }
    }

    private Identity startedAndLogged() throws IOException {
        try (DataDirectory data = DataDirectory.open(directory(), "orders");
                FileLog log = data.openLog(LogOptions.small(), () -> 0)) {
            assertTrue(log.status().lastIndex() > 0);
            return data.identity();
        }
    }

    private void withLog() throws IOException {
        try (DataDirectory data = DataDirectory.open(directory(), "orders");
                FileLog log = data.openLog(LogOptions.small(), () -> 0)) {
            log.persist(append(entries(1, 3, 1)));
        }
    }

    private void deleteLog() throws IOException {
        try (Stream<Path> files = Files.list(directory().resolve("log"))) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
    }

    /** Opens the directory in a separate process and keeps it open. */
    static final class Holder {
        public static void main(String[] arguments) throws Exception {
            try (DataDirectory data = DataDirectory.open(Path.of(arguments[0]), "orders")) {
                System.out.println(data.path().isPresent() ? "held" : "in memory");
                Thread.currentThread().join();
            } catch (StartException e) {
                System.out.println(e.reason());
            }
        }
    }
}
