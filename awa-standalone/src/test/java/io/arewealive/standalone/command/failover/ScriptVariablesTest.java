package io.arewealive.standalone.command.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PackageVariables;
import io.arewealive.core.packages.records.PlacementConstraints;
import io.arewealive.core.packages.records.ServiceAddress;
import io.arewealive.standalone.cli.CommandFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("R19")
public class ScriptVariablesTest {

    @TempDir
    private Path directory;

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void readsNumberedServiceAddresses() throws IOException {
        PackageDefinition definition = script("""
                #!/bin/sh
                case $1.$2 in
                 echo.ip_1) echo 10.0.0.50 ;;
                 echo.prefix_1) echo 24 ;;
                 echo.netdev_1) echo eth1 ;;
                 echo.ip_2) echo fd00::50 ;;
                 echo.ip_4) echo 10.0.0.54 ;;
                esac
                """);

        assertEquals(List.of("10.0.0.50/24 on eth1", "fd00:0:0:0:0:0:0:50/128"), addresses(definition));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void readsPlacementConstraints() throws IOException {
        PackageDefinition definition = script("""
                #!/bin/sh
                case $1.$2 in
                 echo.before) echo web mail ;;
                 echo.apart) echo copy ;;
                esac
                """);

        assertEquals(
                new PlacementConstraints(List.of("web", "mail"), List.of(), List.of("copy")), definition.constraints());
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void readsReactionToLossOfQuorum() throws IOException {
        assertTrue(script("#!/bin/sh\n[ $2 != quorum_loss ] || echo freeze\n").freezes());

        var refused =
                assertThrows(CommandFailed.class, () -> script("#!/bin/sh\n[ $2 != quorum_loss ] || echo ignore\n"));

        assertTrue(refused.getMessage().contains("quorum_loss=ignore; it must be stop or freeze"), refused::getMessage);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void unknownAnswerToFlagCountsAsNo() throws IOException {
        assertFalse(script("#!/bin/sh\n[ $2 != fence ] || echo manual\n").fences());
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void rejectsInvalidAddressWithVariable() {
        var refused = assertThrows(CommandFailed.class, () -> script("#!/bin/sh\n[ $2 != ip_1 ] || echo db-1\n"));

        assertTrue(refused.getMessage().contains("ip_1=db-1"), refused::getMessage);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void readsScriptOfDocumentation() throws IOException {
        String page = Files.readString(Path.of("../docs/packages.md"));
        int begin = page.indexOf("#!/bin/sh");

        PackageDefinition definition = script(page.substring(begin, page.indexOf("```", begin)));

        assertEquals(Duration.ofSeconds(30), definition.stop());
        assertEquals(List.of("10.0.0.51/32"), addresses(definition));
    }

    @Test
    @EnabledOnOs(OS.WINDOWS)
    void refusesScriptOnWindows() {
        var refused = assertThrows(CommandFailed.class, () -> script("#!/bin/sh\n"));

        assertTrue(refused.getMessage().startsWith("control scripts require Linux"), refused::getMessage);
    }

    @Test
    void readsPropertiesFileInsteadOfScript() throws IOException {
        PackageDefinition definition = file("""
                start = systemctl start web
                stop = systemctl stop web
                status = systemctl is-active --quiet web
                fence = power-off "$AWA_BEFORE"
                ip_1 = 10.0.0.50
                stop_timeout = 30
                """);

        assertEquals(Duration.ofSeconds(30), definition.stop());
        assertEquals(List.of("10.0.0.50/32"), addresses(definition));
        assertTrue(definition.fences());
    }

    @ParameterizedTest
    @CsvSource({
        "start=a, does not contain stop=",
        "start=a;stop=b;status=c;sart_timeout=3, 'says sart_timeout=, which is not a known variable; use one of apart,'",
        "start=a;stop=b\\u000Ac;status=c, contains stop= with a line break",
        "start=a;stop=b;status=c;apart=\\u12, 'a backslash followed by u starts a Unicode escape'",
        "start=a;stop=b;status=c;restarts=many, says restarts=many; it must be a number from 0 to 100",
    })
    void rejectsInvalidPropertiesFileWithReason(String lines, String why) {
        var refused = assertThrows(CommandFailed.class, () -> file(lines.replace(';', '\n')));

        assertTrue(refused.getMessage().contains("web.properties"), refused::getMessage);
        assertTrue(refused.getMessage().contains(why), refused::getMessage);
    }

    private PackageDefinition file(String text) throws IOException {
        return definition(Files.writeString(directory.resolve("web.properties"), text));
    }

    private PackageDefinition script(String text) throws IOException {
        Path script = Files.writeString(directory.resolve("db"), text);
        assertTrue(script.toFile().setExecutable(true));
        return definition(script);
    }

    /** Returns the definition that a server reads from the variables of a script. */
    public static PackageDefinition definition(Path script) {
        Map<String, String> values = new ScriptVariables(script).values();
        return new PackageVariables(name -> Optional.ofNullable(values.get(name))).definition();
    }

    private static List<String> addresses(PackageDefinition definition) {
        return definition.addresses().stream().map(ServiceAddress::toString).toList();
    }
}
