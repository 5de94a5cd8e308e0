package io.arewealive.core.remedy;

import io.arewealive.status.RemedyStyle;

/**
 * Names remedies for the users of one node, in its present state. Texts that must be the same on all nodes do not use it; see
 * {@link SharedTexts}.
 *
 * @param isForAdministrator whether the text is shown in a console, as opposed to being returned to the caller of a method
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

    /** Returns the text of a remedy. A write that cannot succeed now is marked as such. */
    public String name(Remedy remedy) {
        return (isForAdministrator ? remedy.forAdministrator(style) : remedy.in(style))
                + (remedy.needsQuorum() && !hasQuorum ? " (once there is a quorum)" : "");
    }
}
