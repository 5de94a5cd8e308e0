package io.arewealive.standalone.command.kv;

import io.arewealive.standalone.cli.Seconds;
import io.arewealive.standalone.cli.Times;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;

/** Parses the time to live of a lease: a number of seconds, or a number with a unit up to hours. */
final class LeaseTime implements ITypeConverter<Duration> {

    private static final ITypeConverter<Duration> LONG = new Times();
    private static final ITypeConverter<Duration> SHORT = new Seconds();

    @Override
    public Duration convert(String text) throws Exception {
        return text.endsWith("h") ? LONG.convert(text) : SHORT.convert(text);
    }
}
