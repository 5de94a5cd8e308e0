package io.arewealive.snmp.agent;

import java.util.List;
import java.util.Optional;

/**
 * The users and the community that may access the agent.
 *
 * @param users the SNMPv3 users, who must use authentication and encryption
 * @param community the SNMPv2c access settings; empty if SNMPv2c is disabled
 */
public record Principals(List<User> users, Optional<Community> community) {

    /** Copies the list. */
    public Principals {
        users = List.copyOf(users);
    }
}
