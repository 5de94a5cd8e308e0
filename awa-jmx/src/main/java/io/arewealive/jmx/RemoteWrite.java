package io.arewealive.jmx;

import io.arewealive.jmx.shape.WriteLines;
import io.arewealive.kv.KvWrite;
import java.util.List;

/**
 * A key-value write, expressed as a call to the KeyValue MBean.
 *
 * @param operation the name of the MBean operation
 * @param arguments the arguments that precede the command id
 */
record RemoteWrite(String operation, List<Object> arguments) {

    static RemoteWrite of(KvWrite write) {
        if (write instanceof KvWrite.Set set) {
            return new RemoteWrite("setBytes", List.of(set.key(), set.value().bytes(), set.lease()));
        }
        if (write instanceof KvWrite.SetIf set) {
            return new RemoteWrite(
                    "setIfBytes",
                    List.of(
                            set.key(),
                            set.operator().sign(),
                            set.operand().bytes(),
                            set.value().bytes(),
                            set.lease()));
        }
        if (write instanceof KvWrite.CompareAndSet set) {
            return set.expected()
                    .map(expected -> new RemoteWrite(
                            "compareAndSetBytes",
                            List.of(set.key(), expected.bytes(), set.value().bytes(), set.lease())))
                    .orElseGet(() -> new RemoteWrite(
                            "setIfMissingBytes", List.of(set.key(), set.value().bytes(), set.lease())));
        }
        if (write instanceof KvWrite.SetAtRevision set) {
            return new RemoteWrite(
                    "setAtRevisionBytes",
                    List.of(set.key(), set.revision(), set.value().bytes(), set.lease()));
        }
        if (write instanceof KvWrite.Unset unset) {
            return new RemoteWrite("unset", List.of(unset.key()));
        }
        if (write instanceof KvWrite.UnsetAtRevision unset) {
            return new RemoteWrite("unsetAtRevision", List.of(unset.key(), unset.revision()));
        }
        if (write instanceof KvWrite.Grant grant) {
            return new RemoteWrite("grantLease", List.of(grant.timeToLive().toMillis()));
        }
        if (write instanceof KvWrite.Renew renew) {
            return new RemoteWrite("renewLease", List.of(renew.lease()));
        }
        if (write instanceof KvWrite.Revoke revoke) {
            return new RemoteWrite("revokeLease", List.of(revoke.lease()));
        }
        return new RemoteWrite(
                "writeAll",
                List.of(WriteLines.of(write instanceof KvWrite.All all ? all : new KvWrite.All(List.of(write)))));
    }
}
