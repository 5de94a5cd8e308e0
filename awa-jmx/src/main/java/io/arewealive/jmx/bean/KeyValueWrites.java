package io.arewealive.jmx.bean;

import io.arewealive.Cluster;
import io.arewealive.internal.OperatorAccess;
import io.arewealive.jmx.open.Arguments;
import io.arewealive.jmx.open.Operation;
import io.arewealive.jmx.open.Parameter;
import io.arewealive.jmx.shape.WriteLines;
import io.arewealive.kv.KeyValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Operator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Creates the operations that write keys. An operation that takes values has two variants: one takes the values as
 * text, and the other, with the suffix {@code Bytes}, takes them as bytes.
 */
final class KeyValueWrites {

    private static final String WRITES = "writes";
    private static final String KEY = "key";
    private static final String VALUE = "value";
    private static final String OPERATOR = "operator";
    private static final String OPERAND = "operand";
    private static final String EXPECTED = "expected";
    private static final String REVISION = "revision";
    private static final String LEASE = "lease";

    private final Cluster cluster;
    private final ValueForm form;
    private final List<Operation> operations = new ArrayList<>();

    private KeyValueWrites(Cluster cluster, ValueForm form) {
        this.cluster = cluster;
        this.form = form;
    }

    static List<Operation> of(Cluster cluster) {
        List<Operation> all = new ArrayList<>();
        for (var form : ValueForm.values()) {
            all.addAll(new KeyValueWrites(cluster, form).ofValues());
        }
        all.addAll(operations(
                cluster,
                "unset",
                "Removes a key, and any directories that become empty as a result.",
                List.of(key()),
                List.of(),
                arguments -> new KvWrite.Unset(arguments.exactText(KEY))));
        all.addAll(operations(
                cluster,
                "unsetAtRevision",
                "Removes a key if it was last written at this revision.",
                List.of(key(), revision()),
                List.of(),
                arguments -> new KvWrite.UnsetAtRevision(arguments.exactText(KEY), arguments.number(REVISION))));
        all.addAll(operations(
                cluster,
                "writeAll",
                "Executes several writes atomically: all of them, or none if any of them is refused.",
                List.of(Parameter.text(
                        WRITES,
                        "One write per line: the operation name, then its arguments in parameter order."
                                + " Keys and values are in Base64, or - if empty. Also available: grant MILLIS,"
                                + " renew LEASE, revoke LEASE, requireLease LEASE and requireRevision KEY"
                                + " REVISION. Use the word new to refer to the lease that the same call grants.")),
                List.of(),
                arguments -> WriteLines.read(arguments.exactText(WRITES))));
        return all;
    }

    /** Creates all overloads of a key-value write operation. */
    static List<Operation> operations(
            Cluster cluster,
            String name,
            String description,
            List<Parameter> parameters,
            List<Parameter> more,
            Function<Arguments, KvWrite> write) {
        return WriteOperations.operations(
                cluster,
                name,
                description,
                parameters,
                more,
                (signed, arguments) -> storeOf(signed)
                        .write(
                                CommandIds.readOptional(arguments, signed.keyValue()),
                                write.apply(arguments),
                                Timeouts.LOG.read(arguments)));
    }

    /** JMX clients are operators, who must be able to repair internal records. */
    private static KeyValue storeOf(Cluster cluster) {
        return cluster instanceof OperatorAccess access ? access.unguardedKeyValue() : cluster.keyValue();
    }

    private List<Operation> ofValues() {
        var value = form.parameter(VALUE, "The new value");
        add(
                "set",
                "Writes a value unconditionally.",
                List.of(key(), value),
                arguments -> new KvWrite.Set(arguments.exactText(KEY), form.read(arguments, VALUE), lease(arguments)));
        add(
                "setIf",
                "Writes a value if comparing the current value with the operand, using the operator, yields true.",
                List.of(key(), operator(), form.parameter(OPERAND, "The value to compare with"), value),
                arguments -> new KvWrite.SetIf(
                        arguments.exactText(KEY),
                        Operator.of(arguments.text(OPERATOR)),
                        form.read(arguments, OPERAND),
                        form.read(arguments, VALUE),
                        lease(arguments)));
        add(
                "setIfMissing",
                "Writes a value if the key does not exist.",
                List.of(key(), value),
                arguments -> new KvWrite.CompareAndSet(
                        arguments.exactText(KEY), Optional.empty(), form.read(arguments, VALUE), lease(arguments)));
        add(
                "compareAndSet",
                "Writes a value if the current value equals the expected one.",
                List.of(key(), form.parameter(EXPECTED, "The expected current value"), value),
                arguments -> new KvWrite.CompareAndSet(
                        arguments.exactText(KEY),
                        Optional.of(form.read(arguments, EXPECTED)),
                        form.read(arguments, VALUE),
                        lease(arguments)));
        add(
                "setAtRevision",
                "Writes a value if the key was last written at this revision. With revision 0, writes"
                        + " only if the key does not exist.",
                List.of(key(), revision(), value),
                arguments -> new KvWrite.SetAtRevision(
                        arguments.exactText(KEY),
                        arguments.number(REVISION),
                        form.read(arguments, VALUE),
                        lease(arguments)));
        return operations;
    }

    private void add(String name, String description, List<Parameter> parameters, Function<Arguments, KvWrite> write) {
        operations.addAll(operations(
                cluster,
                name + form.suffix(),
                description,
                parameters,
                List.of(Parameter.number(
                        LEASE,
                        "lease number",
                        "Lease to bind the key to, or 0 for none. The key is removed when the lease"
                                + " expires or is revoked.")),
                write));
    }

    private static long lease(Arguments arguments) {
        return arguments.has(LEASE) ? arguments.number(LEASE) : 0;
    }

    private static Parameter key() {
        return Parameter.text(KEY, "The key, for example app/db/primary.");
    }

    private static Parameter revision() {
        return Parameter.number(
                REVISION, "changes", "The revision at which the key was last written, as returned by get.");
    }

    private static Parameter operator() {
        return Parameter.text(
                OPERATOR,
                "Comparison operator: "
                        + Arrays.stream(Operator.values()).map(Operator::sign).collect(Collectors.joining(" ")) + ".");
    }
}
