package io.arewealive.standalone.command.failover;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.core.base.values.OperatingSystem;
import io.arewealive.core.packages.agents.Resource;
import io.arewealive.core.packages.agents.Resources;
import io.arewealive.core.packages.host.ControlDirectory;
import io.arewealive.core.packages.host.ControlFile;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PackageVariables;
import io.arewealive.core.process.ScriptForm;
import io.arewealive.core.process.ToolPrograms;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.PackageSettings;
import io.arewealive.core.settings.types.UsualForms;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Reads the definition of a package. A control script is called with {@code echo VARIABLE} for each variable, and a
 * control file has {@code VARIABLE=} lines. A script that does not support {@code echo} defines no variables.
 */
public final class ScriptVariables {

    private static final int TIMEOUT_SECONDS = 10;
    private static final Set<String> FLAGS =
            Set.of("failback", ControlFile.FENCE, PackageVariables.WATCHDOG, PackageVariables.IGNORE_LINK);

    private final Path script;
    /** The variables of a control file; empty for a script. */
    private final Map<String, String> settings;

    private final List<String> warnings = new ArrayList<>();
    private boolean usesBlockStorage;

    public ScriptVariables(Path script) {
        Optional<ControlFile> file =
                Optional.of(script).filter(ControlFile::isControlFile).map(ScriptVariables::read);
        this.settings = new TreeMap<>(file.map(ControlFile::properties).orElse(Map.of()));
        file.map(ControlFile::warnings).ifPresent(warnings::addAll);
        if (settings.isEmpty() && OperatingSystem.isWindows()) {
            throw new CommandFailed(Exit.FAILED, OperatingSystem.needsLinux("control scripts"));
        }
        if (settings.isEmpty() && (!Files.isRegularFile(script) || !Files.isExecutable(script))) {
            throw new CommandFailed(
                    Exit.FAILED,
                    script + " is not an executable file; create it, and make it" + " executable with: chmod +x");
        }
        try {
            ScriptForm.check(script.toString());
        } catch (IOException e) {
            throw new CommandFailed(Exit.FAILED, String.valueOf(e.getMessage()));
        }
        this.script = script;
        file.map(ControlFile::resources).filter(all -> !all.isEmpty()).ifPresent(this::inspect);
        if (settings.keySet().stream().anyMatch(Resources::isKey)) {
            throw new CommandFailed(
                    Exit.FAILED,
                    script + " has both resources and commands; remove start=, stop= and status=, or the resources");
        }
    }

    /**
     * Returns the reasons why {@code awa package init} would refuse the control files of a server. The commands in
     * those files are not run.
     */
    public static List<String> refusals(AwaConfig config) {
        return ControlDirectory.check(config).files().keySet().stream()
                .flatMap(name -> refusal(config, name).stream())
                .toList();
    }

    private static Optional<String> refusal(AwaConfig config, String name) {
        try {
            var unused = new ScriptVariables(
                            PackageSettings.of(config).scripts().orElseThrow().resolve(name + ControlFile.EXTENSION))
                    .values();
            return Optional.empty();
        } catch (CommandFailed e) {
            return Optional.of("awa package init would fail: " + e.getMessage());
        }
    }

    /**
     * Validates the package's resources, and removes the resource definitions from {@code settings}. If the control
     * file sets no time limit for an action, uses the limit that the resource agents recommend.
     */
    private void inspect(List<Resource> resources) {
        try (var programs = new ToolPrograms(System::nanoTime, InstantSource.system())) {
            Resource.Inspection found = Resources.inspect(resources, settings, programs.exec());
            if (!found.errors().isEmpty()) {
                throw new CommandFailed(
                        Exit.FAILED, script + ", " + found.errors().get(0));
            }
            usesBlockStorage = found.usesBlockStorage();
            found.warnings().forEach(each -> warnings.add(script + ", " + each));
            warnings.addAll(ControlDirectory.sharedUnits(script.resolveSibling("."), name()));
            settings.keySet().removeIf(Resources::isKey);
            found.limits()
                    .forEach((action, limit) -> settings.merge(
                            action.variable(),
                            Long.toString(Math.min(limit.toSeconds(), PackageVariables.MAX_SECONDS)),
                            (chosen, advised) -> chosen.isEmpty() ? advised : chosen));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailed(Exit.FAILED, "interrupted while reading the resource agents; nothing was written");
        }
    }

