/** The status page, health checks and metrics of a node. */
@SuppressWarnings("requires-automatic") // HttpCore is an automatic module
module io.arewealive.http {
    requires transitive io.arewealive.api;
    requires jakarta.json;
    requires org.apache.httpcomponents.core5.httpcore5;
    requires org.eclipse.parsson;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.arewealive.http;

    provides io.arewealive.spi.NodeExtension with
            io.arewealive.http.server.HttpExtension;
}
