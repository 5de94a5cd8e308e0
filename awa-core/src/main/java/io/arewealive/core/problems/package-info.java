/** What all producers of problems share: the policy of each code, muting, and the counting of repeated failures. */
@org.jspecify.annotations.NullMarked
package io.arewealive.core.problems;
