package io.arewealive.core.remedy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.failover.PackageChange;
import io.arewealive.spi.RemedyStyle;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The launcher's tests verify that the commands exist. */
class RemediesTest {
    private static final Pattern CALL = Pattern.compile("(PackageChange\\.|\\.)?(\\w+)\\(");

    @Test
    void everyOperationHasATypedMethod() throws ReflectiveOperationException {
        for (Remedy remedy : all(Remedies.class)) {
            assertTrue(verifyCalls(Awa.class, remedy.javaCall()) > 0, remedy::toString);
            assertFalse(remedy.javaCall().contains("command("), remedy::toString);
        }
    }

    @Test
    void applicationsAreToldMethodsOfTheBuilderAndNoOptions() throws ReflectiveOperationException {
        for (Remedy remedy : all(StartRemedies.class)) {
            if (remedy.equals(StartRemedies.recoverQuorum())) {
                continue; // only the launcher can recover a stopped node's data directory
            }
            verifyCalls(AwaBuilder.class, remedy.javaCall());
            assertFalse(
                    (remedy.javaCall() + remedy.springProperties()).matches(".*(--|awa [a-z]).*"), remedy::toString);
        }
    }

    @Test
    void springIsToldPropertiesThatExist() throws ReflectiveOperationException {
        for (Remedy remedy : all(StartRemedies.class)) {
            assertFalse(CALL.matcher(remedy.springProperties()).find(), remedy::toString);
            Pattern.compile("awa(\\.[a-z-]+)+")
                    .matcher(remedy.springProperties())
                    .results()
                    .forEach(key -> assertTrue(Catalogue.find(key.group()).isPresent(), key.group()));
        }
    }

    @Test
    void systemdServiceIsToldNoOptionsOfAwaServer() throws ReflectiveOperationException {
        for (Remedy remedy : all(StartRemedies.class)) {
            assertFalse(
                    remedy.serviceCommand().matches(".*(awa server|--(join|name|first)\\b|awa\\.node\\.replace=).*"),
                    remedy::toString);
        }
    }

    @Test
    void onlyApplicationsAreAdvisedToKeepKeysInTheDatabase() {
        for (Remedy remedy : List.of(StartRemedies.copyKeysNote(), StartRemedies.addLocalNodes("127.0.0.1:7800"))) {
            assertTrue(remedy.javaCall().contains("awa.discovery.keys=database"), remedy::toString);
            assertTrue(remedy.springProperties().contains("awa.discovery.keys=database"), remedy::toString);
            assertFalse(remedy.command().contains("awa.discovery.keys"), remedy::toString);
        }
    }

    @Test
    void administratorsAreToldNoMethods() throws ReflectiveOperationException {
        for (Class<?> catalogue : List.of(Remedies.class, StartRemedies.class)) {
            for (Remedy remedy : all(catalogue)) {
                for (RemedyStyle style : RemedyStyle.values()) {
                    String text = new Wording(style, true).name(remedy);
                    assertFalse(CALL.matcher(text).find(), text);
                }
            }
        }
    }

    @Test
    void springNamesItsEndpointFirstForBothReaders() {
        Remedy remedy = Remedies.runJob("a");

        assertEquals(
                "POST /actuator/awa/jobs/a/run or awa schedule run a",
                new Wording(RemedyStyle.SPRING_PROPERTIES, true).name(remedy));
        assertEquals(
                "POST /actuator/awa/jobs/a/run or jobs().runNow(\"a\")",
                Wording.of(RemedyStyle.SPRING_PROPERTIES).name(remedy));
    }

    @Test
    void marksWritesWhileThereIsNoQuorum() {
        var wording = new Wording(RemedyStyle.COMMANDS, false);

        assertEquals("awa schedule resume a (once there is a quorum)", wording.name(Remedies.resumeJob("a")));
        assertEquals("awa schedule list", wording.name(Remedies.listJobs()));
    }

    @Test
    void keyStaysOneWordInAShellAndInJava() {
        Remedy remedy = Remedies.deleteRecord("awa/job/a'; \"$(b)");

        assertEquals("awa kv unset --force 'awa/job/a'\\''; \"$(b)'", remedy.command());
        assertEquals("keyValue().unset(\"awa/job/a'; \\\"$(b)\")", remedy.javaCall());
    }

    /** Returns the number of calls, each of which must be a current method of the result before it. */
    private static int verifyCalls(Class<?> root, String text) {
        List<MatchResult> calls = CALL.matcher(text).results().toList();
        Class<?> receiver = root;
        for (MatchResult call : calls) {
            if (!".".equals(call.group(1))) {
                receiver = call.group(1) == null ? root : PackageChange.class;
            }
            Optional<Method> method = Stream.of(receiver.getMethods())
                    .filter(each -> each.getName().equals(call.group(2)))
                    .findAny();
            assertTrue(method.isPresent(), text + ": no method " + call.group(2));
            receiver = method.get().getReturnType();
        }
        return calls.size();
    }

    private static List<Remedy> all(Class<?> catalogue) throws ReflectiveOperationException {
        List<Remedy> remedies = new ArrayList<>();
        for (Method method : catalogue.getDeclaredMethods()) {
            if (Modifier.isPublic(method.getModifiers())) {
                Object[] arguments = Stream.of(method.getParameterTypes())
                        .map(type -> type == long.class ? (Object) 7L : "x")
                        .toArray();
                remedies.add((Remedy) method.invoke(null, arguments));
            }
        }
        assertTrue(remedies.size() > 10);
        return remedies;
    }
}
