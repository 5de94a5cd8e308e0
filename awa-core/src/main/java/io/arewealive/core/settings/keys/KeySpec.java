package io.arewealive.core.settings.keys;

import io.arewealive.core.settings.types.ValueType;
import java.util.Locale;
import java.util.Optional;

/**
 * The specification of a setting, or of a family of settings whose names contain {@code NAME}.
 *
 * @param name for example {@code awa.node.port} or {@code awa.snmp.users.NAME.auth-protocol}
 * @param type parses and formats the value
 * @param defaultText the default value, if it does not depend on anything else
 * @param defaultNote a description of the default for the documentation
 * @param secret whether the value is masked wherever it is shown
 * @param clusterWide whether the setting is stored in the replicated log and is the same on all nodes
 * @param usedBy the module that reads the setting
 * @param description the documentation of the setting, in one or two sentences
 * @param <T> the type of the value
 */
public record KeySpec<T>(
        String name,
        ValueType<T> type,
        Optional<String> defaultText,
        String defaultNote,
        boolean secret,
        boolean clusterWide,
        String usedBy,
        String description) {

    private static final String PLACEHOLDER = "NAME";
    private static final int MAX_NAME_LENGTH = 64;
    private static final String FAMILY_MARK = "." + PLACEHOLDER;

    public static <T> KeySpec<T> of(String name, ValueType<T> type, String description) {
        return new KeySpec<>(name, type, Optional.empty(), "none", false, false, "awa-core", description);
    }

    KeySpec<T> defaultsTo(String text) {
        return new KeySpec<>(name, type, Optional.of(text), text, secret, clusterWide, usedBy, description);
    }

    /**
     * Returns a copy with a default that is only documented. The code that reads the setting must apply the default
     * itself.
     */
    KeySpec<T> documentedDefault(String note) {
        return new KeySpec<>(name, type, Optional.empty(), note, secret, clusterWide, usedBy, description);
    }

    KeySpec<T> asSecret() {
        return new KeySpec<>(name, type, defaultText, defaultNote, true, clusterWide, usedBy, description);
    }

    KeySpec<T> asClusterWide() {
        return new KeySpec<>(name, type, defaultText, defaultNote, secret, true, usedBy, description);
    }

    KeySpec<T> forModule(String module) {
        return new KeySpec<>(name, type, defaultText, defaultNote, secret, clusterWide, module, description);
    }

    /** Returns this setting under its former name; empty if it has none. */
    public Optional<KeySpec<?>> formerly() {
        String former = FormerNames.former(name);
        return former.equals(name)
                ? Optional.empty()
                : Optional.of(new KeySpec<>(
                        former, type, defaultText, defaultNote, secret, clusterWide, usedBy, description));
    }

    /** Returns true if this is a family of settings, in which {@code NAME} stands for a name that the user chooses. */
    public boolean isFamily() {
        return name.contains(FAMILY_MARK);
    }

    /** Returns the name of the environment variable, such as {@code AWA_NODE_PORT}. */
    public String environmentName() {
        return environmentForm(name);
    }

    /** Returns whether this specification applies to the key. */
    boolean covers(String key) {
        return isFamily()
                ? placeholderValue(name, key)
                        .filter(text -> text.chars().allMatch(KeySpec::isNameCharacter))
                        .isPresent()
                : name.equals(key);
    }

    /**
     * Returns the key that an environment variable sets; empty if the variable does not match this specification. For a
     * family of settings, the part of the variable that matches {@code NAME} is converted to lowercase. For example,
     * {@code AWA_SERVICES_DB_URL} sets {@code awa.services.db.url}.
     */
    Optional<String> keyOfVariable(String variable) {
        if (!isFamily()) {
            return variable.equals(environmentName()) ? Optional.of(name) : Optional.empty();
        }
        return placeholderValue(environmentName(), variable)
                .filter(text -> text.chars().allMatch(each -> isNameCharacter(each) && each != '-' && !isLower(each)))
                .map(text -> name.replace(PLACEHOLDER, text.toLowerCase(Locale.ROOT)));
    }

    /** Returns the value in canonical form, in which equal values have the same text. */
    public String canonical(String text) {
        return type.print(type.parse(text));
    }

    /**
     * Returns the part of the text that corresponds to {@code NAME} in the template; empty if the text does not match
     * the template.
     */
    private static Optional<String> placeholderValue(String template, String text) {
        int prefixLength = template.indexOf(PLACEHOLDER);
        int suffixLength = template.length() - prefixLength - PLACEHOLDER.length();
        int length = text.length() - prefixLength - suffixLength;
        return length >= 1
                        && length <= MAX_NAME_LENGTH
                        && text.startsWith(template.substring(0, prefixLength))
                        && text.endsWith(template.substring(template.length() - suffixLength))
                ? Optional.of(text.substring(prefixLength, prefixLength + length))
                : Optional.empty();
    }

    private static boolean isNameCharacter(int each) {
        return isLower(each)
                || (each >= 'A' && each <= 'Z')
                || (each >= '0' && each <= '9')
                || each == '_'
                || each == '-';
    }

    private static boolean isLower(int each) {
        return each >= 'a' && each <= 'z';
    }

    /** Returns the name of the environment variable for a key. */
    public static String environmentForm(String key) {
        return key.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
    }
}
