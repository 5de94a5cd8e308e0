/** The public API of AWA. It finds {@code io.arewealive.core} as a service. */
@SuppressWarnings("module") // the targets of the qualified exports are built later
module io.arewealive.api {
    requires transitive java.sql;
    requires static org.jspecify;

    exports io.arewealive;
    exports io.arewealive.ask;
    exports io.arewealive.check;
    exports io.arewealive.command;
    exports io.arewealive.config;
    exports io.arewealive.event;
    exports io.arewealive.exec;
    exports io.arewealive.failover;
    exports io.arewealive.health;
    exports io.arewealive.heartbeat;
    exports io.arewealive.kv;
    exports io.arewealive.log;
    exports io.arewealive.maintenance;
    exports io.arewealive.node;
    exports io.arewealive.part;
    exports io.arewealive.spi;
    exports io.arewealive.status;
    exports io.arewealive.internal to
            io.arewealive.core,
            io.arewealive.http,
            io.arewealive.jmx,
            io.arewealive.snmp,
            io.arewealive.spring,
            io.arewealive.standalone,
            io.arewealive.test;
    exports io.arewealive.internal.history to
            io.arewealive.core,
            io.arewealive.http,
            io.arewealive.standalone;
    exports io.arewealive.internal.show to
            io.arewealive.core,
            io.arewealive.http,
            io.arewealive.jmx,
            io.arewealive.snmp,
            io.arewealive.spring,
            io.arewealive.standalone,
            io.arewealive.test;
    exports io.arewealive.internal.text to
            io.arewealive.core,
            io.arewealive.http,
            io.arewealive.jmx,
            io.arewealive.standalone;

    uses io.arewealive.AwaProvider;
}
