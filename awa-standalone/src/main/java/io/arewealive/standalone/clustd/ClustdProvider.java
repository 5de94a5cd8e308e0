package io.arewealive.standalone.clustd;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.failover.hook.ScriptDriver;
import io.arewealive.failover.Driver;
import io.arewealive.failover.DriverProvider;
import io.arewealive.part.PartSettings;
import java.nio.file.Path;

/**
 * Creates drivers that run the script in a {@code config.yml} of clustd's shell driver; the setting {@code file} is its
 * path.
 */
public final class ClustdProvider implements DriverProvider {

    @Override
    public String kind() {
        return "clustd";
    }

    @Override
    public Driver create(PartSettings settings) {
        var file = new ClustdFile(Path.of(settings.require("file")));
        return new ScriptDriver(
                settings.name(),
                file.script(settings.find("timeout").map(Units::duration).orElse(ScriptDriver.DEFAULT_TIMEOUT)));
    }
}
