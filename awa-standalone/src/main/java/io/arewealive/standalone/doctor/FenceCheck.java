package io.arewealive.standalone.doctor;

import io.arewealive.core.base.files.FileModes;
import io.arewealive.core.packages.agents.FenceChain;
import io.arewealive.core.packages.agents.FenceFile;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ToolPrograms;
import io.arewealive.core.settings.PackageSettings;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Queries the status of the other nodes' fence devices. No node is powered off or on. */
final class FenceCheck {
    private static final String SUBJECT = "fence";

    private FenceCheck() {}

    static List<Finding> findings(DoctorContext context) throws InterruptedException {
        Optional<FenceFile> file = context.config()
                .map(PackageSettings::of)
                .flatMap(PackageSettings::fenceFile)
                .map(FenceFile::read);
        if (file.isEmpty()) {
            return List.of();
        }
        String self = context.status()
                .map(ClusterStatus::viewer)
                .or(() -> context.config().flatMap(config -> config.setting("awa.node.name")))
                .orElse("");
        Set<String> nodes = new TreeSet<>(file.get().agents().keySet());
        context.status().ifPresent(status -> status.nodes().forEach(row -> nodes.add(row.name())));
        nodes.remove(self);
        List<Finding> found = new ArrayList<>();
        try (var programs = new ToolPrograms(System::nanoTime, InstantSource.system())) {
            for (String node : nodes) {
                found.add(check(context, file.get(), node, programs.exec()));
            }
        }
        if (isPublic(file.get().file())) {
            found.add(Finding.warn(
                    SUBJECT,
                    "every user can read the passwords in " + file.get().file(),
                    "chmod 600 " + file.get().file()));
        }
        return found;
    }

    private static Finding check(DoctorContext context, FenceFile file, String node, NodeExec exec)
            throws InterruptedException {
        Optional<FenceChain> agent = file.find(node);
        if (agent.isEmpty()) {
            return Finding.warn(
                    SUBJECT,
                    node + " has no fence agent",
                    "add or correct its line in " + file.file() + ", unless it runs no packages");
        }
        Optional<NodeStatus> row = context.status().stream()
                .flatMap(status -> status.nodes().stream())
                .filter(each -> each.name().equals(node))
                .findFirst();
        if (row.isEmpty() && context.status().isPresent()) {
            return Finding.warn(
                    SUBJECT,
                    file.file() + " has a line for " + node + ", which is not a node of this cluster",
                    "use the names that awa status shows");
        }
        return agent.get()
                .check(
                        exec,
                        () -> row.filter(each -> each.state() == NodeState.ONLINE)
                                .isPresent())
                .map(why -> Finding.fail(
                        SUBJECT, node + " cannot be fenced: " + why, "correct " + file.file() + " or the device"))
                .orElseGet(() -> Finding.ok(SUBJECT, "the fence device of " + node + " responds"));
    }

    private static boolean isPublic(Path file) {
        try {
            return FileModes.of(file).contains(PosixFilePermission.OTHERS_READ);
        } catch (IOException e) {
            return false; // an unreadable file is reported elsewhere
        }
    }
}
