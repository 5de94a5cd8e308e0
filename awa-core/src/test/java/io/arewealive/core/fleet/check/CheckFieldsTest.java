package io.arewealive.core.fleet.check;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.settings.ServiceSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Fields that are invalid on every node are rejected by name before the check is sent to any of them. */
@Tag("G11")
class CheckFieldsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'type':'tcp','port':99999} | port: ",
                "{'type':'tcp','port':'abc'} | port: ",
                "{'type':'tcp','port':80.5} | port: ",
                "{'type':'tcp'} | missing setting port",
                "{'type':'ssh','port':0} | port: ",
                "{'type':'redis','port':-1} | port: ",
                "{'type':'memcached','port':'x'} | port: ",
                "{'type':'tcp','port':1,'host':'a b'} | host: ",
                "{'type':'certificate','host':'x','port':70000} | port: ",
                "{'type':'certificate','host':'x','certificate':'soon'} | certificate: ",
                "{'type':'http','url':'::::'} | url: ",
                "{'type':'http','url':'ftp://x/'} | url: ",
                "{'type':'http','url':'http:///x'} | url: ",
                "{'type':'http','url':'http://x/','status':'20x'} | status: ",
                "{'type':'http','url':'https://x/','trust':'/dev/zero'} | trust is a file on one node",
                "{'type':'process_running'} | missing setting path, check, or both",
                "{'type':'load','max':'NaN'} | max: ",
                "{'type':'load','max':1e400} | max: ",
                "{'type':'load','max':-1} | max: ",
                "{'type':'load','max':''} | max: ",
                "{'type':'clock','max':'1'} | max: ",
                "{'type':'jvm','max':101} | max: ",
                "{'type':'jvm','max':'90%'} | max: ",
                "{'type':'disk','min':'-5%'} | min: ",
                "{'type':'disk','min':'101%'} | min: ",
                "{'type':'memory','min':'much'} | min: ",
                "{'type':'disk','path':'data'} | path: ",
                "{'type':'inodes','path':''} | path: ",
                "{'type':'file_exists','path':'etc/hosts'} | path: ",
                "{'type':'file_exists','path':'/a\\u0000b'} | path: ",
                "{'type':'file_contains','path':'/x','check':''} | check: ",
                "{'type':'jvm','timeout':'soon'} | timeout: ",
                "{'type':'jvm','timeout':'0s'} | timeout ",
                "{'type':'jvm','cooldown':'8d'} | cooldown ",
                "{'type':'jvm','cooldown':-1} | cooldown: "
            })
    void rejectsInvalidFieldByName(String check, String named) {
        String why = String.valueOf(
                assertThrows(IllegalArgumentException.class, () -> read(check)).getMessage());

        assertTrue(why.startsWith("check c: ") && why.contains(named), why);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'type':'tcp','port':65535}",
                "{'type':'http','url':'https://x:1/y?z','status':'200,404'}",
                "{'type':'load','max':0.5}",
                "{'type':'clock','max':'500ms'}",
                "{'type':'jvm','max':100}",
                "{'type':'disk','min':'5GiB','path':'/var/../etc'}",
                "{'type':'jvm','timeout':'1ms','cooldown':'0s'}"
            })
    void acceptsValidFields(String check) {
        assertDoesNotThrow(() -> read(check));
    }

    private static void read(String check) {
        CheckDefinition.requireValid(
                CheckDefinition.read("{\"c\":" + check.replace('\'', '"') + "}"), ServiceSettings.probeProviders());
    }
}
