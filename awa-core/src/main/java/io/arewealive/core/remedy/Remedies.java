package io.arewealive.core.remedy;

import static io.arewealive.core.remedy.Remedy.read;
import static io.arewealive.core.remedy.Remedy.write;

import java.util.Locale;

/** Creates the remedies that are operations on a running cluster. */
public final class Remedies {

    private Remedies() {}

    public static Remedy status() {
        return read("awa status", "status()").withEndpoint("");
    }

    public static Remedy listNodes() {
        return read("awa node list", "nodes().list()").withEndpoint("/nodes");
    }

    public static Remedy addNode(String name) {
        return write("awa node add " + name + " HOST PORT", "nodes().add(" + quoted(name) + ", host, port)");
    }

    public static Remedy deleteNode(String name) {
        return write("awa node delete " + name, "nodes().delete(…)");
    }

    public static Remedy dismissLostInstances() {
        return write("awa node dismiss", "dismissLostInstances()");
    }

    public static Remedy addVoter() {
        return write("awa member add", "log().addVoter(…)");
    }

    public static Remedy removeVoter() {
        return write("awa member remove", "log().removeVoter(…)");
    }

    public static Remedy changeSettings() {
        return write("awa config set", "settings().set(…)");
    }

    public static Remedy changeSetting(String key) {
        return write("awa config set " + key, "settings().set(…) for " + key);
    }

    public static Remedy changeSetting(String key, String value) {
        return write("awa config set " + key + " " + shellWord(value), "settings().set(…) for " + key + "=" + value);
    }

    public static Remedy renewKeys() {
        return write("awa keys renew", "renewKeys()");
    }

    public static Remedy endMaintenance(String node) {
        return write("awa maintenance off " + node, "maintenance().end(…)");
    }

    public static Remedy endClusterMaintenance() {
        return write("awa maintenance off --all", "maintenance().end(…) without a node");
    }

    public static Remedy endMaintenanceFor(String resource) {
        return write("awa maintenance off " + resource, "maintenance().endFor(…)");
    }

    public static Remedy deleteRecord(String key) {
        return write("awa kv unset --force " + shellWord(key), "keyValue().unset(" + quoted(key) + ")");
    }

    public static Remedy listKeys(String directory) {
        return read("awa kv list " + directory, "keyValue().list(" + quoted(directory) + ")");
    }

    public static Remedy grantLease() {
        return write("awa kv lease grant", "keyValue().grant(…)");
    }

    public static Remedy revokeLease() {
        return write("awa kv lease revoke", "keyValue().write(…) with a KvWrite.Revoke");
    }

    public static Remedy revokeOwnLease(long lease) {
        return write("awa kv lease revoke --force " + lease, "keyValue().write(…) with a KvWrite.Revoke of " + lease);
    }

    public static Remedy releaseLock(String name, long token, long lease) {
        return write(
                "awa lock release " + shellWord(name) + " " + token + " --force",
                "keyValue().write(…) with a KvWrite.Revoke of " + lease);
    }

    public static Remedy showLeadership(String name) {
        return read("awa leadership show " + name, "status().leaderships()").withEndpoint("/leaderships");
    }

    public static Remedy listJobs() {
        return read("awa schedule list", "status().jobs()").withEndpoint("/jobs");
    }

    public static Remedy runJob(String name) {
        return write("awa schedule run " + name, "jobs().runNow(" + quoted(name) + ")")
                .withEndpoint("/jobs/" + name + "/run");
    }

    public static Remedy resumeJob(String name) {
        return write("awa schedule resume " + name, "jobs().resume(" + quoted(name) + ")")
                .withEndpoint("/jobs/" + name + "/resume");
    }

    public static Remedy forgetJob(String name) {
        return write("awa schedule forget " + name, "jobs().forget(" + quoted(name) + ")");
    }

    public static Remedy listPackages() {
        return showSection("awa package status", "PACKAGES");
    }

    public static Remedy explainPackage(String name) {
        return showSection("awa package explain " + name, "PACKAGES");
    }

    public static Remedy definePackage() {
        return write("awa package init FILE", "packages().define(…)");
    }

    public static Remedy stopPackage(String name) {
        return write("awa package stop " + name, "packages().change(PackageChange.stop(" + quoted(name) + "))");
    }

    public static Remedy unbindPackage(String name) {
        return write("awa package unbind " + name, "packages().change(PackageChange.unbind(" + quoted(name) + "))");
    }

    public static Remedy movePackage(String name, String node) {
        return write(
                "awa package move " + name + " " + node,
                "packages().change(PackageChange.move(" + quoted(name) + ", " + quoted(node) + "))");
    }

    public static Remedy forceMove(String name) {
        return write(
                "awa package move " + name + " NODE --force",
                "packages().change(PackageChange.move(" + quoted(name) + ", node).forced(true))");
    }

    public static Remedy forceOption() {
        return read("--force", "PackageChange.forced(true)");
    }

    public static Remedy listServices() {
        return showSection("awa services status", "SERVICES");
    }

    public static Remedy listMachines() {
        return showSection("awa instances status", "INSTANCES");
    }

    public static Remedy restart(String service) {
        return write("awa services restart " + service, "monitoring().restart(" + quoted(service) + ")");
    }

    public static Remedy deleteService(String service) {
        return write("awa services delete " + service, "monitoring().deleteService(" + quoted(service) + ")");
    }

    public static Remedy promote(String service) {
        return write("awa services promote " + service, "monitoring().promote(" + quoted(service) + ")");
    }

    public static Remedy demote(String service) {
        return write("awa services demote " + service, "monitoring().demote(" + quoted(service) + ")");
    }

    public static Remedy switchMaster(String service) {
        return write("awa services switch " + service, "monitoring().switchMaster(" + quoted(service) + ")");
    }

    public static Remedy listActions() {
        return showSection("awa action list", "ACTIONS");
    }

    public static Remedy retryAction(long id) {
        return write("awa action retry " + id, "monitoring().retryAction(" + id + ")");
    }

    public static Remedy forgetAction(long id) {
        return write("awa action forget " + id, "monitoring().forgetAction(" + id + ")");
    }

    public static Remedy cancelAction(long id) {
        return write("awa action cancel " + id, "monitoring().cancelAction(" + id + ")");
    }

    public static Remedy clearActions() {
        return write("awa action clear", "monitoring().clearActions()");
    }

    public static Remedy listChecks() {
        return showSection("awa check list", "CHECKS");
    }

    public static Remedy acknowledgeCheck(String name) {
        return write("awa check ack " + name, "monitoring().acknowledgeCheck(" + quoted(name) + ")");
    }

    public static Remedy silenceCheck(String name, String node) {
        return write(
                "awa check silence " + name + " " + node,
                "monitoring().silenceCheck(" + quoted(name) + ", " + quoted(node) + ", time)");
    }

    public static Remedy unscheduleCheck(String name) {
        return write("awa check unschedule " + name, "monitoring().unscheduleCheck(" + quoted(name) + ")");
    }

    private static Remedy showSection(String command, String constant) {
        return read(command, "status().sections().of(Section." + constant + ")")
                .withEndpoint("/" + constant.toLowerCase(Locale.ROOT));
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /**
     * Quotes a word for the shell if necessary. Operators paste these commands into a shell, and any client may have
     * chosen the key or value.
     */
    private static String shellWord(String text) {
        return text.matches("[\\w./:@-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
