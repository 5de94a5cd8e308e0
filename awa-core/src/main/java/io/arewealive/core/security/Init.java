package io.arewealive.core.security;

import io.arewealive.core.base.files.Ownership;
import io.arewealive.core.security.InitException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Creates the files that a server needs on a real network: {@code node.properties} for this node and, once per cluster,
 * {@code cluster.properties} with the SNMP user and {@code cluster.p12} with the keys. Existing files are kept, so a
 * second run changes nothing.
 */
public final class Init {

    private final InitRequest request;
    private final Path directory;
    private final ClusterFiles cluster;
    private final NodePart node;
    private final KeyMaker maker;

    private Init(InitRequest request, List<String> settings) {
        this.node = new NodePart(request.directory(), settings);
        this.request = request;
        this.directory = request.directory();
        this.cluster = new ClusterFiles(directory);
        this.maker = KeyMaker.ofThisJava()
                .withAlternative("run this command on a host that has keytool, and copy the files here with --from");
    }

    /**
     * Creates the files.
     *
     * @return the lines of a human-readable report on what was done and what to do next
     * @throws InitException if the operation fails. With {@code --from}, the cluster's files may have been replaced
     *     despite the failure, because they are written first
     */
    public static List<String> run(InitRequest request) {
        return run(request, List.of());
    }

    /** Like {@link #run(InitRequest)}, but appends the given lines if this server's settings file is newly created. */
    public static List<String> run(InitRequest request, List<String> settings) {
        var init = new Init(request, settings);
        try {
            return init.run();
        } finally {
            init.giveToOwner();
        }
    }

    /**
     * Fetches the cluster's files from a running server, and creates this server's settings file. Existing files of the
     * same cluster are replaced, but this server's name and address are kept.
     *
     * @param settings lines to append if the settings file is newly created
     * @param overrides settings that are written even if the settings file already exists
     * @return the lines of a human-readable report on what was done
     * @throws InitException if the operation fails; existing files are unchanged if the fetch fails or is refused
     */
    public static List<String> join(
            InitRequest request, JoinClient client, List<String> settings, Map<String, String> overrides) {
        var init = new Init(request, settings);
        init.makeDirectory();
        try {
            return init.join(client, overrides);
        } finally {
            init.giveToOwner();
        }
    }

    /**
     * Creates the files of a server that joins the cluster of an application, with the keys from the application's
     * database. A second run only updates the addresses and the overrides.
     *
     * @see #join(InitRequest, JoinClient, List, Map)
     */
    public static List<String> joinApplication(
            InitRequest request, PortableKeys keys, List<String> settings, Map<String, String> overrides) {
        var init = new Init(request, settings);
        init.makeDirectory();
        try {
            return init.joinApplication(keys, overrides);
        } finally {
            init.giveToOwner();
        }
    }

    private List<String> joinApplication(PortableKeys keys, Map<String, String> overrides) {
        List<String> report = new ArrayList<>();
        if (cluster.exists()) {
            requireSameCluster(cluster.password().equals(keys.password()));
            report.addAll(keep());
        } else {
            String name = request.cluster().orElseThrow();
            cluster.write(NewCluster.files(name, keys.bytes(), keys.password(), new SecureRandom()));
            report.add("read the keys of cluster " + name + " from the database, valid until " + until());
        }
        report.addAll(node.writeForJoin(request, overrides));
        return report;
    }

    private void requireSameCluster(boolean isSame) {
        if (!isSame) {
            throw new InitException(
                    Reason.REFUSED,
                    directory.toAbsolutePath() + " contains the files of another cluster, " + cluster.clusterName()
                            + "; to move this server, stop it, move cluster.* out of the directory and empty its data directory");
        }
    }

    private List<String> join(JoinClient client, Map<String, String> overrides) {
        Map<String, byte[]> files = client.fetch();
        if (!files.keySet().containsAll(ClusterFiles.ALL)) {
            throw new InitException(
                    Reason.INCOMPLETE,
                    client.address() + " lacks some of the cluster's files; create a join token on another server");
        }
        requireSameCluster(!cluster.exists()
                || Arrays.equals(cluster.bytes(ClusterFiles.PASSWORD), files.get(ClusterFiles.PASSWORD)));
        cluster.write(files);
        List<String> report = new ArrayList<>();
        report.add("fetched the files of cluster " + cluster.clusterName() + " from " + client.address()
                + ", keys valid until " + until());
        report.addAll(node.writeForJoin(request, overrides));
        return report;
    }

    /** Returns whether the directory contains the files of a cluster. */
    public static boolean hasCluster(Path directory) {
        return new ClusterFiles(directory).exists();
    }

    private void giveToOwner() {
        try {
            Ownership.transferToOwner(
                    directory.toAbsolutePath(), name -> name.startsWith("cluster.") || name.equals(NodePart.SETTINGS));
        } catch (IOException e) {
            throw new InitException(
                    Reason.NOT_WRITABLE,
                    "the files in " + directory.toAbsolutePath() + " belong to root (" + e
                            + "); change their owner to the user of the server with chown",
                    e);
        }
    }

    private List<String> run() {
        makeDirectory();
        if (request.renew()) {
            if (!cluster.exists()) {
                throw new InitException(
                        Reason.BAD_INPUT,
                        directory.toAbsolutePath() + " contains no keys to renew; specify the directory with --dir");
            }
            return KeyRotation.next(cluster, maker);
        }
        List<String> report = new ArrayList<>(cluster());
        report.addAll(node.write(request));
        return report;
    }

    private List<String> cluster() {
        boolean there = cluster.exists();
        if (request.from().isPresent()) {
            return new ClusterFilesImport(new ClusterFiles(request.from().get()), cluster).run(there);
        }
        if (there) {
            return keep();
        }
        String name = request.cluster().orElse(NewCluster.DEFAULT_NAME);
        cluster.write(new NewCluster(maker, new SecureRandom()).files(directory, name));
        return List.of("made " + cluster.file(ClusterFiles.SETTINGS) + " and cluster.*: the files of cluster " + name
                + ", keys valid until " + until());
    }

    private List<String> keep() {
        String name = cluster.clusterName();
        request.cluster().filter(wanted -> !wanted.equals(name)).ifPresent(wanted -> {
            throw new InitException(
                    Reason.REFUSED,
                    directory.toAbsolutePath() + " contains the files of cluster " + name + ", not " + wanted
                            + "; use another directory for another cluster");
        });
        return List.of("kept the files of cluster " + name + ", keys valid until " + until());
    }

    private String until() {
        return cluster.keys().keys().stream()
                .map(key -> KeyRotation.end(key).toString())
                .findFirst()
                .orElseThrow(() -> new InitException(
                        Reason.BAD_INPUT,
                        cluster.file(ClusterFiles.KEYS) + " contains no private key; copy the correct file"));
    }

    private void makeDirectory() {
        try {
            if (!directory.toString().isEmpty()) {
                Files.createDirectories(directory);
            }
        } catch (IOException e) {
            throw new InitException(Reason.NOT_WRITABLE, directory + " cannot be created (" + e + ")", e);
        }
    }
}
