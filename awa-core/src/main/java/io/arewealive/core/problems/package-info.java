/**
 * Shared by all code that reports problems: the alert policy of each problem code, muting, and the counting of repeated
 * failures.
 */
@org.jspecify.annotations.NullMarked
package io.arewealive.core.problems;
