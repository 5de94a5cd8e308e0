package com.example;

import io.arewealive.Awa;
import io.arewealive.failover.Schedule;
import io.arewealive.spring.ClusterScheduled;
import io.arewealive.spring.LeaderOnly;
import java.time.Duration;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Lazy;
import org.springframework.stereotype.Component;

/** Prints which beans of AWA it has. */
@SpringBootApplication
public class AotShop {
    public static void main(String[] arguments) throws Exception {
        var context = SpringApplication.run(AotShop.class, arguments);
        if (context.getEnvironment().containsProperty("test.requires-node")) {
            Awa awa = context.getBean(NodeUser.class).awa;
            System.out.println("the required node has joined: " + awa.awaitJoined(Duration.ofSeconds(3)));
        }
        context.getBean(Reports.class).clean();
        boolean hasNode = Thread.getAllStackTraces().keySet().stream().anyMatch(thread -> thread.getName().startsWith("awa-loop"));
        System.out.println("started with aot=" + AotDetector.useGeneratedArtifacts() + " node=" + hasNode + " injected="
                + context.getBean(Reports.class).hasNode() + ".");
    }

    @Component
    public static class Reports {
        private final boolean hasNode;

        public Reports(ObjectProvider<Awa> node) {
            hasNode = node.getIfAvailable() != null;
        }

        public boolean hasNode() {
            return hasNode;
        }

        @ClusterScheduled(name = "report", cron = "* * * * * *")
        public void write() {
            System.out.println("a task has run");
        }

        @LeaderOnly
        public void clean() {
            System.out.println("a task has run");
        }
    }

    /** Without AOT, this bean cannot be created while AWA is disabled. */
    @Lazy
    @Component
    public static class NodeUser {
        final Awa awa;

        public NodeUser(Awa awa) {
            this.awa = awa;
            awa.schedule("invoices", Schedule.every(Duration.ofSeconds(1)), due -> System.out.println("a task has run"));
        }
    }
}
