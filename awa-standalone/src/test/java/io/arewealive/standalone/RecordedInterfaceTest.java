package io.arewealive.standalone;

import io.arewealive.Awa;
import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.internal.show.Columns;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Compares the recorded lists with the current commands, options, exit codes, settings, OIDs, and constants that are stored or sent. */
class RecordedInterfaceTest {

    private static final Pattern OBJECT = Pattern.compile(
            "(?m)^(\\w+)\\s+(?:OBJECT-TYPE|OBJECT IDENTIFIER|NOTIFICATION-TYPE|MODULE-IDENTITY)\\b.*?::=\\s*\\{([^}]*)}",
            Pattern.DOTALL);

    private static final Pattern METRIC = Pattern.compile("\\bawa_[a-z_]+");

    @TempDir
    Path home;

    @Test
    void keepsCommandsAndOptions() throws IOException {
        Shell shell = new CommandFixture(home).shell(OutputStream.nullOutputStream(), OutputStream.nullOutputStream());
        var found = new TreeSet<String>();
        addCommands(Main.commands(shell, "help"), found);
        addCommands(Main.commands(shell), found);
        RecordedInterface.check("commands", found);
    }

    private static void addCommands(CommandLine command, SortedSet<String> found) {
        String name = command.getCommandSpec().qualifiedName();
        found.add(name);
        for (OptionSpec option : command.getCommandSpec().options()) {
            for (String each : option.names()) {
                found.add(name + " " + each + (option.arity().max() > 0 ? " VALUE" : ""));
            }
        }
        for (var each : command.getCommandSpec().positionalParameters()) {
            found.add(name + " parameter " + each.index() + ", " + each.arity());
            if (each.arity().toString().equals("0..1")) { // a parameter may become optional
                found.add(name + " parameter " + each.index() + ", 1");
            }
        }
        command.getSubcommands().values().forEach(each -> addCommands(each, found));
    }

    @Test
    void keepsExitCodes() throws IOException, IllegalAccessException {
        var codes = new TreeSet<String>();
        for (Field each : Exit.class.getDeclaredFields()) {
            if (each.getType() == int.class) {
                each.setAccessible(true);
                codes.add(Integer.toString(each.getInt(null)));
            }
        }
        RecordedInterface.check("exit-codes", codes);
    }

    @Test
    void keepsSettingsAndDefaults() throws IOException {
        RecordedInterface.check(
                "settings",
                Catalogue.all().stream()
                        .map(each -> each.name() + "=" + each.defaultText().orElse(""))
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    @Test
    void keepsNamesAndOidsOfMib() throws IOException {
        String mib = Files.readString(Path.of("src/dist/share/AWA-MIB.txt"));
        var objects = new TreeSet<String>();
        OBJECT.matcher(mib)
                .results()
                .forEach(each -> objects.add(
                        each.group(1) + " { " + each.group(2).strip().replaceAll("\\s+", " ") + " }"));
        RecordedInterface.check("mib", objects);
    }

    /** JSON fields and the rows of MBean tables are derived from these columns, including the rows that a test server does not have. */
    @Test
    void keepsColumns() throws Exception {
        var found = new TreeSet<String>();
        for (Class<?> type : ModuleClasses.of(Awa.class, Server.class)) {
            for (Field field : type.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers()) && field.getType() == Columns.class) {
                    field.setAccessible(true);
                    var columns = (Columns<?>) field.get(null);
                    columns.all().forEach(each -> found.add(columns.name() + "." + each.name() + " " + each.kind()));
                }
            }
        }
        RecordedInterface.check("columns", found);
    }

    /** MetricsIT in awa-http checks that this page lists exactly the metrics that exist. */
    @Test
    void keepsMetrics() throws IOException {
        var names = new TreeSet<String>();
        METRIC.matcher(Files.readString(Path.of("../docs/http.md"))).results().forEach(each -> names.add(each.group()));
        RecordedInterface.check("metrics", names);
    }

    /**
     * Constants appear in messages, settings, logs and stored data, by name or by position. A class may be renamed, but some class must
     * have the same constants, and new ones come last.
     */
    @Test
    void keepsConstantsOfCore() throws Exception {
        var present = new TreeSet<String>();
        for (Class<?> type : ModuleClasses.of(Awa.class, Catalogue.class, Main.class, Server.class)) {
            if (type.isEnum()) {
                List<String> constants = Arrays.stream(type.getEnumConstants())
                        .map(each -> ((Enum<?>) each).name())
                        .toList();
                for (int i = 1; i <= constants.size(); i++) {
                    present.add(String.join(" ", constants.subList(0, i)));
                }
            }
        }
        RecordedInterface.check("constants", present);
    }
}
