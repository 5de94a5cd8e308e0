package com.example;

import io.arewealive.Awa;
import java.util.Map;
import org.apache.commons.configuration2.Configuration;
import org.apache.commons.configuration2.MapConfiguration;

/** Starts a node whose cluster name comes from Commons Configuration, and prints the node's settings. */
public class Service {

    public static void main(String... args) {
        var configuration = new MapConfiguration(Map.of("application", "orders", "awa.cluster", "${application}"));
        try (Awa awa = Awa.builder().resource(Configuration.class, configuration).name("one").port(0).inMemory().first().start()) {
            awa.settings().effective().forEach(each -> System.out.println(each.key() + "=" + each.value() + " from " + each.origin()));
        }
    }
}
