package io.arewealive.core.security;

import io.arewealive.core.security.InitException.Reason;
import java.util.ArrayList;
import java.util.List;

/**
 * Imports the cluster files that were created on another server. If this server already has the files, imports only the
 * key file, as the next stage of a key rotation.
 */
final class ClusterFilesImport {

    private final ClusterFiles source;
    private final ClusterFiles target;

    ClusterFilesImport(ClusterFiles source, ClusterFiles target) {
        this.source = source;
        this.target = target;
    }

    /** Copies the files and returns a human-readable report. */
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
                    source.file(ClusterFiles.KEYS) + " contains no private key; copy the correct file");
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
                    target.file(ClusterFiles.KEYS) + " contains different keys from " + source.file(ClusterFiles.KEYS)
                            + ", and none in common; to move this server to another cluster, first move cluster.* out of the directory");
        }
        if (!target.password().equals(source.password())) {
            throw new InitException(
                    Reason.REFUSED,
                    source.file(ClusterFiles.PASSWORD) + " contains a different password from "
                            + target.file(ClusterFiles.PASSWORD)
                            + "; to replace both, first move cluster.* out of the directory");
        }
        List<String> report = new ArrayList<>();
        if (!target.equalsIn(source, ClusterFiles.KEYS)) {
            target.replaceKeys(source.bytes(ClusterFiles.KEYS));
            report.add("copied new keys to " + target.file(ClusterFiles.KEYS) + ": " + KeyRotation.describe(keys)
                    + "; the previous file is kept as " + target.previousKeys());
        }
        ClusterFiles.ALL.stream()
                .filter(name -> !name.equals(ClusterFiles.KEYS) && !target.equalsIn(source, name))
                .forEach(name ->
                        report.add("kept " + target.file(name) + ", which differs from the one in " + source.file("")));
        return report.isEmpty()
                ? List.of("kept the files of cluster " + target.clusterName() + ": they are identical")
                : report;
    }
}
