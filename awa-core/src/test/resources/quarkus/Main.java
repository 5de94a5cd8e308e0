package com.example;

import io.arewealive.Awa;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.annotations.QuarkusMain;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.io.IOException;

/** Shuts down after a line of input, or fails at the end of its startup. Then it prints whether the node is still open. */
@QuarkusMain
public class Main {
    public static void main(String[] arguments) {
        Quarkus.run(Application.class, (code, failure) -> {
            boolean isOpen = Thread.getAllStackTraces().keySet().stream().anyMatch(thread -> thread.getName().startsWith("awa-loop"));
            System.out.println(isOpen ? "the node is still open" : "the node is closed");
            System.out.println("failure: " + failure + (failure == null ? "" : ", caused by " + failure.getCause()));
            System.exit(code);
        });
    }

    public static class Application implements QuarkusApplication {
        @Override
        public int run(String... arguments) throws IOException {
            System.in.read();
            return 0;
        }
    }

    @Singleton
    static class LastObserver {
        void start(@Observes @Priority(Integer.MAX_VALUE) StartupEvent event, Awa awa) {
            if (Boolean.getBoolean("test.fail")) {
                throw new IllegalStateException("the startup fails on purpose");
            }
        }
    }
}
