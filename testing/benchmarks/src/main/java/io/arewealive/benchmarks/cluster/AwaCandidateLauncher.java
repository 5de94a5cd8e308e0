package io.arewealive.benchmarks.cluster;

import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.CpuLimit;
import io.arewealive.benchmarks.harness.LoopbackPorts;
import io.arewealive.benchmarks.harness.NetworkNamespaces;
import io.arewealive.benchmarks.harness.RecordedProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Starts three services with an embedded node each, on loopback or in separate network namespaces. */
public final class AwaCandidateLauncher implements LeaderCandidates.Launcher {

    private record Candidate(List<String> commandPrefix, String host, int port, Path directory) {}

    private final BenchmarkContext context;
    private final String profile;
    private Optional<String> lease = Optional.empty();
    private final List<Candidate> candidates = new ArrayList<>();

    private AwaCandidateLauncher(BenchmarkContext context, String profile) {
        this.context = context;
        this.profile = profile;
    }

    public static AwaCandidateLauncher onLoopback(BenchmarkContext context, String profile) throws IOException {
        var launcher = new AwaCandidateLauncher(context, profile);
        for (int i = 0; i < LeaderCandidates.SIZE; i++) {
            launcher.add(List.of(), "127.0.0.1");
        }
        return launcher;
    }

    /** Returns a launcher on loopback that changes nothing but the lease. */
    public static AwaCandidateLauncher withLease(BenchmarkContext context, int seconds) throws IOException {
        var launcher = onLoopback(context, "default");
        launcher.lease = Optional.of(seconds + "s");
        return launcher;
    }

    /** Returns a launcher on loopback that starts each candidate within its CPU limit. */
    public static AwaCandidateLauncher limited(BenchmarkContext context, List<CpuLimit> limits) throws IOException {
        var launcher = new AwaCandidateLauncher(context, "default");
        for (CpuLimit limit : limits) {
            launcher.add(limit.commandPrefix(), "127.0.0.1");
        }
        return launcher;
    }

    public static AwaCandidateLauncher inNamespaces(NetworkNamespaces network, BenchmarkContext context, String profile)
            throws IOException {
        var launcher = new AwaCandidateLauncher(context, profile);
        for (int i = 0; i < LeaderCandidates.SIZE; i++) {
            launcher.add(network.commandPrefix(i), NetworkNamespaces.address(i));
        }
        return launcher;
    }

    private void add(List<String> commandPrefix, String host) throws IOException {
        candidates.add(new Candidate(commandPrefix, host, LoopbackPorts.free(), context.createDirectory("service")));
    }

    @Override
    public RecordedProcess start(int i) throws IOException {
        Candidate candidate = candidates.get(i);
        List<String> command = new ArrayList<>(candidate.commandPrefix());
        command.addAll(
                JavaPeerCluster.javaCommand(System.getProperty("java.class.path"), AwaCandidate.class.getName()));

        command.addAll(List.of("web-" + (i + 1), candidate.host(), Integer.toString(candidate.port()), profile));
        command.add(candidate.directory().toString());
        command.add(context.keys().directory().map(Path::toString).orElse("-"));
        command.add(String.join(
                ",",
                candidates.stream().map(each -> each.host() + ":" + each.port()).toList()));
        lease.ifPresent(command::add);
        return RecordedProcess.start("web-" + (i + 1), candidate.directory(), command);
    }
}
