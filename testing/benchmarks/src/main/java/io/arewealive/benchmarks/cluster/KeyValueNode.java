package io.arewealive.benchmarks.cluster;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.benchmarks.harness.LoadResult;
import io.arewealive.benchmarks.workload.CommandLoop;
import io.arewealive.kv.KeyValue;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.Reading;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A service that embeds a node and uses its key-value store. Executes the commands {@code write CLIENTS COUNT KEYS},
 * {@code read CLIENTS COUNT KEYS}, {@code leader}, {@code voters}, {@code heap} and {@code revision}.
 *
 * <p>Arguments: name, port, data directory, directory of the TLS keys or {@code -}, and the address of a node to join or {@code first}.
 */
public final class KeyValueNode {

    private static final KvValue VALUE = KvValue.of("v".repeat(64));
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private KeyValueNode() {}

    /** Joins the cluster and executes commands until stdin is closed. */
    public static void main(String... args) throws IOException, InterruptedException {
        AwaBuilder builder = Awa.builder()
                .cluster("bench")
                .name(args[0])
                .set("awa.node.host", "127.0.0.1")
                .set("awa.node.port", args[1])
                .set("awa.node.lifetime", "permanent")
                .set("awa.data", args[2]);
        if (!args[3].equals("-")) {
            builder.keys(Path.of(args[3]));
        }
        if (args[4].equals("first")) {
            builder.first();
        } else {
            builder.join(args[4]);
        }
        try (Awa awa = builder.start()) {
            if (!awa.awaitJoined(TIMEOUT)) {
                throw new IllegalStateException("did not join: " + awa.status().problems());
            }
            CommandLoop.run(arguments -> execute(awa, arguments));
        }
    }

    public static String execute(Awa awa, String... arguments) throws InterruptedException {
        KeyValue keys = awa.keyValue();
        return switch (arguments[0]) {
            case "write" -> runLoad(arguments, key -> keys.set(key, VALUE).isDone());
            case "read" -> runLoad(arguments, key -> keys.get(key) instanceof Reading.Found<?>);
            case "leader" -> awa.status().leader().orElse("-");
            case "voters" -> Integer.toString(awa.status().voters().size());
            case "heap" -> Long.toString(Runtime.getRuntime().totalMemory() >> 20);
            case "revision" -> Long.toString(keys.stats().revision());
            default -> throw new IllegalArgumentException("unknown command " + arguments[0]);
        };
    }

    public static String runLoad(String[] arguments, java.util.function.Predicate<String> operation)
            throws InterruptedException {
        int keys = Integer.parseInt(arguments[3]);
        return LoadResult.measure(
                        Integer.parseInt(arguments[1]),
                        Integer.parseInt(arguments[2]),
                        n -> operation.test("bench/" + n % keys))
                .format();
    }
}
