/** The SNMP agent and notifications of a node. */
module io.arewealive.snmp {
    requires io.arewealive.api;
    requires org.slf4j;
    requires org.snmp4j;
    requires static org.jspecify;

    provides io.arewealive.spi.NodeExtension with
            io.arewealive.snmp.SnmpExtension;
}
