package io.arewealive.core.settings.types;

/** Descriptions of the origins of settings, other than files and options. */
public final class Origins {

    public static final String BUILDER = "builder";
    public static final String DEFAULT = "default";
    public static final String FORMER = "an earlier start, file last-start";
    public static final String CLUSTER = "cluster";
    public static final String FREE_PORT = "the first free port";

    private static final String PROFILE = "profile ";

    private Origins() {}

    public static String profile(Profile profile) {
        return PROFILE + ValueTypes.word(profile);
    }

    public static boolean isProfile(String origin) {
        return origin.startsWith(PROFILE);
    }

    public static String systemProperty(String key) {
        return "system property " + key;
    }

    public static String variable(String name) {
        return "environment " + name;
    }
}
