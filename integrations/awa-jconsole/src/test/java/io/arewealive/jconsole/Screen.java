package io.arewealive.jconsole;

import java.awt.Component;
import java.awt.Container;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.swing.JLabel;
import javax.swing.JTextArea;
import javax.swing.SwingUtilities;

/** Inspects the visible components of a tab. */
final class Screen {

    private Screen() {}

    static <T> T onEventThread(Callable<T> work) throws Exception {
        var task = new FutureTask<>(work);
        SwingUtilities.invokeLater(task);
        return task.get(1, TimeUnit.MINUTES);
    }

    static <T> List<T> find(Component root, Class<T> type) {
        return visible(root).filter(type::isInstance).map(type::cast).toList();
    }

    /** Returns the text of the labels and paragraphs, one component per line. */
    static String text(Component root) throws Exception {
        return onEventThread(() -> Stream.concat(
                        find(root, JLabel.class).stream().map(JLabel::getText),
                        find(root, JTextArea.class).stream().map(JTextArea::getText))
                .collect(Collectors.joining("\n")));
    }

    private static Stream<Component> visible(Component component) {
        if (!component.isVisible()) {
            return Stream.of();
        }
        Component[] children = component instanceof Container parent ? parent.getComponents() : new Component[0];
        return Stream.concat(Stream.of(component), Stream.of(children).flatMap(Screen::visible));
    }
}
