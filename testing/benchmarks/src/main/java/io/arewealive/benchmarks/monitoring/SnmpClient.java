package io.arewealive.benchmarks.monitoring;

import java.io.IOException;
import org.snmp4j.CommunityTarget;
import org.snmp4j.MessageDispatcherImpl;
import org.snmp4j.PDU;
import org.snmp4j.ScopedPDU;
import org.snmp4j.Snmp;
import org.snmp4j.Target;
import org.snmp4j.TransportStateReference;
import org.snmp4j.UserTarget;
import org.snmp4j.mp.CounterSupport;
import org.snmp4j.mp.MPv2c;
import org.snmp4j.mp.MPv3;
import org.snmp4j.mp.SnmpConstants;
import org.snmp4j.security.AuthHMAC192SHA256;
import org.snmp4j.security.PrivAES128;
import org.snmp4j.security.SecurityLevel;
import org.snmp4j.security.SecurityModels;
import org.snmp4j.security.SecurityProtocols;
import org.snmp4j.security.USM;
import org.snmp4j.security.UsmUser;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.OctetString;
import org.snmp4j.smi.UdpAddress;
import org.snmp4j.smi.VariableBinding;
import org.snmp4j.transport.DefaultUdpTransportMapping;

/** An SNMP manager that sends the requests of a monitoring console and keeps the last message that it sent. */
final class SnmpClient implements AutoCloseable {

    /** The SNMPv2c community and the SNMPv3 user name. */
    static final String NAME = "bench";

    static final String AUTH_PASSWORD = "auth-of-bench";
    static final String PRIV_PASSWORD = "priv-of-bench";

    private static final int MAX_REPETITIONS = 50;
    private static final long TIMEOUT = 5_000;

    private final boolean v3;
    private final Snmp snmp;
    private final Target<UdpAddress> target;
    private final RecordingTransport transport;

    private SnmpClient(boolean v3, Snmp snmp, Target<UdpAddress> target, RecordingTransport transport) {
        this.v3 = v3;
        this.snmp = snmp;
        this.target = target;
        this.transport = transport;
    }

    /** Creates a client for SNMPv2c. */
    static SnmpClient v2c(int port) throws IOException {
        var target = new CommunityTarget<>(address(port), new OctetString(NAME));
        target.setVersion(SnmpConstants.version2c);
        return open(false, target);
    }

    /** Creates a client for SNMPv3 with SHA-256 authentication and AES-128 encryption. */
    static SnmpClient v3(int port) throws IOException {
        var target = new UserTarget<UdpAddress>();
        target.setAddress(address(port));
        target.setVersion(SnmpConstants.version3);
        target.setSecurityLevel(SecurityLevel.AUTH_PRIV);
        target.setSecurityName(new OctetString(NAME));
        return open(true, target);
    }

    private static UdpAddress address(int port) {
        return new UdpAddress("127.0.0.1/" + port);
    }

    private static SnmpClient open(boolean v3, Target<UdpAddress> target) throws IOException {
        target.setTimeout(TIMEOUT);
        var dispatcher = new MessageDispatcherImpl();
        dispatcher.addMessageProcessingModel(v3 ? createV3Model() : new MPv2c());
        var transport = new RecordingTransport();
        var snmp = new Snmp(dispatcher, transport);
        snmp.listen();
        return new SnmpClient(v3, snmp, target, transport);
    }

    private static MPv3 createV3Model() {
        var protocols = new SecurityProtocols(SecurityProtocols.SecurityProtocolSet.none);
        protocols.addAuthenticationProtocol(new AuthHMAC192SHA256());
        protocols.addPrivacyProtocol(new PrivAES128());
        byte[] id = MPv3.createLocalEngineID();
        var usm = new USM(protocols, new OctetString(id), 0);
        usm.addUser(new UsmUser(
                new OctetString(NAME),
                AuthHMAC192SHA256.ID,
                new OctetString(AUTH_PASSWORD),
                PrivAES128.ID,
                new OctetString(PRIV_PASSWORD)));
        return new MPv3(id, null, protocols, new SecurityModels().addSecurityModel(usm), new CounterSupport());
    }

    /**
     * Sends a GET and returns the request message.
     *
     * @throws IOException if the response has no value
     */
    byte[] captureGet(OID oid) throws IOException {
        PDU pdu = pdu(PDU.GET, oid);
        VariableBinding binding = send(pdu).get(0);
        if (binding.isException()) {
            throw new IOException(oid + " is " + binding.getVariable());
        }
        return transport.lastMessage();
    }

    /** Walks a column and returns the number of its rows. */
    int walk(OID column) throws IOException {
        int rows = 0;
        OID position = column;
        while (true) {
            PDU pdu = pdu(PDU.GETBULK, position);
            pdu.setMaxRepetitions(MAX_REPETITIONS);
            PDU response = send(pdu);
            for (VariableBinding binding : response.getVariableBindings()) {
                if (binding.isException() || !binding.getOid().startsWith(column)) {
                    return rows;
                }
                position = binding.getOid();
                rows++;
            }
        }
    }

    private PDU pdu(int type, OID oid) {
        PDU pdu = v3 ? new ScopedPDU() : new PDU();
        pdu.setType(type);
        pdu.add(new VariableBinding(oid));
        return pdu;
    }

    private PDU send(PDU pdu) throws IOException {
        PDU response = snmp.send(pdu, target).getResponse();
        if (response == null
                || response.getErrorStatus() != 0
                || response.size() == 0
                || response.getType() != PDU.RESPONSE) {
            throw new IOException("no valid response from " + target.getAddress() + ": " + response);
        }
        return response;
    }

    @Override
    public void close() throws IOException {
        snmp.close();
    }

    /** Keeps the last message sent. */
    private static final class RecordingTransport extends DefaultUdpTransportMapping {

        private volatile byte[] lastMessage = {};

        RecordingTransport() throws IOException {
            super(new UdpAddress("127.0.0.1/0"));
        }

        byte[] lastMessage() {
            return lastMessage.clone();
        }

        @Override
        public void sendMessage(
                UdpAddress address, byte[] message, TransportStateReference reference, long timeout, int retries)
                throws IOException {
            lastMessage = message.clone();
            super.sendMessage(address, message, reference, timeout, retries);
        }
    }
}
