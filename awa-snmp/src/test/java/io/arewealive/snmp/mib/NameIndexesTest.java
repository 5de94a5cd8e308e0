package io.arewealive.snmp.mib;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class NameIndexesTest {

    @Test
    void indexDoesNotDependOnOtherNames() {
        Map<String, Long> few = NameIndexes.of(List.of("db-1", "db-2"));
        Map<String, Long> many = NameIndexes.of(
                IntStream.range(0, 1_000).mapToObj(i -> "db-" + i).toList());

        assertEquals(few.get("db-1"), many.get("db-1"));
        assertEquals(few.get("db-2"), many.get("db-2"));
    }

    @Test
    @Tag("slow")
    void indexesAreUniqueAndReproducible() {
        List<String> names = new java.util.Random(7)
                .longs(200_000)
                .mapToObj(Long::toString)
                .distinct()
                .toList();
        long preferred = names.stream().map(NameIndexes::preferred).distinct().count();
        Map<String, Long> indexes = NameIndexes.of(names);
        var reversed = new java.util.ArrayList<>(names);
        java.util.Collections.reverse(reversed);

        assertEquals(true, preferred < names.size(), "this test needs names that collide");
        assertEquals(names.size(), new HashSet<>(indexes.values()).size());
        assertEquals(indexes, NameIndexes.of(reversed));
        assertEquals(true, indexes.values().stream().allMatch(index -> index > 0 && index <= Integer.MAX_VALUE));
    }
}
