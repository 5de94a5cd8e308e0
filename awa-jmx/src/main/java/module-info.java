/** Exposes the cluster as MBeans, and provides a client for these MBeans. */
module io.arewealive.jmx {
    requires transitive io.arewealive.api;
    requires transitive java.management;
    requires java.naming;
    requires java.rmi;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.arewealive.jmx;

    provides io.arewealive.spi.NodeExtension with
            io.arewealive.jmx.JmxExtension;
}
