package io.arewealive.core.packages.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BootWarningsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            web                | UnitFileState=enabled                                      | systemctl disable web
            web                | UnitFileState=disabled;StartedBy=other.service             | ''
            postgresql@15-main | UnitFileState=enabled-runtime;StartedBy=postgresql.service | start.conf
            postgresql@15-main | UnitFileState=enabled-runtime;StartedBy=app.service        | ''
            srv.mount          | UnitFileState=generated;StartedBy=local-fs.target          | noauto
            srv.mount          | UnitFileState=generated;StartedBy=app.service              | ''
            srv.mount          | UnitFileState=generated                                    | ''
            web                | UnitFileState=static;StartedBy=multi-user.target           | multi-user.target
            web                | UnitFileState=static;StartedBy=other.service               | ''
            web                | UnitFileState=static;Trigger=web.socket sockets.target     | web.socket starts at boot
            web                | UnitFileState=static;Trigger=web.socket suite.target       | ''
            """)
    void warns_of_what_starts_a_unit_from_outside_of_its_package(String unit, String properties, String expected) {
        List<String> warnings = new BootWarnings(
                        unit, List.of(properties.split(";", -1)), Set.of("systemd:app", "systemd:suite.target"))
                .find();

        assertEquals(expected.isEmpty() ? 0 : 1, warnings.size(), warnings::toString);
        assertTrue(warnings.toString().contains(expected), warnings::toString);
    }
}
