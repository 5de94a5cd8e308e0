package io.arewealive.spi;

/**
 * Lets a framework report that the application refuses traffic for a reason of its own, for example while it starts.
 * Such an instance is not ready, and does not count as a replacement for an instance whose essential check is down. The
 * {@link io.arewealive.Awa} instance that the builder starts implements this interface. Implementations are thread-safe.
 */
public interface TrafficState {

    /** Sets whether the application refuses traffic. The default is false. */
    void setRefusesTraffic(boolean refuses);
}
