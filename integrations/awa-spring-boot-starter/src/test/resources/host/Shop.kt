package com.example

import io.arewealive.spring.ClusterScheduled
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.yield
import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.boot.runApplication
import org.springframework.context.annotation.Profile
import org.springframework.stereotype.Component

@SpringBootApplication
open class Shop

fun main(arguments: Array<String>) {
    runApplication<Shop>(*arguments)
}

suspend fun writeReport() {
    yield()
    println("the report is written")
}

@Component
@Profile("suspend")
open class SuspendingReports {
    @ClusterScheduled(name = "report", cron = "* * * * * *")
    open suspend fun write() = writeReport()
}

@Component
@Profile("!suspend")
open class Reports {
    /* function */
}
