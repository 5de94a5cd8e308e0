package io.arewealive.jmx.bean;

import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/**
 * Creates the names of the MBeans of one instance: {@code io.arewealive:type=T,cluster=C,node=N}. Values are quoted
 * only if the syntax requires it.
 *
 * @param cluster the name of the cluster
 * @param node the name of the reporting node
 */
public record BeanNames(String cluster, String node) {

    /** The JMX domain of all AWA MBeans. */
    public static final String DOMAIN = "io.arewealive";

    /** Returns the name of the MBean of this type. */
    public ObjectName of(String type) {
        return name("type=" + type + instance());
    }

    /**
     * Returns the name of the Health MBean. This name does not contain the node name, so it is the same on all nodes.
     */
    public ObjectName ofHealth() {
        return name("type=Health,cluster=" + value(cluster));
    }

    /** Returns the name of the MBean for one node in the node table. */
    public ObjectName ofNode(String name) {
        return name("type=Node" + instance() + ",name=" + value(name));
    }

    private String instance() {
        return ",cluster=" + value(cluster) + ",node=" + value(node);
    }

    private static ObjectName name(String keys) {
        try {
            return ObjectName.getInstance(DOMAIN + ":" + keys);
        } catch (MalformedObjectNameException e) {
            throw new IllegalStateException("invalid MBean name " + keys, e);
        }
    }

    private static String value(String text) {
        boolean plain = !text.isEmpty() && text.chars().noneMatch(c -> ",=:\"*?\n".indexOf(c) >= 0);
        return plain ? text : ObjectName.quote(text);
    }
}
