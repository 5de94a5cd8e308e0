package io.arewealive.testkit;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An OCF agent whose resource is the file {@code NAME.NODE} in a directory. It logs its starts and stops, and a file {@code NAME.ACTION} with shell
 * commands changes what it does.
 */
public record MarkerAgent(Path directory) {
    private static final String SCRIPT = """
            #!/bin/sh
            if [ "$1" = meta-data ]; then
              echo '<?xml version="1.0"?><!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd"><resource-agent><parameters>
                <parameter name="name" required="1"/><parameter name="password"/>
                <parameter name="port"><content type="integer"/></parameter></parameters>
                <actions><action name="start" timeout="2m"/><action name="stop" timeout="40s"/></actions></resource-agent>'
              exit
            fi
            cd "${0%/*}"
            [ "$1" = monitor ] || echo "$1 $OCF_RESKEY_name" >>calls
            [ ! -e "$OCF_RESKEY_name.$1" ] || . "./$OCF_RESKEY_name.$1"
            case $1 in
              start) touch "$OCF_RESKEY_name.$AWA_NODE" ;;
              stop) rm -f "$OCF_RESKEY_name.$AWA_NODE" ;;
              monitor) test -e "$OCF_RESKEY_name.$AWA_NODE" || exit 7 ;;
            esac
            """;

    public static MarkerAgent in(Path directory) throws IOException {
        assertTrue(
                Files.writeString(directory.resolve("agent"), SCRIPT).toFile().setExecutable(true));
        Files.writeString(directory.resolve("calls"), "");
        return new MarkerAgent(directory);
    }

    /** Returns the lines of a package file. Further parameters may follow each name. */
    public String resources(String... names) {
        return IntStream.range(0, names.length)
                .mapToObj(index ->
                        "resource_" + (index + 1) + " = " + directory.resolve("agent") + " name=" + names[index] + "\n")
                .collect(Collectors.joining());
    }

    public void on(String name, String action, String commands) throws IOException {
        Files.writeString(directory.resolve(name + "." + action), commands);
    }

    public boolean runs(String name, String node) {
        return Files.exists(directory.resolve(name + "." + node));
    }

    public List<String> calls() throws IOException {
        return Files.readAllLines(directory.resolve("calls"));
    }
}
