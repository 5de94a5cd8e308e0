package io.arewealive.standalone;

import io.arewealive.core.settings.SharedSettings;
import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.core.settings.keys.KeySpec;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.system.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Writes the man pages, from the same descriptions that the help and {@code awa config rules} show. The build of the
 * Debian and RPM packages runs this command.
 */
@Command(name = "generate-man-pages", hidden = true, description = "Write the man pages to a directory.")
final class ManPagesCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "DIR", description = "The directory that contains man1 and man5.")
    private Path directory = Path.of("");

    @Override
    public Integer call() throws IOException {
        CommandLine root = spec.root().commandLine();
        List<String> overview = header(root);
        overview.add(".SH COMMANDS");
        for (CommandLine command : subcommands(root)) {
            overview.addAll(List.of(".TP", "\\fB" + escape(pageName(command)) + "\\fP(1)", summary(command)));
            write(pageName(command), 1, page(command));
        }
        overview.addAll(List.of(
                ".SH FILES",
                ".TP",
                "/etc/awa",
                "Settings and keys.",
                ".TP",
                Installation.DATA.toString(),
                "The data of the server.",
                ".SH EXIT STATUS",
                "0 on success. All codes are listed in /usr/share/doc/awa/docs/commands.md."));
        write("awa", 1, overview);
        write("awa.properties", 5, settings());
        return Exit.DONE;
    }

    private static List<CommandLine> subcommands(CommandLine command) {
        return command.getSubcommands().values().stream()
                .distinct()
                .filter(each -> !each.getCommandSpec().usageMessage().hidden())
                .toList();
    }

    private static String pageName(CommandLine command) {
        return command.getCommandSpec().qualifiedName("-");
    }

    private static String summary(CommandLine command) {
        return escape(String.join(" ", command.getCommandSpec().usageMessage().description()));
    }

    private static List<String> header(CommandLine command) {
        return new ArrayList<>(List.of(
                ".SH NAME", escape(pageName(command)) + " \\- " + summary(command), ".SH SYNOPSIS", synopsis(command)));
    }

    private static String synopsis(CommandLine command) {
        return escape(command.getHelp().synopsis(0).replaceAll("\\s+", " ").strip());
    }

    private static List<String> page(CommandLine command) {
        List<String> page = header(command);
        page.add(".SH DESCRIPTION");
        describe(command, page);
        return page;
    }

    private static void describe(CommandLine command, List<String> page) {
        page.add(summary(command));
        Stream.of(command.getCommandSpec().usageMessage().footer())
                .filter(paragraph -> !paragraph.isBlank())
                .forEach(paragraph -> page.addAll(List.of(".PP", escape(paragraph))));
        for (ArgSpec argument : command.getCommandSpec().args()) {
            if (!argument.hidden()) {
                page.addAll(List.of(
                        ".TP",
                        "\\fB" + escape(label(argument)) + "\\fP",
                        escape(String.join(" ", argument.description()))));
            }
        }
        for (CommandLine subcommand : subcommands(command)) {
            page.addAll(
                    List.of(".SS " + escape(subcommand.getCommandSpec().qualifiedName()), synopsis(subcommand), ".PP"));
            describe(subcommand, page);
        }
    }

    private static String label(ArgSpec argument) {
        return argument instanceof OptionSpec option
                ? String.join(", ", option.names()) + (option.arity().max() > 0 ? " " + option.paramLabel() : "")
                : argument.paramLabel();
    }

    private static List<String> settings() {
        List<String> page = new ArrayList<>(
                List.of(".SH NAME", "awa.properties \\- settings of AWA, in /etc/awa/*.properties", ".SH SETTINGS"));
        for (KeySpec<?> key : Catalogue.all()) {
            page.addAll(List.of(
                    ".TP",
                    "\\fB" + escape(key.name()) + "\\fP",
                    escape(key.description() + " Value: " + key.type().rule() + ". Default: " + key.defaultNote() + "."
                            + (key.clusterWide() || SharedSettings.isShared(key.name())
                                    ? " awa config set changes it for all nodes."
                                    : ""))));
        }
        return page;
    }

    private void write(String name, int section, List<String> body) throws IOException {
        List<String> lines = new ArrayList<>(List.of(
                ".TH " + name.toUpperCase(Locale.ROOT) + " " + section + " \"\" AWA \"AWA Manual\"", ".ad l", ".nh"));
        lines.addAll(body);
        lines.addAll(List.of(
                ".SH SEE ALSO", "\\fBawa\\fP(1), \\fBawa.properties\\fP(5), and the manual in /usr/share/doc/awa"));
        Files.write(Files.createDirectories(directory.resolve("man" + section)).resolve(name + "." + section), lines);
    }

    /**
     * Escapes a text as one line of roff, so that roff cannot mistake the line for a request (a formatting command).
     */
    private static String escape(String text) {
        String line = text.replace("%n", " ")
                .replace('\n', ' ')
                .replace("\\", "\\e")
                .replace("-", "\\-")
                .replace("'", "\\(aq")
                .replace("…", "...");
        return line.startsWith(".") ? "\\&" + line : line;
    }
}
