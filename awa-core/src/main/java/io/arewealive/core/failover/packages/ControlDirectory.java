package io.arewealive.core.failover.packages;

import io.arewealive.config.ConfigProblem;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.show.FailureText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of reading the files in {@code awa.packages} as a server does. Nothing is executed.
 *
 * @param errors why files cannot be used; the server starts nevertheless
 * @param warnings what is doubtful in files that are used
 */
public record ControlDirectory(List<ConfigProblem> errors, List<ConfigProblem> warnings) {

    private static final String SETTING = "awa.packages";

    /** Copies the lists. */
    public ControlDirectory {
        errors = List.copyOf(errors);
        warnings = List.copyOf(warnings);
    }

    /** Reads the directory that the settings name, if any. */
    public static ControlDirectory check(AwaConfig config) {
        List<ConfigProblem> errors = new ArrayList<>();
        List<ConfigProblem> warnings = new ArrayList<>();
        config.setting(SETTING).map(Path::of).ifPresent(directory -> {
            for (String name : names(directory, warnings)) {
                String origin = "package " + name;
                try {
                    Optional<ControlScript> script = ControlScript.find(directory, name, "");
                    script.flatMap(ControlScript::refusal)
                            .ifPresent(why -> errors.add(new ConfigProblem(SETTING, origin, why)));
                    script.map(ControlScript::warnings)
                            .orElse(List.of())
                            .forEach(each -> warnings.add(new ConfigProblem(SETTING, origin, each)));
                } catch (IOException e) {
                    errors.add(new ConfigProblem(SETTING, origin, FailureText.firstLine(e)));
                }
            }
        });
        return new ControlDirectory(errors, warnings);
    }

    /** Other files, such as notes and included scripts, belong to no package. */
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
