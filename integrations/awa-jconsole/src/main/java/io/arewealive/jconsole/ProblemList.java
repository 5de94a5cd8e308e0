package io.arewealive.jconsole;

import java.awt.Color;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javax.swing.JTextArea;
import javax.swing.text.BadLocationException;
import javax.swing.text.DefaultHighlighter.DefaultHighlightPainter;

/** Shows the problems as one wrapping text, in which warnings and critical problems have a colored background. */
final class ProblemList {

    private static final int TINT_ALPHA = 56;

    private final JTextArea area = PlainText.paragraph();
    private final List<Object> highlights = new ArrayList<>();

    /** A problem with its remedy. */
    record Entry(Tone tone, String text) {}

    JTextArea component() {
        return area;
    }

    /** Shows the problems. Problems that are not current have no colored background. */
    void show(List<Entry> problems, Color foreground, boolean isCurrent) {
        highlights.forEach(area.getHighlighter()::removeHighlight); // keeps the user's selection
        highlights.clear();
        area.setForeground(foreground);
        PlainText.update(area, problems.stream().map(Entry::text).collect(Collectors.joining("\n")));
        int start = 0;
        for (Entry problem : problems) {
            int end = start + problem.text().length();
            if (isCurrent && problem.tone().isAlarming()) {
                highlight(start, end, problem.tone().color());
            }
            start = end + 1;
        }
    }

    private void highlight(int start, int end, Color color) {
        var tint = new Color(color.getRed(), color.getGreen(), color.getBlue(), TINT_ALPHA);
        try {
            highlights.add(area.getHighlighter().addHighlight(start, end, new DefaultHighlightPainter(tint)));
        } catch (BadLocationException e) {
            throw new IllegalStateException("the problem is outside the text that contains it", e);
        }
    }
}
