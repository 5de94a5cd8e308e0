package io.arewealive.failover;

/** Callbacks that run when this node gains or loses a leadership, for {@link Failover#addHook}. {@link Driver} describes them. */
public interface Hook extends Driver {}
