package io.arewealive.samples.benchmarks;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the values of several measurements, round by round. */
final class Rounds {

    private record Figure(String name, String unit) {}

    private final Map<Figure, List<Double>> values = new LinkedHashMap<>();

    void add(String name, String unit, double value) {
        values.computeIfAbsent(new Figure(name, unit), first -> new ArrayList<>())
                .add(value);
    }

    void report(BenchmarkReport report, String profile) {
        values.forEach((figure, all) -> report.addResult(figure.name(), figure.unit(), profile, all));
    }

    void reportPeer(BenchmarkReport report, String peer) {
        values.forEach((figure, all) -> report.addPeerResult(figure.name(), figure.unit(), peer, all));
    }
}
