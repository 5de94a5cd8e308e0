package io.arewealive.standalone;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.when;

import io.arewealive.command.Outcome;
import io.arewealive.config.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands for settings, and the settings that commands read. */
class SettingsCommandsTest extends CommandTestBase {

    @Test
    void showsSettingsOfServer() {
        when(awa.servers.settings.effective())
                .thenReturn(List.of(new Setting("awa.cluster", "orders", "option --x", false, "Name.")));

        assertEquals("awa.cluster=orders\n", awa.run("config", "show").out());
        assertTrue(awa.run("config", "show", "--origin").out().contains("awa.cluster  orders  option --x"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",", "a,", "a,,b"})
    void rejectsEmptyNamesInNodeList(String nodes) throws IOException {
        Files.writeString(home.resolve("checks.json"), "{}");

        for (String[] command : new String[][] {
            {"check", "-f", "checks.json", "--nodes", nodes},
            {"package", "address", "www", "10.0.0.9", "--nodes", nodes}
        }) {
            var run = awa.run(command);

            assertTrue(run.err().contains("--nodes \"" + nodes + "\" contains an empty name"), run.err());
            assertNotEquals(0, run.code());
        }
    }

    @Test
    void checksSettingsWithoutServer() throws IOException {
        Files.writeString(home.resolve("awa.properties"), "awa.voters.max=2\nawa.clustre=x\n");

        var run = awa.run("config", "check");

        assertEquals(78, run.code());
        assertEquals("""
            awa: the configuration is invalid:
              awa.clustre (awa.properties:2): is not known; the nearest setting is awa.cluster
              awa.voters.max (awa.properties:1): "2" must be one of 1, 3, 5
            """, run.err());
        assertTrue(awa.run("config", "check", "--json").out().contains("\"origin\": \"awa.properties:2\""));
    }

    @Test
    void rejectsRootOidInStandardTreesWithoutServer() throws IOException {
        Files.writeString(home.resolve("awa.properties"), "awa.snmp.enabled=true\nawa.snmp.root-oid=.1.3.6.1.2.1.99\n");

        var run = awa.run("config", "check");

        assertEquals(78, run.code());
        assertEquals("""
            awa: the configuration is invalid:
              awa.snmp.root-oid (awa.properties:2): ".1.3.6.1.2.1.99" conflicts with the standard trees; choose one below 1.3.6.1.4.1 or \
            1.3.6.1.3, such as 1.3.6.1.4.1.8072.9999.9999.29537
            """, run.err());
    }

    @Test
    void reportsValidSettings() {
        assertEquals(
                "the settings are valid\n",
                awa.variable("AWA_X", "1").run("config", "check").out());
        assertTrue(awa.run("config", "check").err().startsWith("warning: AWA_X"));
    }

    @Test
    void changesClusterSetting() {
        when(awa.servers.settings.set(any(), eq("awa.profile"), eq("fast"), any()))
                .thenReturn(new Outcome.Done(ID, 18, false, 2));

        assertEquals(0, awa.run("config", "set", "awa.profile", "fast").code());
    }

    @Test
    @Tag("H20")
    void listsRulesOfAllSettings() {
        assertTrue(awa.run("config", "rules").out().contains("awa.node.port\n"));
        assertTrue(awa.run("config", "rules", "--json").out().contains("\"key\": \"awa.node.port\""));
    }

    @Test
    void variablesOfAnApplicationDoNotDisturbAClient() {
        var run = awa.variable("AWA_DISCOVERY_KEYS", "database")
                .variable("AWA_NODE_ZONE", "")
                .run("status", "--at", "127.0.0.1:7891");

        assertEquals("", run.err());
        assertEquals(0, run.code());
    }

    @Test
    void findsDataDirectoryLikeServer() throws IOException {
        awa.run("status");
        awa.run("status", "--data", "elsewhere");
        awa.run("status", "--at", "db-1:7891");
        Files.writeString(home.resolve("awa.properties"), "awa.data=here\n");
        awa.run("status");
        awa.variable("AWA_DATA", "there").run("status");

        assertEquals(
                List.of(
                        "data " + home.resolve("data"),
                        "data " + home.resolve("elsewhere"),
                        "at db-1:7891",
                        "data " + home.resolve("here"),
                        "data " + home.resolve("there")),
                awa.servers.requests);
    }

    @Test
    void readsCredentialsFromSettingsAndSendsNoPasswordInClear() {
        awa.variable("AWA_JMX_CLIENT_USER", "alice").variable("AWA_JMX_CLIENT_PASSWORD", "alice knows");

        awa.run("node", "list", "--at", "127.0.0.1:7891");
        var refused = awa.run("node", "list", "--at", "192.0.2.7:7891");

        assertEquals(List.of("at alice@127.0.0.1:7891"), awa.servers.requests);
        assertEquals(78, refused.code());
        assertTrue(refused.err().contains("awa.jmx.client.trust"), refused::err);
        assertFalse(refused.err().contains("alice knows"), refused::err);
    }

    /** Without this rule, a restore in the root directory would create /data, whatever server the machine has. */
    @Test
    void restoreNeedsDataDirectoryOrServerSettings() throws Exception {
        var nowhere = awa.run("restore", "all.bak");

        assertEquals(64, nowhere.code(), nowhere.err());
        assertTrue(
                nowhere.err().contains("specify the empty data directory of this server with --data DIR"),
                nowhere.err());
        String missing = "no such file: all.bak"; // the directory is known, and the backup file is checked first
        assertTrue(awa.run("restore", "all.bak", "--data", "d").err().contains(missing));
        Files.createFile(home.resolve("cluster_info.json"));
        assertTrue(awa.run("restore", "all.bak").err().contains(missing));
        Files.delete(home.resolve("cluster_info.json"));
        assertTrue(awa.variable("AWA_DATA", "d").run("restore", "all.bak").err().contains(missing));
    }
}
