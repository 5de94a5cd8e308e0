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
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Measures the time from the start of a JVM until a Spring Boot application with JPA is ready: without the starter, with
 * it, and with a Hazelcast member. Each round starts the main variants once, and every fourth round also starts the others. As in a deployment, the new instance joins one
 * that already runs.
 */
public final class SpringStartBenchmark {

    private static final String MAIN_CLASS = "io.arewealive.benchmarks.spring.Shop";
    private static final String STARTER_JARS = "samples/spring-boot-service/target/app";
    private static final int NEXT_REQUESTS = 100;

    /** What is measured after the application is ready. Requests would delay the join, so a variant has only one. */
    private enum Then {
        NOTHING,
        JOIN,
        REQUESTS
    }

    /** One way to start the application. The suffix is appended to the names of its measurements. */
    private record Variant(ClassPath classPath, Then then, String suffix, List<String> javaOptions, Rounds results) {

        Variant(ClassPath classPath, Then then, Rounds results) {
            this(classPath, then, "", List.of(), results);
        }
    }

    private final BenchmarkContext context;
    private final Rounds without = new Rounds();
    private final Rounds hazelcast = new Rounds();

    public SpringStartBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws IOException, InterruptedException {
        ClassPath plain = ClassPath.ofJarsIn(context.options().sourceFile("testing/benchmarks/spring/target/app"));
        for (String profile : context.profiles()) {
            measure(plain, profile);
        }
        without.reportPeer(context.report(), MeasurementNames.WITHOUT_STARTER);
        hazelcast.reportPeer(context.report(), "Hazelcast");
    }

    private void measure(ClassPath plain, String profile) throws IOException, InterruptedException {
        ClassPath withStarter = plusStarter(plain, context.options().sourceFile(STARTER_JARS));
        ClassPath withHazelcast = plain.plusMissing(
                ClassPath.ofJarsIn(context.options().sourceFile("testing/benchmarks/peers/target/app"))
                        .filter(name -> name.startsWith("hazelcast")));
        int memberPort = LoopbackPorts.free();
        List<String> member = List.of("-Dshop.member=" + memberPort);
        var with = new Rounds();
        var baseline = new Rounds();
        var alone = new Variant(plain, Then.REQUESTS, without);

        List<Variant> main = new ArrayList<>(List.of(alone, new Variant(withStarter, Then.JOIN, with)));
        List<Variant> others = new ArrayList<>(List.of(
                new Variant(withStarter, Then.REQUESTS, MeasurementNames.BEFORE_REQUESTS, List.of(), with),
                new Variant(withHazelcast, Then.NOTHING, "", member, hazelcast),
                archived(plain, Then.NOTHING, profile, without),
                archived(withStarter, Then.JOIN, profile, with)));
        Optional<String> commit = context.options().baseline();
        if (commit.isPresent()) {
            Path jars = Path.of(System.getProperty("benchmarks.baseline"), STARTER_JARS);
            main.add(new Variant(plusStarter(plain, jars), Then.JOIN, baseline));
        }
        try (RecordedProcess running = start(withStarter, profile, List.of(), LoopbackPorts.free());
                RecordedProcess runningMember = start(withHazelcast, profile, member, memberPort)) {
            millisUntil("JOINED", running);
            millisUntil("READY", runningMember);
            for (int round = 0; round < context.rounds(); round++) {
                Map<Variant, Double> millis = measureAll(main, profile);
                if (round % 4 == 0) {
                    millis.putAll(measureAll(others, profile));
                }
                double reference = Objects.requireNonNull(millis.remove(alone));
                millis.forEach((variant, time) -> {
                    if (variant.suffix().isEmpty()) {
                        variant.results().add(MeasurementNames.SPRING_RATIO, "ratio", time / reference);
                    }
                });
            }
        }
        with.report(context.report(), profile);
        commit.ifPresent(present -> baseline.reportBaseline(context.report(), present, profile));
    }

    /** Adds the jars of the sample whose only dependency is the starter. */
    private static ClassPath plusStarter(ClassPath plain, Path sample) throws IOException {
        return plain.plusMissing(ClassPath.ofJarsIn(sample).filter(name -> !name.startsWith("spring-boot-service")));
    }

