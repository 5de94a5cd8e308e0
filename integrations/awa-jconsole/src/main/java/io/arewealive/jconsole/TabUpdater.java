package io.arewealive.jconsole;

import com.sun.tools.jconsole.JConsoleContext;
import com.sun.tools.jconsole.JConsoleContext.ConnectionState;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import javax.swing.SwingWorker;
import javax.swing.Timer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the selected node every two seconds, and updates the tab. Use this class on the event thread only.
 *
 * <p>JConsole's own updates stop while the monitored JVM hangs, which would leave the last verdict on the screen. This
 * class therefore has its own timer, which never waits for a read. A JMX call cannot be aborted, so each connection has
 * at most one read in progress.
 */
final class TabUpdater {

    private static final int INTERVAL_MILLIS = 2000;

    private final JConsoleContext context;
    private final AwaTab tab;
    private final Timer timer = new Timer(INTERVAL_MILLIS, null);
    private TabState state = TabState.waitingFor(List.of(), null);
    private @Nullable Read pending;
    private boolean isStopped;
    private boolean hasSeenSeveralNodes;

    TabUpdater(JConsoleContext context, AwaTab tab) {
        this.context = context;
        this.tab = tab;
    }

    void start() {
        tab.onSelect(this::select);
        timer.addActionListener(event -> update());
        timer.start();
        render();
        update();
    }

    /**
     * Stops reading, and shows the node as unreachable. VisualVM stops its plugins when the connection is lost, but
     * leaves their tabs open. The timer therefore updates the age of the data until the tab is closed.
     */
    void stop() {
        isStopped = true;
        update();
    }

    private void select(NodeName node) {
        if (!node.equals(state.latest().node())) {
            state = TabState.waitingFor(state.latest().nodes(), node);
            render();
            update();
        }
    }

    private void update() {
        if (isStopped && !tab.component().isDisplayable()) {
            timer.stop();
        }
        if (isStopped || context.getConnectionState() != ConnectionState.CONNECTED) {
            abandonRead();
            accept(Reading.unreachable(state.latest().node()));
        } else if (pending == null) {
            var read = new Read(state.latest().node());
            pending = read;
            read.execute();
        } else {
            render();
        }
    }

    private void abandonRead() {
        if (pending != null) {
            pending.cancel(false);
        }
        pending = null;
    }

    private void accept(Reading reading) {
        state = state.after(reading, System.nanoTime());
        render();
        hasSeenSeveralNodes |= reading.nodes().size() > 1;
        if (!hasSeenSeveralNodes && !reading.nodes().isEmpty()) {
            // Select the only node. The tab then follows an application that has restarted with a new node name.
            select(reading.nodes().get(0));
        }
    }

    private void render() {
        tab.show(state, System.nanoTime());
    }

    /**
     * One read on a background thread. Its result is dropped if the read was abandoned, or if the user has selected
     * another node.
     */
    private final class Read extends SwingWorker<Reading, Void> {

        private final @Nullable NodeName node;

        Read(@Nullable NodeName node) {
            this.node = node;
        }

        @Override
        protected Reading doInBackground() {
            return new ClusterReader(context.getMBeanServerConnection()).read(node);
        }

        @Override
        protected void done() {
            if (!equals(pending) || isCancelled()) {
                return;
            }
            pending = null;
            if (Objects.equals(node, state.latest().node())) {
                accept(result());
            }
        }

        private Reading result() {
            try {
                return get();
            } catch (ExecutionException e) {
                return Reading.unreadable(state.latest().nodes(), node, e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return Reading.unreadable(state.latest().nodes(), node, e);
            }
        }
    }
}
