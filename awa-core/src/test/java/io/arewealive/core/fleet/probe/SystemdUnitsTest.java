package io.arewealive.core.fleet.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemdUnitsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ActiveState=activating                             | Changing[unit=a]
            ActiveState=deactivating                           | Changing[unit=a]
            ActiveState=inactive Job=17                        | Changing[unit=a]
            ActiveState=inactive Job=                          | Down[unit=a]
            ActiveState=inactive Type=oneshot                  | Unknown[]
            ActiveState=inactive LoadState=not-found           | Unknown[]
            ActiveState=active ActiveEnterTimestampMonotonic=5 | Active[unit=a, sinceNanos=5000]
            ActiveState=active;ActiveState=inactive Id=b       | Active[unit=a, sinceNanos=0]
            ActiveState=active;ActiveState=failed Id=b         | Down[unit=b]
            ActiveState=failed;ActiveState=activating Id=b     | Changing[unit=b]
            """)
    void combinesTheStatesOfAllUnits(String units, String expected) {
        String output = (units + ";").replace(";", " Id=a LoadState=loaded  ").replace(' ', '\n');

        assertEquals(expected, SystemdUnits.parse(output).toString());
    }
}
