package io.arewealive.core.packages.host;

import io.arewealive.config.ConfigProblem;
import io.arewealive.core.base.values.OperatingSystem;
import io.arewealive.core.packages.agents.FenceFile;
import io.arewealive.core.packages.agents.Resource;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.PackageSettings;
import io.arewealive.internal.show.FailureText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The result of reading the package files in {@code awa.packages} and the fence file, as a server would read them.
 * Nothing is executed.
 *
 * @param errors why files cannot be used; the server starts anyway
 * @param warnings possible mistakes in the files that are used
 * @param files the properties files that are used, by package name
 */
public record ControlDirectory(
        List<ConfigProblem> errors, List<ConfigProblem> warnings, Map<String, ControlFile> files) {
    private static final String SETTING = "awa.packages";

    /** Copies the lists. */
    public ControlDirectory {
        errors = List.copyOf(errors);
        warnings = List.copyOf(warnings);
    }

    /** Reads the directory that the settings name, if any. */
    public static ControlDirectory check(AwaConfig config) {
        if (!OperatingSystem.isLinux() && PackageSettings.of(config).isEnabled()) {
            var refusal = new ConfigProblem(SETTING, "this host", OperatingSystem.needsLinux("failover packages"));
            return new ControlDirectory(List.of(refusal), List.of(), Map.of());
        }
        List<ConfigProblem> errors = new ArrayList<>();
        List<ConfigProblem> warnings = new ArrayList<>();
        Map<String, ControlFile> files = new TreeMap<>();
        config.setting(SETTING).map(Path::of).ifPresent(directory -> {
            for (String name : names(directory, warnings)) {
                String origin = "package " + name;
                sharedUnits(directory, name).forEach(each -> warnings.add(new ConfigProblem(SETTING, origin, each)));
                try {
                    Optional<ControlScript> script = ControlScript.find(directory, name, "");
                    script.flatMap(ControlScript::refusal)
                            .ifPresentOrElse(
                                    why -> errors.add(new ConfigProblem(SETTING, origin, why)),
                                    () -> script.flatMap(ControlScript::lines)
                                            .ifPresent(file -> files.put(name, file)));
                    if (script.isPresent()
                            && PackageSettings.of(config).fenceFile().isEmpty()) {
                        script.flatMap(ControlScript::fenceWarning)
                                .ifPresent(each -> warnings.add(new ConfigProblem(SETTING, origin, each)));
                    }
                    script.map(ControlScript::warnings)
                            .orElse(List.of())
                            .forEach(each -> warnings.add(new ConfigProblem(SETTING, origin, each)));
                } catch (IOException e) {
                    errors.add(new ConfigProblem(SETTING, origin, FailureText.firstLine(e)));
                }
            }
        });
        PackageSettings.of(config)
                .fenceFile()
                .map(FenceFile::read)
                .map(FenceFile::errors)
                .orElse(List.of())
                .forEach(why -> errors.add(new ConfigProblem(FenceFile.SETTING, "fence agents", why)));
        return new ControlDirectory(errors, warnings, files);
    }

    /**
     * Returns a warning for each systemd unit of a package that is also listed in another package file of the
     * directory.
     */
    public static List<String> sharedUnits(Path directory, String name) {
        List<String> own = units(directory, name).toList();
        return names(directory, new ArrayList<>()).stream()
                .filter(other -> !own.isEmpty() && !other.equals(name))
                .flatMap(other -> units(directory, other)
                        .filter(own::contains)
                        .map(unit -> unit + " is also in the package " + other
                                + ", so only one of them can run; remove it from one"))
                .toList();
    }

    private static Stream<String> units(Path directory, String name) {
        try {
            return ControlScript.find(directory, name, "").stream()
                    .flatMap(script -> script.resources().stream())
                    .filter(Resource::isUnit)
                    .map(Resource::agent);
        } catch (IOException | RuntimeException e) {
            return Stream.empty(); // an invalid file is not used, so it cannot conflict
        }
    }

    /**
     * Returns the package names of the control files and executables in the directory. Other files, such as notes and
     * included scripts, are ignored.
     */
    private static List<String> names(Path directory, List<ConfigProblem> warnings) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> ControlFile.isControlFile(file) || Files.isExecutable(file))
                    .map(ControlFile::packageName)
                    .filter(name -> !name.isEmpty() && !name.startsWith("."))
                    .distinct()
                    .sorted()
                    .toList();
        } catch (IOException e) {
            warnings.add(new ConfigProblem(
                    SETTING,
                    directory.toString(),
                    "cannot be listed (" + e + "); create the directory, or check its permissions"));
            return List.of();
        }
    }
}
