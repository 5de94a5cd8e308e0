package io.arewealive.core.packages.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ControlDirectoryTest {
    @Test
    void unitInTwoPackagesIsAWarningButAnAgentIsNot(@TempDir Path directory) throws IOException {
        Files.writeString(
                directory.resolve("site.properties"), "resource_1=systemd:nginx\nresource_2=ocf:heartbeat:Dummy");
        Files.writeString(directory.resolve("shop.properties"), "resource_1=systemd:nginx.service");
        Files.writeString(
                directory.resolve("mail.properties"), "resource_1=systemd:exim\nresource_2=ocf:heartbeat:Dummy");
        Files.writeString(directory.resolve("broken.properties"), "resource_1=nginx");

        assertEquals(
                List.of("systemd:nginx is also in the package shop, so only one of them can run; remove it from one"),
                ControlDirectory.sharedUnits(directory, "site"));
        assertEquals(List.of(), ControlDirectory.sharedUnits(directory, "mail"));
    }
}
