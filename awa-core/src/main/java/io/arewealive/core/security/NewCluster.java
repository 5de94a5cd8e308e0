package io.arewealive.core.security;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;

/** Creates the files that all servers of a new cluster share: its keys and the SNMP user. */
final class NewCluster {

    static final String DEFAULT_NAME = "awa";

    private static final int PASSWORD_BYTES = 24;
    private static final String SETTINGS_TEMPLATE = """
            # The settings of the cluster. All cluster.* files are the same on all its servers.
            # Created by awa init. The files named here are secret: only the user of the server may read them (mode 0600).
            awa.cluster=%s
            awa.security.keystore=%s
            awa.security.keystore-password=${file:%s}
            # The SNMPv3 user for monitoring systems. The agent only runs with awa.snmp.enabled=true.
            awa.snmp.users.monitor.auth-protocol=SHA-256
            awa.snmp.users.monitor.auth-password=${file:%s}
            awa.snmp.users.monitor.priv-protocol=AES-128
            awa.snmp.users.monitor.priv-password=${file:%s}
            """;

    private final KeyMaker maker;
    private final SecureRandom random;

    NewCluster(KeyMaker maker, SecureRandom random) {
        this.maker = maker;
        this.random = random;
    }

    Map<String, byte[]> files(Path directory, String name) {
        String password = password(random);
        return files(name, maker.make(directory, name, password).bytes(), password, random);
    }

    /** Returns the files of a cluster whose keys already exist. The SNMP passwords are new. */
    static Map<String, byte[]> files(String name, byte[] keys, String password, SecureRandom random) {
        return Map.of(
                ClusterFiles.PASSWORD,
                line(password),
                ClusterFiles.KEYS,
                keys,
                ClusterFiles.SNMP_AUTH,
                line(password(random)),
                ClusterFiles.SNMP_PRIV,
                line(password(random)),
                ClusterFiles.SETTINGS,
                settings(name));
    }

    private static byte[] settings(String name) {
        return SETTINGS_TEMPLATE
                .formatted(
                        name, ClusterFiles.KEYS, ClusterFiles.PASSWORD, ClusterFiles.SNMP_AUTH, ClusterFiles.SNMP_PRIV)
                .getBytes(StandardCharsets.UTF_8);
    }

    static String password(SecureRandom random) {
        byte[] bytes = new byte[PASSWORD_BYTES];
        random.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static byte[] line(String text) {
        return (text + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
