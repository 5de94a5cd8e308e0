package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.testkit.Postgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A service whose instances have new names, new addresses and empty disks, each in its own network namespace. The first namespace holds
 * PostgreSQL and the name server, which resolves one name to all running instances.
 */
final class Deployment implements AutoCloseable {
    static final Path NAME_SERVER = Path.of("/usr/sbin/dnsmasq");

    private static final int INFRASTRUCTURE = 1;
    private static final int HOSTS = 9;
    private static final String NAME = "orders-headless.test";

    /** How the instances find each other. */
    enum Discovery {
        DATABASE,
        DNS
    }

    final Postgres database;

    /** The release of instances that start from now on, if it is not this one. */
    Optional<EarlierRelease> release = Optional.empty();

    private final Namespaces network = new Namespaces(INFRASTRUCTURE + HOSTS);
    private final Path home;
    private final Process nameServer;
    private Optional<Service> service = Optional.empty();
    private int lastInstance;

    Deployment(Path home) throws IOException {
        this.home = home;
        String address = Namespaces.address(INFRASTRUCTURE);
        Files.writeString(home.resolve("resolv.conf"), "nameserver " + address + "\n");
        Files.createDirectory(home.resolve("dns"));
        assertEquals(
                0,
                Launcher.run(
                                home,
                                Launcher.command("init", "--cluster", "orders", "--name", "web-1", "--host", address))
                        .code());
        database = Postgres.start(address, command -> Namespaces.command(INFRASTRUCTURE, command))
                .orElseThrow();
        nameServer = new ProcessBuilder(Namespaces.command(
                        INFRASTRUCTURE,
                        List.of(
                                NAME_SERVER.toString(),
                                "--no-daemon",
                                "--conf-file=/dev/null",
                                "--no-resolv",
                                "--no-hosts",
                                "--local=/#/",
                                "--hostsdir=" + home.resolve("dns"))))
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("dnsmasq.log").toFile())
                .start();
    }

    /** Replaces the current service by one with another cluster, starts three instances at once, and waits until any of them may be lost. */
    Service deploy(Discovery discovery, String... settings) throws IOException {
        service.ifPresent(Service::close);
        String cluster = "orders-" + lastInstance;
        List<String> all = new ArrayList<>(List.of(settings));
        all.add("awa.cluster=" + cluster);
        all.addAll(
                discovery == Discovery.DATABASE
                        ? List.of("database=" + database.url(), "awa.discovery.keys=database")
                        : List.of(
                                "awa.join=" + NAME + ":7900",
                                "awa.expected-instances=3",
                                "awa.security.keystore=" + home));
        service = Optional.of(Service.withoutAddresses(
                Files.createDirectory(home.resolve(cluster)), this::onHost, all.toArray(String[]::new)));
        add(3);
        service.get().awaitRedundancy();
        return service.get();
    }

    /** The mount is private to the process, because {@code ip netns exec} creates a mount namespace. */
    private List<String> onHost(int instance, List<String> command) {
        List<String> whole = new ArrayList<>(List.of(
                "sh",
                "-c",
                "mount --bind \"$0\" /etc/resolv.conf && exec \"$@\"",
                home.resolve("resolv.conf").toString()));
        whole.addAll(command);
        int classPath = whole.indexOf("-cp") + 1;
        release.ifPresent(earlier -> whole.set(classPath, earlier.classPath() + ":" + whole.get(classPath)));
        return Namespaces.command(hostOf(instance), whole);
    }

    private static int hostOf(int instance) {
        return INFRASTRUCTURE + 1 + instance % HOSTS;
    }

    /** Starts new instances, and lets the name resolve to all that run. */
    void add(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            service.orElseThrow().start(++lastInstance);
        }
        Files.write(
                home.resolve("dns/hosts"),
                service.orElseThrow().numbers().stream()
                        .map(instance -> Namespaces.address(hostOf(instance)) + " " + NAME)
                        .toList());
    }

    /** Cuts these instances off from the database and from all other instances, but not from each other. */
    void isolate(int one, int other) {
        IntStream.rangeClosed(1, INFRASTRUCTURE + HOSTS)
                .filter(host -> host != hostOf(one) && host != hostOf(other))
                .forEach(host -> {
                    network.cut(hostOf(one), host);
                    network.cut(hostOf(other), host);
                });
    }

    void heal() {
        network.heal();
    }

    @Override
    public void close() throws IOException {
        try (network;
                database) {
            service.ifPresent(Service::close);
            nameServer.destroyForcibly();
        }
    }
}
