package io.arewealive.jconsole;

import java.awt.FlowLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javax.swing.DefaultComboBoxModel;
import javax.swing.DefaultListCellRenderer;
import javax.swing.JComboBox;
import javax.swing.JLabel;
import javax.swing.JPanel;
import org.jspecify.annotations.Nullable;

/** Lets the user choose among the nodes of a JVM. The selector is hidden unless there is a choice. */
final class NodeSelector {

    private final JPanel panel = new JPanel(new FlowLayout(FlowLayout.LEADING));
    private final JComboBox<NodeName> box = new JComboBox<>();
    private List<NodeName> choices = List.of();

    NodeSelector() {
        box.setRenderer(PlainText.withoutHtml(new DefaultListCellRenderer()));
        var label = new JLabel("Node in this JVM:");
        label.setLabelFor(box);
        panel.add(label);
        panel.add(box);
        panel.setVisible(false);
    }

    JPanel component() {
        return panel;
    }

    void onSelect(Consumer<NodeName> listener) {
        box.addActionListener(event -> {
            if (box.getSelectedItem() instanceof NodeName node) {
                listener.accept(node);
            }
        });
    }

    /**
     * Updates the choices without notifying the listener. The selected node remains a choice even after it has stopped.
     */
    void show(List<NodeName> nodes, @Nullable NodeName selected) {
        List<NodeName> all = new ArrayList<>(nodes);
        if (selected != null && !all.contains(selected)) {
            all.add(selected);
        }
        if (!all.equals(choices)) {
            choices = all;
            var model = new DefaultComboBoxModel<NodeName>();
            model.addAll(all);
            model.setSelectedItem(selected);
            box.setModel(model);
            panel.setVisible(all.size() > 1);
        }
    }
}
