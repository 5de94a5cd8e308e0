package io.arewealive.status;

/** What runs a node. */
public enum NodeKind {
    /** An instance of an application that embeds AWA. */
    APPLICATION,
    /** The launcher, or a witness. */
    SERVER,
    /** The reporting node has not been told. An older version of AWA does not report its kind. */
    UNKNOWN
}
