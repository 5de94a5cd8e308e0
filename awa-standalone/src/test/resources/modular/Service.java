package com.example;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.failover.Schedule;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.concurrent.CountDownLatch;
import javax.management.ObjectName;

/** Runs two nodes with TLS, a job, MBeans, SNMP and HTTP. Arguments: the ports of both nodes, of SNMP and of HTTP. */
public class Service {

    public static void main(String... ports) throws Exception {
        try (Awa one = node("one", ports[0]).first().start();
                Awa two = node("two", ports[1])
                        .join("127.0.0.1:" + ports[0])
                        .set("awa.http.port", ports[3])
                        .set("awa.snmp.enabled", "true")
                        .set("awa.snmp.port", ports[2])
                        .set("awa.snmp.users.monitor.auth-password", "only-for-this-test")
                        .set("awa.snmp.users.monitor.priv-password", "also-for-this-test")
                        .start()) {
            var hasRun = new CountDownLatch(1);
            two.failover().schedule("report", Schedule.cron("* * * * * *", ZoneOffset.UTC), due -> hasRun.countDown());
            hasRun.await();
            for (String path : new String[] {"/", "/status.json"}) {
                URI.create("http://127.0.0.1:" + ports[3] + path).toURL().openStream().close();
            }
            var clusters = new ObjectName("io.arewealive:type=Cluster,*");
            System.out.println("MBeans: " + ManagementFactory.getPlatformMBeanServer().queryNames(clusters, null).size());
            System.out.println("module: " + one.getClass().getModule().getName());
            System.out.println(two.status().nodes() + " " + two.status().problems());
        }
    }

    private static AwaBuilder node(String name, String port) {
        return Awa.builder().name(name).set("awa.bind", "127.0.0.1").port(Integer.parseInt(port)).keys(Path.of("keys"));
    }
}
