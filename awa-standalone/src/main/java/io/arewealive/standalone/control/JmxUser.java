package io.arewealive.standalone.control;

import io.arewealive.config.Setting;
import io.arewealive.spi.ExtensionContext;
import java.util.List;
import java.util.Locale;

/**
 * A user of the JMX port.
 *
 * @param name the login name
 * @param role what the user is allowed to do
 * @param password the password
 */
record JmxUser(String name, UserRole role, String password) {

    private static final String USERS = "awa.jmx.users.";
    private static final String PASSWORD = ".password";

    /** Returns all users in the settings. */
    static List<JmxUser> of(ExtensionContext context) {
        return context.awa().settings().effective().stream()
                .map(Setting::key)
                .filter(key -> key.startsWith(USERS) && key.endsWith(PASSWORD))
                .map(key -> key.substring(USERS.length(), key.length() - PASSWORD.length()))
                .map(name -> new JmxUser(
                        name,
                        role(context.setting(USERS + name + ".role").orElse("monitor")),
                        context.setting(USERS + name + PASSWORD).orElse("")))
                .toList();
    }

    private static UserRole role(String word) {
        return UserRole.valueOf(word.toUpperCase(Locale.ROOT));
    }

    @Override
    public String toString() {
        return name + " (" + role.word() + ")";
    }
}
