package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.standalone.RecordedInterface;
import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.MBeanFeatureInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records what consoles and scripts see of a server that uses every feature: its MBeans, and the fields of the JSON output of commands. */
class RecordedInterfaceIT {

    private static final String COMMANDS = """
            node add db-2 127.0.0.1 9
            node show db-2
            node list
            node update db-2 --port 10
            kv set color blue
            kv get color
            kv list
            kv status
            kv cas color blue red
            kv unset color
            kv lease grant 5
            kv lease list
            package init @/packages/web.properties
            package status
            package explain web
            package ban web db-2
            package unban web db-2
            package stop web
            services status
            services stop web --wait 0s
            instances status
            action list
            check -f @/checks.json --nodes db-1
            local-check -f @/checks.json
            check schedule -f @/checks.json --every 1h
            check list
            check show disk
            check ack disk
            check silence disk
            check unschedule disk
            maintenance on db-2 --for 1h
            maintenance off db-2
            member list
            master
            leadership list
            leadership show master
            schedule list
            lock list
            rehearse db-1
            exec list
            exec test hello
            config set awa.voters.max 5
            config show
            config show --origin
            config check
            config rules
            changes
            events
            history
            log status
            log noop
            log snapshot
            doctor
            backup @/backup
            node delete db-2
            """;

    /** Objects that exist in only some runs. The list of columns covers the rows among them. */
    private static final Pattern TIMING_DEPENDENT = Pattern.compile(
            "\\.(details|maintenance)\\.|\\.(outages|unwatched)\\[]|^(status|services stop): \\.actions\\[]");

    @TempDir
    private Path home;

    /** The fields that had a value, with its type. Whether an optional field has a value can depend on timing. */
    private final SortedSet<String> fields = new TreeSet<>();

    /** All fields, including those that were null or empty. */
    private final SortedSet<String> names = new TreeSet<>();

    @Test
    void keepsJsonFieldsAndBeans() throws Exception {
        try (LaunchedServer node = new LaunchedServer(home, "db-1")) {
            prepare(node.directory());
            node.start("--first").awaitServing();
            await().atMost(LaunchedServer.LONGEST)
                    .until(() -> node.awa("services", "status").out().contains("web"));

            LaunchedServer.Result scheduled = node.awa(
                    "check",
                    "schedule",
                    "-f",
                    node.directory().resolve("checks.json").toString(),
                    "--every",
                    "1h");
            assertEquals(0, scheduled.code(), scheduled::toString);
            await().atMost(LaunchedServer.LONGEST)
                    .until(() -> Stream.of("checks", "instances", "services")
                            .noneMatch(each -> node.status().getJsonArray(each).isEmpty()));
            for (String command :
                    COMMANDS.replace("@", node.directory().toString()).lines().toList()) {
                if (command.equals("action list")) {
                    await("the node runs the requested action")
                            .atMost(LaunchedServer.LONGEST)
                            .until(() -> Files.exists(node.directory().resolve("stopping")));
                }
                LaunchedServer.Result result = node.awa((command + " --json").split(" "));
                if (command.equals("action list")) {
                    endAction(node.directory().resolve("stopping"));
                }
                addFields(kind(command), result);
            }
            addFields("status", node.awa("status", "--json"));
            RecordedInterface.checkNoneRemoved("json", fields);
            RecordedInterface.check("json-fields", names);
            RecordedInterface.check("mbeans", beans(node.data()));
        }
    }

    /** Sends the line that the action waits for. Opening a FIFO for reading and writing does not block if the action has ended. */
    private static void endAction(Path fifo) throws IOException {
        try (var pipe = new RandomAccessFile(fifo.toFile(), "rw")) {
            pipe.write('\n');
        }
        Files.delete(fifo);
    }

    private static void prepare(Path directory) throws IOException {
        Path packages = Files.createDirectory(directory.resolve("packages"));
        Files.writeString(packages.resolve("web.properties"), "start=true\nstop=true\nstatus=true\n");
        Files.writeString(
                directory.resolve("checks.json"),
                "{\"disk\":{\"type\":\"disk\",\"min\":\"1%\"},\"web\":{\"type\":\"tcp\",\"port\":\"9\"}}");
        Files.writeString(directory.resolve("awa.properties"), """
                awa.packages = packages
                awa.lease = 1m
                awa.exec.mode = named
                awa.exec.commands.hello.argv = /bin/echo,hello
                awa.machines.here.probe = tcp
                awa.machines.here.ip = 127.0.0.1
                awa.machines.here.port = 9
                awa.services.web.probe = tcp
                awa.services.web.host = 127.0.0.1
                awa.services.web.port = 9
                awa.services.web.start = true
                awa.services.web.stop = mkfifo @/stopping && read line < @/stopping
                """.replace("@", directory.toString()));
    }

    /** The command without its arguments. */
    private static String kind(String command) {
        return Stream.of(command.split(" "))
                .limit(2)
                .filter(word -> word.matches("[a-z-]+") && !word.startsWith("-"))
                .collect(Collectors.joining(" "));
    }

    private void addFields(String command, LaunchedServer.Result result) {
        String text = result.out().isBlank() ? result.err() : result.out();
        try (var reader = Json.createReader(new StringReader(text))) {
            add(command + ": ", reader.readValue());
        } catch (JsonException e) {
            throw new AssertionError(command + " printed no JSON: " + result, e);
        }
    }

    private void add(String place, JsonValue value) {
        if (place.matches(".*\\w") && !TIMING_DEPENDENT.matcher(place).find()) {
            names.add(place);
        }
        if (value instanceof JsonObject object) {
            object.forEach((key, each) -> add(place + "." + key, each));
        } else if (value instanceof JsonArray array) {
            array.forEach(each -> add(place + "[]", each));
        } else if (value != JsonValue.NULL) {
            fields.add(place + " "
                    + switch (value.getValueType()) {
                        case TRUE, FALSE -> "true or false";
                        default -> value.getValueType().name().toLowerCase(java.util.Locale.ROOT);
                    });
        }
    }

    private static SortedSet<String> beans(Path data) throws Exception {
        var found = new TreeSet<String>();
        try (var connector = Beans.connect(data, "operator")) {
            MBeanServerConnection server = connector.getMBeanServerConnection();
            for (ObjectName bean : server.queryNames(new ObjectName("io.arewealive*:*"), null)) {
                String name = bean.toString().replaceAll("db-[12]", "NODE");
                var info = server.getMBeanInfo(bean);
                found.add(name);
                Arrays.stream(info.getAttributes())
                        .forEach(each -> found.add(name + " " + each.getName() + " " + each.getType()));
                for (MBeanOperationInfo each : info.getOperations()) {
                    found.add(name + " " + each.getName()
                            + Arrays.stream(each.getSignature())
                                    .map(parameter -> parameter.getType())
                                    .collect(Collectors.joining(", ", "(", ")"))
                            + " " + each.getReturnType());
                }
                Arrays.stream(info.getNotifications())
                        .map(MBeanFeatureInfo::getName)
                        .forEach(each -> found.add(name + " notifies " + each));
            }
        }
        assertTrue(found.size() > 100, found::toString);
        return found;
    }
}
