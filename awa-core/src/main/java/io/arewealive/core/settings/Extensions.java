package io.arewealive.core.settings;

import io.arewealive.spi.NodeExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/** Finds the extensions on the class path. */
public final class Extensions {

    private Extensions() {}

    /** Creates an instance of each extension. */
    public static List<NodeExtension> load() {
        ClassLoader loader = Extensions.class.getClassLoader();
        List<NodeExtension> all = new ArrayList<>();
        ServiceLoader.load(NodeExtension.class, loader).forEach(all::add);
        return all;
    }

    /**
     * Returns the class name of an extension, as a unique key. The extension's name is not unique: the launcher's JMX
     * port and the MBeans are both named {@code jmx}, but report their problems separately.
     */
    public static String typeOf(NodeExtension extension) {
        return extension.getClass().getName();
    }
}
