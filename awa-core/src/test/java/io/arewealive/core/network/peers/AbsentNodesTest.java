package io.arewealive.core.network.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.node.NodeId;
import java.net.InetAddress;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jgroups.PhysicalAddress;
import org.jgroups.stack.IpAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AbsentNodesTest {

    private long nanos;
    private final AbsentNodes nodes = new AbsentNodes(() -> nanos);

    @Test
    void callsFormerMembersWithoutConnectionAndNoOtherAddress() {
        nanos = AbsentNodes.STARTUP.toNanos();
        nodes.seen(List.of(address(1), address(2)));
        nodes.configured(address(3));

        assertEquals(List.of(address(2)), nodes.toCall(address(1)::equals));
    }

    /** As after a power failure in which the first node has lost its disk. */
    @Test
    void callsAllConfiguredAddressesAfterItsOwnStart() {
        nanos = AbsentNodes.STARTUP.toNanos() - 1;
        nodes.configured(address(1));
        assertEquals(List.of(address(1)), nodes.toCall(address -> false));

        nanos++;
        nodes.configured(address(1));

        assertEquals(List.of(), nodes.toCall(address -> false));
    }

    @Test
    void stopsCallingAnAddressThatIsNoLongerConfigured() {
        nodes.seen(List.of(address(1), address(2)));
        nanos += AbsentNodes.RETENTION.toNanos() - 1;
        nodes.configured(address(2));
        assertEquals(2, nodes.toCall(address -> false).size());

        nanos++;

        assertEquals(List.of(address(2)), nodes.toCall(address -> false));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 16, 17, 600})
    void callsTheNodesThatWereLostLast(int count) {
        for (int i = 1; i <= count; i++) {
            nanos++;
            nodes.seen(List.of(address(i)));
        }

        assertEquals(
                IntStream.range(0, Math.min(count, AbsentNodes.MAX_CALLED))
                        .mapToObj(i -> address(count - i))
                        .toList(),
                nodes.toCall(address -> false));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void forgetsTheFormerAddressOfAMovedNodeUnlessAnotherMemberHasHadItSince(boolean isTaken) {
        var moved = new NodeId(new UUID(0, 1));
        nodes.located(moved, address(1));
        nodes.seen(List.of(address(1)));
        nodes.requested(address(1));
        if (isTaken) {
            nodes.located(new NodeId(new UUID(0, 2)), address(1));
        }
        nodes.located(moved, address(2));

        List<PhysicalAddress> expected = isTaken ? List.of(address(1)) : List.of();
        assertEquals(
                List.of(expected, expected, expected),
                List.of(nodes.toCall(any -> false), nodes.previousMembers(), nodes.requesters()));
    }

    @Test
    void addressOfAnOutdatedTableIsCalledFurtherOnlyIfAMemberWasSeenThere() {
        nodes.seen(List.of(address(1)));
        for (PhysicalAddress each : List.of(address(1), address(2))) {
            nodes.configured(each);
            nodes.unconfigured(each);
        }
        assertEquals(List.of(address(1)), nodes.toCall(any -> false));
    }

    private static PhysicalAddress address(int number) {
        return new IpAddress(InetAddress.getLoopbackAddress(), 7_800 + number);
    }
}
