package io.arewealive.internal.history;

/**
 * A period in which a package or leadership stayed on one node, or was on no node.
 *
 * @param span the period
 * @param over false if the period is still ongoing
 * @param place the kind of placement
 * @param node the name of the node; empty if there was none
 * @param reason why no node held the package or leadership; empty if a node held it
 */
public record PlacementPeriod(Span span, boolean over, Place place, String node, String reason) {

    /** The kinds of placement. */
    public enum Place {
        /** On a node. */
        SOMEWHERE,
        /** On no node, although it should have been on one. */
        NOWHERE,
        /** Stopped on purpose. */
        STOPPED
    }
}
