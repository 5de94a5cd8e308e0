package com.example;

import io.arewealive.Awa;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.ReadException;
import io.arewealive.spring.ClusterScheduled;
import io.arewealive.spring.WhileLeader;
import java.nio.ByteBuffer;
import java.time.Instant;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** A service that prints its work for the test, and uses up its processor time or memory on request. */
@SpringBootApplication(proxyBeanMethods = false)
@RestController
public class Orders {
    private static final int BUSY_THREADS = 16;

    private final Awa awa;

    Orders(Awa awa) {
        this.awa = awa;
    }

    public static void main(String[] arguments) {
        if (System.getenv("SPRING_DATASOURCE_URL") == null) {
            System.setProperty("spring.autoconfigure.exclude", DataSourceAutoConfiguration.class.getName());
        }
        SpringApplication.run(Orders.class, "--spring.application.name=orders");
    }

    /** Runs most of the time, so that a rollout meets a run. */
    @ClusterScheduled(name = "export", fixedRate = "15s")
    void export(Instant due) throws InterruptedException {
        print("begin", due.getEpochSecond());
        Thread.sleep(13_000);
        print("end", due.getEpochSecond());
    }

    @ClusterScheduled(name = "report", cron = "0 0 0 29 2 *", zone = "UTC")
    void report() {
        print("report", 0);
    }

    /** A lost write would let a count appear twice. */
    @WhileLeader("inbox")
    void count(long token) throws InterruptedException {
        while (true) {
            print("token", token);
            try {
                long next = 1 + awa.keyValue().get("count").orElseThrow().map(entry -> Long.valueOf(entry.value().text())).orElse(0L);
                if (awa.keyValue().set("count", KvValue.of(Long.toString(next))).isDone()) {
                    print("count", next);
                }
            } catch (ReadException e) {
                print("unread", 0);
            }
            Thread.sleep(250);
        }
    }

    @GetMapping("/busy/{seconds}")
    void keepBusy(@PathVariable int seconds) {
        Instant end = Instant.now().plusSeconds(seconds);
        for (int i = 0; i < BUSY_THREADS; i++) {
            new Thread(() -> spinUntil(end.toEpochMilli())).start();
        }
    }

    private static void spinUntil(long millis) {
        while (System.currentTimeMillis() < millis) {
            Thread.onSpinWait();
        }
    }

    @GetMapping("/exhaust-memory")
    void exhaustMemory() {
        new Thread(() -> ByteBuffer.allocateDirect(900 << 20)).start();
    }

    private static void print(String kind, long number) {
        System.out.println("WORK " + System.currentTimeMillis() + " " + kind + " " + number);
    }
}
