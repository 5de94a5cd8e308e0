package io.arewealive.core.settings;

import io.arewealive.config.ConfigProblem;
import io.arewealive.core.settings.keys.ExtensionKeys;
import io.arewealive.core.settings.keys.SettingTexts;
import io.arewealive.core.settings.keys.SettingValues;
import io.arewealive.core.settings.types.Origins;
import java.util.ArrayList;
import java.util.List;

/** Finds settings that enable an optional module that is not on this node's class path. */
public final class MissingModules {

    private static final String BACKUP_DIRECTORY = "awa.backup.directory";

    private MissingModules() {}

    /** Returns a warning for each setting that enables a missing module and was set for the whole cluster. */
    public static List<ConfigProblem> enabledByCluster(AwaConfig config) {
        return find(config.texts()).stream()
                .filter(warning -> warning.origin().equals(Origins.CLUSTER))
                .toList();
    }

    static void check(SettingValues values) {
        for (ConfigProblem warning : find(new SettingTexts(values.texts()))) {
            values.problems().warn(warning.key(), warning.origin(), warning.message());
        }
    }

    /**
     * Returns advice on how to add a missing module. The advice mentions shaded JARs because all modules register in a
     * {@code META-INF/services} file of the same name, and by default a shaded JAR keeps only one of these files.
     */
    static String remedy(String name) {
        return "needs the dependency io.arewealive:awa-" + name
                + "; add it, and in a shaded JAR merge the files in META-INF/services";
    }

    private static List<ConfigProblem> find(SettingTexts texts) {
        // Do not warn about a missing HTTP module if awa.http.path is set. The Spring Boot starter serves that path
        // without the HTTP extension.
        boolean hasPath = texts.find(ExtensionKeys.HTTP_PATH.name()).isPresent();
        List<String> names = hasPath ? List.of("jmx", "snmp") : List.of("http", "jmx", "snmp");
        List<ConfigProblem> warnings = new ArrayList<>();
        for (String name : names) {
            String key = "awa." + name + ".enabled";
            String origin = texts.origin(key);
            boolean isEnabled = texts.find(key).orElse("").equals("true");
            if (isEnabled && !origin.equals(Origins.DEFAULT) && isMissing(name)) {
                warnings.add(new ConfigProblem(key, origin, "has no effect, because it " + remedy(name)));
            }
        }
        if (texts.find(BACKUP_DIRECTORY).isPresent() && isMissing("backup")) {
            warnings.add(new ConfigProblem(
                    BACKUP_DIRECTORY,
                    texts.origin(BACKUP_DIRECTORY),
                    "has no effect, because an embedded node writes no scheduled backups; set it on a server instead"));
        }
        return warnings;
    }

    private static boolean isMissing(String name) {
        return Extensions.load().stream().noneMatch(found -> found.name().equals(name));
    }
}
