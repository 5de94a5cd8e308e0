package io.arewealive.testkit;

import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Describes a violation of linearizability: the operation that no order explains, the possible states of the key, and the concurrent
 * operations.
 */
final class Story {

    private static final int MAX_LINES = 12;
    private static final int MAX_VALUE_LENGTH = 24;

    private final String key;
    private final List<Operation> all;
    private final Search failed;
    private final List<Operation> order;
    private final long start;

    /**
     * @param all all operations on the key
     * @param failed the search in the shortest prefix that is not linearizable
     * @param order an order of the prefix that is one response shorter
     */
    Story(String key, List<Operation> all, Search failed, List<Operation> order) {
        this.key = key;
        this.all = all;
        this.failed = failed;
        this.order = order;
        this.start = all.stream().mapToLong(Operation::invoked).min().orElse(0);
    }

    String text() {
        Operation last = failed.last();
        List<String> lines = new ArrayList<>();
        lines.add("not linearizable: key " + key + ", " + all.size()
                + " operations; an order explains everything before this response, but none explains this response:");
        lines.add("  " + line(last));
        lines.add("possible states of the key at this time:");
        failed.statesBeforeLast().forEach(register -> lines.add("  " + text(register)));
        describeWriters(last).ifPresent(lines::add);
        lines.add("the end of a valid order of the operations before it:");
        order.stream().skip(Math.max(0, order.size() - MAX_LINES)).forEach(each -> lines.add("  " + line(each)));
        List<Operation> concurrent = concurrentWrites(last);
        if (!concurrent.isEmpty()) {
            lines.add("concurrent or unanswered operations:");
            concurrent.stream().limit(MAX_LINES).forEach(each -> lines.add("  " + line(each)));
        }
        return String.join("\n", lines);
    }

    /** Lists the operations that wrote the value of a read. */
    private Optional<String> describeWriters(Operation last) {
        if (!(last.answer() instanceof Answer.ReadResult read) || read.value().isEmpty()) {
            return Optional.empty();
        }
        List<Operation> writers = all.stream()
                .filter(each -> each.ask().resultingValue().equals(read.value()))
                .toList();
        return Optional.of(
                writers.isEmpty()
                        ? "no operation wrote " + abbreviate(read.value().get())
                        : "the value was written by:\n"
                                + writers.stream()
                                        .map(each -> "  " + line(each))
                                        .collect(Collectors.joining("\n")));
    }

    private List<Operation> concurrentWrites(Operation last) {
        return all.stream()
                .filter(each -> !each.equals(last) && each.mayWrite())
                .filter(each -> each.returned() >= last.invoked() && each.invoked() <= last.returned())
                .sorted(Comparator.comparingLong(Operation::invoked))
                .toList();
    }

    private static String text(Register register) {
        return register.value()
                .map(value -> abbreviate(value) + " @" + register.revision()
                        + (register.exact() ? "" : " or later (unknown)"))
                .orElse("missing");
    }

    private String line(Operation operation) {
        return "%10s .. %-10s client %d  %s -> %s"
                .formatted(
                        millis(operation.invoked()),
                        operation.hasReturned() ? millis(operation.returned()) : "",
                        operation.client(),
                        text(operation.ask()),
                        text(operation.answer()));
    }

    private String millis(long at) {
        return "%.3f".formatted((at - start) / 1e6);
    }

    static String text(Ask ask) {
        return ask instanceof Ask.Write request ? text(request.write()) : "get";
    }

    private static String text(KvWrite write) {
        if (write instanceof KvWrite.Set set) {
            return "set " + abbreviate(set.value());
        } else if (write instanceof KvWrite.SetIf set) {
            return "if " + set.operator().sign() + " " + abbreviate(set.operand()) + " set " + abbreviate(set.value());
        } else if (write instanceof KvWrite.CompareAndSet set) {
            return "cas " + set.expected().map(Story::abbreviate).orElse("(missing)") + " " + abbreviate(set.value());
        } else if (write instanceof KvWrite.SetAtRevision set) {
            return "set " + abbreviate(set.value()) + " at @" + set.revision();
        } else if (write instanceof KvWrite.Unset) {
            return "unset";
        } else if (write instanceof KvWrite.UnsetAtRevision unset) {
            return "unset at @" + unset.revision();
        }
        return write.toString();
    }

    static String text(Answer answer) {
        if (answer instanceof Answer.ReadResult read) {
            return read.value()
                            .map(value -> abbreviate(value) + " @" + read.revision())
                            .orElse("missing") + " (store @" + read.storeRevision() + ")";
        } else if (answer instanceof Answer.Done done) {
            return "done @" + done.revision();
        } else if (answer instanceof Answer.AlreadySet already) {
            return "already @" + already.revision();
        } else if (answer instanceof Answer.NoMatch noMatch) {
            return "no match @" + noMatch.revision();
        } else if (answer instanceof Answer.Missing) {
            return "key missing";
        } else if (answer instanceof Answer.NotWritten) {
            return "nothing written";
        }
        return "unknown";
    }

    private static String abbreviate(KvValue value) {
        String text = value.text();
        return text.length() <= MAX_VALUE_LENGTH ? text : text.substring(0, MAX_VALUE_LENGTH) + "…";
    }
}
