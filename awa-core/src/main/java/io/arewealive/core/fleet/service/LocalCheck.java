package io.arewealive.core.fleet.service;

/** A scheduled check on one node, monitored by that node alone. */
public record LocalCheck(String check, String node) {

    /** Returns true if the key has the form of a local check: a check name followed by a node name. */
    public static boolean isLocalCheck(String key) {
        return Level.nameIn(key).matches("[^/]+/[^/]+");
    }

    /** Returns the check with this key. */
    public static LocalCheck of(String key) {
        String name = Level.nameIn(key);
        int slash = name.indexOf('/');
        return new LocalCheck(name.substring(0, slash), name.substring(slash + 1));
    }

    /** Returns the name under which this check is monitored, such as {@code disk/db-1}. */
    public String name() {
        return check + "/" + node;
    }

    /** Returns the resource key of this check, such as {@code check/disk/db-1}. */
    public String key() {
        return Level.CHECKS.key(name());
    }
}
