package io.arewealive.benchmarks.startup;

import io.arewealive.benchmarks.cluster.JavaPeerCluster;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.ClassPath;
import io.arewealive.benchmarks.harness.CpuMonitor;
import io.arewealive.benchmarks.harness.LoopbackPorts;
import io.arewealive.benchmarks.harness.RecordedProcess;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.benchmarks.report.MeasurementNames;
import io.arewealive.benchmarks.report.Rounds;
import java.io.IOException;
import java.util.List;

/**
 * Measures the time from the start of a JVM until a Spring Boot application with JPA is ready, alternately with and without the starter. As in a
 * deployment, the new instance joins one that already runs.
 */
public final class SpringStartBenchmark {

    private static final String MAIN_CLASS = "io.arewealive.benchmarks.spring.Shop";

    private final BenchmarkContext context;

    public SpringStartBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws IOException, InterruptedException {
        ClassPath plain = ClassPath.ofJarsIn(context.options().sourceFile("testing/benchmarks/spring/target/app"));
        // The starter is the only dependency of that sample.
        ClassPath starter = ClassPath.ofJarsIn(context.options().sourceFile("samples/spring-boot-service/target/app"))
                .filter(name -> !name.startsWith("spring-boot-service"));
        ClassPath withStarter = plain.plusMissing(starter);
        var without = new Rounds();
        for (String profile : context.profiles()) {
            var with = new Rounds();
            try (RecordedProcess running = start(withStarter, profile)) {
                millisUntil("JOINED", running);
                for (int round = 0; round < context.rounds(); round++) {
                    try (RecordedProcess shop = start(plain, profile)) {
                        without.add(MeasurementNames.SPRING_START, "ms", millisUntil("READY", shop));
                    }
                    try (RecordedProcess shop = start(withStarter, profile)) {
                        with.add(MeasurementNames.SPRING_START, "ms", millisUntil("READY", shop));
                        with.add(MeasurementNames.SPRING_JOINED, "ms", millisUntil("JOINED", shop));
                        shop.finish();
                    }
                }
            }
            with.report(context.report(), profile);
        }
        without.reportPeer(context.report(), "without the starter");
    }

    private RecordedProcess start(ClassPath classPath, String profile) throws IOException, InterruptedException {
        int port = LoopbackPorts.free();
        List<String> command = JavaPeerCluster.javaCommand(classPath.toString(), MAIN_CLASS);
        command.addAll(List.of("--spring.application.name=shop-" + profile, "--awa.profile=" + profile));
        command.addAll(List.of("--awa.node.name=shop-" + port, "--awa.node.port=" + port));
        if (context.options().tls()) {
            command.add("--awa.discovery.keys=database");
        }
        CpuMonitor.awaitIdle();
        return RecordedProcess.start("shop", context.createDirectory("spring"), command);
    }

    private static double millisUntil(String line, RecordedProcess shop) throws InterruptedException {
        return Wait.millis(shop.startNanos(), shop.await(line, shop.startNanos(), line::equals));
    }
}
