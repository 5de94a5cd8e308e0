package io.arewealive.core.consensus.machine.presence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundRobinTest {
    private final RoundRobin turns = new RoundRobin();

    @ParameterizedTest
    @CsvSource({"1,1", "1,4", "3,4", "4,4", "5,4", "17,16", "100,4"})
    void elementsTakeTurnsInOrder(int size, int limit) {
        List<Integer> all = IntStream.range(0, size).boxed().toList();
        List<Integer> taken = new ArrayList<>();

        for (int round = 0; round < size; round++) {
            taken.addAll(turns.take(all, limit));
        }

        assertEquals(
                IntStream.range(0, size * Math.min(size, limit))
                        .map(i -> i % size)
                        .boxed()
                        .toList(),
                taken);
    }

    @Test
    void listMayShrinkBetweenCalls() {
        assertEquals(List.of("a", "b", "c"), turns.take(List.of("a", "b", "c", "d"), 3));
        assertEquals(List.of(), turns.take(List.of(), 3));
        assertEquals(List.of("b", "a"), turns.take(List.of("a", "b"), 3));
    }
}
