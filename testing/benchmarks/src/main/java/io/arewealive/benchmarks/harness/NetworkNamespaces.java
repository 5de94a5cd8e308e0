package io.arewealive.benchmarks.harness;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Network namespaces on a bridge, each of which can be isolated: its packets are lost, but its link stays up. Needs root. */
public final class NetworkNamespaces implements AutoCloseable {

    private static final String SUBNET = "10.213.78.";

    private final String prefix = "awa" + ProcessHandle.current().pid() % 100_000;
    private final int size;
    private final List<List<String>> cleanupCommands = new ArrayList<>();

    public NetworkNamespaces(int size) throws IOException, InterruptedException {
        this(size, size);
    }

    /** Creates namespaces with the given total number of addresses, which are assigned to them in turn. */
    public NetworkNamespaces(int size, int addresses) throws IOException, InterruptedException {
        this.size = size;
        try {
            create();
            for (int i = 0; i < addresses; i++) {
                run("ip", "-n", namespace(i % size), "addr", "add", address(i) + "/24", "dev", "eth0");
            }
        } catch (IOException | IllegalStateException e) {
            close();
            throw e;
        }
    }

    private void create() throws IOException, InterruptedException {
        run("ip", "link", "add", bridge(), "type", "bridge", "forward_delay", "0", "mcast_snooping", "0");
        cleanupCommands.add(0, List.of("ip", "link", "del", bridge()));
        run("ip", "link", "set", bridge(), "up");
        for (int i = 0; i < size; i++) {
            run("ip", "netns", "add", namespace(i));
            cleanupCommands.add(0, List.of("ip", "netns", "del", namespace(i)));
            run("ip", "link", "add", interfaceName(i), "type", "veth", "peer", "name", "eth0", "netns", namespace(i));
            cleanupCommands.add(0, List.of("ip", "link", "del", interfaceName(i)));
            setConnected(i, true);
            run("ip", "link", "set", interfaceName(i), "up");

            run("ip", "-n", namespace(i), "link", "set", "lo", "up");
            run("ip", "-n", namespace(i), "link", "set", "eth0", "up");
        }
    }

    public static String address(int i) {
        return SUBNET + (i + 1);
    }

    /** Returns the prefix for a command that is to run in the namespace of the i-th address. */
    public List<String> commandPrefix(int i) {
        return List.of("ip", "netns", "exec", namespace(i % size));
    }

    /** Connects the i-th namespace to the bridge, or disconnects it. */
    public void setConnected(int i, boolean connected) throws IOException, InterruptedException {
        if (connected) {
            run("ip", "link", "set", interfaceName(i), "master", bridge());
        } else {
            run("ip", "link", "set", interfaceName(i), "nomaster");
        }
    }

    private static void run(String... command) throws IOException, InterruptedException {
        ChildProcesses.run(command);
    }

    private String bridge() {
        return prefix + "br";
    }

    private String interfaceName(int i) {
        return prefix + "v" + i;
    }

    private String namespace(int i) {
        return prefix + "n" + i;
    }

    @Override
    public void close() {
        for (List<String> command : cleanupCommands) {
            try {
                run(command.toArray(String[]::new));
            } catch (IOException | IllegalStateException e) {
                System.err.println("run: " + String.join(" ", command) + ": " + e.getMessage());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
