package io.arewealive.core.settings.sources;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Recognizes the environment variables that Kubernetes sets in every container for each service of its namespace.
 *
 * <p>For a service named {@code awa-jmx}, these are {@code AWA_JMX_PORT=tcp://10.96.3.4:7091} and several others. Some
 * of these variables have the names of AWA settings, but none is meant as a setting.
 */
record ServiceLinks(Map<String, String> environment) {

    private static final Pattern OF_A_SERVICE =
            Pattern.compile("SERVICE_HOST|SERVICE_PORT(_[A-Z0-9_]+)?|PORT_\\d+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?");
    private static final Pattern ADDRESS = Pattern.compile("(tcp|udp|sctp)://.*");

    /** Returns whether Kubernetes set the variable for a service. */
    boolean has(String variable) {
        if (variable.endsWith("_PORT")
                && ADDRESS.matcher(environment.getOrDefault(variable, "")).matches()) {
            return true;
        }
        Matcher rest = OF_A_SERVICE.matcher(variable);
        return IntStream.range(1, variable.length())
                .filter(at -> variable.charAt(at - 1) == '_')
                .filter(at -> rest.region(at, variable.length()).matches())
                .anyMatch(at -> environment.containsKey(variable.substring(0, at) + "SERVICE_HOST"));
    }
}
