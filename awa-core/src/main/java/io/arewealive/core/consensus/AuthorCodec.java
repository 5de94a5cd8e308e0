package io.arewealive.core.consensus;

import io.arewealive.Cluster;
import io.arewealive.core.base.wire.WireReader;

/** Reads the author of a command, a change or a lease from a binary form. */
public final class AuthorCodec {

    /**
     * The maximum size of a stored author, in bytes. Earlier versions stored authors up to this size, so a stored
     * author may exceed the limit of {@link Cluster#requireAuthor}.
     */
    private static final int MAX_BYTES = 128 * 3;

    private AuthorCodec() {}

    public static String read(WireReader in) {
        return in.text(MAX_BYTES);
    }
}
