package io.arewealive.benchmarks.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the values of several measurements, round by round. */
public final class Rounds {

    private record Figure(String name, String unit) {}

    private final Map<Figure, List<Double>> values = new LinkedHashMap<>();

    public void add(String name, String unit, double value) {
        values.computeIfAbsent(new Figure(name, unit), first -> new ArrayList<>())
                .add(value);
    }

    public void report(BenchmarkReport report, String profile) {
        values.forEach((figure, all) -> report.addResult(figure.name(), figure.unit(), profile, all));
    }

    public void reportBaseline(BenchmarkReport report, String commit, String profile) {
        values.forEach((figure, all) ->
                report.addBaselineResult(commit, new BenchmarkResult(figure.name(), figure.unit(), profile, all)));
    }

    public void reportPeer(BenchmarkReport report, String peer) {
        values.forEach((figure, all) -> report.addPeerResult(figure.name(), figure.unit(), peer, all));
    }
}
