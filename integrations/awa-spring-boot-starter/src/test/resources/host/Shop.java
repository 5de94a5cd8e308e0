package com.example;

import io.arewealive.spring.ClusterScheduled;
import io.arewealive.spring.LeaderOnly;
import io.arewealive.spring.WhileLeader;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import java.util.concurrent.CountDownLatch;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** A service whose tasks write to its own database through Hibernate. */
@SpringBootApplication
@EnableScheduling
public class Shop {

    public static void main(String[] arguments) {
        SpringApplication.run(Shop.class, arguments);
    }

    @Entity(name = "Note")
    public static class Note {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        long id;

        String content;
    }

    @Component
    static class Tasks {
        @Autowired
        EntityManager entities;

        @Autowired
        TransactionTemplate transactions;

        @Value("${awa.node.name}")
        String node;

        @LeaderOnly
        @Transactional
        @Scheduled(fixedDelay = 100)
        void tick() {
            write("tick");
        }

        @ClusterScheduled(name = "report", cron = "0 0 0 29 2 *", zone = "UTC")
        @Transactional
        void report() {
            write("report");
        }

        @WhileLeader("inbox")
        void consume() {
            transactions.executeWithoutResult(transaction -> write("begin"));
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                transactions.executeWithoutResult(transaction -> write("end"));
            }
        }

        private void write(String event) {
            var note = new Note();
            note.content = event + " " + node;
            entities.persist(note);
        }
    }
}
