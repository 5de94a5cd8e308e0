package io.arewealive.core.security;

import io.arewealive.core.security.InitException.Reason;
import java.util.ArrayList;
import java.util.List;

/** Copies the cluster files that were created on another server, or the next stage of their keys. */
final class ClusterPartImport {

    private final ClusterPart source;
    private final ClusterPart target;

    ClusterPartImport(ClusterPart source, ClusterPart target) {
        this.source = source;
        this.target = target;
    }

    /** Copies the files and returns a report for people. */
    List<String> run(boolean exists) {
        if (!source.exists()) {
            throw new InitException(
                    Reason.BAD_INPUT,
                    source.file("")
                            + " contains no cluster files (cluster.*); specify the directory in which awa init created them");
        }
        KeyFile keys = source.keys();
        if (keys.keys().isEmpty()) {
            throw new InitException(
                    Reason.BAD_INPUT,
                    source.file(ClusterPart.KEYS) + " contains no private key; copy the correct file");
        }
        if (!exists) {
            target.copyFrom(source);
            return List.of("copied the files of cluster " + source.clusterName() + " from " + source.file("")
                    + ", keys valid until " + KeyRotation.end(keys.keys().get(0)));
        }
        return update(keys);
    }

    private List<String> update(KeyFile keys) {
        if (!target.keys().sharesACertificateWith(keys)) {
            throw new InitException(
                    Reason.REFUSED,
                    target.file(ClusterPart.KEYS) + " contains different keys from " + source.file(ClusterPart.KEYS)
                            + ", and none in common; to move this server to another cluster, first move cluster.* out of the directory");
        }
        if (!target.password().equals(source.password())) {
            throw new InitException(
                    Reason.REFUSED,
                    source.file(ClusterPart.PASSWORD) + " contains a different password from "
                            + target.file(ClusterPart.PASSWORD)
                            + "; to replace both, first move cluster.* out of the directory");
        }
        List<String> report = new ArrayList<>();
        if (!target.equalsIn(source, ClusterPart.KEYS)) {
            target.replaceKeys(source.bytes(ClusterPart.KEYS));
            report.add("copied new keys to " + target.file(ClusterPart.KEYS) + ": " + KeyRotation.describe(keys)
                    + "; the previous file is kept as " + target.previousKeys());
        }
        ClusterPart.ALL.stream()
                .filter(name -> !name.equals(ClusterPart.KEYS) && !target.equalsIn(source, name))
                .forEach(name ->
                        report.add("kept " + target.file(name) + ", which differs from the one in " + source.file("")));
        return report.isEmpty()
                ? List.of("kept the files of cluster " + target.clusterName() + ": they are identical")
                : report;
    }
}
