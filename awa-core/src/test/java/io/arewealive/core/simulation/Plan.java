package io.arewealive.core.simulation;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.machine.context.SizeLimits;
import io.arewealive.node.Lifetime;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * What a seed has chosen. Each run has only some kinds of work and faults, because all together would hide each other.
 *
 * @param protocol the version that about half of the processes report
 * @param zones as in {@link LocalCluster#zones}
 * @param faultMillis the mean time between faults
 * @param changesQuorum whether about half of the processes start with {@code awa.discovery.quorum=instances} instead
 */
record Plan(
        int size,
        int maxVoters,
        SizeLimits sizes,
        Discovery discovery,
        boolean hasTieBreaker,
        Lifetime lifetime,
        int protocol,
        List<Work> work,
        List<Faults.Kind> faults,
        int faultMillis,
        String zones,
        QuorumSetting quorum,
        boolean changesQuorum) {
    enum Discovery {
        FIRST,
        LIST,
        DATABASE,
        RECOVERING
    }

    enum Work {
        KEYS,
        BURSTS,
        LEADERSHIPS,
        JOBS,
        LOCKS,
        PACKAGES
    }

    static Plan of(long seed) {
        var random = new SplittableRandom(seed);
        int size = random.nextInt(40) == 0 ? random.nextInt(9, 31) : any(random, 1, 2, 2, 2, 2, 3, 3, 3, 4, 5, 6, 7, 8);
        int fullMesh = random.nextInt(3, 7);
        var small = new SizeLimits(fullMesh, fullMesh + random.nextInt(4), random.nextInt(1, 4));
        SizeLimits sizes = any(random, small, small, SizeLimits.STANDARD);
        Discovery discovery = any(random, Discovery.values());
        boolean hasDatabase = discovery.compareTo(Discovery.DATABASE) >= 0;
        List<Faults.Kind> faults = some(random, Faults.Kind.values());
        List<Work> work =
                random.nextInt(5) == 0 ? new ArrayList<>(List.of(Work.LEADERSHIPS)) : some(random, Work.values());
        int protocol =
                random.nextInt(4) == 0 ? random.nextInt(Protocol.OLDEST_SUPPORTED, Protocol.VERSION) : Protocol.VERSION;
        QuorumSetting quorum = hasDatabase
                ? any(
                        random,
                        QuorumSetting.INSTANCES,
                        QuorumSetting.MIXED,
                        QuorumSetting.MIXED,
                        QuorumSetting.MIXED,
                        QuorumSetting.MIXED,
                        QuorumSetting.DATABASE)
                : QuorumSetting.INSTANCES;
        boolean changesQuorum =
                protocol < Protocol.VERSION && quorum != QuorumSetting.INSTANCES && random.nextBoolean();
        boolean keepsRecords =
                !faults.contains(Faults.Kind.DATABASE_RESTORE) && quorum != QuorumSetting.INSTANCES && !changesQuorum;
        // Both are exceptions in docs/guarantees.md: a new cluster knows no earlier run, and clocks can end a lock.
        work.removeIf(each -> each == Work.PACKAGES && hasDatabase && !keepsRecords);
        work.removeIf(each -> each == Work.LOCKS && faults.contains(Faults.Kind.CLOCK_JUMP));

        return new Plan(
                size,
                any(random, 3, 3, 5),
                sizes,
                discovery,
                hasDatabase || random.nextInt(size + 2) < 3,
                any(random, Lifetime.values()),
                protocol,
                work,
                faults,
                any(random, 300, 700, 1_500, 3_000),
                size > 3 ? any(random, "-", "-", "aabc", "aabbc", "ab", "aab-") : "-",
                quorum,
                changesQuorum);
    }

    /** Returns the same cluster and faults without work, which takes most of the time of a run. */
    Plan withoutWork() {
        return new Plan(
                size,
                maxVoters,
                sizes,
                discovery,
                hasTieBreaker,
                lifetime,
                protocol,
                List.of(),
                faults,
                faultMillis,
                zones,
                quorum,
                changesQuorum);
    }

    /** Returns whether the cluster is small, and depends on a database or a tie-breaker. These protocols are AWA's own. */
    boolean hasOwnQuorum() {
        return reliesOnDatabase() ? size <= 3 : size == 2 && hasTieBreaker;
    }

    /** Returns whether all processes want the database in the quorum. */
    boolean reliesOnDatabase() {
        return quorum != QuorumSetting.INSTANCES && !changesQuorum;
    }

    @SafeVarargs
    static <T> T any(SplittableRandom random, T... values) {
        return values[random.nextInt(values.length)];
    }

    private static <T> List<T> some(SplittableRandom random, T[] values) {
        T certain = any(random, values);
        return new ArrayList<>(Stream.of(values)
                .filter(each -> each.equals(certain) || random.nextInt(5) < 2)
                .toList());
    }
}
