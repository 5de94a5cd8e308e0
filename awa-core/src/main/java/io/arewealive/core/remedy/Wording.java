package io.arewealive.core.remedy;

import io.arewealive.status.RemedyStyle;

/**
 * Names remedies for the users of one node, in its present state. Texts that must be the same on all nodes do not use it; see
 * {@link SharedTexts}.
 */
public record Wording(RemedyStyle style, boolean hasQuorum) {

    /** The wording of the launcher's own commands. */
    public static final Wording COMMANDS = of(RemedyStyle.COMMANDS);

    /** Returns the wording for messages that do not depend on the quorum. */
    public static Wording of(RemedyStyle style) {
        return new Wording(style, true);
    }

    /** Returns the text of a remedy. A write that cannot succeed now is marked as such. */
    public String name(Remedy remedy) {
        return remedy.in(style) + (remedy.needsQuorum() && !hasQuorum ? " (once there is a quorum)" : "");
    }
}
