package io.arewealive.standalone.command.setup;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.config.ConfigException;
import io.arewealive.config.ConfigProblem;
import io.arewealive.config.Setting;
import io.arewealive.core.packages.host.ControlDirectory;
import io.arewealive.core.remedy.Wording;
import io.arewealive.core.security.InitException;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.HeapCheck;
import io.arewealive.core.settings.SharedSettings;
import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.core.settings.keys.KeySpec;
import io.arewealive.internal.text.TextTable;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Group;
import io.arewealive.standalone.cli.Printing;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.cli.TextFile;
import io.arewealive.standalone.client.ServerOptions;
import io.arewealive.standalone.client.ServersKeys;
import io.arewealive.standalone.client.ServersUser;
import io.arewealive.standalone.client.WriteCommand;
import io.arewealive.standalone.command.failover.ScriptVariables;
import io.arewealive.standalone.control.NoServerException;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.standalone.text.RecordJson;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows, checks and sets settings. */
@Command(name = "config", description = "Show, check and set settings.", synopsisSubcommandLabel = "COMMAND")
public final class ConfigGroup extends Group {

    private static final int MAX_VALUE_BYTES = 8_192;

    private final Shell shell;

    public ConfigGroup(Shell shell) {
        this.shell = shell;
    }

    @Override
    protected List<Object> commands() {
        return List.of(new ShowCommand(shell), new CheckCommand(shell), new SetCommand(shell), new RulesCommand(shell));
    }

    @Command(
            name = "show",
            aliases = "display",
            description =
                    "Show the settings of the running server, or the settings that a server started here would use.")
    private static final class ShowCommand implements Callable<Integer> {

        private final Shell shell;

        @Mixin
        private ServerOptions serverOptions = new ServerOptions();

        @Mixin
        private Printing printing = new Printing();

        @Option(names = "--origin", description = "Show the origin of each setting.")
        private boolean origin;

        ShowCommand(Shell shell) {
            this.shell = shell;
        }

        @Override
        public Integer call() {
            List<Setting> settings = effective();
            if (printing.json()) {
                shell.print(JsonText.pretty(JsonText.list("settings", Setting.COLUMNS, settings)));
            } else if (origin) {
                var columns = new TextTable("Setting", "Value", "Origin");
                settings.forEach(setting -> columns.row(setting.key(), setting.value(), setting.origin()));
                shell.print(columns.lines(printing.usesColors(shell.terminal())));
            } else {
                settings.forEach(setting -> shell.print(setting.key() + "=" + setting.value()));
            }
            return Exit.DONE;
        }

        private List<Setting> effective() {
            try (Server server = serverOptions.connect(shell)) {
                return server.settings().effective();
            } catch (NoServerException e) {
                shell.say("awa: no server is responding; these are the settings that a server started here would use");
                return serverOptions.settings(shell).settings();
            }
        }
    }

    @Command(
            name = "check",
            description = "Validate the settings and package files that a server started here would use,"
                    + " without starting the server.")
    private static final class CheckCommand implements Callable<Integer> {

        private final Shell shell;

        @Spec
        private CommandSpec spec = CommandSpec.create();

        @Mixin
        private ServerOptions serverOptions = new ServerOptions();

        @Mixin
        private Printing printing = new Printing();

        CheckCommand(Shell shell) {
            this.shell = shell;
        }

        @Override
        public Integer call() throws InterruptedException {
            OptionalInt asServer = new ServersUser(shell, serverOptions).runAsOwner(spec);
            return asServer.isPresent() ? asServer.getAsInt() : check();
        }

