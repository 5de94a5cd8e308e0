package io.arewealive.standalone.control;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import javax.management.MBeanInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanParameterInfo;
import org.jspecify.annotations.Nullable;

/**
 * Adds the author argument to MBean calls that change something. The author is the authenticated role or user. If the
 * client also specifies an author, that name follows in parentheses, as in {@code operator (alice)}.
 *
 * <p>Operations that record an author take it as their last parameter. A call to an overload without that parameter is
 * redirected to the full operation, with default values for the omitted parameters.
 */
record AuthorArgument(String user) {

    private static final String AUTHOR = "author";
    private static final int MAX_AUTHOR_LENGTH = 64;

    /** The placeholder that JConsole puts into the text field of a string parameter. */
    private static final String JCONSOLE_DEFAULT = "String";

    /** A call of an operation. Parameters may be null; the operation then rejects them. */
    record Call(List<@Nullable Object> parameters, List<String> signature) {}

    /** Returns the call with the author added, or the unchanged call if the operation takes no author. */
    Call sign(MBeanInfo bean, String operation, Call call) {
        return Arrays.stream(bean.getOperations())
                .filter(info -> info.getName().equals(operation))
                .filter(AuthorArgument::takesAuthor)
                .filter(info -> beginsWith(types(info), call.signature()))
                .max(Comparator.comparing(info -> info.getSignature().length))
                .map(info -> addAuthor(types(info), call))
                .orElse(call);
    }

    private Call addAuthor(List<String> types, Call call) {
        int last = types.size() - 1;
        int given = call.parameters().size();
        List<@Nullable Object> parameters = new ArrayList<>(call.parameters().subList(0, Math.min(given, last)));
        types.subList(parameters.size(), last).forEach(type -> parameters.add(defaultValue(type)));
        parameters.add(author(given > last ? String.valueOf(call.parameters().get(last)) : ""));
        return new Call(parameters, types);
    }

    private String author(String said) {
        String caller = said.replaceAll("[^A-Za-z0-9._@ -]", "?").strip();
        String brief = caller.length() > MAX_AUTHOR_LENGTH ? caller.substring(0, MAX_AUTHOR_LENGTH) : caller;
        return brief.isEmpty() || brief.equals(JCONSOLE_DEFAULT) ? user : user + " (" + brief + ")";
    }

    private static Object defaultValue(String type) {
        return switch (type) {
            case "java.lang.String" -> "";
            case "long", "java.lang.Long" -> 0L;
            case "int", "java.lang.Integer" -> 0;
            case "boolean", "java.lang.Boolean" -> false;
            default -> throw new IllegalArgumentException("no default value for an omitted parameter of type " + type);
        };
    }

    private static boolean takesAuthor(MBeanOperationInfo info) {
        MBeanParameterInfo[] parameters = info.getSignature();
        return parameters.length > 0
                && parameters[parameters.length - 1].getName().equals(AUTHOR);
    }

    private static List<String> types(MBeanOperationInfo info) {
        return Arrays.stream(info.getSignature())
                .map(MBeanParameterInfo::getType)
                .toList();
    }

    private static boolean beginsWith(List<String> types, List<String> signature) {
        return signature.size() <= types.size()
                && types.subList(0, signature.size()).equals(signature);
    }
}
