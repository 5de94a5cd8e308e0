package io.arewealive.snmp.agent;

import java.util.List;
import org.snmp4j.MessageDispatcher;
import org.snmp4j.MessageDispatcherImpl;
import org.snmp4j.mp.CounterSupport;
import org.snmp4j.mp.MPv2c;
import org.snmp4j.security.AuthHMAC192SHA256;
import org.snmp4j.security.AuthHMAC384SHA512;
import org.snmp4j.security.AuthSHA;
import org.snmp4j.security.PrivAES128;
import org.snmp4j.security.PrivAES256;
import org.snmp4j.security.SecurityModels;
import org.snmp4j.security.SecurityProtocols;
import org.snmp4j.security.SecurityProtocols.SecurityProtocolSet;
import org.snmp4j.security.USM;

/**
 * An SNMP engine that shares no state with other engines in the same JVM, whether they belong to AWA or to the
 * application. The SNMP4J singletons are not modified. Supports SNMPv3 and optionally SNMPv2c, but not SNMPv1.
 *
 * @param dispatcher receives and sends messages
 * @param usm the user-based security model, which holds the users
 * @param counters the statistics
 */
public record Engine(MessageDispatcher dispatcher, USM usm, Counters counters) {

    private static final int MAX_PEERS = 1_000;

    /** Creates an engine with these users. */
    public static Engine of(EngineIdentity identity, List<User> users, boolean v2c) {
        var protocols = new SecurityProtocols(SecurityProtocolSet.none);
        protocols.addAuthenticationProtocol(new AuthHMAC192SHA256());
        protocols.addAuthenticationProtocol(new AuthHMAC384SHA512());
        if (users.stream().anyMatch(user -> user.auth() == User.Auth.SHA_1)) {
            protocols.addAuthenticationProtocol(new AuthSHA());
        }
        protocols.addPrivacyProtocol(new PrivAES128());
        protocols.addPrivacyProtocol(new PrivAES256());
        var counters = new Counters();
        var support = new CounterSupport();
        support.addCounterListener(counters);
        var usm = new USM(protocols, identity.id(), identity.boots(), support);
        users.forEach(user -> usm.addUser(user.usm()));
        var models = new SecurityModels().addSecurityModel(usm);
        var v3 = new ReadableReports(identity.id().getValue(), protocols, models, support);
        v3.setMaxEngineIdCacheSize(MAX_PEERS);
        // Make the first message id non-negative. SNMP4J derives it by shifting the low 16 bits of the boot counter, so
        // half of the results are negative, and receivers drop messages with a negative id.
        v3.setCurrentMsgID(v3.getNextMsgID() & Integer.MAX_VALUE);
        var dispatcher = new MessageDispatcherImpl();
        dispatcher.addMessageProcessingModel(v3);
        if (v2c) {
            dispatcher.addMessageProcessingModel(new MPv2c());
        }
        dispatcher.addCounterListener(counters);
        return new Engine(dispatcher, usm, counters);
    }
}
