package io.arewealive.core.packages.agents;

import io.arewealive.show.Words;

/** What a package asks of a resource. */
public enum ResourceAction {
    START("start_timeout"),
    STOP("stop_timeout"),
    MONITOR("timeout");

    private final String variable;

    ResourceAction(String variable) {
        this.variable = variable;
    }

    /** Returns the variable of a package that limits this action for all its resources. */
    public String variable() {
        return variable;
    }

    /** Returns the parameter that limits this action for one resource. Agents have their own parameters named like the variables. */
    public String parameter() {
        return "op_" + word() + "_timeout";
    }

    /** Returns the argument for an agent. */
    public String word() {
        return Words.of(this);
    }
}
