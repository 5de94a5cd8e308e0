package io.arewealive.core.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.face.Face;
import io.arewealive.face.FaceContext;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation")
class FormerExtensionIT {
    private static final Problem PROBLEM = new Problem(Severity.WARNING, "former", "it is open", "close it");

    /** Every node of these tests loads it; it acts only on one that has a latch. */
    public static final class Former implements Face {
        @Override
        public String name() {
            return "former";
        }

        @Override
        public AutoCloseable open(FaceContext context) {
            context.resource(CountDownLatch.class).ifPresent(closed -> context.tell(List.of(PROBLEM)));
            return () -> context.resource(CountDownLatch.class).ifPresent(CountDownLatch::countDown);
        }
    }

    @Test
    void nodeOpensAndClosesAnExtensionOfTheFormerType() {
        var closed = new CountDownLatch(1);

        try (Awa awa = Awa.builder()
                .inMemory()
                .first()
                .set("awa.node.port", "0")
                .resource(CountDownLatch.class, closed)
                .start()) {
            assertTrue(awa.status().problems().contains(PROBLEM));
        }

        assertEquals(0, closed.getCount());
    }
}
