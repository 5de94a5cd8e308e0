package io.arewealive.core.packages.agents;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Recognizes the resources that use block storage, which is corrupted if two hosts use it at once. A mount counts as
 * block storage unless it is known to be something else.
 */
final class BlockStorage {
    private static final Pattern AGENTS =
            Pattern.compile("(?i)lvm.*|iscsi.*|drbd.*|raid1|mdraid|zfs|crypt|rbd|nvmet-.*");
    private static final Pattern UNITS = Pattern.compile("(lvm2?|(open-)?iscsid?|drbd|systemd-cryptsetup)([-@.].*)?");
    private static final Pattern OTHER_TYPES = Pattern.compile("nfs4?|aznfs|efs|cifs|smb3|smbfs|9p|virtiofs|lustre"
            + "|tmpfs|ramfs|overlay(fs)?|(fuse\\.)?(ceph|glusterfs|rozofs|sshfs)");

    /** Matches {@code HOST:/PATH} and {@code //HOST/SHARE}. */
    private static final Pattern REMOTE_SOURCE = Pattern.compile("[^/=]+:/.*|//[^/]+/.+");

    private static final Pattern BIND = Pattern.compile("(^|,)\\s*r?bind\\s*(,|$)");

    private BlockStorage() {}

    /**
     * Returns true if an OCF resource uses block storage.
     *
     * @param type the file name of the agent
     */
    static boolean isUsedByAgent(String type, Map<String, String> parameters) {
        return type.equals("Filesystem")
                ? isMounted(
                        parameters.getOrDefault("device", ""),
                        parameters.getOrDefault("fstype", ""),
                        parameters.getOrDefault("options", ""))
                : AGENTS.matcher(type).matches();
    }

    /**
     * Returns true if a systemd unit uses block storage.
     *
     * @param properties the lines that the action {@code inspect} of {@code systemd-unit.sh} prints; empty if unknown
     */
    static boolean isUsedByUnit(String unit, List<String> properties) {
        return (unit.endsWith(".mount") || unit.endsWith(".automount"))
                ? isMounted(
                        last(properties, "MountWhat="),
                        last(properties, "MountType="),
                        last(properties, "MountOptions="))
                : UNITS.matcher(unit).matches();
    }

    private static boolean isMounted(String source, String type, String options) {
        boolean isOtherType = (type.isEmpty() || type.equals("auto"))
                ? REMOTE_SOURCE.matcher(source).matches()
                : OTHER_TYPES.matcher(type).matches();
        return !isOtherType && !BIND.matcher(options).find();
    }

    /** Returns the last value of a property, because a drop-in overrides the unit file. */
    private static String last(List<String> properties, String prefix) {
        return properties.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()).strip())
                .reduce((earlier, later) -> later)
                .orElse("");
    }
}
