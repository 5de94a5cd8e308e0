package io.arewealive.standalone.control;

import io.arewealive.internal.text.Printable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanParameterInfo;
import javax.management.MBeanServer;
import javax.management.ObjectInstance;
import javax.management.ObjectName;
import javax.management.openmbean.TabularData;
import javax.management.openmbean.TabularDataSupport;
import javax.management.remote.MBeanServerForwarder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restricts a connector's access to the MBeans according to the role of its user.
 *
 * <p>No user can create or remove MBeans. An operator can use AWA's MBeans and the platform MBeans in the domain
 * {@code java.lang}. A monitor can read attributes, and can call AWA's operations that only return information.
 *
 * <p>The JVM's system properties and command line arguments are hidden, because they may contain secrets. Their values
 * are filtered instead of refused, because JConsole and VisualVM fail if they cannot read these attributes.
 *
 * <p>The diagnostic command MBean appears not to exist, because JConsole and VisualVM also fail if that MBean exists
 * but cannot be used.
 */
final class RoleGuard implements InvocationHandler {

    private static final Logger LOG = LoggerFactory.getLogger(RoleGuard.class);
    private static final String OWN_DOMAIN = "io.arewealive";
    private static final String PLATFORM_DOMAIN = "java.lang";
    private static final Set<String> FORBIDDEN_METHODS =
            Set.of("createMBean", "registerMBean", "unregisterMBean", "instantiate", "deserialize");
    private static final Set<String> WRITE_METHODS = Set.of("setAttribute", "setAttributes");
    private static final Set<String> HIDDEN_ATTRIBUTES = Set.of("SystemProperties", "InputArguments");
    /**
     * The system properties that remain visible, because VisualVM needs them. Showing them is harmless, because other
     * attributes reveal the JVM version anyway.
     */
    private static final List<String> VERSION_PROPERTIES =
            List.of("java.version", "java.vendor", "java.vm.name", "java.vm.version", "java.vm.vendor", "java.vm.info");

    private static final String HIDDEN_BEAN = "com.sun.management:type=DiagnosticCommand";

    private static final String LISTENER_SUFFIX = "NotificationListener";

    private final UserRole role;
    private final String user;
    private @Nullable MBeanServer server;

    /** Creates a guard for a user, who is recorded as the author of changes. */
    RoleGuard(UserRole role, String user) {
        this.role = role;
        this.user = user;
    }

    MBeanServerForwarder forwarder() {
        return (MBeanServerForwarder) Proxy.newProxyInstance(
                RoleGuard.class.getClassLoader(), new Class<?>[] {MBeanServerForwarder.class}, this);
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given) throws Throwable {
        Object[] arguments = given == null ? new Object[0] : given;
        switch (method.getName()) {
            case "setMBeanServer" -> {
                server = (MBeanServer) arguments[0];
                return null;
            }
            case "getMBeanServer" -> {
                return server;
            }
            default -> {
                check(method.getName(), arguments);
                if (arguments.length > 0
                        && isHiddenBean(arguments[0])
                        && !method.getName().startsWith("query")) {
                    return answerAsMissing(method.getName());
                }
                Object result = forward(method, withAuthor(method.getName(), arguments));
                return result == null ? null : withoutHidden(method.getName(), arguments, result);
            }
        }
    }

    private @Nullable Object forward(Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(server, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() == null ? e : e.getCause();
        }
    }

    private void check(String method, Object[] arguments) throws JMException {
        if (FORBIDDEN_METHODS.contains(method)) {
            throw new SecurityException(ReadOnlyRefusal.text(user, method));
        }
        if (method.endsWith(LISTENER_SUFFIX) && arguments[1] instanceof ObjectName) {
            throw new SecurityException(ReadOnlyRefusal.text(user, "register " + arguments[1] + " as a listener"));
        }
        if (WRITE_METHODS.contains(method) && (role != UserRole.OPERATOR || !isOperable((ObjectName) arguments[0]))) {
            throw reject(ReadOnlyRefusal.text(user, "change " + arguments[0]));
        }
        if (method.equals("invoke") && !mayInvoke(arguments)) {
            String why = ReadOnlyRefusal.text(user, "call " + arguments[1] + " of " + arguments[0]);
            throw isPlatformQuery((ObjectName) arguments[0], (String) arguments[1])
                    ? new SecurityException(why)
                    : reject(why);
        }
    }

