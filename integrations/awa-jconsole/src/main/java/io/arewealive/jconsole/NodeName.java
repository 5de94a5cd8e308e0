package io.arewealive.jconsole;

import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/** Identifies a node in the monitored JVM by the name of its {@code Cluster} MBean. */
record NodeName(ObjectName clusterBean) {

    ObjectName eventsBean() throws MalformedObjectNameException {
        return new ObjectName(clusterBean.getDomain() + ":type=Events,cluster=" + clusterBean.getKeyProperty("cluster")
                + ",node=" + clusterBean.getKeyProperty("node"));
    }

    /** Returns the label for the node selector. */
    @Override
    public String toString() {
        return unquoted("node") + " (cluster " + unquoted("cluster") + ")";
    }

    private String unquoted(String key) {
        String value = clusterBean.getKeyProperty(key);
        return value.startsWith("\"") ? ObjectName.unquote(value) : value;
    }
}
