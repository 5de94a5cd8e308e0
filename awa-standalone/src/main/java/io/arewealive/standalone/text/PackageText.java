package io.arewealive.standalone.text;

import io.arewealive.core.packages.records.DesiredPackageState;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.failover.PackageStatus;
import io.arewealive.internal.show.Words;
import io.arewealive.internal.text.Printable;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Formats the placement of a package, and the reasons for that placement. */
public final class PackageText {

    private PackageText() {}

    /** Returns the placement and its reasons as lines of text. */
    public static List<String> lines(PackageStatus found, PackageDefinition definition, DesiredPackageState desired) {
        List<String> lines = new ArrayList<>();
        add(lines, "name", List.of(found.name()));
        add(
                lines,
                "state",
                List.of(Words.of(found.state())
                        + found.node().map(node -> " on " + node).orElse("")));
        found.problem().ifPresent(problem -> add(lines, "problem", List.of(problem)));
        found.since()
                .ifPresent(since -> add(
                        lines,
                        "since",
                        List.of(since.truncatedTo(ChronoUnit.SECONDS).toString())));
        found.token().ifPresent(token -> add(lines, "token", List.of(Long.toString(token))));
        add(
                lines,
                "candidates",
                List.of(
                        found.candidates().isEmpty()
                                ? wayToCandidates(definition, desired)
                                : String.join(", ", found.candidates())));
        add(lines, "why", found.reasons());
        add(lines, "prefers", List.of(String.join(", ", definition.prefer())));
        add(lines, "addresses", found.addresses());
        List<String> wanted = new ArrayList<>();
        wanted.add(
                desired.run()
                        ? "should be running"
                        : "should be stopped; start it with awa package run " + found.name());
        desired.move()
                .ifPresent(node ->
                        wanted.add("preferably on " + node + ", until you run awa package unbind " + found.name()));
        new TreeMap<>(desired.ban())
                .forEach((node, until) ->
                        wanted.add("not on " + node + " until " + until.truncatedTo(ChronoUnit.SECONDS)));
        desired.rest()
                .ifPresent(rest ->
                        wanted.add("in maintenance until " + rest.until().truncatedTo(ChronoUnit.SECONDS)
                                + (rest.reason().isEmpty() ? "" : " (" + rest.reason() + ")")));
        add(lines, "wanted", wanted);
        return lines;
    }

    private static String wayToCandidates(PackageDefinition definition, DesiredPackageState desired) {
        if (!desired.run()) {
            return "none: the package should be stopped";
        }
        if (!desired.ban().isEmpty()) {
            return "none: the only nodes that can run it are excluded, see below";
        }
        return "none: a node needs "
                + (definition.scripted()
                        ? "the control script in its awa.packages, not writable by other users, with a status"
                                + " command that reports the package as stopped"
                        : "")
                + (definition.scripted() && !definition.addresses().isEmpty() ? ", and " : "")
                + (definition.addresses().isEmpty()
                        ? ""
                        : "the network of the addresses in its" + " awa.packages.networks")
                + "; the log of each node reports what is missing there";
    }

    private static void add(List<String> lines, String what, List<String> values) {
        for (int i = 0; i < values.size(); i++) {
            lines.add(Printable.of(String.format("%-12s%s", i == 0 ? what : "", values.get(i))));
        }
    }

    /** Returns the placement and its reasons as JSON. */
    public static JsonObject json(PackageStatus found, PackageDefinition definition, DesiredPackageState desired) {
        JsonObjectBuilder ban = Json.createObjectBuilder();
        new TreeMap<>(desired.ban()).forEach((node, until) -> ban.add(node, until.toString()));
        return Json.createObjectBuilder(JsonText.object(PackageStatus.COLUMNS, found))
                .add("prefer", Json.createArrayBuilder(definition.prefer()))
                .add(
                        "wish",
                        Json.createObjectBuilder()
                                .add("run", desired.run())
                                .add("move", JsonText.text(desired.move()))
                                .add("ban", ban)
                                .add(
                                        "restUntil",
                                        JsonText.text(desired.rest()
                                                .map(rest -> rest.until().toString()))))
                .build();
    }
}
