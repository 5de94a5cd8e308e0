package io.arewealive.core.network.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NonMemberConnectionsTest {

    private final Set<String> gone = new HashSet<>();
    private final NonMemberConnections<String> nonMembers = new NonMemberConnections<>(2, each -> !gone.contains(each));

    @Test
    void replacesTheOldestConnectionAboveTheLimit() {
        assertEquals(List.of(), added("a", "b"));
        assertEquals(List.of("a", "b"), added("c", "d"));
    }

    @Test
    void ignoresClosedConnectionsAndThoseOfMembers() {
        assertEquals(List.of(), added("a", "b"));
        gone.add("a");
        assertEquals(List.of(), added("c"));
        assertEquals(List.of("b"), added("d"));
    }

    private List<String> added(String... connections) {
        return Stream.of(connections)
                .map(nonMembers::add)
                .flatMap(Optional::stream)
                .toList();
    }
}
