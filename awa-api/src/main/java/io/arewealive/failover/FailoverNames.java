package io.arewealive.failover;

import java.util.regex.Pattern;

/** The rule for the names of leaderships, jobs and drivers. */
final class FailoverNames {

    static final Pattern VALID = Pattern.compile("(?!-|\\.{1,2}$)[A-Za-z0-9._-]{1,64}");

    private FailoverNames() {}
}
