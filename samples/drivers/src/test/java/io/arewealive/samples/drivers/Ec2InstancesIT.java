package io.arewealive.samples.drivers;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Instance;
import io.arewealive.heartbeat.InstanceProvider;
import io.arewealive.heartbeat.InstanceStatus;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.Section;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class Ec2InstancesIT {

    @TempDir
    Path directory;

    /** The example in the documentation of AWS Signature Version 4. */
    @Test
    void signsRequestAsAwsSpecifies() throws Exception {
        var signature = new AwsSignature("us-east-1", "iam", "AKIDEXAMPLE", "wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY");

        String header = signature.authorization(
                "GET",
                URI.create("https://iam.amazonaws.com/?Action=ListUsers&Version=2010-05-08"),
                "",
                Instant.parse("2015-08-30T12:36:00Z"));

        assertTrue(
                header.endsWith("Signature=5d672d79c15b13162d9279b0855cfba6789a8edb4c82c400e06b5924a6f2b5d7"), header);
    }

    @Test
    void reportsReasonOfRejectedLogin() throws IOException {
        try (var cloud = new FakeEc2()) {
            var unauthorized = new Ec2Instances(cloud.uri(), "us-east-1", "OTHER", "secret");

            assertEquals(
                    "EC2 answered 401: who are you?",
                    assertThrows(IOException.class, unauthorized::list).getMessage());
        }
    }

    @Test
    @Tag("H7")
    void instanceRunsWhenCloudReportsItAndItIsReachable() throws Exception {
        var reachable = new AtomicBoolean();
        try (var cloud = new FakeEc2();
                Awa awa = Awa.builder()
                        .cluster("cloud")
                        .name("web-1")
                        .set("awa.data", directory.toString())
                        .first()
                        .start()) {
            cloud.states.put("i-830dcde4", "stopped");
            var ec2 = new Ec2Instances(cloud.uri(), "us-east-1", "AKID", "secret");
            awa.monitoring().addMachines("ec2", withReachability(ec2, reachable), Duration.ofSeconds(1));
            InstanceStatus stopped = awaitState(awa, StateCode.STOPPED);
            assertEquals("10.0.0.102", stopped.ip());

            awa.command("{level:'instances',command:{action:'start',group:'i-830dcde4'}}");

            InstanceStatus pending = awaitState(awa, StateCode.PENDING);
            assertEquals(Optional.of("no answer yet"), pending.problem());
            reachable.set(true);
            awaitState(awa, StateCode.RUNNING);
            List<String> transitions = awa.events().since(EventStream.CLUSTER, 0, 1_000).stream()
                    .filter(event -> event.type() == EventType.INSTANCE)
                    .map(event -> event.details().get("previous_state") + " -> "
                            + event.details().get("state"))
                    .toList();
            assertEquals(List.of("stopped -> pending", "pending -> running"), transitions);
        }
    }

    /** Replaces the connection test, because no host responds at the address of the instance. */
    private static InstanceProvider withReachability(Ec2Instances ec2, AtomicBoolean reachable) {
        return new InstanceProvider() {
            @Override
            public List<Instance> list() throws Exception {
                return ec2.list();
            }

            @Override
            public void start(String name) throws Exception {
                ec2.start(name);
            }

            @Override
            public Probe reach(Instance instance, Probe ssh) {
                return (now, timeout) ->
                        reachable.get() ? Finding.RUNNING : Finding.of(StateCode.SILENT, "no answer yet");
            }
        };
    }

    private static InstanceStatus awaitState(Awa awa, StateCode code) {
        return await().atMost(Duration.ofMinutes(1))
                .until(
                        () -> awa.status().sections().of(Section.INSTANCES),
                        all -> all.stream().anyMatch(each -> each.code() == code))
                .get(0);
    }
}
