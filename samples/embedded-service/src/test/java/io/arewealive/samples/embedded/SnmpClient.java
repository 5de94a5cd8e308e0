package io.arewealive.samples.embedded;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.snmp4j.CommunityTarget;
import org.snmp4j.PDU;
import org.snmp4j.Snmp;
import org.snmp4j.mp.SnmpConstants;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.OctetString;
import org.snmp4j.smi.UdpAddress;
import org.snmp4j.smi.VariableBinding;
import org.snmp4j.transport.DefaultUdpTransportMapping;

/** Sends the same SNMPv2c requests as {@code snmpget} and {@code snmpwalk}, so that the test needs no Net-SNMP. */
record SnmpClient(int port, String community) {

    String get(String oid) throws IOException {
        return send(PDU.GET, new OID(oid)).getVariable().toString();
    }

    /** Returns the values below an OID, sorted. */
    List<String> walk(String oid) throws IOException {
        var root = new OID(oid);
        List<String> values = new ArrayList<>();
        VariableBinding next = send(PDU.GETNEXT, root);
        while (!next.isException() && next.getOid().startsWith(root)) {
            values.add(next.getVariable().toString());
            next = send(PDU.GETNEXT, next.getOid());
        }
        return values.stream().sorted().toList();
    }

    private VariableBinding send(int type, OID oid) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        var target = new CommunityTarget<UdpAddress>(new UdpAddress(loopback, port), new OctetString(community));
        target.setVersion(SnmpConstants.version2c);
        target.setTimeout(5_000);
        var request = new PDU();
        request.setType(type);
        request.add(new VariableBinding(oid));
        try (var snmp = new Snmp(new DefaultUdpTransportMapping(new UdpAddress(loopback, 0)))) {
            snmp.listen();
            PDU response = snmp.send(request, target).getResponse();
            if (response == null) {
                throw new IOException("the SNMP agent on port " + port + " does not respond");
            }
            return response.get(0);
        }
    }
}
