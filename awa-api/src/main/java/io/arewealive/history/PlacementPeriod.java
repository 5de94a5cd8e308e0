package io.arewealive.history;

/**
 * A period in which a package or leadership was on the same node, or on none.
 *
 * @param span the period
 * @param over whether it has ended
 * @param place the kind of placement
 * @param node the name of the node; empty if there was none
 * @param reason why no node held it; empty if one did
 */
public record PlacementPeriod(Span span, boolean over, Place place, String node, String reason) {

    /** The kinds of placement. */
    public enum Place {
        /** On a node. */
        SOMEWHERE,
        /** On no node, although it should have been. */
        NOWHERE,
        /** Stopped on purpose. */
        STOPPED
    }
}
