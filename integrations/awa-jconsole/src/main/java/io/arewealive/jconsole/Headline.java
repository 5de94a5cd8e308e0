package io.arewealive.jconsole;

/** A verdict and the sentence that explains it. */
record Headline(Verdict verdict, String text) {

    /**
     * Returns whether the verdict is the current health of the cluster, as opposed to a reason why the health is
     * unknown.
     */
    boolean isCurrent() {
        return verdict == Verdict.OK || verdict == Verdict.WARNING || verdict == Verdict.CRITICAL;
    }
}
