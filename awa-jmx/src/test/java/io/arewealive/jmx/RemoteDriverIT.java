package io.arewealive.jmx;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.failover.Driver;
import io.arewealive.failover.Takeover;
import io.arewealive.testkit.fake.FakeAwa;
import io.arewealive.testkit.fake.FakeContext;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A driver that follows a leadership through a real connector. */
@Tag("C7")
class RemoteDriverIT {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final FakeAwa awa = FakeAwa.threeNodes();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final MBeanServer beans = MBeanServerFactory.newMBeanServer();

    /** Calls to the server and attempts to connect to it wait for this future. */
    private volatile CompletableFuture<?> endOfHang = CompletableFuture.completedFuture(true);

    private AutoCloseable extension;
    private JmxServer server;
    private RemoteDriver driver;

    @BeforeEach
    void open() throws Exception {
        extension = new JmxExtension().open(FakeContext.of(awa, MBeanServer.class, beans));
        server = JmxServer.start(hangingOnRequest(beans));
        driver = RemoteDriver.open(this::address, "proxy", "master", new Driver() {
            @Override
            public void start(Takeover takeover) {
                calls.add("start " + takeover.token() + " after "
                        + takeover.before().orElse(""));
            }

            @Override
            public void stop(Takeover takeover) {
                calls.add("stop " + takeover.token());
            }
        });
        awaitCalls("stop 0");
    }

    @AfterEach
    void close() throws Exception {
        driver.close();
        server.close();
        extension.close();
    }

    @Test
    void receivesCurrentStateAndEachChange() {
        becomeLeader(7, MINUTE);
        awaitCalls("stop 0", "start 7 after web-2");
        awa.failover().setTakeover(Optional.empty(), Duration.ZERO);
        awaitCalls("stop 0", "start 7 after web-2", "stop 7");

        driver.close();

        assertEquals(Optional.of("proxy"), awa.failover().dismissed());
    }

    @Test
    void stopsWhenServerIsLost() {
        becomeLeader(7, MINUTE);
        awaitCalls("stop 0", "start 7 after web-2");

        server.kill();

        awaitCalls("stop 0", "start 7 after web-2", "stop 7");
    }

    @Test
    void stopsWhenLeaseExpires() {
        becomeLeader(7, Duration.ofMillis(300)); // each response takes longer than that
        awaitCalls("stop 0", "start 7 after web-2", "stop 7");
    }

    /** The lease outlasts the timeout of a request, so the driver is trying to reconnect when the lease expires. */
    @Test
    void stopsWhenLeaseExpiresWhileReconnectingToAHungServer() {
        becomeLeader(7, Duration.ofSeconds(6));
        awaitCalls("stop 0", "start 7 after web-2");

        var end = new CompletableFuture<Boolean>();
        endOfHang = end;
        try {
            awaitCalls("stop 0", "start 7 after web-2", "stop 7");
        } finally {
            end.complete(true);
        }
    }

    private RemoteServer address() {
        endOfHang.join();
        return new RemoteServer(server.url().toString(), "operator", "secret");
    }

    private MBeanServer hangingOnRequest(MBeanServer target) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            endOfHang.join();
            try {
                return method.invoke(target, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return (MBeanServer)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {MBeanServer.class}, handler);
    }

    private void becomeLeader(long token, Duration validity) {
        awa.failover()
                .setTakeover(
                        Optional.of(new Takeover(
                                "master",
                                "web-1",
                                token,
                                Instant.EPOCH,
                                Optional.of("web-2"),
                                List.of("web-2 is gone"))),
                        validity);
    }

    private void awaitCalls(String... expected) {
        await().atMost(MINUTE)
                .untilAsserted(() ->
                        assertEquals(List.of(expected), calls.subList(0, Math.min(calls.size(), expected.length))));
    }
}
