package io.arewealive.snmp.agent;

import io.arewealive.node.NodeId;
import java.nio.charset.StandardCharsets;
import org.snmp4j.smi.OctetString;

/**
 * The identity of an SNMP engine.
 *
 * @param id 5 to 32 octets, which never change
 * @param boots the boot counter, which only increases
 */
public record EngineIdentity(OctetString id, int boots) {

    private static final int MAX_LENGTH = 32;
    /**
     * The engine id prefix: the enterprise number of SNMP4J, as in SNMP4J's own engine ids, followed by 4 for the
     * format "text".
     */
    private static final byte[] PREFIX = {(byte) 0x80, 0x00, 0x13, 0x70, 4};

    /** Returns the id of a new engine for this node. */
    public static OctetString of(NodeId node) {
        return idOf(node.toString().replace("-", ""));
    }

    /** Returns an engine id that contains the given text, truncated to fit. */
    static OctetString idOf(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        var id = new OctetString(PREFIX);
        id.append(java.util.Arrays.copyOf(bytes, Math.min(bytes.length, MAX_LENGTH - PREFIX.length)));
        return id;
    }
}
