package io.arewealive.http.server;

import io.arewealive.http.StatusHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The real web server on loopback, around any handler. */
final class TestServer implements AutoCloseable {

    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final int port;
    private final WebServer server;

    TestServer(int port, StatusHandler handler, ConnectionLimits limits) throws IOException {
        var listener = new ServerSocket();
        listener.setReuseAddress(true);
        listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), ConnectionLimits.BACKLOG);
        this.port = port;
        this.server = new WebServer(listener, new HttpProtocol(handler, socket -> socket), limits, (name, work) -> {
            var thread = new Thread(work, name);
            thread.setDaemon(true);
            threads.add(thread);
            return thread;
        });
    }

    int port() {
        return port;
    }

    long liveThreads() {
        return threads.stream().filter(Thread::isAlive).count();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
