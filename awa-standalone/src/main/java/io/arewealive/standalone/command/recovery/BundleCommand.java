package io.arewealive.standalone.command.recovery;

import io.arewealive.config.ConfigException;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.internal.show.Masking;
import io.arewealive.internal.text.StatusTable;
import io.arewealive.jmx.Server;
import io.arewealive.node.ChangesSince;
import io.arewealive.standalone.bundle.Bundle;
import io.arewealive.standalone.bundle.FileList;
import io.arewealive.standalone.bundle.ServerLog;
import io.arewealive.standalone.bundle.SettingsText;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.ServerOptions;
import io.arewealive.standalone.control.ServerProcessInfo;
import io.arewealive.standalone.text.FindingLines;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.standalone.text.RecordJson;
import io.arewealive.standalone.text.StatusJson;
import io.arewealive.status.ClusterStatus;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Collects diagnostic data for remote support. */
@Command(
        name = "bundle",
        description = "Collect diagnostics in a zip file: status, changes, events, settings, doctor findings, the"
                + " tail of the log and more.",
        footer = {
            "",
            "Secrets are masked, and commands are left out. Review the file before you share it: it contains host names"
                    + " and addresses."
        })
public final class BundleCommand implements Callable<Integer> {

    private static final int MAX_ENTRIES = 2_000;
    private static final int MAX_EVENTS_READ = 10_000;
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(1);
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Shell shell;

    @Mixin
    private ServerOptions serverOptions = new ServerOptions();

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description = "The zip file to create (default: awa-bundle-TIME.zip).")
    private @Nullable Path file;

    public BundleCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        Path to = file == null ? Path.of("awa-bundle-" + STAMP.format(Instant.now()) + ".zip") : file;
        Path whole = shell.sources().get().workingDirectory().resolve(to);
        try {
            write(whole);
        } catch (FileAlreadyExistsException e) {
            throw new CommandFailed(Exit.FAILED, to + " already exists; choose another file");
        } catch (IOException e) {
            throw new CommandFailed(Exit.FAILED, "cannot write " + to + " (" + e + "); choose another file");
        }
        shell.print(to.toString());
        return Exit.DONE;
    }

    /**
     * Writes the bundle. If writing fails, deletes the incomplete file, which would be useless and would block the next
     * attempt.
     */
    private void write(Path target) throws IOException {
        Bundle bundle = Bundle.create(target, masking());
        try (bundle) {
            fill(bundle);
        } catch (IOException e) {
            Files.deleteIfExists(target);
            throw e;
        }
    }

    /**
     * Returns a function that masks the secrets found in the local settings. If the settings are invalid, the function
     * masks only recognizable credentials. Text that comes from a server is still fully masked in that case, because
     * the server masks its own output.
     */
    private UnaryOperator<String> masking() {
        try {
            return serverOptions.settings(shell).masking()::apply;
        } catch (ConfigException e) {
            return Masking.CREDENTIALS::apply;
        }
    }

    private void fill(Bundle bundle) throws IOException {
        Path data = serverOptions.dataDirectory(shell);
        OptionalLong pid = ServerProcessInfo.pid(data);
        bundle.add(
                "doctor.txt",
                () -> lines(FindingLines.lines(new DoctorRun(shell, serverOptions).of(List.of()), false)));
        bundle.add("status.txt", () -> ask(server -> lines(StatusTable.lines(status(server), true, false))));
        bundle.add("status.json", () -> ask(server -> JsonText.pretty(StatusJson.of(status(server)))));
        bundle.add(
                "nodes.json",
                () -> ask(server -> JsonText.pretty(RecordJson.nodes(
                        server.nodes().version(), server.nodes().list()))));
        bundle.add("changes.json", () -> ask(BundleCommand::changes));
        bundle.add("events-cluster.json", () -> ask(server -> events(server, EventStream.CLUSTER)));
        bundle.add("events-local.json", () -> ask(server -> events(server, EventStream.LOCAL)));
        bundle.add(
                "settings-server.txt",
                () -> ask(server -> SettingsText.of(server.settings().effective())));
        bundle.add(
                "settings-here.txt",
                () -> SettingsText.of(serverOptions.settings(shell).settings()));
        bundle.add("threads.txt", () -> ask(Server::threads));
        bundle.add("log.txt", () -> pid.isPresent() ? ServerLog.tail(pid.getAsLong()) : "no server is running\n");
        bundle.add("files.txt", () -> FileList.of(data));
    }

    private String ask(Function<Server, String> question) {
        try (Server server = serverOptions.connect(shell)) {
            return question.apply(server);
        }
    }

    private static ClusterStatus status(Server server) {
        return server.refreshStatus(STATUS_TIMEOUT);
    }

    private static String changes(Server server) {
        long since = Math.max(0, server.nodes().version() - MAX_ENTRIES);
        ChangesSince changes = server.nodes().changesSince(since, MAX_ENTRIES);
        return JsonText.pretty(RecordJson.changes(changes));
    }

    private static String events(Server server, EventStream stream) {
        long since = Math.max(0, server.events().last(stream) - MAX_EVENTS_READ);
        List<Event> events = server.events().since(stream, since, MAX_EVENTS_READ);
        return events.stream()
                .skip(Math.max(0, events.size() - MAX_ENTRIES))
                .map(event -> JsonText.line(JsonText.object(Event.COLUMNS, event)))
                .collect(Collectors.joining("\n"));
    }

    private static String lines(List<String> lines) {
        return String.join("\n", lines) + "\n";
    }
}
