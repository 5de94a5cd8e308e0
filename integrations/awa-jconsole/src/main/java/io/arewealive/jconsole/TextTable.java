package io.arewealive.jconsole;

import java.awt.BorderLayout;
import java.awt.Color;
import java.awt.Component;
import java.awt.FontMetrics;
import java.io.Serial;
import java.util.List;
import java.util.Objects;
import javax.swing.JPanel;
import javax.swing.JTable;
import javax.swing.table.DefaultTableCellRenderer;
import javax.swing.table.DefaultTableModel;
import org.jspecify.annotations.Nullable;

/** Shows a {@link Table} at its full height. The tooltip of a cell contains the whole text of the cell. */
final class TextTable {

    private static final int CELL_PADDING = 20;
    private static final int MAX_PREFERRED_WIDTH = 400;

    private final DefaultTableModel model = new DefaultTableModel();
    private final CellRenderer renderer = PlainText.withoutHtml(new CellRenderer());
    private final JTable table = new JTable(model);
    private final JPanel panel = new JPanel(new BorderLayout());
    private List<List<String>> rows = List.of();

    TextTable() {
        table.setDefaultEditor(Object.class, null);
        table.setDefaultRenderer(Object.class, renderer);
        table.setRowHeight(table.getFontMetrics(table.getFont()).getHeight() + 4);
        table.setGridColor(Color.LIGHT_GRAY);
        table.getTableHeader().setReorderingAllowed(false);
        panel.add(table.getTableHeader(), BorderLayout.NORTH);
        panel.add(table, BorderLayout.CENTER);
    }

    JPanel component() {
        return panel;
    }

    /** Shows a table. Rows that need attention are colored only if the table is current. */
    void show(Table content, Color foreground, boolean isCurrent) {
        table.setForeground(foreground);
        renderer.tones = isCurrent ? content.tones() : List.of();
        table.repaint();
        if (content.rows().equals(rows)) {
            return;
        }
        rows = content.rows();
        model.setDataVector(
                rows.stream().map(row -> row.toArray()).toArray(Object[][]::new),
                content.columns().toArray());
        FontMetrics font = table.getFontMetrics(table.getFont());
        for (int column = 0; column < content.columns().size(); column++) {
            int width = font.stringWidth(content.columns().get(column));
            for (List<String> row : rows) {
                width = Math.max(width, font.stringWidth(row.get(column)));
            }
            int preferred = Math.min(width, MAX_PREFERRED_WIDTH) + CELL_PADDING;
            table.getColumnModel().getColumn(column).setPreferredWidth(preferred);
        }
    }

    private static final class CellRenderer extends DefaultTableCellRenderer {

        @Serial
        private static final long serialVersionUID = 1;

        private transient List<Tone> tones = List.of();

        @Override
        public Component getTableCellRendererComponent(
                JTable owner, @Nullable Object value, boolean isSelected, boolean hasFocus, int row, int column) {
            boolean isAlarming =
                    row >= 0 && row < tones.size() && tones.get(row).isAlarming();
            setForeground(isAlarming ? tones.get(row).color() : owner.getForeground());
            return super.getTableCellRendererComponent(owner, value, isSelected, hasFocus, row, column);
        }

        @Override
        protected void setValue(@Nullable Object value) {
            String text = Objects.toString(value, "");
            setText(text);
            setToolTipText(text.isEmpty() ? null : PlainText.tooltip(text));
        }
    }
}
