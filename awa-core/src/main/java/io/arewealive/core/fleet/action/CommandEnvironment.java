package io.arewealive.core.fleet.action;

import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.fleet.service.ServiceRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The environment variables that the commands of an action get. */
public final class CommandEnvironment {

    private CommandEnvironment() {}

    /** Returns the environment variables that every command receives, given the current role of the service. */
    public static Map<String, String> of(Action action, ServiceDefinition service, String role) {
        Map<String, String> variables = new TreeMap<>();
        variables.put("AWA_ACTION_ID", Long.toString(action.id()));
        variables.put("AWA_SERVICE", service.name());
        variables.put("AWA_HOST", service.info().host());
        variables.put("AWA_ROLE", role);
        variables.put("AWA_CLUSTER", service.info().cluster());
        return variables;
    }

    /**
     * Returns the additional environment variables for the promote and demote commands. The {@code AWA_OTHER_*}
     * variables describe the other service of a master switch or, outside a switch, the current master.
     */
    public static Map<String, String> ofRoleChange(Action action, ServiceDefinition service, ActionsSnapshot cluster) {
        MasterRules rules = cluster.masterRules();
        List<String> group = rules.group(service.key());
        Optional<String> other = action.order()
                .counterpart()
                .map(Level.SERVICES::key)
                .or(() -> group.stream().filter(rules::isMaster).findFirst());
        Optional<ServiceRecord> record = other.map(cluster.states()::get);
        String addresses = group.stream()
                .flatMap(key -> Stream.ofNullable(cluster.states().get(key)))
                .map(each -> each.info().host() + ":" + each.ties().port())
                .collect(Collectors.joining(" "));
        return Map.of(
                "AWA_SERVICE_PORT", service.handling().endpoint().port(),
                "AWA_OTHER_SERVICE", other.map(Level::nameIn).orElse(""),
                "AWA_OTHER_HOST", record.map(each -> each.info().host()).orElse(""),
                "AWA_OTHER_PORT", record.map(each -> each.ties().port()).orElse(""),
                "AWA_GROUP_ADDRESSES", addresses);
    }
}
