package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Three hosts with their own network, mounts and {@code /run}, a loop device with a PostgreSQL database that each can mount, and a client that
 * inserts rows. Switching a host off ends its processes; unlike a loss of power, that keeps what the kernel has not written yet.
 */
final class SharedDiskHosts implements AutoCloseable {
    static final List<Integer> ALL = List.of(1, 2, 3);
    static final String ADDRESS = "10.77.0.51";

    private static final int CLIENT = 4;

    /** A fence agent. The port is the name of a network namespace. */
    private static final String SWITCH = """
            #!/bin/sh
            eval "$(grep -E '^(action|port)=')"
            case $action in
              metadata) echo '<resource-agent name="switch"><parameters><parameter name="port"/></parameters></resource-agent>' ;;
              off)
                [ ! -e %s/switch-fails ] || { echo 'no answer from the switch' >&2; exit 1; }
                ip -n "$port" link set eth0 down || exit 1
                while pids=$(ip netns pids "$port") && [ -n "$pids" ]; do kill -STOP $pids; kill -KILL $pids; done 2>/dev/null
                exit 0 ;;
            esac
            """;

    private static final String BOOT = """
            mkdir -p run && mount -t tmpfs none run && mkdir run/netns run/resource-agents run/postgresql && chown postgres: run/postgresql
            mount --rbind /run/netns run/netns && mount --rbind run /run && mount -t tmpfs none /dev/shm
            ip address del %s/32 dev eth0; ip link set eth0 up
            : >/run/booted-$$; exec sleep infinity
            """.formatted(ADDRESS);

    private static final String INSERTS = """
            while row=$((row + 1)); do
              if timeout 1 psql -qX -h %s -U postgres -c "insert into numbers values ($row)"; then echo $row >>../committed; fi
              sleep 0.1
            done
            """.formatted(ADDRESS);

    final Namespaces network = new Namespaces(CLIENT);

    private final Path home;
    private final Map<Integer, Process> inits = new ConcurrentHashMap<>();
    private final ScheduledExecutorService observer = Executors.newSingleThreadScheduledExecutor();
    private final Set<List<Integer>> doubleMounts = ConcurrentHashMap.newKeySet();
    private final String programs;
    private final String device;

    SharedDiskHosts(Path home) throws IOException {
        this.home = home;
        assertTrue(
                Files.writeString(fenceAgent(), SWITCH.formatted(home)).toFile().setExecutable(true));
        programs = shell(List.of(), "ls -d /usr/lib/postgresql/*/bin | tail -1");
        device = shell(List.of(), """
                chmod 755 . && mkdir disk content && install -d -o postgres content/data && : >committed
                runuser -u postgres -- %1$s/initdb --no-sync --auth=trust content/data >/dev/null
                echo 'create table numbers (n int)' | runuser -u postgres -- %1$s/postgres --single -D content/data postgres >/dev/null
                echo "listen_addresses = '*'" >>content/data/postgresql.conf
                echo 'host all all samenet trust' >>content/data/pg_hba.conf
                mkfs.ext4 -q -d content image 300M >/dev/null && losetup --find --show image
                """.formatted(programs));
        for (int host = 1; host <= CLIENT; host++) {
            boot(host);
        }
        start(CLIENT, List.of("sh", "-c", INSERTS));
        var unused = observer.scheduleWithFixedDelay(this::observe, 0, 20, TimeUnit.MILLISECONDS);
    }

    Path fenceAgent() {
        return home.resolve("switch");
    }

    /** Returns each agent of the provider heartbeat, followed by its parameters. */
    List<String> resources() {
        Path disk = home.resolve("disk");
        return List.of(
                "Filesystem device=" + device + " directory=" + disk + " fstype=ext4",
                "pgsql pgdata=" + disk + "/data pgctl=" + programs + "/pg_ctl");
    }

    Path directory(int host) throws IOException {
        return Files.createDirectories(home.resolve("n" + host));
    }

