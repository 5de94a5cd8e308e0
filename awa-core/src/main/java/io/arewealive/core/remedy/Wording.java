package io.arewealive.core.remedy;

import io.arewealive.status.RemedyStyle;

/**
 * Chooses the text of remedies for the users of one node, based on the node's style and current state. Texts that must
 * be identical on all nodes do not use a wording; see {@link SharedTexts}.
 *
 * @param isForAdministrator true if the text is shown in the status or in a monitoring system; false if it is returned
 *     to the caller of a method
 */
public record Wording(RemedyStyle style, boolean hasQuorum, boolean isForAdministrator) {

    /** The wording of the launcher's own commands. */
    public static final Wording COMMANDS = of(RemedyStyle.COMMANDS);

    /** Creates the wording of the problems in the status. */
    public Wording(RemedyStyle style, boolean hasQuorum) {
        this(style, hasQuorum, true);
    }

    /** Returns the wording of exceptions and refusals, which does not depend on the quorum. */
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
