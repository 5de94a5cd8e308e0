package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The SNMP agent of a server, queried with the programs of Net-SNMP. If they are not installed, the test is skipped and the report says so. */
record Agent(String address) {

    static final String ROOT = "1.3.6.1.4.1.8072.9999.9999.29537";

    private static final Path WALK = Path.of("/usr/bin/snmpbulkwalk");
    private static final Pattern LINE =
            Pattern.compile("\\.([\\d.]+) = (?:(?<type>[\\w-]+): )?(?<value>.*)", Pattern.DOTALL);

    /** Enables the agent of a server before its start, on a free port. */
    static void prepare(LaunchedServer server) {
        try {
            Files.createFile(
                    file(server), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(
                    file(server),
                    "awa.snmp.enabled=true\nawa.snmp.port=" + Ports.free() + "\nawa.snmp.v2c.community=look\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Agent of(LaunchedServer server) {
        try (Stream<String> lines = Files.lines(file(server))) {
            return new Agent("127.0.0.1:"
                    + lines.filter(line -> line.startsWith("awa.snmp.port="))
                            .map(line -> line.substring(line.indexOf('=') + 1))
                            .findFirst()
                            .orElseThrow());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path file(LaunchedServer server) {
        return server.directory().resolve("awa.properties");
    }

    /**
     * Reads all objects below an OID, in the order of the response. Keys are OIDs without the root; values are numbers or, for text,
     * hexadecimal digits.
     */
    Map<String, String> walk(String below) {
        assumeTrue(Files.isExecutable(WALK), WALK + " is not installed; .ci/run installs it");
        LaunchedServer.Result result = Launcher.run(
                Path.of("/"),
                List.of(WALK.toString(), "-v2c", "-c", "look", "-m", "", "-Onx", "-t", "5", address, ROOT + below));
        assertEquals("exit 0", result.toString().substring(0, 6), result::toString);
        List<String> oids = new ArrayList<>();
        Map<String, String> found = new LinkedHashMap<>();
        for (String line : result.out().split("\n(?=\\.1\\.3\\.)", -1)) {
            Matcher matcher = LINE.matcher(line.strip());
            if (!matcher.matches()) {
                throw new AssertionError("cannot parse: " + line);
            }
            String oid = matcher.group(1).substring(ROOT.length());
            String value = matcher.group("value").replaceAll("[\\s\"]", "");
            oids.add(oid);
            found.put(oid, value);
        }
        assertEquals(found.size(), oids.size(), "an object was returned twice");
        return found;
    }

    /** Decodes one text object from the result of a walk. */
    static String text(Map<String, String> found, String oid) {
        String hex = found.get(oid);
        if (hex == null) {
            throw new AssertionError(oid + " is missing");
        }
        return text(hex);
    }

    static String text(String hex) {
        return new String(HexFormat.of().parseHex(hex), StandardCharsets.UTF_8);
    }

    /** A {@code DateAndTime} in UTC. */
    static Instant time(String hex) {
        byte[] bytes = HexFormat.of().parseHex(hex);
        return LocalDateTime.of(
                        ((bytes[0] & 0xFF) << 8) | (bytes[1] & 0xFF),
                        bytes[2],
                        bytes[3],
                        bytes[4],
                        bytes[5],
                        bytes[6],
                        bytes[7] * 100_000_000)
                .toInstant(ZoneOffset.UTC);
    }
}
