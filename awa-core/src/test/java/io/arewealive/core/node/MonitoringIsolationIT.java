package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Instance;
import io.arewealive.heartbeat.InstanceProvider;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.ProbeProvider;
import io.arewealive.heartbeat.Service;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.kv.KvValue;
import io.arewealive.part.PartSettings;
import io.arewealive.status.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Faulty code of an application and bad records are shown, and affect nothing else that the node monitors. */
@EnabledOnOs(OS.LINUX)
class MonitoringIsolationIT {

    @TempDir
    Path directory;

    @Test
    void faultyProbesAffectOnlyTheirServices() {
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(18_617, "a")) {
            Awa a = cluster.node("a");
            monitor(a, "empty", (now, timeout) -> null);
            monitor(a, "huge", (now, timeout) -> Finding.of(StateCode.DEGRADED, "x".repeat(KvValue.MAX_BYTES)));
            monitor(a, "broken", new Probe() {
                @Override
                public Finding look(Instant now, Duration timeout) throws IOException {
                    throw new IOException("no answer");
                }

                @Override
                public StateCode silent() {
                    throw new IllegalStateException("planted");
                }
            });
            monitor(a, "fine", (now, timeout) -> Finding.RUNNING);

            awaitState(a, "empty", StateCode.UNKNOWN);
            awaitState(a, "huge", StateCode.DEGRADED);
            awaitState(a, "broken", StateCode.SILENT);
            awaitState(a, "fine", StateCode.RUNNING);
        }
    }

    @Test
    void faultyProvidersAffectOnlyWhatTheyCannotProbe() {
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(18_619, "a")) {
            Awa a = cluster.node("a");
            a.monitoring().addProbeType(new FaultyKind());
            store(a, "awa/plan/odd", "{'v':1,'settings':{'probe':'faulty'}}");
            a.monitoring().addMachines("rack", new FaultyRack(), Duration.ofSeconds(1));

            awaiting()
                    .until(() -> a.status().sections().of(Section.INSTANCES).stream()
                            .anyMatch(each -> each.name().equals("good") && each.code() == StateCode.RUNNING));
            awaitProblem(a, "planted in reach");
            awaitProblem(a, "planted in create");
        }
    }

    @Test
    void badRecordsStopNeitherStatusNorOtherActions() {
        Path installed = directory.resolve("installed");
        try (var cluster = new TestCluster(directory, Transport.TCP)
                .with("awa.services.web.probe", "command")
                .with("awa.services.web.command", "exit 0")
                .with("awa.services.web.install", "touch " + installed)
                .startAll(18_621, "a")) {
            Awa a = cluster.node("a");
            awaitState(a, "web", StateCode.RUNNING);
            String action = "{'v':1,'do':{'level':'services','action':'start','group':'other'},'retries':1,"
                    + "'idempotent':false,'author':'alice','state':'waiting','attempt':2,";
            store(a, "awa/action/1", action + "'since':'" + Instant.MAX + "'}");
            store(a, "awa/action/2", action + "'since':'" + Instant.EPOCH + "','after':2}");

            a.command("{level:'services',command:{action:'install',group:'web'}}");

            awaiting().until(() -> Files.exists(installed));
            awaitProblem(a, "awa/action/2");
        }
    }

    private static final class FaultyKind implements ProbeProvider {
        @Override
        public String kind() {
            return "faulty";
        }

        @Override
        public Probe create(PartSettings settings) {
            throw new NoClassDefFoundError("planted in create");
        }
    }

    private static final class FaultyRack implements InstanceProvider {
        @Override
        public List<Instance> list() {
            return List.of(
                    new Instance("bad", Optional.empty(), StateCode.RUNNING),
                    new Instance("good", Optional.empty(), StateCode.RUNNING));
        }

        @Override
        public Probe reach(Instance instance, Probe ssh) {
            if (instance.name().equals("bad")) {
                throw new IllegalStateException("planted in reach");
            }
            return (now, timeout) -> Finding.RUNNING;
        }
    }

    private static void monitor(Awa node, String name, Probe probe) {
        node.monitoring()
                .addService(Service.named(name).withInterval(Duration.ofSeconds(1), Duration.ofMinutes(1), 0), probe);
    }

    private static void store(Awa node, String key, String json) {
        assertTrue(node.keyValue().set(key, KvValue.of(json.replace('\'', '"'))).isDone(), key);
    }

    private static void awaitState(Awa node, String name, StateCode code) {
        awaiting()
                .until(() -> ServicesIT.shown(node, name)
                        .filter(each -> each.code() == code)
                        .isPresent());
    }

    private static void awaitProblem(Awa node, String text) {
        awaiting().until(() -> node.status().problems().toString(), problems -> problems.contains(text));
    }
}
