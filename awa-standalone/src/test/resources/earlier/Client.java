import io.arewealive.event.EventStream;
import io.arewealive.jmx.RemoteAwa;
import io.arewealive.jmx.RemoteServer;
import io.arewealive.kv.KvValue;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Client ADDRESS USER PASSWORD: a JMX client that was compiled with an earlier release and has not changed. */
public final class Client {

    private Client() {}

    public static void main(String[] arguments) throws Exception {
        List<Supplier<RemoteServer>> servers = List.of(() -> new RemoteServer(arguments[0], arguments[1], arguments[2], false));
        try (var remote = RemoteAwa.connect(servers, Duration.ofSeconds(30))) {
            remote.status().nodes().forEach(node -> System.out.println(node.name() + " " + node.state().title()));
            var event = new CompletableFuture<Object>();
            remote.follow(EventStream.CLUSTER, 0, event::complete);
            event.get(60, TimeUnit.SECONDS);
            remote.by("deployment").keyValue().set("client", KvValue.of("was here")).orElseThrow();
        }
        System.out.println("all as before");
    }
}
