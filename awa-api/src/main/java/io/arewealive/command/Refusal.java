package io.arewealive.command;

/**
 * The reasons why the cluster refuses a command. JMX and JSON show {@link #NO_MATCH} as {@code no-match}, and so on.
 */
public enum Refusal {
    /** Another node in the node table has this name. */
    NAME_TAKEN,
    /** The node table contains no node with this id or name. */
    NO_SUCH_NODE,
    /** The node is alive; deleting it requires {@code force}. */
    NODE_IS_LIVE,
    /** The id is retired and can never be used again. */
    ID_RETIRED,
    /** A value is invalid. */
    INVALID,
    /** The node table is full. */
    LIMIT,
    /** The key already has this value, whatever the condition. */
    ALREADY_SET,
    /** The current value of the key does not match the condition. */
    NO_MATCH,
    /** The key to compare or remove does not exist. */
    KEY_MISSING,
    /** The key-value store would exceed {@code awa.kv.max-bytes}. */
    FULL,
    /** The lease does not exist, has expired or was revoked. */
    LEASE_GONE,
    /** The maximum number of leases is reached. */
    TOO_MANY_LEASES
}
