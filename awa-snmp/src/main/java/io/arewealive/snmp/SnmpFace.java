package io.arewealive.snmp;

import io.arewealive.config.ConfigProblem;
import io.arewealive.config.Setting;
import io.arewealive.face.Face;
import io.arewealive.face.FaceContext;
import io.arewealive.face.FaceSettings;
import io.arewealive.spi.ExtensionContext;
import io.arewealive.spi.ExtensionSettings;
import java.util.List;
import java.util.Optional;

/** @deprecated Use {@link SnmpExtension}. */
@Deprecated
public final class SnmpFace implements Face {
    private final SnmpExtension extension = new SnmpExtension();

    /** Creates an instance. */
    public SnmpFace() {}

    @Override
    public String name() {
        return extension.name();
    }

    @Override
    public List<ConfigProblem> check(FaceSettings settings) {
        return extension.check(new ExtensionSettings() {
            @Override
            public Optional<String> setting(String key) {
                return settings.setting(key);
            }

            @Override
            public List<Setting> effective() {
                return settings.effective();
            }
        });
    }

    @Override
    public AutoCloseable open(FaceContext context) {
        return extension.open(ExtensionContext.of(context));
    }
}
