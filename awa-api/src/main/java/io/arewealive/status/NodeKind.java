package io.arewealive.status;

/** What runs a node. */
public enum NodeKind {
    /** An instance of an application that embeds AWA. */
    APPLICATION,
    /** The launcher, or a witness. */
    SERVER,
    /** The node has not reported its kind yet. An older version of AWA never reports it. */
    UNKNOWN
}
