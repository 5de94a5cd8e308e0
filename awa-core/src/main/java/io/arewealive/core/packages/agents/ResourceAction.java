package io.arewealive.core.packages.agents;

import io.arewealive.internal.show.Words;

/** An action that a package performs on a resource. */
public enum ResourceAction {
    START("start_timeout"),
    STOP("stop_timeout"),
    MONITOR("timeout");

    private final String variable;

    ResourceAction(String variable) {
        this.variable = variable;
    }

    /** Returns the package variable that sets this action's timeout for all resources together. */
    public String variable() {
        return variable;
    }

    /**
     * Returns the name of the parameter that sets this action's timeout for one resource, such as
     * {@code op_stop_timeout}. The name differs from the package-wide {@link #variable}, because some agents already
     * use the variable's name for a parameter of their own.
     */
    public String parameter() {
        return "op_" + word() + "_timeout";
    }

    /** Returns the command-line argument that selects this action in an agent. */
    public String word() {
        return Words.of(this);
    }
}
