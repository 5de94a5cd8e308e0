package io.arewealive.jmx.bean;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javax.management.InstanceAlreadyExistsException;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * Tracks the MBeans that one instance has registered in the application's MBean server. Access is guarded by the lock
 * of {@link Beans}.
 */
final class RegisteredBeans {

    private final MBeanServer server;
    private final Set<ObjectName> names = new LinkedHashSet<>();

    RegisteredBeans(MBeanServer server) {
        this.server = server;
    }

    void add(ObjectName name, Object bean) {
        try {
            server.registerMBean(bean, name);
            names.add(name);
        } catch (InstanceAlreadyExistsException e) {
            throw new IllegalStateException(
                    "the MBean " + name + " is already registered: another instance with the same cluster and node name"
                            + " uses this MBeanServer; give one of them another name or its own MBeanServer",
                    e);
        } catch (JMException e) {
            throw new IllegalStateException("the MBean " + name + " cannot be registered: " + e.getMessage(), e);
        }
    }

    /**
     * Registers an MBean that all instances of a cluster share, unless one of the instances has already registered it.
     */
    void addIfAbsent(ObjectName name, Object bean) {
        try {
            if (!exists(name)) {
                add(name, bean);
            }
        } catch (IllegalStateException e) {
            if (!(e.getCause() instanceof InstanceAlreadyExistsException)) {
                throw e;
            }
        }
    }

    boolean exists(ObjectName name) {
        return server.isRegistered(name);
    }

    void remove(ObjectName name) {
        if (names.remove(name)) {
            unregister(name);
        }
    }

    void removeAll() {
        List.copyOf(names).forEach(this::remove);
    }

    private void unregister(ObjectName name) {
        try {
            server.unregisterMBean(name);
        } catch (InstanceNotFoundException e) {
            // The application has already unregistered the MBean.
        } catch (JMException e) {
            throw new IllegalStateException("the MBean " + name + " cannot be unregistered: " + e.getMessage(), e);
        }
    }
}
