package io.arewealive.standalone;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.when;

import io.arewealive.config.Settings;
import io.arewealive.event.Events;
import io.arewealive.failover.Packages;
import io.arewealive.jmx.RemoteServer;
import io.arewealive.jmx.Server;
import io.arewealive.kv.KeyValue;
import io.arewealive.log.Log;
import io.arewealive.maintenance.Maintenance;
import io.arewealive.node.NodeTable;
import io.arewealive.standalone.control.Access;
import io.arewealive.standalone.control.Servers;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.testkit.Statuses;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.mockito.Mockito;

/** A fake server that responds at every address, unless it is configured to fail. */
public final class FakeServers implements Servers {

    final NodeTable nodes = Mockito.mock(NodeTable.class);
    public final KeyValue keyValue = Mockito.mock(KeyValue.class);
    final Packages packages = Mockito.mock(Packages.class);
    final Events events = Mockito.mock(Events.class);
    final Maintenance maintenance = Mockito.mock(Maintenance.class);
    final Settings settings = Mockito.mock(Settings.class);
    final List<String> requests = new ArrayList<>();

    private ClusterStatus status = Statuses.cluster(List.of(Statuses.node("db-1", NodeState.ONLINE, "")));
    private Optional<Log> log = Optional.empty();
    private Optional<RuntimeException> failure = Optional.empty();
    private CountDownLatch mayRespond = new CountDownLatch(0);
    private List<Path> localDirectories = List.of();
    private int openConnections;

    FakeServers withStatus(ClusterStatus shown) {
        status = shown;
        return this;
    }

    FakeServers withLog(Log available) {
        log = Optional.of(available);
        return this;
    }

    FakeServers failing(RuntimeException reason) {
        failure = Optional.of(reason);
        return this;
    }

    /** Delays every response until the latch is counted down. */
    FakeServers hangingUntil(CountDownLatch released) {
        mayRespond = released;
        return this;
    }

    boolean allClosed() {
        return openConnections == 0;
    }

    /** Sets the data directories of the servers that run on this machine. */
    FakeServers running(Path... directories) {
        localDirectories = List.of(directories);
        return this;
    }

    @Override
    public List<Path> here() {
        return localDirectories;
    }

    @Override
    public Server of(Path data, Duration timeout) {
        return open("data " + data);
    }

    @Override
    public RemoteServer access(Path data) {
        throw new IllegalStateException("no server runs on " + data);
    }

    @Override
    public Server at(Access access, Duration timeout) {
        return open("at " + access);
    }

    private Server open(String where) {
        requests.add(where);
        try {
            mayRespond.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        failure.ifPresent(reason -> {
            throw reason;
        });
        openConnections++;
        return server();
    }

    private Server server() {
        var server = Mockito.mock(Server.class);
        when(server.status()).then(call -> status);
        when(server.refreshStatus(any())).then(call -> status);
        when(server.nodes()).thenReturn(nodes);
        when(server.keyValue()).thenReturn(keyValue);
        when(server.log())
                .then(call -> log.orElseThrow(() -> new UnsupportedOperationException("this server has no log")));
        when(server.packages()).thenReturn(packages);
        when(server.events()).thenReturn(events);
        when(server.maintenance()).thenReturn(maintenance);
        when(server.settings()).thenReturn(settings);
        when(server.threads()).thenReturn("\"main\" RUNNABLE\n");
        doAnswer(call -> openConnections--).when(server).close();
        return server;
    }

    @Override
    public boolean isEmbedded(Path data) {
        return false;
    }
}
