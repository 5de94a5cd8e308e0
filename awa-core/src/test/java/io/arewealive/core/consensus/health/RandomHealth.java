package io.arewealive.core.consensus.health;

import io.arewealive.health.HealthOptions;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates nodes with any combination of checks, results and releases. */
public final class RandomHealth {
    private static final List<String> RESULTS = List.of("U", "U", "U", "UDD", "UDD", "UD", "DD", "?", "UGG", "UDDU");

    private RandomHealth() {}

    public static NodeDescription description(SplittableRandom random) {
        CheckReport[] checks = Stream.of("queue", "cache")
                .filter(any -> random.nextInt(5) > 0)
                .map(name -> Described.check(
                        name,
                        random.nextInt(5) > 0 ? Described.ESSENTIAL : HealthOptions.DEFAULT,
                        RESULTS.get(random.nextInt(RESULTS.size()))))
                .toArray(CheckReport[]::new);
        return Described.description(random.nextInt(4) == 0 ? "2" : "1", checks);
    }

    static List<DescribedNode> nodes(SplittableRandom random, int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> {
                    boolean isOnline = random.nextInt(8) > 0;
                    return new DescribedNode(
                            "n" + number,
                            isOnline,
                            random.nextInt(8) == 0,
                            isOnline && random.nextInt(8) > 0,
                            description(random),
                            false);
                })
                .toList();
    }
}
