package io.arewealive.jconsole;

import java.awt.Font;
import javax.swing.JComponent;
import javax.swing.JLabel;
import javax.swing.JTextArea;
import javax.swing.text.DefaultCaret;

/**
 * Creates components that show text literally. By default, Swing renders text that begins with {@code <html>}, and
 * loads its images.
 */
final class PlainText {

    private PlainText() {}

    /** Turns off HTML rendering for a label or a cell renderer. */
    static <T extends JComponent> T withoutHtml(T component) {
        component.putClientProperty("html.disable", true);
        return component;
    }

    /** Returns the text for a tooltip. Swing does not treat text with a leading space as HTML. */
    static String tooltip(String text) {
        return " " + text;
    }

    static JLabel heading() {
        JLabel label = withoutHtml(new JLabel());
        label.setFont(label.getFont().deriveFont(Font.BOLD));
        return label;
    }

    /** Returns read-only text that wraps, and that the user can select and copy. */
    static JTextArea paragraph() {
        var area = new JTextArea();
        var caret = new DefaultCaret();
        caret.setUpdatePolicy(DefaultCaret.NEVER_UPDATE); // otherwise each update scrolls the tab
        area.setCaret(caret);
        area.setEditable(false);
        area.setLineWrap(true);
        area.setWrapStyleWord(true);
        area.setOpaque(false);
        area.setFont(new JLabel().getFont().deriveFont(Font.PLAIN));
        return area;
    }

    /** Sets the text only if it has changed, to keep the user's selection. */
    static void update(JTextArea area, String text) {
        if (!area.getText().equals(text)) {
            area.setText(text);
        }
    }
}
