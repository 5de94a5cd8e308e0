import java.awt.AWTException;
import java.awt.Component;
import java.awt.Container;
import java.awt.Frame;
import java.awt.Point;
import java.awt.Rectangle;
import java.awt.Robot;
import java.awt.Toolkit;
import java.awt.Window;
import java.awt.event.InputEvent;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import javax.swing.AbstractButton;
import javax.swing.JLabel;
import javax.swing.JTabbedPane;
import javax.swing.JTable;
import javax.swing.JTree;
import javax.swing.SwingUtilities;
import javax.swing.text.JTextComponent;
import javax.swing.tree.TreePath;

/** A Java agent that lets clients.py read and operate the windows of a Swing application. Each connection carries one command. */
public final class GuiAgent {
    private GuiAgent() {}

    public static void premain(String port) throws IOException {
        // "awa jconsole" gets this agent through JAVA_TOOL_OPTIONS, and passes that variable on to JConsole.
        if (System.getProperty("sun.java.command", "").startsWith("io.arewealive.")) {
            return;
        }
        var server = new ServerSocket(Integer.parseInt(port), 1, InetAddress.getLoopbackAddress());
        var thread = new Thread(() -> serve(server));
        thread.setDaemon(true);
        thread.start();
    }

    private static void serve(ServerSocket server) {
        while (true) {
            try (Socket client = server.accept()) {
                String command = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                client.getOutputStream().write(answer(command.split("\t", -1)).getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static String answer(String[] words) {
        // The application must be the one that starts Swing, with its own class loader.
        if (Thread.getAllStackTraces().keySet().stream().noneMatch(each -> each.getName().startsWith("AWT-EventQueue"))) {
            return "starting";
        }
        var task = new FutureTask<>(() -> execute(words));
        SwingUtilities.invokeLater(task);
        try {
            return task.get(30, TimeUnit.SECONDS);
        } catch (Exception e) {
            return e.toString();
        }
    }

    private static String execute(String[] words) throws Exception {
        var screen = new Rectangle(Toolkit.getDefaultToolkit().getScreenSize());
        switch (words[0]) {
            case "click" -> SwingUtilities.invokeLater(find(AbstractButton.class, words[1])::doClick);
            case "type" -> fieldAfter(words[1]).setText(words[2]);
            case "tab" -> {
                JTabbedPane tabs = showing(JTabbedPane.class)
                        .filter(each -> each.indexOfTab(words[1]) >= 0 && each.isEnabledAt(each.indexOfTab(words[1])))
                        .findFirst()
                        .orElseThrow();
                tabs.setSelectedIndex(tabs.indexOfTab(words[1]));
            }
            case "select" -> select(words[1]);
            case "open" -> doubleClick(select(words[1]));
            case "maximize" -> showing(Frame.class).forEach(frame -> frame.setBounds(screen));
            case "screenshot" -> ImageIO.write(new Robot().createScreenCapture(screen), "png", new File(words[1]));
            default -> {
                return showing(Component.class).map(GuiAgent::textOf).collect(Collectors.joining(" "));
            }
        }
        return "done";
    }

    /** Selects and expands a row of a tree, and returns its position on the screen. */
    private static Point select(String name) {
        for (JTree tree : showing(JTree.class).toList()) {
            for (int row = 0; row < tree.getRowCount(); row++) {
                TreePath path = tree.getPathForRow(row);
                if (path.getLastPathComponent().toString().startsWith(name)) {
                    tree.expandPath(path);
                    tree.setSelectionPath(path);
                    Point position = tree.getRowBounds(row).getLocation();
                    SwingUtilities.convertPointToScreen(position, tree);
                    return position;
                }
            }
        }
        throw new NoSuchElementException(name);
    }

    private static void doubleClick(Point row) throws AWTException {
        var robot = new Robot();
        robot.mouseMove(row.x + 30, row.y + 5);
        for (int click = 0; click < 2; click++) {
            robot.mousePress(InputEvent.BUTTON1_DOWN_MASK);
            robot.mouseRelease(InputEvent.BUTTON1_DOWN_MASK);
        }
    }

    private static JTextComponent fieldAfter(String label) {
        return (JTextComponent) showing(Component.class)
                .dropWhile(each -> !textOf(each).startsWith(label))
                .filter(JTextComponent.class::isInstance)
                .findFirst()
                .orElseThrow();
    }

    private static <T extends Component> T find(Class<T> type, String text) {
        return showing(type)
                .filter(each -> each.isEnabled() && textOf(each).startsWith(text))
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    private static String textOf(Component component) {
        if (component instanceof AbstractButton button) {
            return button.getAccessibleContext().getAccessibleName() + " " + button.getToolTipText();
        } else if (component instanceof JLabel label) {
            return String.valueOf(label.getText());
        } else if (component instanceof JTextComponent field) {
            return field.getText();
        } else if (component instanceof JTable table && table.getColumnCount() > 1) {
            return IntStream.range(0, table.getRowCount())
                    .mapToObj(row -> table.getValueAt(row, 0) + "=" + table.getValueAt(row, 1))
                    .collect(Collectors.joining(" "));
        }
        return "";
    }

    private static <T> Stream<T> showing(Class<T> type) {
        List<Component> all = new ArrayList<>();
        Stream.of(Window.getWindows()).forEach(window -> collect(window, all));
        return all.stream().filter(type::isInstance).map(type::cast);
    }

    private static void collect(Component component, List<Component> all) {
        if (component.isShowing()) {
            all.add(component);
            if (component instanceof Container parent) {
                Stream.of(parent.getComponents()).forEach(child -> collect(child, all));
            }
        }
    }
}
