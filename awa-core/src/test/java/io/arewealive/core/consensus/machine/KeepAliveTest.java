package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.core.simulation.SimTieBreaker;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Renewals of leaderships that bypass the log. Node 1 is the Raft leader, and node 4 an observer. */
class KeepAliveTest {

    private static final Duration SLICE = Duration.ofMillis(5);
    /** The margin for clock drift, the time to commit an expiry, and one slice. */
    private static final Duration TOLERANCE = Duration.ofMillis(40);

    private final LocalCluster cluster = new LocalCluster(7);

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"1,1", "3,1", "3,2", "4,4"})
    void renewalsAreWrittenOnlyEveryTenSeconds(int nodes, int node) {
        LeadershipHolder holder = start(nodes, node);
        long before = logIndex();
        int renewals = holder.renewals();

        run(holder, Duration.ofSeconds(30));

        assertTrue(holder.renewals() - renewals >= 65, holder.renewals() - renewals + " renewals");
        long entries = logIndex() - before;
        assertTrue(entries >= 2 && entries <= 4, entries + " entries");
    }

    @Test
    void allRenewalsAreWrittenWhileOneNodeOfAPairDecidesAlone() {
        cluster.witness = Optional.of(new SimTieBreaker(1));
        LeadershipHolder holder = start(2, 1);
        cluster.kill(2);
        run(holder, Duration.ofSeconds(3));
        long before = logIndex();

        run(holder, Duration.ofSeconds(9));

        assertTrue(logIndex() - before >= 18, logIndex() - before + " entries");
    }

    /** A keep-alive would wait for a heartbeat and might then be refused, which takes from the time that a slow disk has. */
    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {1, 2, 4})
    void renewalsGoToTheLogAtOnceWhileItIsWritten(int node) {
        LeadershipHolder holder = start(4, node);
        long before = logIndex();

        for (int i = 0; i < 9; i++) {
            cluster.client.writeAndWait(3, new KvWrite.Set("key", KvValue.of("value " + i), 0));
            run(holder, Duration.ofSeconds(1));
        }

        assertTrue(logIndex() - before >= 9 + 18, logIndex() - before + " entries");
    }

    @Test
    @Tag("slow")
    void keepAlivesCauseNoMessagesForOtherVoters() {
        LeadershipHolder holder = start(3, 2);
        cluster.host(3).messageCount = 0;
        run(holder, Duration.ofSeconds(20));
        long withLease = cluster.host(3).messageCount;

        cluster.host(3).messageCount = 0;
        cluster.run(Duration.ofSeconds(20));

        assertTrue(
                withLease <= cluster.host(3).messageCount + 10, withLease + " against " + cluster.host(3).messageCount);
    }

    @ParameterizedTest
    @CsvSource({"2,0,true", "2,150,true", "2,300,false", "4,0,false", "4,220,true"})
    @Tag("slow")
    void leaseSurvivesTheLossOfTheRaftLeader(int node, int phaseMillis, boolean isKilled) {
        LeadershipHolder holder = start(4, node);
        run(holder, Duration.ofMillis(phaseMillis));
        long lease = holder.lease();

        loseRaftLeader(isKilled);
        for (int i = 0; i < 1_000; i++) {
            run(holder, SLICE);
            assertTrue(holder.validUntilNanos() > cluster.nanos());
        }

        assertEquals(lease, holder.lease());
    }

    /** Counting from the election would add its duration to every takeover from a node that was the Raft leader, too. */
    @ParameterizedTest
    @CsvSource({"0,true", "0,false", "110,false", "230,true", "340,false"})
    @Tag("slow")
    void leaseOfALostRaftLeaderIsCountedFromItsLoss(int phaseMillis, boolean isKilled) {
        LeadershipHolder holder = start(3, 1);
        run(holder, Duration.ofMillis(phaseMillis));
        long lost = cluster.nanos();

        loseRaftLeader(isKilled);
        run(holder, Duration.ofSeconds(4));

        long nanos = holder.expiredNanos().orElseThrow() - lost;
        assertTrue(nanos <= LeadershipHolder.LEASE.plus(TOLERANCE).toNanos(), nanos / 1_000_000 + " ms");
    }

    /** One voter misses the last heartbeats, so it does not know by itself how late a renewal was confirmed. */
    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"2,0", "2,110", "2,230", "2,340", "3,0", "3,110", "3,230", "3,340"})
    void leaseDoesNotExpireEarlyIfOneVoterMissedItsRenewal(int voter, int phaseMillis) {
        LeadershipHolder holder = start(3, 1);
        run(holder, Duration.ofMillis(phaseMillis));
        cluster.network.cutOneWay(1, voter);
        run(holder, Duration.ofMillis(400));

        loseRaftLeader(true);
        run(holder, Duration.ofSeconds(4));

        assertTrue(holder.expiredNanos().orElseThrow() >= holder.validUntilNanos());
    }

    @Test
    void newLeaderDoesNotExtendOtherLeases() {
        LeadershipHolder holder = start(3, 2);
        long granted = cluster.nanos();
        var grant = (Outcome.Done) cluster.client.writeAndWait(2, new KvWrite.Grant(Duration.ofSeconds(5)));
        run(holder, Duration.ofSeconds(3));

        loseRaftLeader(true);
        run(holder, Duration.ofNanos(granted - cluster.nanos()).plusMillis(5_200));

        assertTrue(
                cluster.client.writeAndWait(2, new KvWrite.Renew(grant.lease())).isRefused(Refusal.LEASE_GONE));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4})
    @Tag("slow")
    void revokedLeaseIsNotKeptAlive(int node) {
        LeadershipHolder holder = start(4, node);

        assertTrue(cluster.client
                .writeAndWait(3, new KvWrite.Revoke(holder.lease()))
                .isDone());
        long revoked = cluster.nanos();
        run(holder, Duration.ofSeconds(1));

        assertTrue(holder.validUntilNanos() < revoked + LeadershipHolder.LEASE.toNanos());
    }

    private void loseRaftLeader(boolean isKilled) {
        if (isKilled) {
            cluster.kill(1);
        } else {
            cluster.host(1).frozen = true;
        }
    }

    private long logIndex() {
        return cluster.host(1).committedIndex;
    }

    /** Returns a holder whose last renewal in the log is older than its lease. */
    private LeadershipHolder start(int nodes, int node) {
        cluster.network.keepsOrder = true;
        for (int number = 1; number <= nodes; number++) {
            cluster.start(number, number == 1);
            cluster.settle(
                    Duration.ofSeconds(10), IntStream.rangeClosed(1, number).toArray());
        }
        cluster.run(Duration.ofSeconds(12));
        assertEquals(1, cluster.leader());
        var holder = new LeadershipHolder(cluster, node);
        run(holder, Duration.ofSeconds(4));
        return holder;
    }

    private void run(LeadershipHolder holder, Duration time) {
        for (long end = cluster.nanos() + time.toNanos(); cluster.nanos() < end; ) {
            holder.tick(true);
            cluster.run(SLICE);
        }
    }
}
