package io.arewealive.benchmarks.peers;

import io.arewealive.benchmarks.workload.CommandLoop;
import io.arewealive.benchmarks.workload.LockLoad;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;

/** A ZooKeeper client that executes a {@link LockLoad} with the mutex of Curator. */
public final class CuratorLocks {

    private CuratorLocks() {}

    /** Argument: the address of the only server to use. */
    public static void main(String... args) throws IOException {
        try (CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(args[0])
                .ensembleTracker(false)
                .retryPolicy(new RetryOneTime(50))
                .build()) {
            client.start();
            Map<String, InterProcessMutex> mutexes = new ConcurrentHashMap<>();
            CommandLoop.run(words -> LockLoad.execute(words, name -> {
                boolean contends = words[0].equals("contend");
                InterProcessMutex mutex = mutexes.computeIfAbsent(
                        name, first -> new InterProcessMutex(client, contends ? "/shared" : "/" + name));
                if (!mutex.acquire(contends ? LockLoad.EXPIRY.toSeconds() : 0, TimeUnit.SECONDS)) {
                    throw new IllegalStateException(name + " was not acquired");
                }
                mutex.release();
            }));
        }
    }
}
