package io.arewealive.jmx.bean;

import io.arewealive.Cluster;
import io.arewealive.command.Outcome;
import io.arewealive.failover.PackageChange;
import io.arewealive.failover.PackageStatus;
import io.arewealive.internal.show.Words;
import io.arewealive.jmx.open.Arguments;
import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.OpenBean;
import io.arewealive.jmx.open.Parameter;
import io.arewealive.status.Section;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The MBean that defines and manages failover packages. The status of the packages is in the Cluster MBean. */
public final class PackagesBean {

    /** The {@code type} key in the name of this MBean. */
    public static final String TYPE = "Packages";

    /** The name of the operation that creates a package or replaces its definition. */
    public static final String DEFINE = "define";

    private static final String PACKAGE = "package";
    private static final String NODE = "node";
    private static final String SECONDS = "seconds";
    private static final String FORCE = "force";
    private static final String VARIABLES = "variables";

    private PackagesBean() {}

    static OpenBean<Cluster> of(Cluster cluster) {
        OpenBean.Builder<Cluster> bean = OpenBean.<Cluster>describe(
                        "Defines and manages failover packages. Their status is in the Cluster MBean.", () -> cluster)
                .attribute(Field.texts(
                        "packageNames",
                        "Names of all packages.",
                        shown -> shown.status().sections().of(Section.PACKAGES).stream()
                                .map(PackageStatus::name)
                                .toList()));
        for (PackageChange.Operation operation : PackageChange.Operation.values()) {
            WriteOperations.operations(
                            cluster,
                            Words.of(operation),
                            operation.description(),
                            required(operation),
                            optional(operation),
                            (signed, arguments) -> change(operation, signed, arguments))
                    .forEach(bean::operation);
        }
        WriteOperations.operations(
                        cluster,
                        DEFINE,
                        "Creates a package, or replaces its definition.",
                        List.of(
                                Parameter.text(PACKAGE, "Name of the package, and of its control scripts."),
                                Parameter.text(
                                        VARIABLES,
                                        "Variables as in control scripts, separated by semicolons, for example"
                                                + " stop_timeout=60;preferred_owner=node1. A package that consists"
                                                + " only of addresses has scripted=no;ip=10.0.0.50;prefix=24.")),
                        List.of(),
                        (signed, arguments) -> signed.packages()
                                .define(
                                        CommandIds.readOptional(arguments, signed.packages()),
                                        arguments.text(PACKAGE),
                                        variables(arguments.exactText(VARIABLES)),
                                        Timeouts.LOG.read(arguments)))
                .forEach(bean::operation);
        return bean.build();
    }

    private static List<Parameter> required(PackageChange.Operation operation) {
        List<Parameter> parameters = new ArrayList<>(List.of(Parameter.text(PACKAGE, "Name of the package.")));
        if (operation.needsNode()) {
            parameters.add(Parameter.text(NODE, "Name or id of the node."));
        }
        return parameters;
    }

    private static List<Parameter> optional(PackageChange.Operation operation) {
        List<Parameter> parameters = new ArrayList<>();
        if (operation.hasTime()) {
            parameters.add(Parameter.number(
                    SECONDS, SECONDS, "Duration; " + PackageChange.DEFAULT_BAN.toSeconds() + " by default."));
        }
        if (operation.isForcible()) {
            parameters.add(Parameter.flag(
                    FORCE,
                    "Whether to proceed even if AWA cannot confirm that the package has stopped. First"
                            + " make sure that the package has stopped."));
        }
        return parameters;
    }

    private static Outcome change(PackageChange.Operation operation, Cluster cluster, Arguments arguments) {
        var change = new PackageChange(
                operation,
                arguments.text(PACKAGE),
                arguments.has(NODE) ? Optional.of(arguments.text(NODE)) : Optional.empty(),
                arguments.has(SECONDS) ? Duration.ofSeconds(arguments.number(SECONDS)) : PackageChange.DEFAULT_BAN,
                arguments.has(FORCE) && arguments.flag(FORCE));
        return cluster.packages()
                .change(CommandIds.readOptional(arguments, cluster.packages()), change, Timeouts.LOG.read(arguments));
    }

    /** Returns the MBean arguments for a package change, in the order in which {@link #of} declares the parameters. */
    public static Object[] arguments(PackageChange change) {
        List<Object> arguments = new ArrayList<>(List.of(change.name()));
        if (change.operation().needsNode()) {
            arguments.add(change.node().orElseThrow());
        }
        if (change.operation().hasTime()) {
            arguments.add(change.time().toSeconds());
        }
        if (change.operation().isForcible()) {
            arguments.add(change.force());
        }
        return arguments.toArray();
    }

    private static Map<String, String> variables(String text) {
        Map<String, String> variables = new TreeMap<>();
        for (String each : text.split("[;\n]", -1)) {
            int equals = each.indexOf('=');
            if (equals > 0) {
                variables.put(
                        each.substring(0, equals).strip(),
                        each.substring(equals + 1).strip());
            } else if (!each.isBlank()) {
                throw new IllegalArgumentException("\"" + each.strip() + "\" must have the form NAME=VALUE");
            }
        }
        return variables;
    }

    /** Formats variables as the argument of the {@link #DEFINE} operation. */
    public static String text(Map<String, String> variables) {
        var text = new StringBuilder();
        variables.forEach(
                (name, value) -> text.append(name).append('=').append(value).append('\n'));
        return text.toString();
    }
}
