package io.arewealive.core.packages.agents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class ShellCheckIT {
    @Test
    void the_agent_for_systemd_has_no_findings() throws Exception {
        assumeTrue(
                new ProcessBuilder("/bin/sh", "-c", "command -v shellcheck")
                                .start()
                                .waitFor()
                        == 0,
                "needs shellcheck");
        Process check = new ProcessBuilder("shellcheck", "--format=gcc", "-")
                .redirectErrorStream(true)
                .start();
        try (InputStream script = Objects.requireNonNull(SystemdScript.class.getResourceAsStream("systemd-unit.sh"));
                OutputStream input = check.getOutputStream()) {
            script.transferTo(input);
        }

        assertEquals("", new String(check.getInputStream().readAllBytes(), UTF_8));
        assertEquals(0, check.waitFor());
    }
}
