package io.arewealive.jmx.bean;

import io.arewealive.Cluster;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.OpenBean;
import io.arewealive.jmx.open.Operation;
import io.arewealive.jmx.open.Operation.Impact;
import io.arewealive.jmx.open.Parameter;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.management.openmbean.SimpleType;

/** The MBean for commands on services and instances. The status of services and instances is in the Cluster MBean. */
final class HeartbeatBean {

    private HeartbeatBean() {}

    static OpenBean<Cluster> of(Cluster cluster) {
        var attempts = new RecentAnswers<String>();
        List<Parameter> shortForm = List.of(Parameter.text(
                "json",
                "The command in JSON, for example"
                        + " {level:'services',command:{action:'restart',group:'web',type:'all'}}."));
        List<Parameter> longForm = Stream.concat(
                        shortForm.stream(),
                        Stream.of(
                                Parameter.text(
                                        "attempt",
                                        "Any text that identifies this call. Pass the same text when"
                                                + " you retry a call whose response was lost. Empty for a new"
                                                + " call."),
                                Authors.parameter()))
                .toList();
        OpenBean.Builder<Cluster> bean = OpenBean.<Cluster>describe(
                        "Executes commands on services and instances. Their status is in the Cluster MBean.",
                        () -> cluster)
                .attribute(Field.texts(
                        "codes",
                        "All state codes of services, instances and commands, with their meanings.",
                        any -> Arrays.stream(StateCode.values())
                                .map(code -> code.code() + " " + code.text())
                                .toList()));
        for (List<Parameter> form : List.of(shortForm, longForm)) {
            bean.operation(new Operation(
                    "command",
                    "Queries the state of services and instances, or requests an action on them; returns JSON.",
                    Impact.CHANGES,
                    SimpleType.STRING,
                    form,
                    arguments -> attempts.callOnce(
                            arguments.has("attempt") ? arguments.exactText("attempt") : "",
                            () -> Authors.withAuthor(cluster, arguments).command(arguments.exactText("json")))));
        }
        return bean.build();
    }
}
