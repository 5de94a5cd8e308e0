package io.arewealive.core.settings;

import io.arewealive.core.settings.keys.ExtensionKeys;
import io.arewealive.core.settings.keys.KeySpec;
import io.arewealive.core.settings.keys.Keys;
import io.arewealive.core.settings.keys.SettingValues;
import io.arewealive.core.settings.types.Loopback;
import java.util.List;

/**
 * Validates the settings of the HTTP port: access from other hosts requires TLS and a password.
 *
 * @param otherKeySource text that suggests another source of keys; it is appended to the error message that asks for a
 *     keystore
 */
record HttpRules(SettingValues values, String otherKeySource) {

    /**
     * Reports invalid or ineffective HTTP settings.
     *
     * @param hasKeys whether the node has the cluster's keys, from a file or from the database
     */
    void check(boolean hasKeys, boolean standalone) {
        if (standalone && values.find(ExtensionKeys.HTTP_PATH).isPresent()) {
            values.problems()
                    .warn(
                            ExtensionKeys.HTTP_PATH.name(),
                            values.origin(ExtensionKeys.HTTP_PATH),
                            "has an effect only with the Spring Boot starter; set " + ExtensionKeys.HTTP_PORT.name()
                                    + " instead");
        }
        String bind = values.get(ExtensionKeys.HTTP_BIND);
        if (values.find(ExtensionKeys.HTTP_PORT).isEmpty()) {
            if (!Loopback.is(bind)) {
                values.problems()
                        .warn(
                                ExtensionKeys.HTTP_BIND.name(),
                                values.origin(ExtensionKeys.HTTP_BIND),
                                "has no effect without " + ExtensionKeys.HTTP_PORT.name());
            }
            return;
        }
        requireOwnPort();
        if (Loopback.is(bind)) {
            return;
        }
        if (!hasKeys) {
            refuse(bind, "TLS; set " + Keys.KEYSTORE.name() + " to the cluster's keys" + otherKeySource);
        }
        if (!new JmxRules(values).hasUsers()) {
            refuse(bind, "a user; set " + ExtensionKeys.JMX_PASSWORD.name() + "=${file:PATH}");
        }
    }

    private void requireOwnPort() {
        for (KeySpec<Integer> other : List.of(Keys.PORT, ExtensionKeys.JMX_PORT)) {
            if (values.find(other).equals(values.find(ExtensionKeys.HTTP_PORT))) {
                values.problems()
                        .error(
                                ExtensionKeys.HTTP_PORT.name(),
                                values.origin(ExtensionKeys.HTTP_PORT),
                                "is the same as " + other.name() + "; HTTP needs a port of its own");
            }
        }
    }

    private void refuse(String bind, String missing) {
        String key = ExtensionKeys.HTTP_BIND.name();
        values.problems()
                .error(
                        key,
                        values.origin(ExtensionKeys.HTTP_BIND),
                        "\"" + bind + "\" is reachable from other machines, which needs " + missing + ", or " + key
                                + "=127.0.0.1");
    }
}
