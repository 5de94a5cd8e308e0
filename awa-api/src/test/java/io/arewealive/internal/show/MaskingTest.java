package io.arewealive.internal.show;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MaskingTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        https://web/health                       | https://web/health
        https://alice:s3cret@web:8443/health?a=1 | https://******@web:8443/health?a=1
        https://ghp_abc@web/                     | https://******@web/
        https://web/?access_token=abc&full=1#top | https://web/?access_token=******&full=1#top
        https://web/a?x=1&API-Key=abc            | https://web/a?x=1&API-Key=******
        jdbc:postgresql://db/o?user=u&password=p | jdbc:postgresql://db/o?user=u&password=******
        jdbc:sqlserver://db;password=p;user=u    | jdbc:sqlserver://db;password=******;user=u
        https://web/a@b?mail=a@b                 | https://web/a@b?mail=a@b
        jdbc:sqlserver://db;password={a;b}}c};x  | jdbc:sqlserver://db;password=******;x
        jdbc:sqlserver://db;password=a&b@c;x=1   | jdbc:sqlserver://db;password=******;x=1
        jdbc:postgresql://db/o?password=a;b#c&x  | jdbc:postgresql://db/o?password=******&x
        jdbc:h2:mem:o;USER=u;PASSWORD=p failed   | jdbc:h2:mem:o;USER=u;PASSWORD=****** failed
        jdbc:db2://db:50000/o:password=p;        | jdbc:db2://db:50000/o:password=******
        jdbc:oracle:thin:scott/tiger@db:1521:o   | jdbc:oracle:thin:******@db:1521:o
        jdbc:oracle:thin:scott/"t@ger"@//db/o    | jdbc:oracle:thin:******@//db/o
        jdbc:oracle:thin:@//db:1521/o            | jdbc:oracle:thin:@//db:1521/o
        redis://:p%40ss@db:6379                  | redis://******@db:6379
        mysql://u:p@ss@db/o                      | mysql://******@db/o
        mysql://u:p/s#s@db/o                     | mysql://******@db/o
        https://web:8443/a@b                     | https://web:8443/a@b
        https://web/?u=db%3Fpassword%3Dp         | https://web/?u=db%3Fpassword%3D******
        key=value and no address                 | key=value and no address
        """)
    void masksCredentialsInUrl(String text, String shown) {
        assertEquals(shown, Masking.inUrl(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Pwd=s3cret;Server=db               | Pwd=******;Server=db
        {"password":"a\\"b c","user":"u"}  | {"password":"******","user":"u"}
        {"dbPassword" : "p"}               | {"dbPassword" : "******"}
        {"e":"{\\"password\\":\\"p\\"}"}   | {"e":"{\\"password\\":\\"******\\"}"}
        {"password":null}                  | {"password":null}
        user: u, password: s3cret          | user: u, password: ******
            denied (using password: YES)       | denied (using password: YES)
        """)
    void masksPasswordsInConnectionStringsAndJson(String text, String shown) {
        assertEquals(shown, Masking.CREDENTIALS.apply(text));
    }

    @Test
    void masksPasswordsOutsideUrls() {
        assertEquals("PGPASSWORD=****** psql", Masking.CREDENTIALS.apply("PGPASSWORD='a b' psql"));
        assertEquals("token=7 key=a/b", Masking.CREDENTIALS.apply("token=7 key=a/b"));
    }

    @Test
    void masksSecretsAlsoIfUrlEncoded() {
        assertEquals("******, ******", new Masking(Stream.of("a b&c")).apply("a b&c, a%20b%26c"));
    }

    @Test
    void shortSecretsDoNotDamageOtherWords() {
        assertEquals(
                "PSQLException in postgresql for ******",
                new Masking(Stream.of("postgres", "in")).apply("PSQLException in postgresql for postgres"));
    }

    @Test
    void jsonRemainsValid() {
        assertEquals(
                "{\"a\":\"http://web\",\"b\":\"x@y\",\"c\":\"\\\"db?password=******\\\"\"}",
                Masking.CREDENTIALS.apply("{\"a\":\"http://web\",\"b\":\"x@y\",\"c\":\"\\\"db?password=p\\\"\"}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"?", ";a", "://a:", "jdbc:oracle:thin:a/", "?password={", "password='", "\\"})
    void masksLongRepetitiveTextsQuickly(String part) {
        String text = part.repeat(50_000) + " password=p";

        String masked = assertTimeoutPreemptively(Duration.ofMinutes(1), () -> Masking.CREDENTIALS.apply(text));

        assertTrue(masked.endsWith(" password=******"));
    }
}
