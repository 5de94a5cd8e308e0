package io.arewealive.standalone.mail;

import io.arewealive.core.senders.Mailer;
import io.arewealive.core.settings.types.ListText;
import io.arewealive.failover.Driver;
import io.arewealive.failover.DriverProvider;
import io.arewealive.part.PartSettings;
import java.time.InstantSource;

/** Creates the drivers that send emails. */
public final class MailProvider implements DriverProvider {

    @Override
    public String kind() {
        return "mail";
    }

    @Override
    public Driver create(PartSettings settings) {
        return new MailDriver(
                settings.name(), new Mailer(settings, ListText.split(settings.require("to")), InstantSource.system()));
    }
}
