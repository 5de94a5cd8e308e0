package io.arewealive.show;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        key=value and no address                 | key=value and no address
        """)
    void masksCredentialsInUrl(String text, String shown) {
        assertEquals(shown, Masking.inUrl(text));
    }
}
