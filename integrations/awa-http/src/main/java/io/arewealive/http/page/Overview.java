package io.arewealive.http.page;

import io.arewealive.event.Event;
import io.arewealive.internal.EventTimes;
import io.arewealive.internal.Rollout;
import io.arewealive.internal.show.Words;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** The sections about the cluster as a whole: header, problems and events. */
final class Overview {

    private static final int VISIBLE_PROBLEMS = 5;

    private Overview() {}

    static Element header(ClusterStatus status, Headline headline) {
        Element about = new Element("p");
        headline.since()
                .ifPresent(since ->
                        about.text("Since ").add(Times.withDistance(since)).text(" · "));
        about.text("Cluster ").add(new Element("b").text(status.cluster()));
        long problems = status.problems().stream()
                .filter(problem -> problem.severity() != Severity.INFO)
                .count();
        if (problems > 1) {
            long notices = status.problems().size() - problems; // notices are problems with severity INFO
            about.text(" · " + problems + " problems"
                    + (notices == 0 ? "" : " and " + notices + (notices == 1 ? " notice" : " notices")));
        }
        long voters = status.nodes().stream()
                .filter(node ->
                        node.state() == NodeState.ONLINE && status.voters().contains(node.name()))
                .count();
        Element facts = new Element("dl")
                .add(fact(
                        "Nodes",
                        status.summary().online() + " of " + status.summary().total() + " online"))
                .add(fact("Voters", voters + " of " + status.voters().size() + " online"))
                .add(fact("Quorum", status.quorum() ? "yes" : "no"))
                .add(fact("Raft leader", status.leader().orElse("none")))
                .add(fact("Node table", "version " + status.version()))
                .add(fact("Reported by", status.viewer()));
        Rollout.summary(status.nodes()).ifPresent(releases -> facts.add(fact("Releases", releases)));
        return new Element("header", "card " + headline.tone().cssClass())
                .set("id", "summary")
                .add(new Element("div")
                        .add(new Element("h1", "mark").text(headline.text()))
                        .add(about))
                .add(facts);
    }

    private static Element fact(String name, String value) {
        return new Element("div").add(new Element("dt").text(name)).add(new Element("dd").text(value));
    }

    static Element problems(ClusterStatus status, ProblemTimes times) {
        List<Element> items = status.problems().stream()
                .map(problem -> problem(problem, times))
                .toList();
        boolean areNotices = status.severity() == Severity.INFO;
        return Cards.addFolded(
                Cards.card("problems", areNotices ? "Notices" : "Problems"),
                items,
                VISIBLE_PROBLEMS,
                "more",
                some -> new Element("ul").addAll(some));
    }

    private static Element problem(Problem problem, ProblemTimes times) {
        Tone tone = Tone.of(problem.severity());
        Element item = new Element("li", "problem " + tone.cssClass())
                .add(tone.mark(problem.severity() == Severity.INFO ? "notice" : Words.of(problem.severity())))
                .add(Times.addMessage(
                        new Element("b").text(problem.displaySubject() + ": "),
                        problem.message(),
                        times.namedBy(problem)));
        times.since(problem).ifPresent(since -> item.add(Cards.soft("since ").add(Times.withDistance(since))));
        return problem.remedy().isEmpty() ? item : item.add(new Element("p").text("What to do: " + problem.remedy()));
    }

    static Element events(List<Event> events) {
        Element list = new Element("ul");
        for (Event event : events) {
            Element message = new Element("span");
            if (event.severity() != Severity.INFO) {
                message.add(Tone.of(event.severity()).mark(Words.of(event.severity())))
                        .text(" ");
            }
            List<Instant> times = Stream.of("since", "until")
                    .flatMap(key -> EventTimes.detail(event, key).stream())
                    .toList();
            list.add(new Element("li", "event")
                    .add(Times.at(event.time()))
                    .add(Times.addMessage(message, event.message(), times)));
        }
        return Cards.card("events", "Recent events").add(list);
    }
}
