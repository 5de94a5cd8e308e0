package io.arewealive.core.consensus.step;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.node.NodeId;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoutedMessageTest {
    private static final Bytes CONTENT = MessageCodec.encode(new Message.Ping(7));

    @ParameterizedTest
    @ValueSource(ints = {1, 2, RoutedMessage.MAX_PATH})
    void survivesEncoding(int length) {
        for (Message message : List.of(
                new RoutedMessage.ToLeader(path(length), 42, length % 2 == 0, CONTENT),
                new RoutedMessage.FromLeader(path(length - 1), CONTENT))) {
            assertEquals(message, MessageCodec.decode(MessageCodec.encode(message)));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, RoutedMessage.MAX_PATH + 1})
    void rejectsPathWithoutSenderOrWithTooManyNodes(int length) {
        Bytes encoded = MessageCodec.encode(new RoutedMessage.ToLeader(path(length), 42, false, CONTENT));

        assertThrows(WireException.class, () -> MessageCodec.decode(encoded));
    }

    private static List<NodeId> path(int length) {
        return LongStream.range(0, length)
                .mapToObj(i -> new NodeId(new UUID(1, i)))
                .toList();
    }
}
