package io.arewealive.junit;

import io.arewealive.Awa;
import io.arewealive.test.InMemoryAwa;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AutoClose;

class InMemoryContractTest extends AwaContract {

    @AutoClose
    private final InMemoryAwa awa = new InMemoryAwa(START);

    @Override
    Awa awa() {
        return awa;
    }

    @Override
    void advanceClock(Duration time) {
        awa.advanceClock(time);
    }

    @Override
    void letLeasesRun(Duration time) {
        awa.advanceClock(time);
    }

    @Override
    void withoutQuorum(Callable<?> check) throws Exception {
        awa.loseQuorum();
        check.call();
        awa.regainQuorum();
    }

    @Override
    void closeNode() {
        awa.close();
    }
}
