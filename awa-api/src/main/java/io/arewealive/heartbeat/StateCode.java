package io.arewealive.heartbeat;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The state of a service or an instance, or the result of a command, as a code for the command line, MBeans, AWA-MIB
 * and JSON. The codes up to {@code ER0024} match ScrambleDB's codes.
 */
public enum StateCode {
    /** The service responds as expected, or the command succeeded. */
    RUNNING("000000", "running"),
    /** A database accepts connections, but a statement fails. */
    STATEMENT_FAILED("ER0001", "SQL command failure"),
    /** A database does not accept connections. */
    DATABASE_SILENT("ER0003", "Database communication failure"),
    /** A memcached server does not respond. */
    MEMCACHED_SILENT("ER0005", "Memcache communication failure"),
    /** For commands: the node that received it has no monitoring data yet. */
    NO_HEARTBEAT("ER0015", "no heartbeat yet"),
    /** The service will be started as soon as its instance runs. */
    DELAYED("ER0016", "delayed until instance start"),
    /** Is being started. */
    STARTING("ER0019", "starting"),
    /** Is being stopped. */
    STOPPING("ER0020", "stopping"),
    /** Is being installed. */
    INSTALLING("ER0021", "installing"),
    /** Is being removed. */
    REMOVING("ER0022", "removing"),
    /** The service has no running process. */
    STOPPED("ER0023", "stopped"),
    /** Any other service does not respond. */
    SILENT("ER0025", "communication failure"),
    /** The service responds, but not as expected. */
    WRONG_ANSWER("ER0026", "wrong answer"),
    /** The service responds, but its certificate expires soon. */
    CERTIFICATE_ENDS("ER0027", "certificate ends soon"),
    /** The service is not monitored, or its state cannot be determined. */
    UNKNOWN("ER0028", "unknown"),
    /** The service works, but with limitations. */
    DEGRADED("ER0029", "degraded"),
    /** An instance should run, but cannot be reached yet. */
    PENDING("ER0030", "pending"),
    /** For commands: the command is not understood. */
    NOT_UNDERSTOOD("ER0031", "not understood"),
    /** For commands: the command was refused. */
    REFUSED("ER0032", "refused");

    private final String code;
    private final String text;

    StateCode(String code, String text) {
        this.code = code;
        this.text = text;
    }

    /** Returns the constant with this code; empty if this version does not know it. */
    public static Optional<StateCode> find(String code) {
        return Arrays.stream(values()).filter(each -> each.code.equals(code)).findFirst();
    }

    /** Returns the constant with this text; empty if this version does not know it. */
    public static Optional<StateCode> ofText(String text) {
        return Arrays.stream(values()).filter(each -> each.text.equals(text)).findFirst();
    }

    /** Returns all codes with their texts. */
    static String describeAll() {
        return Arrays.stream(values()).map(each -> each.code + " " + each.text).collect(Collectors.joining(", "));
    }

    /** Returns the code: six characters, for example {@code 000000}. Codes never change. */
    public String code() {
        return code;
    }

    /** Returns the text that is shown as the state. */
    public String text() {
        return text;
    }
}
