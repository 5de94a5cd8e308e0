package io.arewealive.spi;

import io.arewealive.config.Setting;
import java.util.List;
import java.util.Optional;

/** The configuration of an instance as visible to a management interface, even before the instance exists. */
public interface ExtensionSettings {

    /** Returns the value of a setting, including defaults; empty for an unknown key. Secrets are not masked. */
    Optional<String> setting(String key);

    /** Returns every setting that has a value, with its origin; secrets are masked. */
    List<Setting> effective();
}