    private static ControlFile read(Path file) {
        try {
            return ControlFile.read(file);
        } catch (NoSuchFileException e) {
            throw new CommandFailed(Exit.FAILED, file + " does not exist");
        } catch (IOException e) {
            throw new CommandFailed(Exit.FAILED, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the name of the package. */
    String name() {
        return ControlFile.packageName(script);
    }

    boolean usesBlockStorage() {
        return usesBlockStorage;
    }

    /**
     * Returns the warnings about the file. After {@link #values} has been called, they include the warnings about the
     * values.
     */
    List<String> warnings() {
        return warnings;
    }

    /** Validates the variables that are defined, and returns their values by name. */
    Map<String, String> values() {
        try {
            var variables = new PackageVariables(this::findWithFlags);
            PackageDefinition unused = variables.definition(); // reads and checks all variables
            requireKnown(variables.names());
            return variables.values();
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(Exit.FAILED, script + " says " + e.getMessage());
        }
    }

    private void requireKnown(Set<String> variables) {
        Set<String> known = new TreeSet<>(variables);
        known.addAll(ControlFile.REQUIRED);
        settings.keySet().stream()
                .filter(key -> !known.contains(key))
                .findFirst()
                .ifPresent(unknown -> {
                    throw new CommandFailed(
                            Exit.FAILED,
                            script + " says " + unknown + "=, which is not a known variable; use one of "
                                    + String.join(", ", known));
                });
    }

    /**
     * Like {@link #find}, but also checks the values of yes/no variables. An unrecognized value causes a warning and is
     * returned as {@code no}. Scripts may answer with their own words, such as {@code manual}, and only a clear yes
     * turns a flag on.
     */
    private Optional<String> findWithFlags(String variable) {
        return find(variable).map(value -> {
            if (!FLAGS.contains(variable)
                    || (variable.equals(PackageVariables.WATCHDOG)
                            && (!settings.isEmpty() || value.equalsIgnoreCase(PackageVariables.FALLBACK)))
                    || UsualForms.parseFlag(value.toLowerCase(Locale.ROOT)).isPresent()) {
                return value;
            }
            warnings.add(script + " says " + variable + "=" + value + ", which counts as no; write yes or no");
            return "no";
        });
    }

    /** Returns the value of a variable. For a script, the value is the first line that {@code echo VARIABLE} prints. */
    private Optional<String> find(String variable) {
        if (!settings.isEmpty() && variable.equals(ControlFile.FENCE)) {
            // In a control file, the value of fence= is a command, so any value counts as yes.
            return settings.containsKey(variable) ? Optional.of("yes") : Optional.empty();
        }
        if (!settings.isEmpty()) {
            return Optional.ofNullable(settings.get(variable))
                    .map(UsualForms::unquoted)
                    .filter(value -> !value.isEmpty());
        }
        try {
            Process process = new ProcessBuilder(script.toString(), "echo", variable)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.PIPE)
                    .start();
            process.getOutputStream().close();
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new CommandFailed(
                        Exit.FAILED, script + " echo " + variable + " did not finish within " + TIMEOUT_SECONDS + " s");
            }
            byte[] said = process.getInputStream().readNBytes(1_000);
            return process.exitValue() == 0
                    ? new String(said, UTF_8)
                            .lines()
                            .map(String::strip)
                            .findFirst()
                            .filter(line -> !line.isEmpty())
                    : Optional.empty();
        } catch (IOException e) {
            throw new CommandFailed(Exit.FAILED, script + " cannot be run: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
