package io.arewealive.core.network.setup;

import io.arewealive.StartException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jgroups.Version;
import org.jgroups.util.Tuple;

/** Checks the JGroups version. An embedding application may determine which version is on the class path. */
public final class JGroupsVersions {

    private static final short MAJOR = 5;
    private static final short OLDEST_MINOR = 4;
    private static final short NEWEST_MINOR = 5;
    private static final String TESTED = "5.4.10 to 5.5.9";
    private static final Pattern VERSION = Pattern.compile("(\\d{1,2})\\.(\\d{1,2})\\.");
    private static final Method FIRST = firstGetter();

    private JGroupsVersions() {}

    /** Throws {@link StartException} if the JGroups version on the class path is not supported. */
    public static void requireSupported() {
        if (!isSupported(Version.getMajor(), Version.getMinor())) {
            throw new StartException(
                    StartException.Reason.INCOMPLETE,
                    "JGroups " + Version.printVersion() + " is on the class path; AWA works with " + TESTED
                            + ": set the version of org.jgroups:jgroups in the build of the application");
        }
    }

    /**
     * Returns true if the version file of JGroups names a supported version. Unlike {@link #requireSupported}, this
     * initializes no class of JGroups, which is slow.
     */
    public static boolean appearsSupported() {
        try (InputStream file = Version.class.getResourceAsStream("/" + Version.VERSION_FILE)) {
            var properties = new Properties();
            properties.load(file == null ? InputStream.nullInputStream() : file);
            Matcher version = VERSION.matcher(properties.getProperty(Version.VERSION_PROPERTY, ""));
            return version.lookingAt()
                    && isSupported(Short.parseShort(version.group(1)), Short.parseShort(version.group(2)));
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Returns true if this JGroups version is supported. Untested newer minor versions are accepted, because they may
     * work.
     */
    private static boolean isSupported(short major, short minor) {
        return major == MAJOR && minor >= OLDEST_MINOR;
    }

    /** Throws an exception if a peer's JGroups version is incompatible with the local version. */
    public static void requireCompatible(short version) throws IOException {
        if (!isCompatible(version)) {
            throw new OtherVersionException(version);
        }
    }

    /** Returns the first value of a pair. The name of the getter depends on the JGroups version. */
    public static <T> T first(Tuple<T, ?> pair) throws IOException {
        try {
            @SuppressWarnings("unchecked") // as declared by the tuple
            T first = (T) FIRST.invoke(pair);
            return first;
        } catch (ReflectiveOperationException e) {
            throw new IOException("this JGroups version is not supported: " + e, e);
        }
    }

    private static Method firstGetter() {
        return Stream.of(Tuple.class.getMethods())
                .filter(method ->
                        method.getName().equals("val1") || method.getName().equals("getVal1"))
                .filter(method -> method.getParameterCount() == 0)
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException("JGroups " + Version.printVersion() + " is not supported"));
    }

    /** Returns true if a peer's JGroups version is compatible with the local version. */
    public static boolean isCompatible(short version) {
        return Version.isBinaryCompatible(version) || (isBetweenTested(version) && isBetweenTested(Version.version));
    }

    private static boolean isBetweenTested(short version) {
        short minor = Version.getMinor(version);
        return Version.getMajor(version) == MAJOR && minor >= OLDEST_MINOR && minor <= NEWEST_MINOR;
    }

    /** Returns the message for a node with an incompatible version. */
    public static String describe(short version) {
        return "another protocol: JGroups " + Version.print(version) + ", this node has " + Version.printVersion();
    }

    /** The peer uses an incompatible JGroups version. */
    public static final class OtherVersionException extends IOException {
        private static final long serialVersionUID = 1;

        OtherVersionException(short version) {
            super(describe(version));
        }
    }
}
