package io.arewealive.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.heartbeat.StateCode;
import io.arewealive.http.ExampleCluster;
import io.arewealive.http.ExampleClusters;
import io.arewealive.http.Response;
import io.arewealive.http.StatusHandler;
import io.arewealive.http.testkit.Browser;
import io.arewealive.status.LocalState;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Examples;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The page in Chromium, with fake clusters. {@code HttpIT} of the launcher shows it real servers. */
@Tag("long")
class BrowserIT {

    private static Browser browser;
    private volatile StatusHandler handler;
    private TestServer server;

    @BeforeAll
    static void startBrowser() {
        browser = new Browser();
    }

    @AfterAll
    static void closeBrowser() {
        if (browser != null) {
            browser.close();
        }
    }

    @AfterEach
    void close() throws IOException {
        browser.run("location = 'about:blank'");
        browser.resize(1240, 800);
        browser.setDarkMode(false);
        server.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 300})
    void showsFailureWithoutReloadingOrLosingTheReadersPlace(int size) throws IOException {
        ExampleCluster cluster = open(new ExampleCluster(size).advance(Duration.ofDays(1)));
        browser.run(
                "const more = document.querySelector('#nodes summary'); more.click(); more.focus(); window.isSamePage = true");

        long failed = System.nanoTime();
        cluster.setState("db-" + size, NodeState.OFFLINE, "process ended");
        browser.awaitText("h1", ("db-" + size + " is offline")::equals);
        System.out.println(size + " nodes: failure shown after " + (System.nanoTime() - failed) / 1_000_000 + " ms");

        assertTrue(browser.text(".tiles li").startsWith("db-" + size + "\noffline"), browser.text(".tiles li"));
        assertEquals("db-" + size + " is offline", browser.text("[role=status]"));
        assertEquals(
                true,
                browser.run("return isSamePage && document.activeElement.matches('#nodes details[open] summary')"));
        assertEquals(List.of("summary", "problems", "nodes", "events"), sections());

        cluster.setState("db-" + size, NodeState.ONLINE, "");
        browser.awaitText("h1", "Everything is all right"::equals);
        assertEquals(List.of("summary", "nodes", "events"), sections());
        assertEquals(List.of(), browser.errors());
    }

    @ParameterizedTest
    @ValueSource(strings = {"main loop hangs", "server hangs", "proxy responds"})
    void turnsGreyWithoutCurrentDataAndRecovers(String fault) throws IOException {
        ExampleCluster cluster = open(new ExampleCluster(3));
        StatusHandler working = handler;
        var released = new CompletableFuture<Response>();
        assertEquals("", browser.text("#stale"));

        switch (fault) {
            case "main loop hangs" ->
                cluster.set(new LocalState(
                        LocalState.Phase.RUNNING, Duration.ofSeconds(6), Optional.empty(), Optional.empty()));
            case "server hangs" -> handler = request -> released.join();
            default -> handler = request -> Response.text(200, "please log in");
        }

        browser.awaitText("#stale", text -> text.startsWith("Out of date. No data for "));
        assertEquals("? orders: out of date", browser.run("return document.title"));
        assertEquals("grayscale(1)", browser.run("return getComputedStyle(document.querySelector('main')).filter"));

        cluster.set(new LocalState(LocalState.Phase.RUNNING, Duration.ZERO, Optional.empty(), Optional.empty()));
        handler = working;
        released.complete(Response.text(503, ""));
        browser.awaitText("#stale", String::isEmpty);
        assertEquals("✓ orders: Everything is all right", browser.run("return document.title"));
    }

    @ParameterizedTest
    @ValueSource(ints = {320, 390, 768})
    void fitsNarrowScreenAndShowsMarkupAsText(int width) throws IOException {
        String typed = "<img src=x onerror=alert(1)>" + "w".repeat(200);
        ExampleCluster cluster = ExampleClusters.withOutage(3);
        browser.resize(width, 800);
        open(cluster).add(new Problem(ProblemCode.UNKNOWN, Severity.WARNING, "service x", typed, typed));

        browser.awaitText("#problems", text -> text.contains(typed));

        assertEquals(
                true,
                browser.run("const root = document.documentElement; return root.scrollWidth <= root.clientWidth"));
        assertEquals(List.of(), browser.errors());
    }

    @Test
    void timesDoNotBreakInsideANumberOnAPhone() throws IOException {
        browser.resize(390, 800);
        open(ExampleClusters.withOutage(3));
        browser.awaitText("#summary time", text -> text.contains("ago"));

        assertEquals(List.of(), browser.run("""
                return [...document.querySelectorAll('time')].filter(time => {
                  const clock = /[0-9]+(:[0-9]+)+/.exec(time.textContent), range = document.createRange();
                  range.setStart(time.firstChild, clock.index);
                  range.setEnd(time.firstChild, clock.index + clock[0].length);
                  return range.getClientRects().length > 1;
                }).map(time => time.textContent)"""));
    }

    @ParameterizedTest
    @ValueSource(ints = {390, 600, 1030, 1240})
    void longStateKeepsItsDistanceFromTheNextColumn(int width) throws IOException {
        browser.resize(width, 800);
        open(ExampleClusters.withOutage(3))
                .set(
                        Section.SERVICES,
                        Stream.of(StateCode.values())
                                .map(code -> Examples.shop(code, ""))
                                .toList());
        browser.awaitText("#services", text -> text.contains("communication"));

        assertEquals(List.of(), browser.run("""
                return [...document.querySelectorAll('.card > table td .mark')]
                  .filter(mark => mark.getBoundingClientRect().right > mark.parentNode.getBoundingClientRect().right - 5)
                  .map(mark => mark.textContent)"""));
    }

    @Test
    void showsTimesByClockOfServer() throws IOException {
        open(ExampleClusters.withOutage(3));

        browser.awaitText("#summary time", "11:45:46 (4 min ago)"::equals);
    }

    @Test
    @EnabledIfSystemProperty(named = "test.record", matches = "true")
    void takesScreenshots() throws IOException {
        Path images = Path.of("../../docs/images");
        open(ExampleClusters.withOutage(3));
        browser.awaitText("#summary time", text -> text.contains("4 min ago"));
        browser.resize(1240, ((Number) browser.run("return document.body.offsetHeight")).intValue());
        browser.screenshot(images.resolve("status-page.png"));

        browser.setDarkMode(true);
        browser.resize(390, 844);
        browser.screenshot(images.resolve("status-page-phone.png"));
    }

    private ExampleCluster open(ExampleCluster cluster) throws IOException {
        handler = StatusHandler.withFailureMessages(cluster.awa());
        server = new TestServer(Ports.free(), request -> handler.handle(request), ConnectionLimits.STANDARD);
        browser.errors();
        browser.open(server.port());
        return cluster;
    }

    private static Object sections() {
        return browser.run("return [...document.querySelector('main').children].map(section => section.id)");
    }
}
