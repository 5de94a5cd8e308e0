package io.arewealive.core.settings;

import io.arewealive.core.senders.InvalidAddressException;
import io.arewealive.core.senders.Mailer;
import io.arewealive.core.senders.Webhook;
import io.arewealive.core.settings.keys.Families;
import io.arewealive.core.settings.keys.ReadSettings;
import io.arewealive.core.settings.keys.ReceiverKeys;
import io.arewealive.core.settings.keys.SettingValues;
import io.arewealive.core.settings.types.ListText;
import io.arewealive.part.PartSettings;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A configured receiver of alerts.
 *
 * @param settings its settings, by the last part of their keys
 */
public record ReceiverSettings(String name, Map<String, String> settings) implements PartSettings {

    /** Copies the map. */
    public ReceiverSettings {
        settings = Map.copyOf(settings);
    }

    /** Returns the receivers of a validated configuration, ordered by name. */
    public static List<ReceiverSettings> of(AwaConfig config) {
        return of(config.texts().byKey());
    }

    private static List<ReceiverSettings> of(Map<String, SettingValues.Value> texts) {
        return Families.of(texts, ReceiverKeys.RECEIVERS).entrySet().stream()
                .map(each -> new ReceiverSettings(each.getKey(), each.getValue()))
                .toList();
    }

    @Override
    public String prefix() {
        return ReceiverKeys.RECEIVERS + name + ".";
    }

    @Override
    public Optional<String> find(String key) {
        return Optional.ofNullable(settings.get(key));
    }

    public boolean isMail() {
        return require("kind").equalsIgnoreCase(ReceiverKeys.Kind.MAIL.name());
    }

    /** Returns the lowest severity that the receiver asks for. */
    public Severity minimum() {
        return find("severity")
                        .filter(Severity.CRITICAL.name()::equalsIgnoreCase)
                        .isPresent()
                ? Severity.CRITICAL
                : Severity.WARNING;
    }

    /** Creates the sender of a receiver of the kind {@code mail}. */
    public Mailer mailer(InstantSource clock) {
        return mailer(this, clock);
    }

    private static Mailer mailer(PartSettings settings, InstantSource clock) {
        try {
            Class.forName("org.eclipse.angus.mail.smtp.SMTPTransport", false, ReceiverSettings.class.getClassLoader());
        } catch (ClassNotFoundException | LinkageError e) {
            throw new IllegalArgumentException("mail needs the dependency org.eclipse.angus:angus-mail; add it", e);
        }
        return new Mailer(settings, ListText.split(settings.require("to")), clock);
    }

    /** Reports receivers that cannot be created as problems of their {@code kind}, and settings that have no effect on them as warnings. */
    static void check(SettingValues values) {
        if (!values.problems().errors().isEmpty()) {
            return; // a setting that is invalid by itself is not reported twice
        }
        for (ReceiverSettings receiver : of(values.texts())) {
            try {
                var read = new ReadSettings(receiver);
                if (receiver.isMail()) {
                    mailer(read, InstantSource.fixed(Instant.EPOCH));
                } else {
                    Webhook.of(read);
                }
                List<String> ofKind = receiver.settings().keySet().stream()
                        .filter(key -> !key.equals("kind") && !key.equals("severity"))
                        .toList();
                read.warnAboutUnread(ofKind, "a receiver of the kind " + receiver.require("kind"), values);
            } catch (IllegalArgumentException e) {
                String key =
                        receiver.prefix() + (e instanceof InvalidAddressException address ? address.setting() : "kind");
                values.problems().error(key, values.origin(key), String.valueOf(e.getMessage()));
            }
        }
    }
}
