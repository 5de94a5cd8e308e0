package io.arewealive.core.settings;

import io.arewealive.config.ConfigProblem;
import io.arewealive.face.Face;
import io.arewealive.face.FaceContext;
import io.arewealive.face.FaceSettings;
import io.arewealive.spi.ExtensionContext;
import io.arewealive.spi.ExtensionSettings;
import io.arewealive.spi.NodeExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/** Finds the extensions on the class path, including implementations of the deprecated {@link Face} interface. */
@SuppressWarnings("deprecation")
public final class Extensions {

    /** The settings that the core passes to both {@link NodeExtension} and {@link Face} implementations. */
    public interface Settings extends ExtensionSettings, FaceSettings {}

    private Extensions() {}

    /**
     * Creates an instance of each extension. The context with which an extension is opened must also implement
     * {@link FaceContext}.
     */
    public static List<NodeExtension> load() {
        ClassLoader loader = Extensions.class.getClassLoader();
        List<NodeExtension> all = new ArrayList<>();
        ServiceLoader.load(NodeExtension.class, loader).forEach(all::add);
        ServiceLoader.load(Face.class, loader).forEach(face -> all.add(new Former(face)));
        return all;
    }

    /**
     * Returns the class name of an extension, as a unique key. The extension's name is not unique: the launcher's JMX
     * port and the MBeans are both named {@code jmx}, but report their problems separately.
     */
    public static String typeOf(NodeExtension extension) {
        return (extension instanceof Former former ? former.face() : extension)
                .getClass()
                .getName();
    }

    private record Former(Face face) implements NodeExtension {
        @Override
        public String name() {
            return face.name();
        }

        @Override
        public List<ConfigProblem> check(ExtensionSettings settings) {
            return face.check((FaceSettings) settings);
        }

        @Override
        public boolean staysOpenWhileStopping() {
            return face.staysOpenWhileStopping();
        }

        @Override
        public AutoCloseable open(ExtensionContext context) {
            return face.open((FaceContext) context);
        }
    }
}
