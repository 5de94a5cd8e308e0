package io.arewealive.benchmarks.spring;

import org.springframework.data.jpa.repository.JpaRepository;

interface Purchases extends JpaRepository<Purchase, Long> {
    long countByArticle(String article);
}
