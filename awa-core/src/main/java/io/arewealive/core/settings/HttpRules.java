package io.arewealive.core.settings;

import java.util.List;

/** Validates the settings of the HTTP port: other hosts get access only with TLS and a password. */
record HttpRules(SettingValues values) {

    /** @param hasKeys whether the node has the keys of the cluster, from a file or from the database */
    void check(boolean hasKeys, boolean standalone) {
        if (standalone && values.find(FaceKeys.HTTP_PATH).isPresent()) {
            values.problems()
                    .warn(
                            FaceKeys.HTTP_PATH.name(),
                            values.origin(FaceKeys.HTTP_PATH),
                            "has an effect only with the Spring Boot starter; set " + FaceKeys.HTTP_PORT.name()
                                    + " instead");
        }
        String bind = values.get(FaceKeys.HTTP_BIND);
        if (values.find(FaceKeys.HTTP_PORT).isEmpty()) {
            if (!Loopback.is(bind)) {
                values.problems()
                        .warn(
                                FaceKeys.HTTP_BIND.name(),
                                values.origin(FaceKeys.HTTP_BIND),
                                "has no effect without " + FaceKeys.HTTP_PORT.name());
            }
            return;
        }
        requireOwnPort();
        if (Loopback.is(bind)) {
            return;
        }
        if (!hasKeys) {
            refuse(bind, "TLS; set " + Keys.KEYSTORE.name() + " to the cluster's keys");
        }
        if (!new JmxRules(values).hasUsers()) {
            refuse(bind, "a user; set " + FaceKeys.JMX_PASSWORD.name() + "=${file:PATH}");
        }
    }

    private void requireOwnPort() {
        for (KeySpec<Integer> other : List.of(Keys.PORT, FaceKeys.JMX_PORT)) {
            if (values.find(other).equals(values.find(FaceKeys.HTTP_PORT))) {
                values.problems()
                        .error(
                                FaceKeys.HTTP_PORT.name(),
                                values.origin(FaceKeys.HTTP_PORT),
                                "is the same as " + other.name() + "; HTTP needs a port of its own");
            }
        }
    }

    private void refuse(String bind, String missing) {
        String key = FaceKeys.HTTP_BIND.name();
        values.problems()
                .error(
                        key,
                        values.origin(FaceKeys.HTTP_BIND),
                        "\"" + bind + "\" is reachable from other machines, which needs " + missing + ", or " + key
                                + "=127.0.0.1");
    }
}
