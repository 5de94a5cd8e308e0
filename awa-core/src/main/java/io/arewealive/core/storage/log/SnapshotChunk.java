package io.arewealive.core.storage.log;

import io.arewealive.core.base.wire.Bytes;

/**
 * A chunk of a snapshot's data.
 *
 * @param totalBytes the length of the snapshot's entire data
 * @param data the chunk; empty if the requested offset is at or beyond the end
 */
public record SnapshotChunk(long totalBytes, Bytes data) {}
