package io.arewealive.benchmarks.spring;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;

/** The only entity of the application. */
@Entity
public class Purchase {
    @Id
    @GeneratedValue
    long id;

    String article = "";
}
