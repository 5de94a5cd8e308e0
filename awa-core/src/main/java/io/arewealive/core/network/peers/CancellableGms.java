package io.arewealive.core.network.peers;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.logging.Log;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.GmsImpl;
import org.jgroups.protocols.pbcast.JoinRsp;
import org.jspecify.annotations.Nullable;

/**
 * The JGroups membership protocol with two extensions: joining can be canceled, so that a closing channel need not wait
 * for responses, and duplicate nodes are rejected.
 */
public final class CancellableGms extends GMS {

    private final AtomicBoolean joinCancelled = new AtomicBoolean();
    private volatile Optional<DuplicateNodes> duplicateNodes = Optional.empty();
    private volatile Consumer<String> rejectionListener = why -> {};

    public CancellableGms() {
        setId(ClassConfigurator.getProtocolId(GMS.class));
    }

    /** Rejects nodes that use the id of a running member, and reports when this node itself is rejected. */
    public void rejectDuplicates(DuplicateNodes others, Consumer<String> onRefusal) {
        duplicateNodes = Optional.of(others);
        rejectionListener = onRefusal;
    }

    /**
     * Returns a logger that demotes warnings and info messages to debug level. The GMS role implementations use this
     * logger to report each join attempt, and to describe a view without peers as a new cluster. AWA reports the
     * outcome itself.
     */
    @Override
    public Log getLog() {
        return (Log) Proxy.newProxyInstance(
                Log.class.getClassLoader(), new Class<?>[] {Log.class}, (proxy, method, arguments) -> {
                    Method target = List.of("warn", "info").contains(method.getName())
                            ? Log.class.getMethod("debug", method.getParameterTypes())
                            : method;
                    return target.invoke(log, arguments);
                });
    }

    /** Aborts a join in progress, without installing a view. */
    public void cancelJoin() {
        joinCancelled.set(true);
    }

    /**
     * Processes membership requests only if this node has a view. Without a view, JGroups would log warnings for them.
     */
    @Override
    protected void process(Collection<GmsImpl.Request> requests) {
        if (view != null) {
            super.process(requests);
        }
    }

    /**
     * Rejects duplicate nodes. If this node itself is rejected, it keeps trying to join for a while, because its
     * previous process may not have been removed yet.
     */
    @Override
    protected @Nullable Object handle(GmsHeader header, Message message) {
        if (header.getType() == GmsHeader.JOIN_REQ && isRejected(header.getMember())) {
            return null;
        }
        if (header.getType() == GmsHeader.JOIN_RSP) {
            JoinRsp answer = readJoinRsp(message.getArray(), message.getOffset(), message.getLength());
            if (answer != null && answer.getFailReason() != null) {
                rejectionListener.accept(answer.getFailReason());
                return null;
            }
        }
        return super.handle(header, message);
    }

    private boolean isRejected(Address newcomer) {
        View current = view;
        if (current == null) {
            return false;
        }
        Optional<String> objection =
                duplicateNodes.flatMap(each -> each.rejectionReason(newcomer, current.getMembers(), local_addr));
        objection.ifPresent(why -> sendJoinResponse(new JoinRsp(why), newcomer));
        return objection.isPresent();
    }

    @Override
    public boolean isLeaving() {
        return super.isLeaving() || (joinCancelled.get() && view == null);
    }
}
