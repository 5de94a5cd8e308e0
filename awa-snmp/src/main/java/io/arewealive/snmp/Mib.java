package io.arewealive.snmp;

import io.arewealive.node.NodeId;
import io.arewealive.snmp.agent.EngineIdentity;
import io.arewealive.snmp.mib.AwaMib;
import io.arewealive.snmp.mib.MibText;
import io.arewealive.snmp.mib.Root;
import java.util.HexFormat;

/**
 * Provides the text of AWA-MIB, for import into an SNMP manager.
 *
 * <pre>{@code
 * Files.writeString(Path.of("AWA-MIB.txt"), Mib.text(Mib.DEFAULT_ROOT));
 * }</pre>
 */
public final class Mib {

    /** The default root object identifier (OID). */
    public static final String DEFAULT_ROOT = AwaMib.DEFAULT_ROOT;

    private Mib() {}

    /**
     * Returns the SNMP engine id, in hexadecimal, that a node's agent derives from the node id at its first startup.
     * The agent keeps that engine id even if the node id changes later. If the node id has changed, read the engine id
     * from the file {@code snmp-engine} in the data directory instead.
     */
    public static String engineId(NodeId node) {
        return HexFormat.of().formatHex(EngineIdentity.of(node).getValue());
    }

    /**
     * Returns the MIB module in SMIv2.
     *
     * @param root an object identifier, as numbers separated by dots
     * @throws IllegalArgumentException if the identifier is invalid; the message states the rule
     */
    public static String text(String root) {
        return MibText.of(new Root(root));
    }
}
