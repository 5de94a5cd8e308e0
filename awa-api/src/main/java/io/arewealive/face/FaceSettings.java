package io.arewealive.face;

import io.arewealive.config.Setting;
import java.util.List;
import java.util.Optional;

/** @deprecated Use {@link io.arewealive.spi.ExtensionSettings}. */
@Deprecated
public interface FaceSettings {

    /** Returns the value of a setting, including defaults; empty for an unknown key. Secrets are not masked. */
    Optional<String> setting(String key);

    /** Returns every setting that has a value, with its origin; secrets are masked. */
    List<Setting> effective();
}
