package io.arewealive.jmx.open;

import java.util.List;
import java.util.function.Function;
import javax.management.MBeanOperationInfo;
import javax.management.openmbean.OpenType;

/**
 * An operation of an MBean.
 *
 * @param name the name in lower camel case
 * @param description one sentence
 * @param impact whether the operation changes anything
 * @param result the open type of the result
 * @param parameters the parameters in declaration order
 * @param body executes the operation. Expected outcomes are returned; invalid arguments cause an
 *     {@link IllegalArgumentException}
 */
public record Operation(
        String name,
        String description,
        Impact impact,
        OpenType<?> result,
        List<Parameter> parameters,
        Function<Arguments, Object> body) {

    /** Copies the parameters and checks the description. */
    public Operation {
        Described.require("operation", name, description);
        parameters = List.copyOf(parameters);
    }

    /** The effect of an operation. */
    public enum Impact {
        /** Only reads. */
        READS(MBeanOperationInfo.INFO),
        /** Changes something and returns the outcome. */
        CHANGES(MBeanOperationInfo.ACTION_INFO);

        private final int code;

        Impact(int code) {
            this.code = code;
        }

        int code() {
            return code;
        }
    }
}
