package io.arewealive.benchmarks.health;

import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.ClassPath;
import io.arewealive.benchmarks.harness.LoopbackPorts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Configures three instances of the same application, either with the starter or as clients of Spring Boot Admin. */
final class MonitoredGroups {

    private static final int SIZE = 3;
    private static final String INSTANCE_CLASS = "io.arewealive.benchmarks.instance.Instance";
    private static final String SERVER_CLASS = "io.arewealive.benchmarks.admin.AdminServer";
    private static final Duration AWA_IMPORT_INTERVAL = Duration.ofSeconds(10);
    private static final Duration ADMIN_DEFAULT_INTERVAL = Duration.ofSeconds(10);
    private static final Duration ADMIN_TUNED_INTERVAL = Duration.ofSeconds(2);

    private final BenchmarkContext context;

    MonitoredGroups(BenchmarkContext context) {
        this.context = context;
    }

    MonitoredGroup withAwa() throws IOException {
        ClassPath classPath = jars("instance").filter(name -> !name.startsWith("spring-boot-admin-"));
        List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < SIZE; i++) {
            ports.add(LoopbackPorts.free());
        }
        String seeds = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        List<SpringProcess> instances = new ArrayList<>();
        for (int port : ports) {
            String name = "awa-" + port;
            List<String> arguments = new ArrayList<>(List.of(
                    "--spring.application.name=bench",
                    "--awa.node.name=" + name,
                    "--awa.node.host=127.0.0.1",
                    "--awa.node.port=" + port,
                    "--awa.bind=127.0.0.1",
                    "--awa.data=data",
                    "--awa.bootstrap=seeds",
                    "--awa.join=" + seeds));
            context.keys().directory().ifPresent(keys -> arguments.add("--awa.security.keystore=" + keys));
            instances.add(new SpringProcess(
                    name, context.createDirectory(name), classPath, INSTANCE_CLASS, LoopbackPorts.free(), arguments));
        }
        return new MonitoredGroup(instances, Optional.empty(), AWA_IMPORT_INTERVAL);
    }

    MonitoredGroup withDefaultAdminServer() throws IOException {
        return withAdminServer(ADMIN_DEFAULT_INTERVAL, List.of());
    }

    MonitoredGroup withTunedAdminServer() throws IOException {
        String interval = ADMIN_TUNED_INTERVAL.toMillis() + "ms";
        return withAdminServer(
                ADMIN_TUNED_INTERVAL,
                List.of(
                        "--spring.boot.admin.monitor.status-interval=" + interval,
                        "--spring.boot.admin.monitor.status-lifetime=" + interval));
    }

    private MonitoredGroup withAdminServer(Duration interval, List<String> serverArguments) throws IOException {
        int serverPort = LoopbackPorts.free();
        var server = new SpringProcess(
                "admin-" + serverPort,
                context.createDirectory("admin"),
                jars("admin-server"),
                SERVER_CLASS,
                serverPort,
                serverArguments);
        ClassPath classPath = jars("instance").filter(name -> !name.startsWith("awa-") && !name.startsWith("jgroups-"));
        List<SpringProcess> instances = new ArrayList<>();
        for (int i = 0; i < SIZE; i++) {
            int port = LoopbackPorts.free();
            String name = "client-" + port;
            List<String> arguments = List.of(
                    "--spring.boot.admin.client.url=http://127.0.0.1:" + serverPort,
                    "--spring.boot.admin.client.instance.name=" + name,
                    "--spring.boot.admin.client.instance.service-base-url=http://127.0.0.1:" + port);
            instances.add(
                    new SpringProcess(name, context.createDirectory(name), classPath, INSTANCE_CLASS, port, arguments));
        }
        // The lifetime of a status begins with the response, so it has not quite expired after one interval.
        return new MonitoredGroup(instances, Optional.of(server), interval.multipliedBy(2));
    }

    private ClassPath jars(String module) throws IOException {
        return ClassPath.ofJarsIn(context.options().sourceFile("testing/benchmarks/health/" + module + "/target/app"));
    }
}
