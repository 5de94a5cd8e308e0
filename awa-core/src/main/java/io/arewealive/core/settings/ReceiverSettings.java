package io.arewealive.core.settings;

import io.arewealive.core.base.values.UrlHost;
import io.arewealive.core.senders.InvalidAddressException;
import io.arewealive.core.senders.Mailer;
import io.arewealive.core.senders.WebhookAccess;
import io.arewealive.core.settings.keys.Families;
import io.arewealive.core.settings.keys.ReadSettings;
import io.arewealive.core.settings.keys.ReceiverKeys;
import io.arewealive.core.settings.keys.SettingValues;
import io.arewealive.core.settings.types.ListText;
import io.arewealive.part.PartSettings;
import io.arewealive.status.Severity;
import java.net.URI;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The configuration of one alert receiver.
 *
 * @param settings the receiver's settings, indexed by the last part of their keys
 */
public record ReceiverSettings(String name, Map<String, String> settings) implements PartSettings {

    private static final Map<String, String> FORMAT_BY_DOMAIN = Map.of(
            "api.powerplatform.com",
            "teams",
            "logic.azure.com",
            "teams",
            "chat.googleapis.com",
            "google-chat",
            "discord.com",
            "discord",
            "pagerduty.com",
            "pagerduty");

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

    public ReceiverKeys.Kind kind() {
        return ReceiverKeys.Kind.valueOf(constant(require("kind")));
    }

    public ReceiverKeys.Format format() {
        return ReceiverKeys.Format.valueOf(constant(find("format").orElse("awa")));
    }

    private static String constant(String word) {
        return word.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    public List<String> recipients() {
        return ListText.split(require("to")).stream().distinct().toList();
    }

    /** Returns the minimum severity of the alerts that are sent to this receiver. */
    public Severity minimum() {
        return find("severity")
                        .filter(Severity.CRITICAL.name()::equalsIgnoreCase)
                        .isPresent()
                ? Severity.CRITICAL
                : Severity.WARNING;
    }

    /** Creates the mailer for a receiver of the kind {@code mail}. */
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

    /**
     * Validates the receivers by creating them. A failure is reported as an error on the setting that contains an
     * invalid address, or otherwise on the receiver's {@code kind} setting. Each setting that the receiver ignores
     * causes a warning.
     */
    static void check(SettingValues values) {
        if (!values.problems().errors().isEmpty()) {
            return; // avoids reporting an invalid value twice
        }
        for (ReceiverSettings receiver : of(values.texts())) {
            try {
                receiver.checkOwn(values);
            } catch (IllegalArgumentException e) {
                String key =
                        receiver.prefix() + (e instanceof InvalidAddressException address ? address.setting() : "kind");
                values.problems().error(key, values.origin(key), String.valueOf(e.getMessage()));
            }
        }
    }

    private void checkOwn(SettingValues values) {
        BiConsumer<String, String> ignored = (key, why) -> values.problems()
                .warn(prefix() + key, values.origin(prefix() + key), "it has no effect, because " + why);
        var read = new ReadSettings(this);
        InstantSource clock = InstantSource.fixed(Instant.EPOCH);
        List<String> unchecked = new ArrayList<>(settings.keySet());
        unchecked.removeAll(List.of("kind", "timeout"));
        if (kind() == ReceiverKeys.Kind.MAIL) {
            mailer(read, clock);
            checkMailSecurity(ignored);
            if (recipients().isEmpty()) {
                ignored.accept("to", "it contains no address, so no mail is sent");
            }
            unchecked.removeAll(List.of("severity", "starttls"));
            if (URI.create(require("url")).getRawAuthority().contains("@")) {
                values.problems()
                        .warn(
                                prefix() + "url",
                                values.origin(prefix() + "url"),
                                "the credentials in the URL have no effect; set user and password instead");
            }
        } else {
            var unused = new WebhookAccess(read, clock, ignored);
        }
        if (kind() == ReceiverKeys.Kind.WEBHOOK) {
            checkFormat(values, ignored);
            unchecked.removeAll(List.of("severity", "format", "routing-key"));
        }
        read.warnAboutUnread(unchecked, "a receiver of the kind " + require("kind"), values);
    }

    private void checkMailSecurity(BiConsumer<String, String> ignored) {
        boolean isImplicit = require("url").startsWith("smtps:");
        boolean hasLogin = find("user").isPresent();
        Optional<Boolean> startTls = find("starttls").map(Boolean::parseBoolean);
        if (isImplicit && startTls.isPresent()) {
            ignored.accept("starttls", "smtps:// uses TLS from the start");
        } else if (hasLogin && !startTls.orElse(true)) {
            ignored.accept("starttls", "a password is never sent without TLS");
        }
        if (find("trust").isPresent() && !isImplicit && !hasLogin && !startTls.orElse(false)) {
            ignored.accept("trust", "the mail is sent without TLS; set starttls=true");
        }
    }

    private void checkFormat(SettingValues values, BiConsumer<String, String> ignored) {
        if (format() == ReceiverKeys.Format.PAGERDUTY) {
            require("routing-key");
        } else if (find("routing-key").isPresent()) {
            ignored.accept("routing-key", "the format is not pagerduty");
        }
        String host = UrlHost.of(URI.create(require("url"))).map(UrlHost::name).orElse("");
        FORMAT_BY_DOMAIN.forEach((domain, format) -> {
            if (find("format").isEmpty() && ("." + host).endsWith("." + domain)) {
                values.problems()
                        .warn(
                                prefix() + "url",
                                values.origin(prefix() + "url"),
                                "this service may not accept the default format; set " + prefix() + "format=" + format);
            }
        });
    }
}
