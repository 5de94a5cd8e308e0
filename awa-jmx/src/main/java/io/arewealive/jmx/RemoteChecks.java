package io.arewealive.jmx;

import io.arewealive.check.CheckRun;
import io.arewealive.check.CheckSeal;
import io.arewealive.check.CheckTerms;
import io.arewealive.check.Checks;
import io.arewealive.jmx.open.Row;
import io.arewealive.jmx.shape.CheckRunShape;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import javax.management.openmbean.CompositeData;

/** Runs checks through the Checks MBean of a server. */
record RemoteChecks(Link link, String author) implements Checks {

    private static final String TYPE = "Checks";
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);

    @Override
    public CheckRun begin(String checks, CheckTerms terms) {
        return read(link.invoke(
                TYPE,
                "begin",
                Duration.ZERO,
                checks,
                String.join(",", terms.nodes()),
                terms.repairs(),
                terms.timeout().toMillis(),
                terms.lifetime().toMillis(),
                terms.signature().map(CheckSeal::id).orElse(""),
                terms.signature().map(seal -> seal.expires().toEpochMilli()).orElse(0L),
                terms.signature().map(CheckSeal::signature).orElse(""),
                UUID.randomUUID().toString(),
                author));
    }

    @Override
    public CheckRun follow(String id, int known, Duration wait) {
        Duration limitedWait = wait.compareTo(MAX_WAIT) < 0 ? wait : MAX_WAIT;
        return read(link.invoke(TYPE, "follow", limitedWait, id, known, limitedWait.toMillis()));
    }

    @Override
    public long refused() {
        return Row.ofAttributes(link.attributes(TYPE, List.of("Refused"))).number("refused");
    }

    private static CheckRun read(Object answer) {
        return CheckRunShape.read(Row.of((CompositeData) answer));
    }
}
