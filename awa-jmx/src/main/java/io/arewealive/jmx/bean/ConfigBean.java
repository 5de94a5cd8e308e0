package io.arewealive.jmx.bean;

import io.arewealive.Cluster;
import io.arewealive.config.Setting;
import io.arewealive.config.Settings;
import io.arewealive.internal.text.TextTable;
import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.Once;
import io.arewealive.jmx.open.OpenBean;
import io.arewealive.jmx.open.Parameter;
import io.arewealive.jmx.shape.Shapes;
import java.util.List;
import java.util.function.Supplier;
import javax.management.openmbean.CompositeData;

/** The MBean with the effective settings of this node. It also changes cluster-wide settings. */
final class ConfigBean {

    private ConfigBean() {}

    static OpenBean<SettingsView> of(Cluster cluster) {
        Settings settings = cluster.settings();
        return OpenBean.<SettingsView>describe(
                        "The effective settings of this node and their origins; secrets are masked.",
                        new LatestSettings(settings))
                .attribute(Field.madeRows(
                        "settings",
                        "All settings with their values and origins, by key.",
                        Shapes.SETTING,
                        shown -> shown.rows().get()))
                .attribute(Field.texts(
                        "settingLines",
                        "All settings with their values and origins, as a text table.",
                        shown -> shown.lines().get()))
                .operations(WriteOperations.operations(
                        cluster,
                        "set",
                        "Changes a cluster-wide setting on all nodes.",
                        List.of(
                                Parameter.text("key", "Name of a cluster-wide setting."),
                                Parameter.text("value", "The new value; empty to restore the default.")),
                        List.of(),
                        (signed, arguments) -> signed.settings()
                                .set(
                                        CommandIds.readOptional(arguments, settings),
                                        arguments.text("key"),
                                        arguments.exactText("value"),
                                        Timeouts.LOG.read(arguments))))
                .build();
    }

    /** The settings, together with their open-data rows and text lines, which are created on first use. */
    record SettingsView(List<Setting> settings, Once<CompositeData[]> rows, Once<List<String>> lines) {

        static SettingsView of(List<Setting> settings) {
            return new SettingsView(
                    settings,
                    new Once<>(() -> Shapes.SETTING.rows(settings)),
                    new Once<>(() -> ConfigBean.lines(settings)));
        }
    }

    /** Supplies the current settings. Thread-safe, never blocks. */
    private static final class LatestSettings implements Supplier<SettingsView> {

        private final Settings settings;
        private volatile SettingsView last;

        LatestSettings(Settings settings) {
            this.settings = settings;
            this.last = SettingsView.of(settings.effective());
        }

        @Override
        public SettingsView get() {
            List<Setting> now = settings.effective();
            SettingsView shown = last;
            if (!shown.settings().equals(now)) {
                shown = SettingsView.of(now);
                last = shown;
            }
            return shown;
        }
    }

    private static List<String> lines(List<Setting> settings) {
        var table = new TextTable("Setting", "Value", "Origin");
        settings.forEach(setting -> table.row(setting.key(), setting.value(), setting.origin()));
        return table.lines(false);
    }
}