    boolean isOn(int host) {
        return inits.get(host).isAlive();
    }

    void boot(int host) throws IOException {
        Process init = begin(host, Namespaces.command(host, List.of("unshare", "--mount", "--ipc", "sh", "-c", BOOT)));
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> Files.exists(Path.of("/proc/" + init.pid() + "/root/run/booted-" + init.pid())));
        inits.put(host, init);
        network.plug(host);
    }

    String offCommand(int host) {
        return "printf 'action=off\\nport=" + Namespaces.name(host) + "\\n' | " + fenceAgent();
    }

    void switchOff(int host) {
        shell(List.of(), offCommand(host));
    }

    Process start(int host, List<String> command) throws IOException {
        return begin(host, on(host, command));
    }

    private Process begin(int host, List<String> command) throws IOException {
        return Launcher.builder(directory(host), command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        home.resolve("n" + host + ".log").toFile()))
                .start();
    }

    LaunchedServer.Result awa(int host, String... arguments) {
        return Launcher.run(home, on(host, Launcher.command(arguments)));
    }

    /** Runs commands that must succeed, and returns their output. */
    String run(int host, String commands) {
        return shell(on(host, List.of()), commands);
    }

    private String shell(List<String> prefix, String commands) {
        LaunchedServer.Result result = Launcher.run(
                home,
                Stream.concat(prefix.stream(), Stream.of("sh", "-ec", commands)).toList());
        assertEquals(0, result.code(), result::toString);
        return result.out().strip();
    }

    private List<String> on(int host, List<String> command) {
        assertTrue(isOn(host), "n" + host + " is off");
        return Stream.concat(
                        Stream.of(
                                "nsenter",
                                "--target",
                                Long.toString(inits.get(host).pid()),
                                "--net",
                                "--mount",
                                "--ipc",
                                "--wd",
                                "env",
                                "-u",
                                "AWA_BIND",
                                "-u",
                                "AWA_JAVA_OPTS"),
                        command.stream())
                .toList();
    }

    List<Integer> mounts() {
        return ALL.stream().filter(this::hasMount).toList();
    }

    private boolean hasMount(int host) {
        try {
            return isOn(host)
                    && Files.readString(Path.of("/proc/" + inits.get(host).pid() + "/mounts"))
                            .contains(device + " ");
        } catch (IOException e) {
            return false; // it has just been switched off
        }
    }

    /** The hosts are read one after the other, so only a second look tells two mounts from a move. */
    private void observe() {
        List<Integer> found = mounts();
        if (found.size() > 1 && found.equals(mounts())) {
            doubleMounts.add(found);
        }
    }

    /** Waits until a host other than this one has mounted the disk, and returns it. */
    int awaitMount(int previous) {
        return await().atMost(LaunchedServer.LONGEST)
                .pollInterval(Duration.ofMillis(20))
                .until(this::mounts, found -> !found.isEmpty() && !found.contains(previous))
                .get(0);
    }

    void awaitRow() throws IOException {
        int before = committed().size();
        await().atMost(LaunchedServer.LONGEST)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> committed().size() > before);
    }

    private List<String> committed() throws IOException {
        return Files.readAllLines(home.resolve("committed"));
    }

    void assertIntact() throws IOException {
        Set<String> missing = new TreeSet<>(committed());
        System.out.println(missing.size() + " committed rows");
        run(CLIENT, "psql -AtX -h " + ADDRESS + " -U postgres -c 'select n from numbers'")
                .lines()
                .forEach(missing::remove);
        assertEquals(Set.of(), missing);
        assertEquals(Set.of(), doubleMounts);
    }

    @Override
    public void close() throws IOException {
        observer.shutdownNow();
        Files.deleteIfExists(home.resolve("switch-fails"));
        inits.keySet().forEach(this::switchOff);
        shell(List.of(), "losetup --detach " + device);
        network.close();
    }
}
