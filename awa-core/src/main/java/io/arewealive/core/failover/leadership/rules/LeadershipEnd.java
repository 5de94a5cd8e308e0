package io.arewealive.core.failover.leadership.rules;

/** How a holder lost its leadership. */
public enum LeadershipEnd {
    /** The lease expired, so the holder may still be running. */
    LEASE_EXPIRED("it did not renew its lease"),
    /** The holder's process has provably exited. */
    PROCESS_ENDED("its process ended"),
    /** The holder released the lease after its work had stopped. */
    RELEASED("it resigned"),
    /** An operator or a program revoked the lease. */
    REVOKED("revoked");

    private final String text;

    LeadershipEnd(String text) {
        this.text = text;
    }

    /**
     * Returns the text that is stored in the next holder's record. The texts must never change, because older AWA
     * versions compare them.
     */
    public String text() {
        return text;
    }
}
