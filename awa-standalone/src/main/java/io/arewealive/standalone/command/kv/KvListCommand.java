package io.arewealive.standalone.command.kv;

import io.arewealive.jmx.Server;
import io.arewealive.kv.KeyValue;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvListing;
import io.arewealive.kv.Reading;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.standalone.text.KvJson;
import io.arewealive.standalone.text.KvReadings;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints the direct children of a directory. */
@Command(
        name = "list",
        description = "List the direct children of a directory; names of subdirectories end with a slash.")
final class KvListCommand extends KvReadCommand {

    @Parameters(
            arity = "0..1",
            paramLabel = "DIR",
            description = "Path of the directory (default: the root of" + " all keys).")
    private String directory = "";

    KvListCommand(Shell shell) {
        super(shell);
    }

    @Override
    protected void check() {
        require(() -> KvKeys.requireDirectory(directory));
    }

    @Override
    protected int execute(Server server) {
        List<String> children = new ArrayList<>();
        String after = "";
        while (true) {
            var reading = server.keyValue()
                    .list(
                            directory,
                            after,
                            KeyValue.MAX_RESULTS,
                            consistency(),
                            serverOptions().timeout());
            if (!(reading instanceof Reading.Found<KvListing> found)) {
                return printFailure(reading);
            }
            List<String> some = found.value().children();
            children.addAll(some);
            if (!found.value().more() || some.isEmpty()) {
                return show(server, found, children);
            }
            after = some.get(some.size() - 1);
        }
    }

    private int show(Server server, Reading.Found<KvListing> last, List<String> children) {
        boolean exists = last.value().exists() || !children.isEmpty();
        printAge(server, last);
        if (printing().json()) {
            shell().print(JsonText.pretty(KvJson.listing(directory, exists, children, last)));
        } else if (exists) {
            shell().print(children);
        } else {
            shell().say("awa: no such directory: " + directory);
        }
        return exists ? Exit.DONE : KvReadings.DIRECTORY_MISSING;
    }
}
