/**
 * Typed snapshots of the replicated records below {@code awa/}: one format, read once per change, shared by all
 * components of a node.
 */
@org.jspecify.annotations.NullMarked
package io.arewealive.core.records;
