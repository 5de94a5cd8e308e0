package io.arewealive.core.packages.agents;

import static io.arewealive.core.process.ShellText.quoted;

import io.arewealive.core.base.files.SmallFile;
import io.arewealive.core.process.ExitDescriptions;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.exec.Execution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A resource that is controlled by an OCF agent.
 *
 * @param instance the name that distinguishes this resource from others with the same agent. Agents name files and
 *     containers after it
 */
record OcfResource(String label, AgentLine line, Path program, String instance, Map<ResourceAction, Duration> limits)
        implements Resource {
    private static final Duration METADATA_TIMEOUT = Duration.ofSeconds(20);
    private static final String CHECK_LEVEL = "OCF_CHECK_LEVEL";
    private static final Set<String> OF_PACEMAKER = Set.of(
            "attribute", "drbd", "ethmonitor", "galera", "pgsqlms", "ping", "pingd", "rabbitmq-cluster", "Stateful");
    private static final int MAX_METADATA_BYTES = 512 * 1024;

    /**
     * Shell commands that set up the environment that services expect from an init system. They also unset systemd's
     * notification variables, so that a service cannot report to systemd in the server's name.
     */
    private static final String PREPARE = "cd /; umask 022; unset NOTIFY_SOCKET WATCHDOG_USEC WATCHDOG_PID; "
            + "export PATH=\"$PATH:/usr/sbin:/sbin\" ";

    static Path root() {
        return Path.of(Objects.requireNonNullElse(System.getenv("OCF_ROOT"), "/usr/lib/ocf"));
    }

    @Override
    public String agent() {
        return line.agent();
    }

    @Override
    public String command(Resource.Call call, String wrapper) {
        Map<String, String> variables = environment();
        variables.put("OCF_RESOURCE_INSTANCE", instance);
        variables.put(LIMIT_VARIABLE, Long.toString(call.limit().toMillis()));
        variables.put(
                "OCF_RESKEY_CRM_meta_interval", Long.toString(call.interval().toMillis()));
        variables.put("OCF_RESKEY_CRM_meta_on_node", call.node());
        parameters().forEach((name, value) -> variables.put("OCF_RESKEY_" + name, value));
        if (!call.interval().isZero()) { // a deep check requires a running resource, so probes skip it
            Optional.ofNullable(line.parameters().get(CHECK_LEVEL))
                    .ifPresent(level -> variables.put(CHECK_LEVEL, level));
        }
        return PREPARE
                + variables.entrySet().stream()
                        .map(each -> each.getKey() + "=" + quoted(each.getValue()))
                        .collect(Collectors.joining(" "))
                + "; exec " + wrapper + quoted(program.toString()) + " "
                + call.action().word();
    }

    private Map<String, String> parameters() {
        return line.without(List.of(CHECK_LEVEL)).parameters();
    }

    /**
     * Returns true if the agent is known to require Pacemaker's tools. This uses a fixed list, because the metadata
     * does not say so, and many other agents call these tools only for rarely used options.
     */
    private boolean needsPacemaker() {
        return OF_PACEMAKER.contains(String.valueOf(program.getFileName()))
                || !line.parameters().getOrDefault("rep_mode", "none").matches("none|slave|");
    }

    private Map<String, String> environment() {
        return new TreeMap<>(Map.of(
                "OCF_ROOT",
                root().toString(),
                "OCF_RA_VERSION_MAJOR",
                "1",
                "OCF_RA_VERSION_MINOR",
                "1",
                "OCF_RESOURCE_PROVIDER",
                String.valueOf(program.resolveSibling("").getFileName()),
                "OCF_RESOURCE_TYPE",
                String.valueOf(program.getFileName()),
                "OCF_EXIT_REASON_PREFIX",
                REASON_PREFIX));
    }

    @Override
    public Inspection inspect(NodeExec exec, List<Resource> all) throws IOException, InterruptedException {
        if (!Files.isRegularFile(program) || !Files.isExecutable(program)) {
            throw new IOException("there is no program " + program
                    + "; check the spelling and the letter case, or install the package resource-agents");
        }
        Path file = Files.createTempFile("awa-agent", ".xml"); // an Execution keeps only the output's tail
        try {
            List<String> command = List.of(
                    "/bin/sh",
                    "-c",
                    "ulimit -f 2048; exec \"$0\" meta-data >\"$1\"",
                    program.toString(),
                    file.toString());
            Execution asked = exec.runUnrecorded(
                    label,
                    new ProgramCall(command, Optional.empty(), Optional.empty(), environment(), METADATA_TIMEOUT, false)
                            .queued());
            if (!asked.isDone()) {
                throw new IOException(program + " meta-data " + ExitDescriptions.describe(asked));
            }
            Inspection found = AgentMetadata.parse(SmallFile.read(file, MAX_METADATA_BYTES)
                            .orElseThrow(() ->
                                    new IOException("its metadata is longer than " + MAX_METADATA_BYTES + " bytes")))
                    .inspect(parameters());
            List<String> warnings = new ArrayList<>(found.warnings());
            if (needsPacemaker()) {
                warnings.add(
                        "it requires Pacemaker's tools, so it does not work here; use another agent or a systemd unit");
            }
            return new Inspection(found.limits(), found.errors(), warnings, Map.of(), mayUseBlockStorage());
        } finally {
            Files.deleteIfExists(file);
        }
    }

    @Override
    public boolean mayUseBlockStorage() {
        return BlockStorage.isUsedByAgent(String.valueOf(program.getFileName()), line.parameters());
    }

    @Override
    public String withoutSecrets(String output) {
        return line.withoutSecrets(output);
    }
}