    /** Logs a rejected attempt to make a change, and returns the exception to throw. */
    private static SecurityException reject(String why) {
        LOG.warn("jmx refused: {}", Printable.of(why));
        return new SecurityException(why);
    }

    /**
     * Returns true for a query of a platform MBean, such as {@code getThreadInfo}. Refused queries are not logged,
     * because JMX clients repeat them every few seconds and would flood the log.
     */
    private static boolean isPlatformQuery(ObjectName bean, String operation) {
        return !isOwn(bean) && operation.startsWith("get");
    }

    private static boolean isHiddenBean(@Nullable Object bean) {
        Object name = bean instanceof ObjectInstance instance ? instance.getObjectName() : bean;
        return name instanceof ObjectName known && known.getCanonicalName().equals(HIDDEN_BEAN);
    }

    private static boolean answerAsMissing(String method) throws InstanceNotFoundException {
        if (method.equals("isRegistered")) {
            return false;
        }
        throw new InstanceNotFoundException(HIDDEN_BEAN);
    }

    private static Object withoutHidden(String method, Object[] arguments, Object result) {
        return switch (method) {
            case "getAttribute" -> withoutSecrets((String) arguments[1], result);
            case "getAttributes" -> withoutHidden((AttributeList) result);
            case "queryNames", "queryMBeans" ->
                ((Set<?>) result).stream().filter(bean -> !isHiddenBean(bean)).collect(Collectors.toSet());
            default -> result;
        };
    }

    private static AttributeList withoutHidden(AttributeList attributes) {
        var shown = new AttributeList();
        for (Attribute attribute : attributes.asList()) {
            shown.add(new Attribute(attribute.getName(), withoutSecrets(attribute.getName(), attribute.getValue())));
        }
        return shown;
    }

    private static Object withoutSecrets(String attribute, Object value) {
        if (!HIDDEN_ATTRIBUTES.contains(attribute)) {
            return value;
        }
        if (!(value instanceof TabularData properties)) {
            return new String[0];
        }
        var shown = new TabularDataSupport(properties.getTabularType());
        VERSION_PROPERTIES.stream()
                .map(name -> properties.get(new Object[] {name}))
                .filter(Objects::nonNull)
                .forEach(shown::put);
        return shown;
    }

    /**
     * Adds the authenticated user as the author to operations that record an author. An author that the client
     * specifies cannot replace that user.
     */
    private Object[] withAuthor(String method, Object[] arguments) throws JMException {
        if (!method.equals("invoke") || server == null || !isOwn((ObjectName) arguments[0])) {
            return arguments;
        }
        var call = new AuthorArgument.Call(
                arguments[2] == null ? List.of() : Arrays.asList((Object[]) arguments[2]),
                arguments[3] == null ? List.of() : List.of((String[]) arguments[3]));
        AuthorArgument.Call signed = new AuthorArgument(user)
                .sign(server.getMBeanInfo((ObjectName) arguments[0]), (String) arguments[1], call);
        return new Object[] {
            arguments[0],
            arguments[1],
            signed.parameters().toArray(),
            signed.signature().toArray(String[]::new)
        };
    }

    private static boolean isOwn(ObjectName bean) {
        return bean.getDomain().equals(OWN_DOMAIN);
    }

    private boolean mayInvoke(Object[] arguments) throws JMException {
        ObjectName bean = (ObjectName) arguments[0];
        if (role == UserRole.OPERATOR) {
            return isOperable(bean);
        }
        return isOwn(bean) && isReadOnly(bean, (String) arguments[1], (String[]) arguments[3]);
    }

    private boolean isReadOnly(ObjectName bean, String operation, String @Nullable [] signature) throws JMException {
        if (server == null) {
            return false;
        }
        List<String> wanted = signature == null ? List.of() : List.of(signature);
        for (MBeanOperationInfo info : server.getMBeanInfo(bean).getOperations()) {
            List<String> has = Arrays.stream(info.getSignature())
                    .map(MBeanParameterInfo::getType)
                    .toList();
            if (info.getName().equals(operation) && has.equals(wanted)) {
                return info.getImpact() == MBeanOperationInfo.INFO;
            }
        }
        return false;
    }

    private static boolean isOperable(ObjectName bean) {
        return isOwn(bean) || bean.getDomain().equals(PLATFORM_DOMAIN);
    }
}
