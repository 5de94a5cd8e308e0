package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.arewealive.config.ConfigProblem;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnusedSettingsTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "tcp | port=80;send=PING;expect=PONG;interval=5s;start=true;role=master | ",
                "tcp | port=80;query=SELECT 1;min=5% | min,query",
                "http | url=http://127.0.0.1/;status=200;expect=ok;kind=web | ",
                "http | url=http://127.0.0.1/;send=GET;path=/index | path,send",
                "jdbc | url=jdbc:hsqldb:mem:x;user=sa;query=VALUES 1 | ",
                "jdbc | url=jdbc:hsqldb:mem:x;port=5432 | port",
                "disk | path=/;min=10% | ",
                "disk | path=/;max=90 | max",
                "disk | min=10 | min",
                "inodes | min=10 | ",
                "tcp | port=80;expect=OK # banner;start=\"systemctl start x\" | expect,start",
                "http | url=http://127.0.0.1/;expect=\"Welcome\" | expect",
                "tcp | port=80;package=db;repair=restart;restart=true | repair,restart",
                "tcp | port=80;host=db.test;stop=/opt/db/stop | stop",
                "tcp | port=80;host=db.test;stop=/opt/db/stop;commands=local | ",
                "tcp | port=80;host=db.test;stop=systemctl stop db | "
            })
    void settingOfAServiceThatIsUnusedOrDoubtfulIsAWarning(String probe, String settings, @Nullable String unused) {
        var fixture = new ConfigFixture(directory).option("awa.services.x.probe", probe);
        set(fixture, "awa.services.x.", settings);

        assertEquals(expected("awa.services.x.", unused), warnings(fixture));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "script | start=true;stop=true;shell=/bin/sh;timeout=5s;leadership=report | ",
                "script | start=true;stop=true;url=http://127.0.0.1/ | url",
                "log | start=true | start",
                "log | settings=levl=warn | levl"
            })
    void settingThatTheDriverDoesNotUseIsAWarning(String kind, String settings, @Nullable String unused) {
        assumeFalse(kind.equals("script") && OS.WINDOWS.isCurrentOs(), "script hooks require Linux");
        var fixture = new ConfigFixture(directory).option("awa.hooks.x.kind", kind);
        set(fixture, "awa.hooks.x.", settings);

        assertEquals(expected("awa.hooks.x.", unused), warnings(fixture));
    }

    @ParameterizedTest
    @CsvSource({
        "snmp.enabled=true, snmp.enabled",
        "jmx.enabled=yes, jmx.enabled",
        "http.enabled=true, http.enabled",
        "backup.directory=backups, backup.directory",
        "snmp.enabled=false;snmp.port=1161,",
        "http.enabled=true;http.path=/awa,"
    })
    void settingThatEnablesAMissingModuleIsAWarning(String settings, @Nullable String unused) {
        var fixture = new ConfigFixture(directory).embedded();
        set(fixture, "awa.", settings);

        assertEquals(expected("awa.", unused), warnings(fixture));
    }

    @Test
    void statusOfAMachineIsUsed() {
        var fixture = new ConfigFixture(directory);
        set(fixture, "awa.machines.vm.", "ip=127.0.0.9;status=true");

        assertEquals(List.of(), warnings(fixture));
    }

    private static void set(ConfigFixture fixture, String prefix, String settings) {
        for (String setting : settings.split(";", -1)) {
            int equals = setting.indexOf('=');
            fixture.option(prefix + setting.substring(0, equals), setting.substring(equals + 1));
        }
    }

    private static List<String> expected(String prefix, @Nullable String unused) {
        return unused == null
                ? List.of()
                : List.of(unused.split(",", -1)).stream()
                        .map(name -> prefix + name)
                        .toList();
    }

    private static List<String> warnings(ConfigFixture fixture) {
        return fixture.load().warnings().stream()
                .map(ConfigProblem::key)
                .sorted()
                .toList();
    }
}
