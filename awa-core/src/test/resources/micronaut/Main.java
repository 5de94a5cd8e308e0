package com.example;

import io.micronaut.context.ApplicationContext;
import java.io.IOException;

/** Shuts down after a line of input. Then it prints whether the node is still open. */
public class Main {
    public static void main(String[] arguments) throws IOException {
        try (ApplicationContext context = ApplicationContext.builder().deduceEnvironment(false).start()) {
            System.in.read();
        }
        boolean isOpen = Thread.getAllStackTraces().keySet().stream().anyMatch(thread -> thread.getName().startsWith("awa-loop"));
        System.out.println(isOpen ? "the node is still open" : "the node is closed");
    }
}
