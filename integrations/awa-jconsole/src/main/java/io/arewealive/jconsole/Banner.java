package io.arewealive.jconsole;

import java.awt.BorderLayout;
import java.awt.Color;
import java.awt.Font;
import java.time.Duration;
import java.util.List;
import javax.swing.BorderFactory;
import javax.swing.JLabel;
import javax.swing.JPanel;
import javax.swing.JTextArea;

/** The colored area at the top of the tab, with the verdict, its explanation and the age of the data. */
final class Banner {

    private final JPanel panel = new JPanel(new BorderLayout(20, 0));
    private final JPanel lines = new JPanel(new BorderLayout(0, 2));
    private final JLabel verdict = PlainText.heading();
    private final JTextArea text = PlainText.paragraph();
    private final JTextArea age = PlainText.paragraph();

    Banner() {
        verdict.setFont(verdict.getFont().deriveFont(Font.BOLD, 26f));
        text.setFont(text.getFont().deriveFont(Font.BOLD, 14f));
        verdict.setForeground(Color.WHITE);
        text.setForeground(Color.WHITE);
        age.setForeground(Color.WHITE);
        lines.add(text, BorderLayout.NORTH);
        lines.add(age, BorderLayout.CENTER);
        panel.setBorder(BorderFactory.createEmptyBorder(10, 12, 10, 12));
        panel.add(verdict, BorderLayout.WEST);
        panel.add(lines, BorderLayout.CENTER);
    }

    JPanel component() {
        return panel;
    }

    void show(TabState state, long nowNanos) {
        Headline headline = state.headline(nowNanos);
        for (JPanel each : List.of(panel, lines)) {
            // Make the panel opaque on every update, because JConsole makes all panels of a tab opaque or transparent,
            // depending on the theme.
            each.setOpaque(true);
            each.setBackground(color(headline.verdict()));
        }
        verdict.setText(headline.verdict().title());
        PlainText.update(text, headline.text());
        PlainText.update(
                age,
                state.view() == null
                        ? "No data."
                        : "Reported by " + state.latest().node() + ", " + words(state.age(nowNanos)) + " ago.");
    }

    private static String words(Duration age) {
        if (age.toHours() > 0) {
            return age.toHours() + " h " + age.toMinutesPart() + " min";
        }
        return age.toMinutes() > 0 ? age.toMinutes() + " min " + age.toSecondsPart() + " s" : age.toSeconds() + " s";
    }

    private static Color color(Verdict shown) {
        return switch (shown) {
            case OK -> Tone.GOOD.color();
            case WARNING -> Tone.WARN.color();
            case CRITICAL -> Tone.BAD.color();
            case STALE, UNREACHABLE, NO_NODE, UNKNOWN -> new Color(0x54585E);
        };
    }
}
