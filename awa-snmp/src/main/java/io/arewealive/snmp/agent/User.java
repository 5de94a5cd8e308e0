package io.arewealive.snmp.agent;

import java.nio.charset.StandardCharsets;
import org.snmp4j.security.AuthHMAC192SHA256;
import org.snmp4j.security.AuthHMAC384SHA512;
import org.snmp4j.security.AuthSHA;
import org.snmp4j.security.PrivAES128;
import org.snmp4j.security.PrivAES256;
import org.snmp4j.security.UsmUser;
import org.snmp4j.smi.OctetString;

/**
 * An SNMPv3 user. Users can access the agent, and their credentials are used to send notifications.
 *
 * @param name the user name
 * @param auth the authentication protocol
 * @param authPassword the authentication password
 * @param strongPriv whether to use AES-256 instead of AES-128
 * @param privPassword the privacy (encryption) password
 */
public record User(String name, Auth auth, Secret authPassword, boolean strongPriv, Secret privPassword) {

    /** The authentication protocols. SHA-1 is only for clients that support nothing else, such as Perl's Net::SNMP. */
    public enum Auth {
        SHA_1,
        SHA_256,
        SHA_512
    }

    /** Returns this user as an SNMP4J {@link UsmUser}. */
    public UsmUser usm() {
        return new UsmUser(
                octets(name),
                switch (auth) {
                    case SHA_1 -> AuthSHA.ID;
                    case SHA_256 -> AuthHMAC192SHA256.ID;
                    case SHA_512 -> AuthHMAC384SHA512.ID;
                },
                octets(authPassword.text()),
                strongPriv ? PrivAES256.ID : PrivAES128.ID,
                octets(privPassword.text()));
    }

    private static OctetString octets(String text) {
        return new OctetString(text.getBytes(StandardCharsets.UTF_8));
    }
}
