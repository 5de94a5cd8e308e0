package io.arewealive.core.settings;

import io.arewealive.core.settings.AwaConfig.Security;
import io.arewealive.core.settings.keys.ExtensionKeys;
import io.arewealive.core.settings.keys.KeySpec;
import io.arewealive.core.settings.keys.Keys;
import io.arewealive.core.settings.keys.SettingValues;
import io.arewealive.core.settings.types.Loopback;
import io.arewealive.core.settings.types.Origins;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Validates the settings of the JMX port: access needs a password, and passwords are not sent over a network
 * unencrypted.
 */
final class JmxRules {

    private static final String USERS = "awa.jmx.users.";
    private static final String PASSWORD = ".password";
    private static final String ROLE = ".role";

    private final SettingValues values;

    JmxRules(SettingValues values) {
        this.values = values;
    }

    void check(Security security, boolean standalone) {
        checkPasswords();
        if (values.find(ExtensionKeys.JMX_PORT).isEmpty()) {
            return;
        }
        if (!standalone) {
            values.problems()
                    .warn(
                            ExtensionKeys.JMX_PORT.name(),
                            values.origin(ExtensionKeys.JMX_PORT),
                            "has no effect if AWA is embedded: the MBeans are registered in the application's MBean server, so the application must open the JMX port");
            return;
        }
        checkUsers();
        requireKeysBeyondLoopback(security);
    }

    private void checkPasswords() {
        Set<String> known = users(PASSWORD);
        users(ROLE).stream().filter(user -> !known.contains(user)).forEach(user -> {
            String key = USERS + user + ROLE;
            SettingValues.Value said = values.texts().get(key);
            values.problems()
                    .error(
                            key,
                            said == null ? Origins.DEFAULT : said.origin(),
                            "the user has no password; set " + USERS + user + PASSWORD + "=${file:PATH}");
        });
    }

    boolean hasUsers() {
        return !users(PASSWORD).isEmpty();
    }

    private void checkUsers() {
        if (!hasUsers()) {
            error(
                    ExtensionKeys.JMX_PORT,
                    "no user can log in; set " + ExtensionKeys.JMX_PASSWORD.name() + "=${file:PATH} and "
                            + ExtensionKeys.JMX_ROLE.name() + "=monitor or operator");
        }
    }

    private void requireKeysBeyondLoopback(Security security) {
        String bind = values.get(ExtensionKeys.JMX_BIND);
        if (!Loopback.is(bind) && security.keystore().isEmpty()) {
            error(
                    ExtensionKeys.JMX_BIND,
                    "\"" + bind
                            + "\" is reachable from other machines, and passwords would be sent over the network unencrypted,"
                            + " because " + Keys.KEYSTORE.name() + " is not set; set it to the cluster's keys, or "
                            + ExtensionKeys.JMX_BIND.name() + "=127.0.0.1");
        }
    }

    private Set<String> users(String end) {
        return values.texts().keySet().stream()
                .filter(key -> key.startsWith(USERS) && key.endsWith(end))
                .map(key -> key.substring(USERS.length(), key.length() - end.length()))
                .collect(Collectors.toSet());
    }

    private void error(KeySpec<?> spec, String message) {
        values.problems().error(spec.name(), values.origin(spec), message);
    }
}
