package io.arewealive.core.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmbeddedWordingTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        with: awa server --join [::1]:7800; or           | with: join("[::1]:7800"); or
        (awa server --witness --join a:1)                | (witness().join("a:1"))
        once with --replace --join a:1 (awa.join=a:1)    | once with replace().join("a:1") (awa.join=a:1)
        --name web-1 and --replace; it                   | name("web-1") and replace(); it
        (awa config set awa.voters.max 5)                | (settings().set(…) for awa.voters.max=5)
        with awa config set awa.kv.max-bytes, or         | with settings().set(…) for awa.kv.max-bytes, or
        (awa node delete)                                | (nodes().delete(…))
        with: awa node delete web-1                      | with: nodes().delete(…)
        (awa member remove),                             | (log().remove(…)),
        with: awa maintenance off --all                  | with: maintenance().end(…)
        (-Xmx; for awa server in AWA_JAVA_OPTS)          | (-Xmx)
        or with awa kv unset --force awa/schedule/f      | or with keyValue().unset("awa/schedule/f")
        set the key file that awa init created in        | set the key file of the cluster in
        awa recover --force --data /data                 | awa recover --force --data /data
        """)
    void namesTheJavaCallWhereThereIsOne(String message, String expected) {
        assertEquals(expected, new EmbeddedWording().apply(message));
    }
}
