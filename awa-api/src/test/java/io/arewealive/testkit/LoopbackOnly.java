package io.arewealive.testkit;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Prevents AWA from opening TCP connections to other machines and fails each test during which it tries.
 *
 * <p>A node connects to every address in its node table and settings, so a test that adds a row such as {@code 10.0.0.1} would send
 * connection attempts into the network of the machine that runs it. JUnit registers this extension for all tests. It covers the JVM of the
 * tests; JVMs that tests start need {@link #javaOptions()}.
 */
public final class LoopbackOnly implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {

    private static final RefusingProxy PROXY = new RefusingProxy();

    /** Returns the options with which a JVM connects only to this machine and reports other destinations to this class. */
    public static List<String> javaOptions() {
        return List.of(
                "-DsocksProxyHost=127.0.0.1",
                "-DsocksProxyPort=" + PROXY.port(),
                "-DsocksNonProxyHosts=" + String.join("|", localHosts()));
    }

    /** Adds the {@link #javaOptions()} to a command that begins with {@code java}. */
    public static List<String> confine(List<String> javaCommand) {
        return Stream.of(javaCommand.subList(0, 1), javaOptions(), javaCommand.subList(1, javaCommand.size()))
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        for (String option : javaOptions()) {
            String[] property = option.substring("-D".length()).split("=", 2);
            System.setProperty(property[0], property[1]);
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        check();
    }

    /** Detects connection attempts after the last test of a class. */
    @Override
    public void afterAll(ExtensionContext context) {
        check();
    }

    static void check() {
        List<String> destinations = PROXY.takeDestinations();
        if (!destinations.isEmpty()) {
            throw new AssertionError("AWA tried to connect to "
                    + destinations.stream().distinct().toList()
                    + ": use addresses in 127.0.0.0/8 or a network namespace, so that tests contact no other machine");
        }
    }

    private static List<String> localHosts() {
        try {
            Stream<String> fixed = Stream.of("localhost", "127.*", "0.0.0.0", "[::1]", "[::]", "*.invalid", "*.test");
            Stream<String> own = NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .map(InetAddress::getHostAddress)
                    .flatMap(address ->
                            Stream.of(address, address.replaceFirst("%.*", ""))) // with and without its interface
                    .map(address -> address.contains(":") ? "[" + address + "]" : address);
            Stream<String> name = Stream.of(InetAddress.getLocalHost().getHostName());
            return Stream.of(fixed, own, name).flatMap(each -> each).distinct().collect(Collectors.toList());
        } catch (SocketException | UnknownHostException e) {
            throw new IllegalStateException("the addresses of this machine cannot be listed", e);
        }
    }
}
