package io.arewealive.snmp.agent;

import io.arewealive.snmp.mib.View;
import io.arewealive.snmp.tree.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.snmp4j.PDU;
import org.snmp4j.smi.Null;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.VariableBinding;

/**
 * Creates the response to one request from a single view (RFC 3416, 4.2). A GETBULK response has at most {@link
 * #MAX_BINDINGS} bindings, and its repetitions are truncated so that it fits in an unfragmented packet.
 *
 * @param tree the MIB objects
 * @param view the source of their values
 */
record PduProcessor(Tree tree, View view) {

    /** The maximum number of bindings in a request and in a response. Zabbix requests up to 128 at once. */
    static final int MAX_BINDINGS = 128;

    private static final int MAX_RESPONSE_BYTES = 1_280;

    List<VariableBinding> get(PDU request) {
        List<VariableBinding> answer = new ArrayList<>(request.size());
        for (int i = 0; i < request.size(); i++) {
            OID oid = request.get(i).getOid();
            answer.add(new VariableBinding(oid, tree.get(view, oid)));
        }
        return answer;
    }

    List<VariableBinding> next(PDU request) {
        List<VariableBinding> answer = new ArrayList<>(request.size());
        for (int i = 0; i < request.size(); i++) {
            answer.add(next(request.get(i).getOid()));
        }
        return answer;
    }

    List<VariableBinding> bulk(PDU request, int largest) {
        int nonRepeaters = Math.min(Math.max(0, request.getNonRepeaters()), request.size());
        int room = Math.min(largest, MAX_RESPONSE_BYTES);
        List<VariableBinding> answer = new ArrayList<>();
        for (int i = 0; i < nonRepeaters && answer.size() < MAX_BINDINGS; i++) {
            VariableBinding found = next(request.get(i).getOid());
            room -= found.getBERLength();
            answer.add(found);
        }
        List<OID> places = new ArrayList<>();
        for (int i = nonRepeaters; i < request.size(); i++) {
            places.add(request.get(i).getOid());
        }
        repeat(places, Math.max(0, request.getMaxRepetitions()), room, answer);
        return answer;
    }

    /**
     * Adds the bindings for the repetitions of a GETBULK request. The first binding of a response is added even if it
     * is too large. Otherwise the response would be empty, and a client that walks the MIB would loop forever.
     */
    private void repeat(List<OID> places, int times, int room, List<VariableBinding> answer) {
        int left = room;
        boolean more = !places.isEmpty();
        for (int time = 0; time < times && more; time++) {
            more = false;
            for (int i = 0; i < places.size(); i++) {
                VariableBinding found = next(places.get(i));
                left -= found.getBERLength();
                if (answer.size() >= MAX_BINDINGS || (left < 0 && !answer.isEmpty())) {
                    return;
                }
                answer.add(found);
                places.set(i, found.getOid());
                more |= !found.isException();
            }
        }
    }

    private VariableBinding next(OID after) {
        Optional<VariableBinding> found = tree.next(view, after);
        return found.orElseGet(() -> new VariableBinding(after, Null.endOfMibView));
    }
}
