package io.arewealive.core.remedy;

import io.arewealive.spi.RemedyStyle;

/**
 * Formats the remedies in messages for the users of one node, for example as launcher commands or as Java calls. The
 * text depends on the node's {@link RemedyStyle} and current state. Texts that must be identical on all nodes do not
 * use this class; see {@link SharedTexts}.
 *
 * @param isForAdministrator true if the text is shown in the status or in a monitoring system; false if it is returned
 *     to the caller of a method
 */
public record Wording(RemedyStyle style, boolean hasQuorum, boolean isForAdministrator) {

    /** Formats remedies as launcher commands. */
    public static final Wording COMMANDS = of(RemedyStyle.COMMANDS);

    /** Creates an instance for the problems in the status, which an administrator reads. */
    public Wording(RemedyStyle style, boolean hasQuorum) {
        this(style, hasQuorum, true);
    }

    /** Returns an instance for exceptions and refusals. Its texts do not depend on the quorum. */
    public static Wording of(RemedyStyle style) {
        return new Wording(style, true, false);
    }

    /**
     * Returns the text of a remedy. If the remedy is a write and there is no quorum, the text says that it requires
     * one.
     */
    public String name(Remedy remedy) {
        return (isForAdministrator ? remedy.forAdministrator(style) : remedy.in(style))
                + (remedy.needsQuorum() && !hasQuorum ? " (once there is a quorum)" : "");
    }
}
