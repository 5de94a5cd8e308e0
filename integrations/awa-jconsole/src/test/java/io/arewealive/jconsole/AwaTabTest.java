package io.arewealive.jconsole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Statuses;
import java.awt.Color;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.management.ObjectName;
import javax.swing.JComboBox;
import javax.swing.JComponent;
import javax.swing.JLabel;
import javax.swing.JList;
import javax.swing.JPanel;
import javax.swing.JTable;
import javax.swing.JTextArea;
import javax.swing.ListCellRenderer;
import javax.swing.plaf.basic.BasicHTML;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AwaTabTest {

    private static final String HTML = "<html><b>bold</b>";
    private static final ClusterStatus HEALTHY = Statuses.cluster(List.of(Statuses.node("db-1", NodeState.ONLINE, "")));
    private static final TabState WAITING = TabState.waitingFor(List.of(), null);

    private final Jvm jvm = new Jvm();

    @AfterEach
    void stopNodes() {
        jvm.close();
    }

    @Test
    void showsTheVerdictInWordsAndTheAgeOfTheData() throws Exception {
        jvm.start(HEALTHY);

        String text = Screen.text(render(WAITING.after(jvm.read(), 0), 3));

        assertTrue(text.startsWith("OK\nProblems: none\nNode table, version 17\n"), text);
        assertTrue(text.contains("Reported by db-1 (cluster orders), 3 s ago."), text);
    }

    @Test
    void becomesStaleIfTheNodeKeepsReturningTheSameStatus() throws Exception {
        jvm.start(HEALTHY);
        TabState state = WAITING.after(jvm.read(), 0).after(jvm.read(), nanos(74));

        String text = Screen.text(render(state, 75));

        assertTrue(text.startsWith("STALE\nProblems (last known): none\n"), text);
        assertTrue(text.contains("1 min 15 s ago"), text);
        assertFalse(text.contains("nodes online"), text);
    }

    @Test
    void becomesStaleWithoutAResponseAndRecoversWithANewStatus() {
        jvm.start(HEALTHY);
        TabState state = WAITING.after(jvm.read(), 0);
        Reading old = jvm.read();
        ClusterView view = old.view();
        var newer = new ClusterView(
                "2026-11-20T12:00:12Z", view.problems(), view.nodes(), view.leaderships(), view.jobs(), view.events());

        TabState recovered = state.after(new Reading(old.nodes(), old.node(), old.headline(), newer), nanos(12));

        assertEquals(Verdict.OK, state.headline(nanos(10)).verdict());
        assertEquals(Verdict.STALE, state.headline(nanos(11)).verdict());
        assertEquals(Verdict.OK, recovered.headline(nanos(13)).verdict());
    }

    @Test
    void wrapsALongProblemWithoutShorteningIt() throws Exception {
        String remedy = "check the disk ".repeat(40).strip();
        var problem = new Problem(ProblemCode.JOB_FAILED, Severity.WARNING, "schedule report", HTML, remedy);
        jvm.start(HEALTHY.with(HEALTHY.nodes(), List.of(problem)));
        JPanel tab = render(WAITING.after(jvm.read(), 0), 0);

        boolean isShown = Screen.onEventThread(() -> Screen.find(tab, JTextArea.class).stream()
                .anyMatch(area -> area.getLineWrap()
                        && area.getText().contains(HTML)
                        && area.getText().endsWith(remedy)));

        assertTrue(isShown);
    }

    @Test
    void colorsAnOfflineRowAndACriticalProblemButNoNotice() throws Exception {
        jvm.start(Statuses.cluster(
                List.of(Statuses.node("db-1", NodeState.OFFLINE, ""), Statuses.node("db-2", NodeState.ONLINE, "")),
                new Problem(ProblemCode.NODE_OFFLINE, Severity.CRITICAL, "db-1", "offline", ""),
                new Problem(ProblemCode.JOB_PAUSED, Severity.INFO, "schedule report", "it is paused", "")));
        JPanel tab = render(WAITING.after(jvm.read(), 0), 0);

        List<Color> rowColors = Screen.onEventThread(() -> {
            JTable nodes = Screen.find(tab, JTable.class).get(0);
            return Stream.of(0, 1)
                    .map(row -> nodes.prepareRenderer(nodes.getCellRenderer(row, 0), row, 0)
                            .getForeground())
                    .toList();
        });
        List<String> highlighted = Screen.onEventThread(() -> Screen.find(tab, JTextArea.class).stream()
                .flatMap(area -> Stream.of(area.getHighlighter().getHighlights())
                        .map(each -> area.getText().substring(each.getStartOffset(), each.getEndOffset())))
                .toList());

        assertEquals(Tone.BAD.color(), rowColors.get(0));
        assertNotEquals(Tone.BAD.color(), rowColors.get(1));
        assertEquals(List.of("✕ CRITICAL  db-1: offline [node-offline]"), highlighted);
        assertTrue(Screen.text(tab).contains("– INFO  job report: it is paused"));
    }

    @Test
    void doesNotRenderHtmlInCellsAndTooltips() throws Exception {
        jvm.start(Statuses.cluster(List.of(Statuses.node("db-1", NodeState.OFFLINE, HTML))));
        JPanel tab = render(WAITING.after(jvm.read(), 0), 0);

        JLabel cell = Screen.onEventThread(() -> {
            JTable nodes = Screen.find(tab, JTable.class).get(0);
            int note = nodes.getColumnCount() - 1;
            return (JLabel) nodes.prepareRenderer(nodes.getCellRenderer(0, note), 0, note);
        });

        assertEquals(HTML, cell.getText());
        assertNull(cell.getClientProperty(BasicHTML.propertyKey));
        assertEquals(HTML, cell.getToolTipText().strip());
        assertFalse(BasicHTML.isHTMLString(cell.getToolTipText()));
    }

    @Test
    void doesNotRenderHtmlInTheSelector() throws Exception {
        var html = new NodeName(new ObjectName("io.arewealive:type=Cluster,cluster=demo,node=" + HTML));
        var quoted = new NodeName(new ObjectName("io.arewealive:type=Cluster,cluster=demo,node=\"a:b\""));
        JPanel tab = render(TabState.waitingFor(List.of(html, quoted), html), 0);

        JComponent entry = Screen.onEventThread(() -> {
            JComboBox<?> box = Screen.find(tab, JComboBox.class).get(0);
            return firstEntry(box);
        });

        assertEquals(HTML + " (cluster demo)", ((JLabel) entry).getText());
        assertNull(entry.getClientProperty(BasicHTML.propertyKey));
        assertEquals("a:b (cluster demo)", quoted.toString());
    }

    private static <T> JComponent firstEntry(JComboBox<T> box) {
        ListCellRenderer<? super T> renderer = box.getRenderer();
        return (JComponent) renderer.getListCellRendererComponent(new JList<T>(), box.getItemAt(0), 0, false, false);
    }

    private static JPanel render(TabState state, long seconds) throws Exception {
        return Screen.onEventThread(() -> {
            var tab = new AwaTab();
            tab.show(state, nanos(seconds));
            return tab.component();
        });
    }

    private static long nanos(long seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }
}
