package io.arewealive.core.remedy;

import static io.arewealive.core.remedy.Remedy.start;

/**
 * Creates the remedies that describe how to start a node. Each remedy is a whole clause, because the styles differ in
 * more than the command.
 */
public final class StartRemedies {
    private static final String JOIN = "the command that awa join-token create prints on a running server";
    private static final String REPLACE = JOIN + ", with --replace";

    private StartRemedies() {}

    /** Returns the remedy for a node that has no configured way to find its cluster. */
    public static Remedy chooseStartMode() {
        String options =
                "set awa.first=true (--first) on the first node of a new cluster, or awa.join=HOST:PORT (--join) to join one";
        String caveat = " suits a single instance only, because each instance with it forms its own cluster";
        return start(
                options,
                "set awa.first=true on the first node of a new cluster, or run " + JOIN,
                "call database(dataSource) or bootstrap(addresses) on all instances, or join(address) for an existing"
                        + " cluster (awa.join); first() (awa.first=true)" + caveat,
                "define a DataSource on all instances, or list them in awa.join with awa.bootstrap=seeds;"
                        + " awa.first=true" + caveat);
    }

    /** Returns how to add nodes to a single-node cluster that listens on loopback. */
    public static Remedy addLocalNodes(String address) {
        String otherHosts = "; for other hosts it needs the cluster's keys (%s) and an address in awa.bind";
        String start = "start two more nodes on this host with: ";
        String keys = "awa.security.keystore, or awa.discovery.keys=database if it uses a database";
        return start(
                start + "awa server --join " + address + " --name node-2 --data node-2, and the same with node-3"
                        + otherHosts.formatted("awa init"),
                "set awa.bind and awa.node.host to an address that other hosts reach; then run on two of them " + JOIN,
                start + "join(\"" + address + "\")" + otherHosts.formatted(keys),
                start + "awa.join=" + address + otherHosts.formatted(keys));
    }

    /** Returns how to add nodes to a single-node cluster that other hosts can reach. */
    public static Remedy addNodes(String address) {
        String start = "start two more nodes, each on its own host, with";
        return start(
                start + ": awa server --join " + address + " (hosts without the cluster's keys: awa join-token create)",
                start + " " + JOIN,
                start + ": join(\"" + address + "\")",
                start + ": awa.join=" + address);
    }

    /** Returns how to start a witness. */
    public static Remedy witness(String address) {
        return start(
                "awa server --witness --join " + address,
                "run there " + JOIN + ", with --witness",
                "witness().join(\"" + address + "\")",
                "awa.node.witness=true and awa.join=" + address);
    }

    /** Returns the remedy for servers that have formed a second cluster by mistake. */
    public static Remedy joinWithoutData() {
        String start = "start them with empty data directories and ";
        return start(start + "--join", "run on their hosts " + JOIN, start + "join(…)", start + "awa.join");
    }

    /** Returns the option with which a new node replaces an offline node. */
    public static Remedy replaceOption() {
        return start(
                "--replace (awa.node.replace=true)",
                "the option --replace of awa join",
                "replace()",
                "awa.node.replace=true");
    }

    /** Returns the remedy for a node whose data directory must not be used again. */
    public static Remedy replace(String name) {
        String start = "start it with an empty data directory, ";
        return start(
                start + "--name " + name + " and --replace (awa.node.replace=true)",
                "run on its host " + REPLACE,
                start + "name(\"" + name + "\") and replace()",
                start + "awa.node.name=" + name + " and awa.node.replace=true");
    }

    /** Returns the remedy for a node whose damaged data directory has been moved away. */
    public static Remedy replaceDamaged() {
        return start(
                "start this server with --name NAME --join HOST:PORT --replace",
                "run here " + REPLACE,
                "start this node with the same name, join(…) and replace()",
                "start this instance with the same awa.node.name, awa.join and awa.node.replace=true");
    }

    /** Returns how to continue after most voters are permanently lost. */
    public static Remedy recoverQuorum() {
        String command = " and run awa recover --data DIR on its data directory";
        String application = "stop this instance" + command;
        return start(
                "stop this server" + command,
                "stop this server with systemctl stop awa" + command,
                application,
                application);
    }

    /** Returns the remedy for a first node that has lost its data. */
    public static Remedy replaceAt(String address) {
        String start = "start it once with ";
        String settings = "awa.node.replace=true, awa.join=" + address;
        return start(
                start + "--replace --join " + address + " (" + settings + ")",
                "run here " + REPLACE,
                start + "replace().join(\"" + address + "\")",
                start + settings);
    }

    /**
     * Returns the note that follows the advice to copy the cluster's keys. For the launcher, the note names the command
     * that copies the keys. Applications have no such command, so their note suggests keeping the keys in the database.
     */
    public static Remedy copyKeysNote() {
        String database = " (or set awa.discovery.keys=database instead, if the other instances have that setting)";
        return start(" (awa init --from)", " (awa init --from)", database, database);
    }

    /**
     * Returns the note that says where to set the option -Xmx. The note is empty for applications, which set -Xmx like
     * any other JVM option.
     */
    public static Remedy heapNote() {
        return start(
                "; for awa server in AWA_JAVA_OPTS",
                "; in AWA_JAVA_OPTS, which root sets with systemctl edit awa",
                "",
                "");
    }
}
