package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.request.BreakpointRequest;
import com.sun.jdi.request.EventRequest;
import io.arewealive.testkit.JavaProgram;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Suspends a JVM at a breakpoint in a job for longer than the default job lease, through the JDK's debugger interface. */
class BreakpointIT {

    /** The job has a default lease of 3 s, which the store keeps for 4.8 s. */
    private static final Duration PAUSE = Duration.ofSeconds(6);

    private final int port = Ports.free();

    @TempDir
    Path home;

    @Test
    void onlyInstanceThatAnIdeHasLaunchedKeepsItsRun() throws Exception {
        var listener = socketConnector(Bootstrap.virtualMachineManager().listeningConnectors());
        Map<String, Connector.Argument> address = address(listener, "localAddress");
        listener.startListening(address);
        try (JavaProgram service = start("server=n,suspend=y", "1")) {
            assertEquals("continued", resultAfterBreakpoint(service, listener.accept(address)));
        } finally {
            listener.stopListening(address);
        }
    }

    @Test
    void onlyInstanceThatWaitsForTheDebuggerKeepsItsRun() throws Exception {
        assertEquals("continued", resultWhenAttached("server=y,suspend=y", "1"));
    }

    @Test
    void openDebugPortKeepsTheDefaultLease() throws Exception {
        assertEquals("was interrupted", resultWhenAttached("server=y,suspend=n", "1"));
    }

    @Test
    void explicitLeaseApplies() throws Exception {
        assertEquals("was interrupted", resultWhenAttached("server=y,suspend=y", "1", "PT3S"));
    }

    @Test
    void oneOfTwoInstancesKeepsTheDefaultLease() throws Exception {
        assertEquals("was interrupted", resultWhenAttached("server=y,suspend=y", "2"));
    }

    @Test
    void restartAfterAKillAtTheBreakpointDoesNotWaitForTheLease() throws Exception {
        try (JavaProgram killed = start("server=y,suspend=y", "1")) {
            var unused = runToBreakpoint(killed, attach(killed));
        }

        try (JavaProgram restarted = start("server=y,suspend=n", "1")) {
            restarted.pressEnter();
            restarted.awaitOutput(DebuggedService.RESULT);
        }
    }

    private String resultWhenAttached(String agentOptions, String... arguments) throws Exception {
        try (JavaProgram service = start(agentOptions, arguments)) {
            return resultAfterBreakpoint(service, attach(service));
        }
    }

    private VirtualMachine attach(JavaProgram service) throws Exception {
        service.awaitOutput("Listening for transport");
        var connector = socketConnector(Bootstrap.virtualMachineManager().attachingConnectors());
        return connector.attach(address(connector, "hostname"));
    }

    private JavaProgram start(String agentOptions, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "-agentlib:jdwp=transport=dt_socket,address=127.0.0.1:" + port + "," + agentOptions,
                "-cp",
                System.getProperty("java.class.path"),
                DebuggedService.class.getName()));
        command.addAll(List.of(arguments));
        return new JavaProgram(home, command);
    }

    private static EventSet runToBreakpoint(JavaProgram service, VirtualMachine jvm) throws Exception {
        awaiting().until(() -> {
            EventSet startup = jvm.eventQueue().remove(10);
            if (startup != null) {
                startup.resume();
            }
            return service.output().contains(DebuggedService.READY);
        });
        BreakpointRequest breakpoint = jvm.eventRequestManager()
                .createBreakpointRequest(jvm.classesByName(DebuggedService.class.getName())
                        .get(0)
                        .methodsByName("breakpoint")
                        .get(0)
                        .location());
        breakpoint.setSuspendPolicy(EventRequest.SUSPEND_ALL);
        breakpoint.enable();
        service.pressEnter();

        return Objects.requireNonNull(awaiting()
                .until(
                        () -> jvm.eventQueue().remove(10),
                        events -> events != null && events.stream().anyMatch(BreakpointEvent.class::isInstance)));
    }

    private static String resultAfterBreakpoint(JavaProgram service, VirtualMachine jvm) throws Exception {
        EventSet hit = runToBreakpoint(service, jvm);
        assertNull(jvm.eventQueue().remove(PAUSE.toMillis()), "the JVM stays suspended");
        jvm.eventRequestManager().deleteAllBreakpoints();
        hit.resume();

        return service.awaitOutput(DebuggedService.RESULT)
                .lines()
                .filter(line -> line.startsWith(DebuggedService.RESULT))
                .findFirst()
                .orElseThrow()
                .substring(DebuggedService.RESULT.length());
    }

    private static <C extends Connector> C socketConnector(List<C> connectors) {
        return connectors.stream()
                .filter(each -> each.transport().name().equals("dt_socket"))
                .findFirst()
                .orElseThrow();
    }

    private Map<String, Connector.Argument> address(Connector connector, String hostArgument) {
        Map<String, Connector.Argument> arguments = connector.defaultArguments();
        Map.of(hostArgument, "127.0.0.1", "port", Integer.toString(port), "timeout", "60000")
                .forEach((name, value) ->
                        Objects.requireNonNull(arguments.get(name)).setValue(value));
        return arguments;
    }
}
