package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceCommandsTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
        systemctl stop nginx,          '',       true
        rm -r /var/lib/db,             '',       true
        ssh db-1 systemctl stop nginx, '',       true
        /opt/web/stop,                 local,    true
        systemctl stop tunnel,         anywhere, false
        """)
    void commandIsLocalUnlessItsSettingSaysOtherwise(String line, String scope, boolean isLocal) {
        Map<String, String> settings = new HashMap<>(Map.of("start", line, "stop", line));
        if (!scope.isEmpty()) {
            settings.put("commands", scope);
        }

        var commands = new ServiceCommands(new ServiceSettings("web", settings));

        assertEquals(isLocal ? Set.of("start", "stop", "restart") : Set.of(), commands.localActions());
        assertEquals(scope.isEmpty() && !line.startsWith("systemctl"), commands.isLocalByDefault());
    }

    @Test
    void onlyThePackageStartsAndStopsItsService() {
        var commands = new ServiceCommands(new ServiceSettings(
                "db", Map.of("package", "db", "repair", "restart", "restart", "true", "promote", "true")));

        assertEquals(Set.of("promote"), commands.byAction().keySet());
        assertFalse(commands.restarts());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        http://user:pw@web_1:8080/a//b                      | web_1
        https://[::1]:8443/                                 | [::1]
        jdbc:postgresql://db-1:5432,db-2/orders?ssl=true    | db-1,db-2
        jdbc:mariadb:sequential://db-1,db-2:3307/orders     | db-1,db-2
        jdbc:sqlserver://db-1:1433;databaseName=orders      | db-1
        jdbc:oracle:thin:@//db-1:1521/orders                | db-1
        jdbc:hsqldb:mem:orders                              | 127.0.0.1
        """)
    void hostIsThatOfTheUrl(String url, String host) {
        assertEquals(host, new ServiceSettings("db", Map.of("url", url)).host());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '`', textBlock = """
            sudo systemctl restart --no-block a b.socket ~ [a.service, b.socket]
            service nginx start                          ~ [nginx.service]
            rm -f pid; systemctl start a && sleep 1      ~ [a.service]
            systemctl daemon-reload && run nginx         ~ []
            systemctl --user start a                     ~ []
            systemctl -H far start a                     ~ []
            systemctl start a || systemctl start b       ~ []
            ssh far 'sync; systemctl start a'            ~ []
            """)
    void findsOnlyUnitsThatCertainlyStartOnThisHost(String start, String units) {
        assertEquals(
                units,
                new ServiceCommands(new ServiceSettings("web", Map.of("start", start)))
                        .startedUnits()
                        .toString());
    }
}
