package io.arewealive.core.base.values;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each driver with a server that accepts connections but never responds. */
class LoginLimitsIT {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://127.0.0.1:%d/x",
                "jdbc:mysql://127.0.0.1:%d/x",
                "jdbc:mariadb://127.0.0.1:%d/x",
                "jdbc:sqlserver://127.0.0.1:%d;encrypt=false"
            })
    @Tag("long")
    void loginWithoutResponseTimesOut(String url) throws Exception {
        try (var silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            String place = url.formatted(silent.getLocalPort());
            var login = LoginLimits.of(place);
            login.setProperty("user", "x");
            login.setProperty("password", "x");

            assertTimeoutPreemptively(
                    Duration.ofMinutes(1), // without the limits, it would wait forever
                    () -> assertThrows(SQLException.class, () -> DriverManager.getConnection(place, login)));
        }
    }
}
