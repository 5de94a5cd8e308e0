package io.arewealive.standalone.e2e;

import io.arewealive.testkit.OperationLine;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** Clients of the key-value store on one host. They use the local server and write each operation with its result to a file. */
final class KvHostClient {

    private KvHostClient() {}

    /**
     * Arguments: data directory, number of the first client, number of clients, maximum number of operations per key and client, seed,
     * file. On SIGTERM, the clients first complete and record their pending operations.
     */
    public static void main(String[] args) throws IOException {
        int first = Integer.parseInt(args[1]);
        try (var out = new PrintStream(args[5], StandardCharsets.UTF_8)) {
            List<KvWorker> workers = IntStream.range(0, Integer.parseInt(args[2]))
                    .mapToObj(i -> new KvWorker(
                            first + i,
                            List.of(Path.of(args[0])),
                            Integer.parseInt(args[3]),
                            Long.parseLong(args[4]) + i,
                            operation -> write(out, OperationLine.of(operation))))
                    .toList();
            List<Thread> threads = workers.stream()
                    .map(worker -> new Thread(() -> run(worker)))
                    .toList();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                workers.forEach(KvWorker::stop);
                threads.forEach(KvHostClient::await);
            }));
            threads.forEach(Thread::start);
            threads.forEach(KvHostClient::await);
        }
    }

    /** The test notices a failed client by the end of this process. */
    private static void run(KvWorker worker) {
        try {
            worker.run();
            worker.assertNotFailed();
        } catch (AssertionError | RuntimeException e) {
            e.printStackTrace(System.err);
            Runtime.getRuntime().halt(1);
        }
    }

    private static void await(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void write(PrintStream out, String line) {
        synchronized (out) {
            out.println(line);
            out.flush();
        }
    }
}
