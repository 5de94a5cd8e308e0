package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A package with one systemd unit on a real server, with a script in place of {@code systemctl}. */
@EnabledOnOs(OS.LINUX)
class UnitPackagesIT {
    /** The unit is active while the file {@code active} exists. The file {@code unit} has its definition. */
    private static final String SYSTEMCTL = """
            #!/bin/sh
            cd "${0%/*}"
            [ "$1" != --no-ask-password ] || shift
            case $* in
              'show --value'*) echo loaded ;;
              'show '*ExecStart* | 'cat '*) cat unit ;;
              'show '*) echo LoadState=loaded; if [ -e active ]; then echo ActiveState=active; else echo ActiveState=inactive; fi ;;
              'start '*) touch active ;;
              'stop '*) rm -f active ;;
            esac
            """;

    @TempDir
    private Path home;

    private LaunchedServer server;
    private List<String> withStub;

    @BeforeEach
    void start() throws IOException {
        assertTrue(
                Files.writeString(home.resolve("systemctl"), SYSTEMCTL).toFile().setExecutable(true));
        withStub = List.of("env", "PATH=" + home + ":" + System.getenv("PATH"));
        server = new LaunchedServer(home, "db-1");
        MarkerPackage.configure(server, home, "");
        server.startBy(withStub, "--first").awaitServing();
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void containerThatCanOutliveItsUnitIsRefusedButADefinedPackageStillStarts() throws Exception {
        String start = "Id=web.service\nExecStart={ argv[]=/usr/bin/docker run --name web nginx ; }\n";
        LaunchedServer.Result accepted = init("web", start + "ExecStopPost={ argv[]=/usr/bin/docker rm -f web ; }\n");
        assertEquals(0, accepted.code(), accepted::toString);
        awaitRunning();

        LaunchedServer.Result refused = init("web", start);

        assertEquals(1, refused.code(), refused::toString);
        assertTrue(refused.err().contains("ExecStopPost=-docker rm -f NAME"), refused::toString);
        assertEquals(0, server.stop(), server::log);
        assertFalse(Files.exists(home.resolve("active")));
        server.startBy(withStub).awaitServing();
        awaitRunning();
    }

    @ParameterizedTest
    @CsvSource({"/dev/sdb1, ext4, true", "nas.test:/db, nfs, false"})
    void initAndStatusAnnounceThatAnUnfencedDiskDoesNotFailOver(String source, String type, boolean isAnnounced)
            throws Exception {
        String notice = "no automatic failover after a host loss";

        LaunchedServer.Result created = init("srv.mount", "[Mount]\nWhat=" + source + "\nType = " + type + "\n");

        assertEquals(0, created.code(), created::toString);
        assertEquals(isAnnounced, created.err().contains(notice), created::toString);
        awaitRunning();
        String status = server.status().toString();
        assertEquals(isAnnounced, status.contains(notice), status);
    }

    private LaunchedServer.Result init(String unit, String definition) throws IOException {
        Files.writeString(home.resolve("unit"), definition);
        Path file = Files.writeString(home.resolve("packages/web.properties"), "resource_1 = systemd:" + unit + "\n");
        List<String> command = new ArrayList<>(withStub);
        command.addAll(Launcher.command("package", "init", file.toString()));
        return Launcher.run(server.directory(), command);
    }

    private void awaitRunning() {
        await().atMost(LaunchedServer.LONGEST).until(() -> Files.exists(home.resolve("active")));
        new MarkerPackage(home, "web").awaitState(server, "running on db-1");
    }
}
