package io.arewealive.core.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.arewealive.StartException;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.node.api.StatusAssembler;
import io.arewealive.core.node.api.StatusAssemblerTest;
import io.arewealive.core.runtime.publish.SnapshotHolder;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.NodeId;
import io.arewealive.spi.ExtensionContext;
import io.arewealive.spi.NodeExtension;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.Sections;
import io.arewealive.status.Severity;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManagementInterfacesTest {

    private static final ClusterStatus HEALTHY = new ClusterStatus(
            "demo",
            Instant.EPOCH,
            "web-1",
            new NodeId(new UUID(1, 1)),
            1,
            ChangeHash.EMPTY,
            true,
            true,
            Optional.of("web-1"),
            1,
            1,
            List.of("web-1"),
            "loopback",
            List.of(),
            List.of(),
            Sections.EMPTY);

    private final Threads threads = new Threads("web-1", System::nanoTime);
    private final StatusAssembler statusAssembler = StatusAssemblerTest.assembler(
            new SnapshotHolder(StatusAssemblerTest.SNAPSHOT, System::nanoTime, unused -> {}), threads);
    private final ManagementInterfaces interfaces =
            new ManagementInterfaces(statusAssembler, threads, InstantSource.system());

    @Test
    void reportsInterfaceThatFailsToOpen() {
        for (Throwable failure : List.of(new UnsupportedAddressTypeException(), new NoClassDefFoundError("PDU"))) {
            interfaces.open(failing(failure), mock(ExtensionContext.class));

            List<Problem> problems = statusAssembler.assemble(HEALTHY).problems();
            assertEquals(1, problems.size(), problems::toString);
            assertEquals(Severity.WARNING, problems.get(0).severity());
            assertTrue(problems.get(0).message().contains(failure.toString()), problems::toString);
            assertTrue(problems.get(0).remedy().contains("awa.odd.enabled=false"), problems::toString);
        }
    }

    @Test
    void interfaceCanRefuseStartOfLauncher() {
        var refusal = new StartException(StartException.Reason.PORT_IN_USE, "taken");

        assertThrows(StartException.class, () -> interfaces.open(failing(refusal), mock(ExtensionContext.class)));
        assertEquals(List.of(), statusAssembler.assemble(HEALTHY).problems());
    }

    @ParameterizedTest
    @CsvSource({"INCOMPLETE, WARNING", "NOT_YET, WARNING", "PORT_IN_USE, INFO", "IN_USE, INFO"})
    void refusalOfInterfaceIsProblemOfEmbeddedNode(StartException.Reason reason, Severity severity) {
        ExtensionContext embedded = mock(ExtensionContext.class);
        when(embedded.isEmbedded()).thenReturn(true);

        interfaces.open(failing(new StartException(reason, "the cause")), embedded);
        interfaces.close();

        Problem problem = statusAssembler.assemble(HEALTHY).problems().get(0);
        assertEquals(severity, problem.severity());
        assertTrue(problem.message().endsWith(": the cause"), problem::toString);
    }

    private static NodeExtension failing(Throwable failure) {
        NodeExtension extension = mock(NodeExtension.class);
        when(extension.name()).thenReturn("odd");
        when(extension.open(any())).thenThrow(failure);
        return extension;
    }
}
