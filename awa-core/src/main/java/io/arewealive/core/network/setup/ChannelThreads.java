package io.arewealive.core.network.setup;

import io.arewealive.core.base.thread.RejectingExecutor;
import io.arewealive.core.base.thread.Threads;
import java.time.Duration;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jgroups.util.ThreadFactory;

/** Creates the threads of a channel through the node's thread factory, with names that identify the node. */
public final class ChannelThreads implements ThreadFactory {

    private static final Duration IDLE = Duration.ofSeconds(5);

    private final Threads threads;
    private final String nodeName;
    private final String prefix;
    private final AtomicInteger numbers = new AtomicInteger();

    public ChannelThreads(String nodeName, Threads threads) {
        this.threads = threads;
        this.nodeName = nodeName;
        prefix = "awa-channel-" + nodeName + "-";
    }

    /** Returns the name of the node, which log lines also use. */
    public String nodeName() {
        return nodeName;
    }

    /** Returns the time of the node's monotonic clock. */
    public long nowNanos() {
        return threads.nowNanos();
    }

    /** Creates a pool that grows on demand, shrinks to zero and rejects tasks above the limit. */
    public ThreadPoolExecutor pool(String name, int limit) {
        return new RejectingExecutor(
                work -> newThread(work, name),
                0,
                limit,
                IDLE,
                new SynchronousQueue<>(),
                new ThreadPoolExecutor.AbortPolicy());
    }

    @Override
    public Thread newThread(Runnable work) {
        return newThread(work, "work");
    }

    @Override
    public Thread newThread(Runnable work, String name) {
        return threads.single(prefix + name + "-" + numbers.incrementAndGet(), work);
    }

    @Override
    public boolean useVirtualThreads() {
        return false;
    }

    @Override
    public void setPattern(String pattern) {
        // ignored: newThread sets all names
    }

    @Override
    public void setIncludeClusterName(boolean include) {
        // ignored: newThread sets all names
    }

    @Override
    public void setClusterName(String name) {
        // ignored: newThread sets all names
    }

    @Override
    public void setAddress(String address) {
        // ignored: newThread sets all names
    }

    @Override
    public void renameThread(String baseName, Thread thread) {
        // ignored: newThread sets all names
    }
}