        private int check() {
            try {
                AwaConfig config = serverOptions.settings(shell);
                openKeys(config);
                HeapCheck.ofProcess().requireRoomFor(config, Wording.COMMANDS);
                ControlDirectory packages = ControlDirectory.check(config);
                Stream.concat(config.warnings().stream(), packages.warnings().stream())
                        .forEach(warning -> shell.say("warning: " + warning));
                List<String> refusals = ScriptVariables.refusals(config);
                Stream.concat(refusals.stream(), ContestedUnits.warnings(config, packages).stream())
                        .forEach(why -> shell.say("warning: " + why));
                if (!packages.errors().isEmpty()) {
                    throw new ConfigException(packages.errors());
                }
                shell.print(
                        printing.json()
                                ? JsonText.pretty(RecordJson.list("problems", List.of()))
                                : refusals.isEmpty()
                                        ? "the settings are valid"
                                        : "a server would start, but could not use all package files");
                return Exit.DONE;
            } catch (ConfigException e) {
                if (!printing.json()) {
                    throw e;
                }
                shell.print(JsonText.pretty(RecordJson.list(
                        "problems",
                        e.problems().stream().map(RecordJson::problem).toList())));
                return Exit.CONFIGURATION;
            }
        }
    }

    /**
     * Opens the keystore, as a server does before it starts. Other resources that the settings refer to are not tested.
     */
    private static void openKeys(AwaConfig config) {
        try {
            ServersKeys.of(config.security());
        } catch (InitException e) {
            throw new ConfigException(List.of(new ConfigProblem(
                    ServersKeys.SETTING,
                    config.settings().stream()
                            .filter(setting -> setting.key().equals(ServersKeys.SETTING))
                            .map(Setting::origin)
                            .findFirst()
                            .orElse(""),
                    String.valueOf(e.getMessage()))));
        }
    }

    @Command(
            name = "set",
            description = "Set a cluster-wide setting on all nodes; an empty value restores the default.")
    private static final class SetCommand extends WriteCommand {

        @Parameters(index = "0", paramLabel = "KEY", description = "A cluster-wide setting.")
        private String key = "";

        @Parameters(
                index = "1",
                paramLabel = "VALUE",
                description = "The new value, or - to read it from stdin. Passwords must be read from stdin.")
        private String value = "";

        SetCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected Outcome edit(Server server, CommandId id, Duration timeout) {
            return server.settings().set(id, key, value, timeout);
        }

        @Override
        protected void check() {
            if (value.equals("-")) {
                value = TextFile.read(shell(), value, MAX_VALUE_BYTES, "the value")
                        .replaceFirst("\\R\\z", "");
            } else if (!value.isEmpty() && SharedSettings.isShared(key) && Catalogue.isSecret(key)) {
                throw new CommandFailed(
                        Exit.USAGE,
                        key
                                + " is secret, and command lines are visible to every user of this machine; pass the"
                                + " value on stdin: awa config set "
                                + key + " - <FILE");
            }
        }
    }

    @Command(name = "rules", description = "List all settings with their valid values and defaults.")
    private static final class RulesCommand implements Callable<Integer> {

        private final Shell shell;

        @Mixin
        private Printing printing = new Printing();

        RulesCommand(Shell shell) {
            this.shell = shell;
        }

        @Override
        public Integer call() {
            if (printing.json()) {
                shell.print(JsonText.pretty(RecordJson.list(
                        "rules",
                        Catalogue.all().stream().map(RulesCommand::rule).toList())));
            } else {
                Catalogue.all().forEach(this::print);
            }
            return Exit.DONE;
        }

        private void print(KeySpec<?> key) {
            shell.print(key.name());
            shell.print("    " + key.description());
            shell.print("    " + key.type().rule() + "; default: " + key.defaultNote()
                    + (key.clusterWide() ? "; the same on all nodes" : "")
                    + (SharedSettings.isShared(key.name()) ? "; can be set for all nodes" : "")
                    + (key.secret() ? "; secret" : ""));
        }

        private static JsonObject rule(KeySpec<?> key) {
            return Json.createObjectBuilder()
                    .add("key", key.name())
                    .add("rule", key.type().rule())
                    .add("default", key.defaultNote())
                    .add("clusterWide", key.clusterWide())
                    .add("secret", key.secret())
                    .add("usedBy", key.usedBy())
                    .add("description", key.description())
                    .build();
        }
    }
}
