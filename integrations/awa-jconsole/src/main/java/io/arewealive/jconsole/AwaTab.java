package io.arewealive.jconsole;

import java.awt.BorderLayout;
import java.util.function.Consumer;
import javax.swing.JPanel;

/** Renders a {@link TabState}. Use this class on the event thread only. */
final class AwaTab {

    private final JPanel panel = new JPanel(new BorderLayout());
    private final NodeSelector selector = new NodeSelector();
    private final Banner banner = new Banner();
    private final Details details = new Details();

    AwaTab() {
        var top = new JPanel(new BorderLayout());
        top.add(selector.component(), BorderLayout.NORTH);
        top.add(banner.component(), BorderLayout.CENTER);
        panel.add(top, BorderLayout.NORTH);
        panel.add(details.component(), BorderLayout.CENTER);
    }

    JPanel component() {
        return panel;
    }

    void onSelect(Consumer<NodeName> listener) {
        selector.onSelect(listener);
    }

    void show(TabState state, long nowNanos) {
        selector.show(state.latest().nodes(), state.latest().node());
        banner.show(state, nowNanos);
        ClusterView view = state.view();
        details.component().setVisible(view != null);
        if (view != null) {
            details.show(view, state.headline(nowNanos).isCurrent());
        }
        panel.revalidate();
    }
}
