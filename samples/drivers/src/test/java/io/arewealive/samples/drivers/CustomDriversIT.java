package io.arewealive.samples.drivers;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.failover.DriverStatus.DriverState;
import io.arewealive.failover.Takeover;
import io.arewealive.jmx.RemoteDriver;
import io.arewealive.jmx.RemoteServer;
import io.arewealive.samples.drivers.DnsDriver.Api;
import io.arewealive.samples.drivers.DnsDriver.DnsRecord;
import io.arewealive.status.Section;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import javax.management.remote.JMXConnectorServer;
import javax.management.remote.JMXConnectorServerFactory;
import javax.management.remote.JMXServiceURL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CustomDriversIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Takeover TAKEOVER =
            new Takeover("master", "web-1", 7, Instant.EPOCH, Optional.empty(), List.of());
    private static final DnsRecord RECORD = new DnsRecord("A", "www.example.com", "10.0.0.1", 60, false);

    private FakeDns dns;

    @TempDir
    Path directory;

    @BeforeEach
    void open() throws IOException {
        dns = new FakeDns();
        dns.add("r1", "A", "www.example.com", "10.0.0.2");
        dns.add("r2", "AAAA", "www.example.com", "fd00::2");
        dns.add("r3", "A", "example.com", "10.0.0.2");
    }

    @AfterEach
    void close() {
        dns.close();
    }

    @Test
    @Tag("C14")
    void masterUpdatesOnlyItsRecordAndRetries() throws IOException {
        dns.failNext(1);
        try (Awa awa = node("dns")
                .set("awa.hooks.dns.kind", "dns")
                .set("awa.hooks.dns.url", dns.url().toString())
                .set("awa.hooks.dns.password", "secret-1")
                .set("awa.hooks.dns.settings", "name=www.example.com,value=10.0.0.1,ttl=60,proxied=false")
                .start()) {
            await().atMost(TIMEOUT)
                    .until(() ->
                            awa.status().sections().of(Section.DRIVERS).get(0).state() == DriverState.STARTED);
            assertEquals(List.of("r1 10.0.0.1 60 false", "r2 fd00::2 300 true", "r3 10.0.0.2 300 true"), dns.records());
        }
    }

    @Test
    @Tag("C14")
    void changesNothingIfRecordIsCorrectOrInDryRun() throws Exception {
        new DnsDriver(api("secret-1"), RECORD, true).start(TAKEOVER);
        assertEquals("r1 10.0.0.2 300 true", dns.records().get(0));
        var driver = new DnsDriver(api("secret-1"), RECORD, false);

        driver.start(TAKEOVER);
        driver.start(TAKEOVER);
        driver.stop(TAKEOVER);

        assertEquals("r1 10.0.0.1 60 false", dns.records().get(0));
        assertEquals(1, Collections.frequency(dns.requestMethods(), "PATCH"));
    }

    @Test
    void reportsProblems() {
        assertEquals(
                "there must be one record MX www.example.com in the zone, not 0",
                problem(api("secret-1"), new DnsRecord("MX", "www.example.com", "x", 1, false)));
        assertEquals(
                "GET " + dns.url() + "?type=A&name=www.example.com was answered with 403: who are you?",
                problem(api("secret-2"), RECORD));
    }

    @Test
    @Tag("C17")
    void driverRunsInServiceAndInSeparateProcess() throws Exception {
        Path embeddedFlag = directory.resolve("inside");
        Path externalFlag = directory.resolve("beside");
        JMXConnectorServer connector = JMXConnectorServerFactory.newJMXConnectorServer(
                new JMXServiceURL("rmi", "127.0.0.1", 0), null, ManagementFactory.getPlatformMBeanServer());
        try (Awa awa = node("flags").start()) {
            awa.failover().addHook("inside", "master", new FlagFile(embeddedFlag));
            connector.start();
            var server = new RemoteServer(connector.getAddress().toString(), "operator", "");
            try (var driver = RemoteDriver.open(() -> server, "beside", "master", new FlagFile(externalFlag))) {
                await().atMost(TIMEOUT).until(() -> Files.exists(embeddedFlag) && Files.exists(externalFlag));
                await().atMost(TIMEOUT).until(() -> driver.status().state() == DriverState.STARTED);
                assertEquals("web-1web-1", Files.readString(embeddedFlag) + Files.readString(externalFlag));
            }
            await().atMost(TIMEOUT).until(() -> !Files.exists(externalFlag));
        } finally {
            connector.stop();
        }
        assertEquals(false, Files.exists(embeddedFlag));
    }

    private Api api(String token) {
        return new Api(dns.url(), token);
    }

    private static String problem(Api api, DnsRecord record) {
        return assertThrows(IOException.class, () -> new DnsDriver(api, record, false).start(TAKEOVER))
                .getMessage();
    }

    private static AwaBuilder node(String cluster) {
        return Awa.builder()
                .cluster(cluster)
                .name("web-1")
                .set("awa.data", "memory")
                .set("awa.master", "true")
                .first();
    }
}
