package io.arewealive.http.page;

import static io.arewealive.http.page.Cards.cell;
import static io.arewealive.http.page.Cards.name;
import static io.arewealive.http.page.Cards.time;

import io.arewealive.check.CheckStatus;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.failover.PackageStatus;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.http.metrics.ExclusiveWork;
import io.arewealive.http.page.Cards.Row;
import io.arewealive.internal.show.Words;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The tables of leaderships, jobs, packages, services and checks. */
record WorkTables(ClusterStatus status) {

    private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "localhost", "::1", "[::1]");

    /** Returns the tables that have rows. */
    List<Element> render() {
        List<Element> tables = new ArrayList<>();
        List<LeadershipStatus> leaderships = status.leaderships().stream()
                .filter(each -> !each.name().startsWith(PackageStatus.LEADERSHIP_PREFIX))
                .toList();
        add(tables, "Leaderships", List.of("Name", "Held by", "Since", "Standby"), leaderships, WorkTables::leadership);
        tables.addAll(new JobTables(status).render());
        add(
                tables,
                "Failover packages",
                List.of("Name", "Node", "State", "Since"),
                status.sections().of(Section.PACKAGES),
                this::failoverPackage);
        add(
                tables,
                "Services",
                List.of("Name", "Host", "State", "Since"),
                status.sections().of(Section.SERVICES),
                WorkTables::service);
        add(
                tables,
                "Checks",
                List.of("Name", "Node", "Result", "Since"),
                status.sections().of(Section.CHECKS),
                WorkTables::check);
        return tables;
    }

    private static <T> void add(
            List<Element> tables, String heading, List<String> columns, List<T> rows, Function<T, Row> row) {
        if (!rows.isEmpty()) {
            tables.add(Cards.table(
                    heading.toLowerCase(Locale.ROOT).replace(' ', '-'),
                    heading,
                    columns,
                    rows.stream().map(row).toList()));
        }
    }

    private static Row leadership(LeadershipStatus each) {
        Tone tone = each.leader().isPresent() ? Tone.GOOD : Tone.WARN;
        Element leader = each.leader()
                .map(Cards::cell)
                .orElseGet(() -> cell(tone.mark(each.problem().isPresent() ? "unknown" : "none"))
                        .add(Cards.soft(each.problem().orElse(""))));
        return new Row(
                tone,
                List.of(
                        name(each.name(), ""),
                        leader,
                        time(each.since()),
                        cell(each.next().orElse("none"))));
    }

    private Row failoverPackage(PackageStatus each) {
        Tone tone = switch (each.state()) {
            case RUNNING -> Tone.GOOD;
            case STARTING, HALTING, HALTED -> Tone.IDLE;
            case DEGRADED, WAITING -> Tone.WARN;
            case FAILING, FAILED, BLOCKED -> Tone.BAD;
        };
        Element name = name(each.name(), String.join(", ", each.addresses()));
        return ExclusiveWork.isKnown(status)
                ? new Row(
                        tone,
                        List.of(
                                name,
                                cell(each.node().orElse("none")),
                                cell(tone.mark(Words.of(each.state()))),
                                time(each.since())))
                : new Row(
                        Tone.WARN,
                        List.of(name, cell("unknown"), cell(Tone.WARN.mark("unknown")), time(Optional.empty())));
    }

    private static Row service(ServiceStatus each) {
        return probed(
                name(each.name(), each.mode()),
                LOOPBACK.contains(each.host()) ? each.node().orElse("unknown") : each.host(),
                tone(each.code(), each.cause()),
                each.code(),
                each.previous(),
                each.since(),
                "running");
    }

    private static Row check(CheckStatus each) {
        return probed(
                name(each.name(), ""),
                each.node(),
                tone(each.code(), each.cause()),
                each.code(),
                each.previous(),
                each.since(),
                "passed");
    }

    private static Row probed(
            Element name,
            String place,
            Tone tone,
            StateCode code,
            Optional<StateCode> previous,
            Instant since,
            String success) {
        Function<StateCode, String> word = state -> state == StateCode.RUNNING ? success : state.text();
        Element state = cell(tone.mark(word.apply(code)));
        if (previous.isPresent() && code == StateCode.UNKNOWN) {
            state.add(Cards.soft("last known: " + word.apply(previous.get())));
        }
        return new Row(tone, List.of(name, cell(place), state, time(Optional.of(since))));
    }

    private static Tone tone(StateCode code, Optional<String> cause) {
        return code == StateCode.RUNNING ? Tone.GOOD : Tone.of(Severity.of(code, cause));
    }
}
