package io.arewealive.core.failover.jobs;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Determines from the options of the JDWP agent whether a JVM was launched for debugging. */
final class DebugAgent {

    private static final Pattern ARGUMENT =
            Pattern.compile("(?:-agentlib:jdwp=|-Xrunjdwp:|-agentpath:[^=]*jdwp\\.\\w+=)(.*)");

    /** With these options, the agent starts only after an exception or a command. */
    private static final Pattern DEFERRED = Pattern.compile("onthrow=.*|onuncaught=y|onjcmd=y");

    private DebugAgent() {}

    /**
     * Returns true if the JVM needs a debugger to start, because it connects to a debugger or waits for one. A debug
     * port that is merely open does not count, because production JVMs often have one.
     */
    static boolean isLaunchedForDebugging(List<String> jvmArguments) {
        return jvmArguments.stream()
                .map(ARGUMENT::matcher)
                .filter(Matcher::matches)
                .anyMatch(agent -> requiresDebugger(List.of(agent.group(1).split(",", -1))));
    }

    /**
     * Returns true if these agent options make the JVM need a debugger. The agent's defaults are {@code server=n} and
     * {@code suspend=y}.
     */
    private static boolean requiresDebugger(List<String> options) {
        boolean isOpenPort = options.contains("server=y") && options.contains("suspend=n");
        return !isOpenPort && options.stream().noneMatch(DEFERRED.asMatchPredicate());
    }
}
