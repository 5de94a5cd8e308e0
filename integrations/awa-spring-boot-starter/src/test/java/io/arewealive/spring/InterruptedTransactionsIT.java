package io.arewealive.spring;

import static io.arewealive.spring.Applications.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.Awa;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;

/** What happens to the transaction of an annotated method that is interrupted. */
class InterruptedTransactionsIT {
    private final Applications applications = new Applications();

    @AfterEach
    void close() {
        applications.close();
    }

    /** Records the outcome of the last transaction of each method. */
    @EnableTransactionManagement(proxyTargetClass = true)
    @SuppressWarnings("serial") // never serialized
    static class Transactions extends AbstractPlatformTransactionManager {
        final Map<String, String> outcomes = new ConcurrentHashMap<>();

        @Override
        protected Object doGetTransaction() {
            return new Object();
        }

        @Override
        protected void doBegin(Object transaction, TransactionDefinition definition) {}

        @Override
        protected void doCommit(DefaultTransactionStatus status) {
            record(status, "commit");
        }

        @Override
        protected void doRollback(DefaultTransactionStatus status) {
            record(status, "rollback");
        }

        private void record(DefaultTransactionStatus status, String outcome) {
            String name = status.getTransactionName();
            outcomes.put(name.substring(name.lastIndexOf('.') + 1), outcome);
        }
    }

    @Transactional
    static class Jobs {
        @ClusterScheduled(name = "interrupted", cron = "@yearly", timeLimit = "1s")
        void interrupted() throws InterruptedException {
            new CountDownLatch(1).await();
        }

        @ClusterScheduled(name = "wrapped", cron = "@yearly", timeLimit = "1s")
        void wrapped() throws IOException {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        }

        @ClusterScheduled(name = "flagged", cron = "@yearly", timeLimit = "1s")
        void flagged() throws IOException {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("the upload was aborted");
            }
        }

        @Transactional(noRollbackFor = InterruptedException.class)
        @ClusterScheduled(name = "exempt", cron = "@yearly", timeLimit = "1s")
        void exempt() throws InterruptedException {
            new CountDownLatch(1).await();
        }

        @ClusterScheduled(name = "checked", cron = "@yearly")
        void checked() throws IOException {
            throw new IOException("not an interruption");
        }

        @ClusterScheduled(name = "complete", cron = "@yearly")
        void complete() {}

        void other() throws InterruptedException {
            throw new InterruptedException();
        }
    }

    @Test
    void onlyInterruptedRunsWithoutTheirOwnRuleAreRolledBack() {
        var context = applications.start(List.of(Transactions.class, Jobs.class), "awa.first=true");
        Map<String, String> outcomes = context.getBean(Transactions.class).outcomes;

        for (String job : List.of("interrupted", "wrapped", "flagged", "exempt", "checked", "complete")) {
            context.getBean(Awa.class).jobs().runNow(job).orElseThrow();
        }
        assertThrows(InterruptedException.class, context.getBean(Jobs.class)::other);

        awaiting().until(() -> outcomes.size() == 7);
        assertEquals(
                Map.of(
                        "interrupted", "rollback",
                        "wrapped", "rollback",
                        "flagged", "rollback",
                        "exempt", "commit",
                        "checked", "commit",
                        "complete", "commit",
                        "other", "commit"),
                outcomes);
    }

    static class Relay {
        private final CountDownLatch started = new CountDownLatch(1);

        boolean hasStarted() {
            return started.getCount() == 0;
        }

        @Transactional
        @WhileLeader("relay")
        void relay() throws InterruptedException {
            started.countDown();
            new CountDownLatch(1).await();
        }
    }

    /** Spring creates the proxy of such a bean before it initializes the bean. */
    static class SelfInjectedRelay extends Relay {
        @Autowired
        void setSelf(SelfInjectedRelay self) {}
    }

    @ParameterizedTest
    @ValueSource(classes = {Relay.class, SelfInjectedRelay.class})
    void leaderTaskIsRolledBackAtShutdown(Class<?> type) {
        var context = applications.start(
                List.of(Transactions.class, type), "awa.first=true", "spring.main.allow-circular-references=true");
        Map<String, String> outcomes = context.getBean(Transactions.class).outcomes;
        awaiting().until(context.getBean(Relay.class)::hasStarted);

        context.close();

        assertEquals(Map.of("relay", "rollback"), outcomes);
    }
}
