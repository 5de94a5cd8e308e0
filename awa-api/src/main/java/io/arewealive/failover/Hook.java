package io.arewealive.failover;

/**
 * Callbacks that run when this node gains or loses a leadership. Register a hook with {@link Failover#addHook}. See
 * {@link Driver} for the methods and an example.
 */
public interface Hook extends Driver {}
