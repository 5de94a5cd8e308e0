package io.arewealive.jconsole;

import java.awt.BorderLayout;
import java.awt.Color;
import java.awt.Dimension;
import java.awt.Rectangle;
import java.io.Serial;
import java.util.List;
import javax.swing.BorderFactory;
import javax.swing.JComponent;
import javax.swing.JLabel;
import javax.swing.JPanel;
import javax.swing.JScrollPane;
import javax.swing.JTextArea;
import javax.swing.Scrollable;

/** The scrolling part of the tab: problems, nodes, leaderships, jobs and events. */
final class Details {

    private final ProblemList problems = new ProblemList();
    private final TextTable nodes = new TextTable();
    private final TextTable leaderships = new TextTable();
    private final TextTable jobs = new TextTable();
    private final JTextArea events = PlainText.paragraph();
    private final Section problemSection = new Section(problems.component());
    private final Section nodeSection = new Section(nodes.component());
    private final Section leadershipSection = new Section(leaderships.component());
    private final Section jobSection = new Section(jobs.component());
    private final Section eventSection = new Section(events);
    private final JScrollPane scrollPane;

    Details() {
        // Nested border layouts give each section the full width and its preferred height, which wrapped text needs.
        JPanel page = new Page();
        page.setBorder(BorderFactory.createEmptyBorder(0, 12, 12, 12));
        JPanel rest = page;
        for (Section section : List.of(problemSection, nodeSection, leadershipSection, jobSection, eventSection)) {
            var below = new JPanel(new BorderLayout());
            rest.add(section.panel, BorderLayout.NORTH);
            rest.add(below, BorderLayout.CENTER);
            rest = below;
        }
        scrollPane = new JScrollPane(page);
        scrollPane.setBorder(BorderFactory.createEmptyBorder());
    }

    JComponent component() {
        return scrollPane;
    }

    /** Shows a status. A status that is not current is gray, and each heading says so. */
    void show(ClusterView view, boolean isCurrent) {
        Color color = isCurrent ? new JLabel().getForeground() : Color.GRAY;
        String suffix = isCurrent ? "" : " (last known)";
        events.setForeground(color);
        problems.show(view.problems(), color, isCurrent);
        PlainText.update(events, String.join("\n", view.events()));
        nodes.show(view.nodes(), color, isCurrent);
        leaderships.show(view.leaderships(), color, isCurrent);
        jobs.show(view.jobs(), color, isCurrent);
        problemSection.show("Problems" + suffix, view.problems());
        nodeSection.show(view.nodes().title() + suffix, view.nodes().rows());
        leadershipSection.show(
                view.leaderships().title() + suffix, view.leaderships().rows());
        jobSection.show(view.jobs().title() + suffix, view.jobs().rows());
        eventSection.show("Recent events" + suffix, view.events());
    }

    /** A heading above some content. An empty section consists of its heading only. */
    private static final class Section {

        private final JPanel panel = new JPanel(new BorderLayout(0, 3));
        private final JLabel heading = PlainText.heading();
        private final JComponent content;

        Section(JComponent content) {
            this.content = content;
            panel.setBorder(BorderFactory.createEmptyBorder(10, 0, 0, 0));
            panel.add(heading, BorderLayout.NORTH);
            panel.add(content, BorderLayout.CENTER);
        }

        void show(String title, List<?> entries) {
            heading.setText(entries.isEmpty() ? title + ": none" : title);
            content.setVisible(!entries.isEmpty());
        }
    }

    /** A panel that is as wide as its viewport, so that text wraps instead of scrolling sideways. */
    private static final class Page extends JPanel implements Scrollable {

        @Serial
        private static final long serialVersionUID = 1;

        private static final int SCROLL_STEP = 16;

        Page() {
            super(new BorderLayout());
        }

        @Override
        public Dimension getPreferredScrollableViewportSize() {
            return getPreferredSize();
        }

        @Override
        public int getScrollableUnitIncrement(Rectangle visible, int orientation, int direction) {
            return SCROLL_STEP;
        }

        @Override
        public int getScrollableBlockIncrement(Rectangle visible, int orientation, int direction) {
            return visible.height;
        }

        @Override
        public boolean getScrollableTracksViewportWidth() {
            return true;
        }

        @Override
        public boolean getScrollableTracksViewportHeight() {
            return false;
        }
    }
}
