package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.common.io.Closer;
import com.nimbusds.jose.JOSEException;
import dev.rota.browser.Browser;
import dev.rota.browser.Chromium;
import dev.rota.coordinator.app.MockProvider;
import dev.rota.demo.SampleProduct;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Sessions, forms, scripts and the calendar in Chromium. The tests share one coordinator, and each begins signed in as its admin. */
@SuppressWarnings("NullAway.Init") // set before all tests, which may be skipped earlier
@Tag("engine")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class ConsoleFormsIT {
    private static final String OPERATOR = "olga";
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("EEE d MMM uuuu", Locale.ENGLISH);

    private final Closer closer = Closer.create();
    private Scene<SampleProduct> scene;
    private MockProvider provider;
    private Browser browser;

    @BeforeAll
    void start(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable, GeneralSecurityException, JOSEException {
        browser = chromium().start(directory.resolve("browser"));
        closer.register(browser::close);
        Path authority = directory.resolve("provider");
        provider = new MockProvider(MockProvider.https(authority));
        closer.register(provider::close);
        scene = new Scene<>(directory.resolve("site"), SampleProduct::new, 3, Optional.empty(), 1);
        closer.register(scene::close);
        scene.product().prepare();
        scene.rota().coordinators().serveConsoles();
        scene.rota().prepare();
        new YamlExample("""
                clusters: {shop: {approval: required, defaults: {stable: 0s, gate-every: 200ms}}}
                commands: {ready: {run: [test, -e, "%s"]}}
                oidc:
                  issuer: %s
                  client_id: rota
                  client_secret: %s
                  ca: {file: "%s"}
                  groups: {chat-team: {role: operator, clusters: [shop]}}
                """.formatted(
                                ready(), provider.issuer(), MockProvider.SECRET, authority.resolve("trusted.pem")))
                .addTo(scene.rota().data().resolveSibling("coordinator.yaml"));
        scene.rota().issue("operator", OPERATOR, "--role", "operator");
        scene.product().startCluster();
        scene.rota().start();
    }

    private static Chromium chromium() {
        try {
            return Chromium.find();
        } catch (Unavailable e) {
            return abort(String.valueOf(e.getMessage()));
        }
    }

    @AfterAll
    void stop() throws IOException {
        closer.close();
    }

    @BeforeEach
    void signIn() throws IOException, InterruptedException {
        browser.signIn(link("demo"));
        browser.script("sessionStorage.clear()");
    }

    @AfterEach
    void noScriptHasFailed() {
        assertThat(browser.errors()).isEmpty();
    }

    @Test
    void aMemberSignsInAtAProviderOverHttpsAndKeepsADeniedScript() {
        provider.claims = claims -> claims.claim("preferred_username", "o'brien@example.org");
        browser.follow(".user button");
        open("/scripts");

        browser.follow("#provider");

        assertThat(browser.text("#user"))
                .as(browser.text("main"))
                .isEqualTo("oidc:o'brien@example.org (operator:shop)");
        String script = "name: typo\nsteps:\n  - restart: {cluster: shpo}";
        browser.type("textarea", script);
        browser.follow("#run-script");
        assertThat(browser.text("#checked")).contains("'shpo' is unknown");
        assertThat(value("textarea")).isEqualTo(script);
    }

    @Test
    void aScriptSurvivesTheEndOfItsSessionAndIsForgottenOnceItRuns() throws IOException, InterruptedException {
        String script = "name: patient\nsteps:\n  - announce: hello";
        open("/scripts");
        browser.type("textarea", script);

        endTheSession();
        browser.awaitText("#signed-out", "not signed in");
        browser.signIn(link("demo"));
        open("/scripts");
        assertThat(value("textarea")).as("after the open page was signed out").isEqualTo(script);

        browser.script("document.querySelector('main [name=csrf]').value = 'of an earlier session'");
        browser.follow("#run-script");
        assertThat(browser.text("#refusal")).contains("does not belong to this session");
        browser.follow("#back");
        assertThat(value("textarea")).as("after its form was refused").isEqualTo(script);

        open("/scripts");
        browser.follow("#run-script");
        browser.awaitText("#state", "succeeded");
        open("/scripts");
        assertThat(value("textarea")).isEmpty();
    }

    @Test
    void aRefusedFormKeepsItsFieldsAndTheRefusalNamesThem() throws IOException, InterruptedException {
        scene.rota().addRelease(scene.product().releases().get(1)).orThrow("rota releases add");
        open("/clusters/shop");
        browser.type("[name=to]", "1.1");
        browser.click("form summary");
        browser.type("[name=stable]", "7s");
        browser.click("[name=pause-after]");

        browser.follow("#create-plan");
        assertThat(browser.text("#refusal")).contains("--canary is the field “Canaries”");
        browser.follow("#back");

        assertThat(browser.text("form[action$=plan] .command"))
                .isEqualTo("rota plan shop --to 1.1 --stable 7s --pause-after canary");
    }

    @Test
    void aSecondOperatorApprovesAndTheAuthorAppliesByKeyboardAlone() throws IOException, InterruptedException {
        press("#cluster-shop");
        press("#do-restart");
        String plan = browser.url();
        assertThat(browser.count("#do-approve, #do-apply")).as("for the author").isZero();

        browser.open(link(OPERATOR));
        press("#sign-in");
        browser.open(plan);
        press("#do-approve");
        assertThat(browser.text("#summary")).contains(OPERATOR + " at ");

        browser.open(link("demo"));
        press("#sign-in");
        browser.open(plan);
        press("#do-apply");
        press("#confirm");
        browser.awaitText("#state", "succeeded");
    }

    @Test
    void aScriptIsWrittenRunAndRetriedByKeyboardAlone() throws IOException {
        press("nav [href='/scripts']");
        browser.tabTo("textarea");
        browser.keys("name: once\nsteps:\n  - check: {command: ready}\n");
        press("#run-script");
        browser.awaitText("#state", "stopped");

        Files.createFile(ready());
        browser.awaitText("#do-retry", "Retry");
        press("#do-retry");

        browser.awaitText("#state", "succeeded");
        press("#script");
        assertThat(browser.text("#script-text")).isEqualTo("name: once\nsteps:\n  - check: {command: ready}\n");
    }

    @Test
    void aStandingScriptKeepsItsLocalTimeAcrossAChangeOfTheClocks() throws IOException, InterruptedException {
        ZoneOffsetTransition change =
                BERLIN.getRules().nextTransition(Instant.now().plus(Duration.ofDays(3)));
        LocalDate day = change.getDateTimeBefore().toLocalDate();
        LocalDate eve = day.minusDays(1);
        run("windows add nights --zone Europe/Berlin --daily --duration 1h --start " + eve + "T05:00");
        open("/scripts");
        Path file = Files.writeString(
                scene.directory().resolve("nightly.yaml"),
                "{name: nightly, in-window: nights, repeat: true, steps: [announce: hello]}");
        run("run " + file);
        browser.awaitText("#next-nightly", utc(eve));

        run("freezes add --name eve --reason sale --zone Europe/Berlin --from " + eve + " --to " + eve);
        browser.awaitText("#next-nightly", utc(day));
        assertThat(utc(day).substring(11)).isNotEqualTo(utc(eve).substring(11));

        open("/calendar?page=" + ChronoUnit.DAYS.between(LocalDate.now(BERLIN), day) / 21);
        String start = DAY.format(day) + " 05:00";
        assertThat(browser.text("#calendar")).contains("Next run: " + start);
        assertThat(String.valueOf(
                        browser.script("return [...document.querySelectorAll('.bar.work')].map(b => b.textContent)")))
                .contains("nightly, " + start)
                .doesNotContain(DAY.format(eve));
        assertThat(browser.overflow(Browser.PHONE)).isZero();

        run("windows add early --zone Asia/Tokyo --daily --duration 1h --start 05:00");
        browser.awaitText("#calendar", "Asia/Tokyo");
        assertThat(browser.text("#calendar")).as("in the zone of the heading").contains("Next run: " + start);

        String printed = run("run show nightly --script");
        open("/scripts");
        browser.follow("#show-nightly");
        assertThat(browser.text("#script-text")).isEqualToIgnoringWhitespace(printed);
        assertThat(run("run " + Files.writeString(file, printed))).contains("script nightly: scheduled");
    }

    /** The start of that day's opening, as the list of scripts shows it. */
    private static String utc(LocalDate day) {
        return day.atTime(5, 0)
                .atZone(BERLIN)
                .toInstant()
                .toString()
                .replace('T', ' ')
                .replace("Z", " UTC");
    }

    /** As if the operator had signed out in another tab. */
    private void endTheSession() {
        browser.script(
                "return fetch('/sign-out', {method: 'POST', body: new URLSearchParams(new FormData(document.querySelector('form.user')))}).then(r => r.status)");
    }

    private void press(String selector) {
        browser.tabTo(selector);
        browser.enter();
    }

    private String value(String selector) {
        return browser.script("return document.querySelector(arguments[0]).value", selector)
                .toString();
    }

    private void open(String path) {
        browser.open(URI.create(browser.url()).resolve(path).toString());
    }

    /** The command {@code ready} succeeds once this file exists. */
    private Path ready() {
        return scene.directory().resolve("ready");
    }

    private String run(String line) throws IOException, InterruptedException {
        return scene.rota(line.split(" ", -1)).orThrow("rota " + line);
    }

    private String link(String identity) throws IOException, InterruptedException {
        return run("console --identity " + scene.directory().resolve("rota/" + identity))
                .lines()
                .filter(line -> line.startsWith("https://"))
                .findFirst()
                .orElseThrow();
    }
}
