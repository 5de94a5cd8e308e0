package io.arewealive.junit;

import io.arewealive.Awa;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RealNodeContractIT extends AwaContract {

    @RegisterExtension
    final AwaCluster cluster = AwaCluster.of("tested", "second", "third").startingAt(START);

    @Override
    Awa awa() {
        return cluster.node("tested");
    }

    @Override
    void advanceClock(Duration time) {
        cluster.advanceClock(time);
    }

    @Override
    void letLeasesRun(Duration time) {
        // They run in real time while the test waits.
    }

    @Override
    void withoutQuorum(Callable<?> check) throws Exception {
        cluster.kill("second");
        cluster.kill("third");
        try {
            check.call();
        } finally {
            cluster.restart("second");
            cluster.restart("third");
        }
    }

    @Override
    void closeNode() {
        cluster.stop("tested");
        cluster.restart("tested");
    }
}
