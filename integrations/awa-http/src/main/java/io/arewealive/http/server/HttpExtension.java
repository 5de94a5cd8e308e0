package io.arewealive.http.server;

import io.arewealive.spi.ExtensionContext;
import io.arewealive.spi.NodeExtension;

/** Runs the built-in web server for the status page, health checks and metrics, if {@code awa.http.port} is set. */
public final class HttpExtension implements NodeExtension {

    /** Called by {@link java.util.ServiceLoader}. */
    public HttpExtension() {}

    @Override
    public String name() {
        return "http";
    }

    /**
     * Returns true, because load balancers must see that the node is stopping, and must keep sending requests to the
     * node's packages until the packages have moved.
     */
    @Override
    public boolean staysOpenWhileStopping() {
        return true;
    }

    /**
     * Starts the web server if {@code awa.http.port} is set.
     *
     * @throws io.arewealive.StartException if the port cannot be opened
     */
    @Override
    public AutoCloseable open(ExtensionContext context) {
        if (context.setting("awa.http.port").isEmpty()) {
            return () -> {};
        }
        HttpCoreVersion.require();
        return HttpPort.open(context);
    }
}
