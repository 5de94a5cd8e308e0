package io.arewealive.spring;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Determines from the application's properties whether other hosts can read a page. The address of a request is not
 * used, because a reverse proxy or a sidecar makes requests from other hosts look local.
 */
record WebAccess(Environment environment) {

    /** Returns whether the application's web server listens only on loopback. */
    boolean isServerLocal() {
        return isLoopback("server.address");
    }

    /** Returns whether Actuator listens only on loopback. A separate management port has its own address. */
    boolean isActuatorLocal() {
        return environment.getProperty("management.server.port", "").isEmpty()
                ? isServerLocal()
                : isLoopback("management.server.address");
    }

    /** Returns whether other hosts can read the details of the health endpoint or a health group without a login. */
    boolean areHealthDetailsPublic() {
        Map<String, String> health = Binder.get(environment)
                .bind("management.endpoint.health", Bindable.mapOf(String.class, String.class))
                .orElseGet(Map::of);
        return !isActuatorLocal()
                && health.entrySet().stream()
                        .anyMatch(each -> each.getKey().matches("(?i).*details")
                                && each.getValue().equalsIgnoreCase("always"));
    }

    private boolean isLoopback(String property) {
        String address = environment.getProperty(property, "");
        try {
            return !address.isEmpty() && InetAddress.getByName(address).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
