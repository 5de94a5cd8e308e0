package io.arewealive.standalone.command.kv;

import io.arewealive.internal.text.Printable;
import io.arewealive.jmx.Server;
import io.arewealive.kv.KeyValue;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvChanges;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.RepeatedRequest;
import io.arewealive.standalone.client.ServerCommand;
import io.arewealive.standalone.text.Escaped;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.standalone.text.KvJson;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints changes as they occur. After the server was unavailable, resumes at the last revision. */
@Command(
        name = "watch",
        description = "Print changes to keys that start with PREFIX, until interrupted. If the server becomes"
                + " unavailable, the command waits for it, and then either resumes without missing a change or"
                + " reports the gap.")
final class KvWatchCommand extends ServerCommand {

    private static final int BATCH = 1_000;
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(2);

    @Parameters(arity = "0..1", paramLabel = "PREFIX", description = "Prefix of the keys (default: all keys).")
    private String prefix = "";

    @Option(
            names = "--since",
            paramLabel = "R",
            description = "Start with the changes after revision R, or with all available changes if R is 0"
                    + " (default: only new changes).")
    private @Nullable Long since;

    KvWatchCommand(Shell shell) {
        super(shell);
    }

    @Override
    protected void check() {
        if (since != null && since < 0) {
            throw usageError("--since: " + since + " must not be negative");
        }
    }

    @Override
    protected int execute(Server server) throws InterruptedException {
        KeyValue pairs = server.keyValue();
        long revision = since == null ? pairs.stats().revision() : since;
        var following = new RepeatedRequest(shell());
        while (true) {
            long after = revision;
            Optional<KvChanges> answer =
                    following.ask(() -> pairs.changes(prefix, after, BATCH, POLL_TIMEOUT), "revision " + after);
            if (answer.isEmpty()) {
                return Exit.DONE;
            }
            revision = print(answer.get(), after);
        }
    }

    /** Prints the changes, and returns the revision after which to continue. */
    private long print(KvChanges answer, long after) {
        if (answer instanceof KvChanges.Compacted compacted) {
            shell().say("awa: the changes between revision " + after + " and " + compacted.revision()
                    + " are no longer available; read the keys again");
            if (printing().json()) {
                shell().print(JsonText.line(KvJson.lost(after, compacted.revision())));
            }
        } else if (answer instanceof KvChanges.Changes some) {
            shell().print(some.changes().stream()
                    .map(change -> printing().json() ? JsonText.line(KvJson.change(change)) : line(change))
                    .toList());
        }
        return answer.revision();
    }

    private static String line(KvChange change) {
        String by = change.author().isEmpty() ? "" : " by " + Printable.of(change.author());
        return String.format(
                Locale.ROOT,
                "%d %s %-13s %s%s%s%s",
                change.revision(),
                change.time().truncatedTo(ChronoUnit.MILLIS),
                change.cause().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                change.key(),
                change.value().map(value -> " = " + Escaped.line(value)).orElse(""),
                change.lease() == 0 ? "" : ", lease " + change.lease(),
                by);
    }
}
