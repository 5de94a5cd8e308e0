package io.arewealive.jmx.shape;

import io.arewealive.heartbeat.StateCode;
import io.arewealive.internal.show.Words;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Provides the state of every service, instance, check and package as a map of strings, for metrics collectors that
 * cannot read arrays of composite data.
 */
public final class Conditions {

    /** The state that is reported for a subject that is down for a known reason, such as maintenance. */
    private static final String EXPECTED = "known cause";

    private Conditions() {}

    /** Returns the states, indexed by kind and name, such as {@code service shop}. */
    public static Map<String, String> of(ClusterStatus status) {
        Map<String, String> all = new TreeMap<>();
        status.sections()
                .of(Section.SERVICES)
                .forEach(each -> all.put("service " + each.name(), state(each.code(), each.cause())));
        status.sections()
                .of(Section.INSTANCES)
                .forEach(each -> all.put("instance " + each.name(), state(each.code(), each.cause())));
        status.sections()
                .of(Section.CHECKS)
                .forEach(each -> all.put("check " + each.name() + "/" + each.node(), state(each.code(), each.cause())));
        status.sections()
                .of(Section.PACKAGES)
                .forEach(each -> all.put("package " + each.name(), Words.of(each.state())));
        return all;
    }

    private static String state(StateCode code, Optional<String> cause) {
        return code != StateCode.RUNNING && cause.isPresent() ? EXPECTED : code.text();
    }
}
