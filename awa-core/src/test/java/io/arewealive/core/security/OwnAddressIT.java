package io.arewealive.core.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Chooses the address of a host without a default route, in a network namespace of its own. */
@Tag("netns")
class OwnAddressIT {
    private static final String HOST = """
            ip link add eth0 up type veth peer name switch
            ip link set switch up
            for address in $ADDRESSES; do ip address add "$address" dev eth0; done
            [ -z "$LATER_INTERFACE" ] || { ip link add later up type veth; ip address add "$LATER_INTERFACE" dev later; }
            exec "$@"
            """;

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1/24 10.0.0.50/32, '', 10.0.0.1",
        "10.0.0.1/24 10.0.0.50/24, '', 10.0.0.1",
        "10.0.0.1/24 10.0.9.50/24, '', 10.0.0.1",
        "10.0.0.50/32 10.0.0.1/24, '', 10.0.0.1",
        "10.0.0.1/32 10.0.0.50/32, '', 10.0.0.1",
        "10.0.0.1/32, 172.17.0.1/16, 10.0.0.1",
        "fd00::1/64 fd00::50/64, '', fd00:0:0:0:0:0:0:1",
        "fd00::50/64 fd00::f0/64 fd00::1/64 fd00::20/64 fd00::7/64 fd00::90/64, '', fd00:0:0:0:0:0:0:1",
        "fd00::1/128 fd00::50/64, '', fd00:0:0:0:0:0:0:50",
        "fd00::50/128 fd00::1/64, '', fd00:0:0:0:0:0:0:1"
    })
    void prefersOwnAddressToVirtualOne(String addresses, String laterInterface, String expected) throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "needs root");
        Path output = home.resolve("output");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var builder = new ProcessBuilder(
                        "unshare",
                        "--net",
                        "sh",
                        "-ec",
                        HOST,
                        "sh",
                        java,
                        getClass().getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        builder.environment().put("ADDRESSES", addresses);
        builder.environment().put("LATER_INTERFACE", laterInterface);
        Process process = builder.start();
        try {
            process.onExit().get(1, TimeUnit.MINUTES);

            assertEquals(expected, Files.readString(output));
        } finally {
            process.destroyForcibly();
        }
    }

    public static void main(String[] args) {
        System.out.print(OwnAddress.choose(List.of()).text());
    }
}
