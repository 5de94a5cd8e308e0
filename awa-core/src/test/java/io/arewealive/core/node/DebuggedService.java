package io.arewealive.core.node;

import io.arewealive.Awa;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.Schedule;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Scanner;
import java.util.concurrent.Semaphore;
import org.hsqldb.jdbc.JDBCDataSource;

/** The program that {@link BreakpointIT} debugs. Its arguments are the number of instances, and optionally an explicit job lease. */
final class DebuggedService {
    static final String READY = "the service is ready";
    static final String RESULT = "after the breakpoint, the run ";

    private DebuggedService() {}

    /** Schedules the jobs after the first line of input. */
    public static void main(String[] args) {
        var database = new JDBCDataSource();
        database.setUrl("jdbc:hsqldb:mem:orders");
        int instances = Integer.parseInt(args[0]);
        Awa awa = start(database, 1);
        for (int number = 2; number <= instances; number++) {
            var unused = start(database, number);
        }
        TestCluster.awaiting()
                .until(() -> awa.status().quorum() && awa.status().nodes().size() == instances);
        var input = new Scanner(System.in, StandardCharsets.UTF_8);
        System.out.println(READY);
        input.nextLine();

        Schedule everySecond = Schedule.every(Duration.ofSeconds(1));
        JobOptions options =
                args.length > 1 ? JobOptions.DEFAULT.withLease(Duration.parse(args[1])) : JobOptions.DEFAULT;
        var ticks = new Semaphore(0);
        awa.schedule("tick", everySecond, due -> ticks.release());
        awa.schedule("report", everySecond, options, run -> report(ticks));
        input.nextLine();
    }

    private static Awa start(JDBCDataSource database, int number) {
        return Awa.builder()
                .cluster("orders")
                .name("desk-" + number)
                .port(0)
                .database(database)
                .set("awa.store", "none")
                .set("awa.lease", "2s") // a busy machine would otherwise extend the default job lease
                .start();
    }

    /** Two further runs of the other job prove that the node has evaluated its leases since the pause. */
    private static void report(Semaphore ticks) {
        breakpoint();
        try {
            ticks.drainPermits();
            ticks.acquire(2);
            System.out.println(RESULT + "continued");
        } catch (InterruptedException e) {
            System.out.println(RESULT + "was interrupted");
        }
    }

    static void breakpoint() {}
}