    /** Creates a class data sharing archive in a training run, and returns the variant that uses the archive. */
    private Variant archived(ClassPath classPath, Then then, String profile, Rounds results)
            throws IOException, InterruptedException {
        Path archive = context.createDirectory("archive").resolve("shop.jsa").toAbsolutePath();
        List<String> training = List.of("-XX:ArchiveClassesAtExit=" + archive, "-Dspring.context.exit=onRefresh");
        try (RecordedProcess shop = start(classPath, profile, training, LoopbackPorts.free())) {
            shop.finish();
        }
        // With -Xshare:on, the JVM fails if it cannot use the archive.
        List<String> options = List.of("-Xshare:on", "-XX:SharedArchiveFile=" + archive);
        return new Variant(classPath, then, MeasurementNames.WITH_CLASS_ARCHIVE, options, results);
    }

    /** Returns the time until each variant was ready. Reverses the list, so that no variant always follows the same one. */
    private Map<Variant, Double> measureAll(List<Variant> variants, String profile)
            throws IOException, InterruptedException {
        Map<Variant, Double> millis = new HashMap<>();
        for (Variant variant : variants) {
            millis.put(variant, measure(variant, profile));
        }
        Collections.reverse(variants);
        return millis;
    }

    private double measure(Variant variant, String profile) throws IOException, InterruptedException {
        Rounds results = variant.results();
        try (RecordedProcess shop = start(variant.classPath(), profile, variant.javaOptions(), LoopbackPorts.free())) {
            double readyMillis = millisUntil("READY", shop);
            results.add(MeasurementNames.SPRING_START + variant.suffix(), "ms", readyMillis);
            long mainNanos = Long.parseLong(valueOf("MAIN_CPU ", shop));
            results.add(MeasurementNames.SPRING_MAIN_THREAD + variant.suffix(), "ms", Wait.millis(0, mainNanos));
            if (variant.then() == Then.JOIN) {
                results.add(MeasurementNames.SPRING_JOINED + variant.suffix(), "ms", millisUntil("JOINED", shop));
            } else if (variant.then() == Then.REQUESTS) {
                measureRequests(shop, results);
            }
            shop.finish();
            return readyMillis;
        }
    }

    /** Sends requests one after the other, from the moment when the application is ready. */
    private static void measureRequests(RecordedProcess shop, Rounds results) throws IOException, InterruptedException {
        URL url = URI.create("http://127.0.0.1:" + valueOf("PORT ", shop) + "/purchases/tea")
                .toURL();
        long begin = System.nanoTime();
        long first = request(url);
        long last = first;
        for (int i = 0; i < NEXT_REQUESTS; i++) {
            last = request(url);
        }
        results.add(MeasurementNames.SPRING_FIRST_REQUEST, "ms", Wait.millis(begin, first));
        results.add(MeasurementNames.SPRING_FIRST_RESPONSE, "ms", Wait.millis(shop.startNanos(), first));
        results.add(MeasurementNames.SPRING_NEXT_REQUESTS, "ms", Wait.millis(first, last));
    }

    /** Returns the time at which the response was complete. */
    private static long request(URL url) throws IOException {
        try (InputStream response = url.openStream()) {
            response.readAllBytes();
        }
        return System.nanoTime();
    }

    private RecordedProcess start(ClassPath classPath, String profile, List<String> javaOptions, int port)
            throws IOException, InterruptedException {
        List<String> command = JavaPeerCluster.javaCommand(classPath.toString(), MAIN_CLASS);
        command.addAll(1, javaOptions);
        command.add(1, "-Dshop.port=" + port);
        command.addAll(List.of("--spring.application.name=shop-" + profile, "--awa.profile=" + profile));
        command.addAll(List.of("--awa.node.name=shop-" + port, "--awa.node.port=" + port));
        if (context.options().tls()) {
            command.add("--awa.discovery.keys=database");
        }
        CpuMonitor.awaitIdle();
        return RecordedProcess.start("shop", context.createDirectory("spring"), command);
    }

    private static String valueOf(String prefix, RecordedProcess shop) throws InterruptedException {
        shop.await(prefix, shop.startNanos(), line -> line.startsWith(prefix));
        return shop.lastLine(prefix).substring(prefix.length());
    }

    private static double millisUntil(String line, RecordedProcess shop) throws InterruptedException {
        return Wait.millis(shop.startNanos(), shop.await(line, shop.startNanos(), line::equals));
    }
}
