package io.arewealive.core.base.values;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PersistentMapTest {

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {1, 5, 70, 400, 2_000})
    void everyVersionAgreesWithATreeMap(int keys) {
        var random = new Random(keys);
        List<PersistentMap<Object>> maps = new ArrayList<>(List.of(PersistentMap.empty()));
        List<TreeMap<String, Object>> models = new ArrayList<>(List.of(new TreeMap<>()));
        for (int version = 0; version < 200; version++) {
            var model = new TreeMap<>(models.get(version));
            List<String> changed = random.ints(random.nextInt(version % 9 == 0 ? 3 * keys : 5), 0, keys)
                    .mapToObj(Integer::toString)
                    .toList();
            boolean shrinks = version % 60 >= 30;
            changed.forEach(key ->
                    model.compute(key, (same, previous) -> shrinks || random.nextInt(5) == 0 ? null : new Object()));
            PersistentMap<Object> map = maps.get(version).with(changed, key -> Optional.ofNullable(model.get(key)));
            int other = Math.max(0, version - random.nextInt(4));
            String key = Integer.toString(random.nextInt(20));

            assertAgree(model, map);
            assertAgree(model.headMap(key), map.headMap(key));
            assertAgree(model.tailMap(key), map.tailMap(key));
            assertAgree(model.subMap(key, key + "~"), map.withPrefix(key));
            assertAgree(models.get(other), maps.get(other));
            assertEquals(differences(model, models.get(other)), map.differences(maps.get(other)));
            assertEquals(
                    differences(model.tailMap(key), models.get(other)),
                    map.tailMap(key).differences(maps.get(other)));
            maps.add(map);
            models.add(model);
        }
    }

    private static void assertAgree(Map<String, Object> model, PersistentMap<Object> map) {
        assertEquals(List.copyOf(model.entrySet()), List.copyOf(map.entrySet()));
        assertEquals(model, map);
    }

    private static List<String> differences(Map<String, Object> one, Map<String, Object> other) {
        return Stream.concat(one.keySet().stream(), other.keySet().stream())
                .filter(key -> !Objects.equals(one.get(key), other.get(key)))
                .distinct()
                .sorted()
                .toList();
    }
}
