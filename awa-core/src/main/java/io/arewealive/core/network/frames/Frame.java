package io.arewealive.core.network.frames;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.node.NodeId;
import java.util.UUID;

/**
 * A message from one node to another.
 *
 * @param greeting whether the frame only introduces the sender and has no body for the listener
 * @param clusterId the cluster of the sender; {@code Channel.NO_CLUSTER} before it has joined one
 * @param from the sender
 * @param incarnation a number that increases with each startup of the sender
 * @param body the encoded contents
 */
public record Frame(boolean greeting, UUID clusterId, NodeId from, long incarnation, Bytes body) {}
