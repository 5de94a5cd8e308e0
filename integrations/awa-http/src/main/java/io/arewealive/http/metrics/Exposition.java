package io.arewealive.http.metrics;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/** Builds a response in the Prometheus text format 0.0.4. Unknown values are omitted. Not thread-safe. */
final class Exposition {

    private final StringBuilder text = new StringBuilder();
    private final String commonLabels;
    private String family = "";
    private String pendingHeader = "";

    /** Creates an empty response. Every sample is labeled with the cluster name and the name of the reporting node. */
    Exposition(String cluster, String viewer) {
        var labels = new StringBuilder();
        label(labels, "cluster", cluster);
        label(labels.append(','), "viewer", viewer);
        this.commonLabels = labels.toString();
    }

    /** Begins a metric family; the following samples belong to it. */
    Exposition gauge(String name, String help) {
        return begin(name, "gauge", help);
    }

    Exposition counter(String name, String help) {
        return begin(name, "counter", help);
    }

    private Exposition begin(String name, String type, String help) {
        family = name;
        pendingHeader = "# HELP " + name + " " + help + "\n# TYPE " + name + " " + type + "\n";
        return this;
    }

    /**
     * Adds a sample to the current metric family.
     *
     * @param labels alternating label names and values
     */
    void sample(long value, String... labels) {
        line(labels).append(value).append('\n');
    }

    void sample(boolean value, String... labels) {
        sample(value ? 1 : 0, labels);
    }

    void sample(OptionalLong value, String... labels) {
        value.ifPresent(known -> sample(known, labels));
    }

    void seconds(OptionalDouble millis, String... labels) {
        if (millis.isPresent() && Double.isFinite(millis.getAsDouble())) {
            line(labels).append(Math.round(millis.getAsDouble() * 1_000) / 1e6).append('\n');
        }
    }

    void timestamp(Optional<Instant> time, String... labels) {
        time.ifPresent(known -> sample(known.getEpochSecond(), labels));
    }

    private StringBuilder line(String... labels) {
        text.append(pendingHeader).append(family).append('{').append(commonLabels);
        pendingHeader = "";
        for (int i = 0; i < labels.length; i += 2) {
            label(text.append(','), labels[i], labels[i + 1]);
        }
        return text.append("} ");
    }

    private static void label(StringBuilder to, String name, String value) {
        to.append(name)
                .append("=\"")
                .append(value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n"))
                .append('"');
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
