package io.arewealive.jconsole;

import com.sun.tools.jconsole.JConsolePlugin;
import java.util.Map;
import javax.swing.JPanel;
import javax.swing.JTabbedPane;
import javax.swing.SwingUtilities;
import javax.swing.SwingWorker;
import org.jspecify.annotations.Nullable;

/**
 * Adds the tab "AWA" to each JConsole connection. To load the plugin, run
 * {@code jconsole -pluginpath awa-jconsole.jar}.
 */
public final class AwaPlugin extends JConsolePlugin {

    private Map<String, JPanel> tabs = Map.of();
    private @Nullable TabUpdater updater;

    /** Creates the plugin. JConsole calls this constructor through the service loader. */
    public AwaPlugin() {}

    @Override
    public Map<String, JPanel> getTabs() {
        if (updater == null) {
            var tab = new AwaTab();
            tabs = Map.of("AWA", tab.component());
            updater = new TabUpdater(getContext(), tab);
            updater.start();
            SwingUtilities.invokeLater(() -> bringToFront(tab.component()));
        }
        return tabs;
    }

    /** Returns null, because the tab has its own timer, which keeps running while the monitored JVM hangs. */
    @Override
    public @Nullable SwingWorker<?, ?> newSwingWorker() {
        return null;
    }

    @Override
    public void dispose() {
        if (updater != null) {
            updater.stop();
        }
    }

    private static void bringToFront(JPanel tab) {
        if (tab.getParent() instanceof JTabbedPane pane) {
            pane.setSelectedComponent(tab);
        }
    }
}
