package io.arewealive.standalone.client;

import io.arewealive.jmx.RemoteAwaException;
import io.arewealive.jmx.RemoteAwaException.Reason;
import io.arewealive.standalone.cli.Shell;
import java.util.Optional;

/**
 * Sends the requests of a command that runs until interrupted. While the server is unavailable, it waits and retries.
 */
public final class RepeatedRequest {

    private static final long RETRY_MILLIS = 500;

    private final Shell shell;
    private boolean isDisconnected;

    /** A request to the server. */
    public interface Request<T> {
        T ask() throws InterruptedException;
    }

    public RepeatedRequest(Shell shell) {
        this.shell = shell;
    }

    /**
     * Sends the request, and retries until the server responds. Returns the response; empty if the standard output was
     * closed.
     *
     * @param place the last printed position, for example {@code revision 7}
     */
    public <T> Optional<T> ask(Request<T> question, String place) throws InterruptedException {
        while (shell.isRead()) {
            try {
                T answer = question.ask();
                if (isDisconnected) {
                    shell.say("awa: the server is responding again");
                    isDisconnected = false;
                }
                return Optional.of(answer);
            } catch (RemoteAwaException e) {
                if (e.reason() == Reason.NOT_ALLOWED) {
                    throw e;
                }
                if (!isDisconnected) {
                    shell.say("awa: " + e.getMessage() + "; will resume after " + place + " when the server"
                            + " responds again");
                    isDisconnected = true;
                }
                Thread.sleep(RETRY_MILLIS);
            }
        }
        return Optional.empty();
    }
}
