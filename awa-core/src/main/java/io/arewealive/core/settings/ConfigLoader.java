package io.arewealive.core.settings;

import io.arewealive.AwaProvider;
import io.arewealive.config.ConfigException;
import io.arewealive.core.settings.ConfigAssembly.Surroundings;
import io.arewealive.core.settings.keys.Keys;
import io.arewealive.core.settings.keys.SettingValues;
import io.arewealive.core.settings.sources.PreviousStart;
import io.arewealive.core.settings.sources.SecretFiles;
import io.arewealive.core.settings.sources.SettingsLayers;
import io.arewealive.core.settings.sources.SettingsMerge;
import io.arewealive.core.settings.sources.Sources;
import io.arewealive.core.settings.types.ConfigProblems;
import io.arewealive.core.settings.types.KeystoreSettings;
import java.util.Optional;
import javax.sql.DataSource;

/** Loads the configuration of a node. */
public final class ConfigLoader {

    private ConfigLoader() {}

    /**
     * Reads and validates all settings.
     *
     * @throws ConfigException if any setting is invalid; the exception lists all problems
     */
    public static AwaConfig load(AwaProvider.Plan plan, Sources sources) {
        var problems = new ConfigProblems();
        var merge = new SettingsMerge(new SettingsLayers(plan, sources, problems).read(), sources, problems);
        SettingValues values = merge.values();
        var surroundings = new Surroundings(
                plan.standalone(),
                sources.hostName(),
                sources.workingDirectory(),
                sources.stateDirectories(),
                plan.resource(DataSource.class).isPresent(),
                setting -> plan.dataSource(setting).isPresent());
        PreviousStart previousStart = PreviousStart.in(new ConfigAssembly(values, surroundings).directory());
        previousStart.fill(values);
        if (!values.get(Keys.ALLOW_READABLE)) {
            filesWithSecrets(merge, values, sources).check(problems);
        }
        AwaConfig config = new ConfigAssembly(
                        values,
                        surroundings.withHostName(
                                () -> previousStart.hostName(sources.hostName().get())))
                .assemble();
        new ExtensionRules(config).check(problems);
        problems.throwIfAny();
        return config;
    }

    private static SecretFiles filesWithSecrets(SettingsMerge merge, SettingValues values, Sources sources) {
        var files = new SecretFiles();
        merge.noteFilesWithSecrets(files, sources.workingDirectory());
        values.find(Keys.KEYSTORE)
                .map(path -> KeystoreSettings.at(sources.workingDirectory().resolve(path)))
                .ifPresent(keystore -> {
                    String origin = values.origin(Keys.KEYSTORE);
                    files.add(Keys.KEYSTORE.name(), origin, keystore.file());
                    if (!values.isSet(Keys.KEYSTORE_PASSWORD)) {
                        files.add(Keys.KEYSTORE_PASSWORD.name(), origin, keystore.passwordFile());
                    }
                });
        return files;
    }

    /**
     * Returns the security settings, even if other settings are invalid. Values whose variables cannot be resolved are
     * omitted.
     */
    public static AwaConfig.Security security(AwaProvider.Plan plan, Sources sources) {
        var ignoredProblems = new ConfigProblems();
        var merge =
                new SettingsMerge(new SettingsLayers(plan, sources, ignoredProblems).read(), sources, ignoredProblems);
        Optional<KeystoreSettings> keystore = merge.only(Keys.KEYSTORE.name())
                .map(path -> KeystoreSettings.at(sources.workingDirectory().resolve(path)));
        return new AwaConfig.Security(
                keystore.map(KeystoreSettings::file),
                merge.only(Keys.KEYSTORE_PASSWORD.name()).or(() -> keystore.flatMap(KeystoreSettings::password)),
                false);
    }

    /**
     * Returns the value of one setting; empty if it is not set. Succeeds even if other settings are invalid or are in
     * files that this user cannot read.
     */
    public static Optional<String> find(AwaProvider.Plan plan, Sources sources, String key) {
        var ignoredProblems = new ConfigProblems();
        return new SettingsMerge(new SettingsLayers(plan, sources, ignoredProblems).read(), sources, ignoredProblems)
                .only(key);
    }
}
