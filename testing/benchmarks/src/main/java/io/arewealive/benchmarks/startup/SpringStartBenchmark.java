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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Measures the time from the start of a JVM until a Spring Boot application with JPA is ready, alternately with and
 * without the starter, and with and without class data sharing. As in a deployment, the new instance joins one that
 * already runs.
 */
public final class SpringStartBenchmark {

    private static final String MAIN_CLASS = "io.arewealive.benchmarks.spring.Shop";
    private static final String MAIN_CPU = "MAIN_CPU ";

    /** One way to start the application. The suffix is appended to the names of its measurements. */
    private record Variant(
            ClassPath classPath, boolean hasStarter, String suffix, List<String> javaOptions, Rounds results) {}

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
            List<Variant> variants = new ArrayList<>(List.of(
                    new Variant(plain, false, "", List.of(), without),
                    new Variant(withStarter, true, "", List.of(), with),
                    archived(plain, false, profile, without),
                    archived(withStarter, true, profile, with)));
            try (RecordedProcess running = start(withStarter, profile, List.of())) {
                millisUntil("JOINED", running);
                for (int round = 0; round < context.rounds(); round++) {
                    for (Variant variant : variants) {
                        measure(variant, profile);
                    }
                    Collections.reverse(variants); // so that no variant always follows the same one
                }
            }
            with.report(context.report(), profile);
        }
        without.reportPeer(context.report(), "without the starter");
    }

    /** Creates a class data sharing archive in a training run, and returns the variant that uses the archive. */
    private Variant archived(ClassPath classPath, boolean hasStarter, String profile, Rounds results)
            throws IOException, InterruptedException {
        Path archive = context.createDirectory("archive").resolve("shop.jsa").toAbsolutePath();
        List<String> training = List.of("-XX:ArchiveClassesAtExit=" + archive, "-Dspring.context.exit=onRefresh");
        try (RecordedProcess shop = start(classPath, profile, training)) {
            shop.finish();
        }
        // With -Xshare:on, the JVM fails if it cannot use the archive.
        List<String> options = List.of("-Xshare:on", "-XX:SharedArchiveFile=" + archive);
        return new Variant(classPath, hasStarter, MeasurementNames.WITH_CLASS_ARCHIVE, options, results);
    }

    private void measure(Variant variant, String profile) throws IOException, InterruptedException {
        Rounds results = variant.results();
        try (RecordedProcess shop = start(variant.classPath(), profile, variant.javaOptions())) {
            results.add(MeasurementNames.SPRING_START + variant.suffix(), "ms", millisUntil("READY", shop));
            shop.await(MAIN_CPU, shop.startNanos(), line -> line.startsWith(MAIN_CPU));
            long mainNanos = Long.parseLong(shop.lastLine(MAIN_CPU).substring(MAIN_CPU.length()));
            results.add(MeasurementNames.SPRING_MAIN_THREAD + variant.suffix(), "ms", Wait.millis(0, mainNanos));
            if (variant.hasStarter()) {
                results.add(MeasurementNames.SPRING_JOINED + variant.suffix(), "ms", millisUntil("JOINED", shop));
                shop.finish();
            }
        }
    }

    private RecordedProcess start(ClassPath classPath, String profile, List<String> javaOptions)
            throws IOException, InterruptedException {
        int port = LoopbackPorts.free();
        List<String> command = JavaPeerCluster.javaCommand(classPath.toString(), MAIN_CLASS);
        command.addAll(1, javaOptions);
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
