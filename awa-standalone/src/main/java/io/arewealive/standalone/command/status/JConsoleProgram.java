package io.arewealive.standalone.command.status;

import io.arewealive.core.base.values.OperatingSystem;
import io.arewealive.core.settings.sources.Sources;
import io.arewealive.jconsole.LocalConnectorProvider;
import io.arewealive.jmx.RemoteServer;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The locations of the JDK's JConsole and of the plugin with the AWA tab.
 *
 * <p>The plugin is not on the launcher's class path. Use only its constants, which the compiler inlines.
 */
record JConsoleProgram(Path executable, Path plugin) {

    /**
     * Finds JConsole in the JDK that runs the launcher, and the plugin in the distribution.
     *
     * @throws CommandFailed if JConsole, a display or the plugin is missing
     */
    static JConsoleProgram find(Sources sources) {
        Path javaHome = Path.of(sources.systemProperties().getOrDefault("java.home", ""));
        Path executable = javaHome.resolve("bin").resolve(OperatingSystem.isWindows() ? "jconsole.exe" : "jconsole");
        if (!Files.isRegularFile(executable)) {
            throw new CommandFailed(
                    Exit.CONFIGURATION,
                    "the Java installation " + javaHome + " has no JConsole; install a full JDK (not a JRE or a"
                            + " headless package) and set JAVA_HOME to it, or use: awa status");
        }
        if (OperatingSystem.isLinux()
                && sources.environment().getOrDefault("DISPLAY", "").isBlank()) {
            throw new CommandFailed(
                    Exit.CONFIGURATION,
                    "JConsole needs a display, but DISPLAY is not set; run the command on a desktop or through"
                            + " ssh -X, or use: awa status");
        }
        Path home = Path.of(sources.systemProperties().getOrDefault("awa.home", ""));
        Path plugin = home.resolve("share/jmx/awa-jconsole.jar").toAbsolutePath();
        if (!Files.isRegularFile(plugin)) {
            throw new CommandFailed(
                    Exit.CONFIGURATION, "the JConsole plugin " + plugin + " is missing; install AWA again");
        }
        return new JConsoleProgram(executable, plugin);
    }

    /**
     * Returns a builder for the JConsole process that connects to a node. The credentials are passed in the
     * environment, which other users cannot read.
     */
    ProcessBuilder processFor(RemoteServer node) {
        var builder = new ProcessBuilder(
                executable.toString(),
                // Also put the plugin on the class path. JMX does not look for connector providers on the plugin path.
                "-J-Djava.class.path=" + plugin,
                "-J-Djava.rmi.server.hostname=127.0.0.1", // avoids a slow lookup of the host name
                "-pluginpath",
                plugin.toString(),
                LocalConnectorProvider.URL);
        builder.environment().put(LocalConnectorProvider.URL_VARIABLE, node.url());
        builder.environment().put(LocalConnectorProvider.USER_VARIABLE, node.user());
        builder.environment().put(LocalConnectorProvider.PASSWORD_VARIABLE, node.password());
        return builder;
    }
}
