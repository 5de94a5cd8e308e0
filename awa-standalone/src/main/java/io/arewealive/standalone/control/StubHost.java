package io.arewealive.standalone.control;

import java.io.IOException;

/**
 * Sets the host name that clients of a remote object connect to. RMI has one host name for the whole JVM, and reads
 * that name when an object is exported. The objects of the control port must be reachable on loopback, but the objects
 * of the JMX port must be reachable at the public host. Exports therefore run one at a time, each with its own host
 * name, and restore the previous name afterward.
 */
final class StubHost {

    private static final String PROPERTY = "java.rmi.server.hostname";
    private static final Object LOCK = new Object();

    private StubHost() {}

    /** Exports an object. */
    @FunctionalInterface
    interface Export<T> {
        T make() throws IOException;
    }

    static <T> T during(String host, Export<T> export) throws IOException {
        synchronized (LOCK) {
            String before = System.getProperty(PROPERTY);
            System.setProperty(PROPERTY, host);
            try {
                return export.make();
            } finally {
                if (before == null) {
                    System.clearProperty(PROPERTY);
                } else {
                    System.setProperty(PROPERTY, before);
                }
            }
        }
    }
}
