package io.arewealive.core.senders;

import java.time.Instant;
import java.util.Optional;

/**
 * An email in plain text.
 *
 * @param id the message id with its angle brackets, by which mail programs recognize a duplicate
 * @param inReplyTo the id of the email that this one continues
 */
public record Mail(String id, Optional<String> inReplyTo, Instant date, String subject, String text) {}
