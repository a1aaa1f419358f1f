package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.browser.Browser;
import dev.rota.browser.Chromium;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member of one group works in Chromium, after signing in at a real Keycloak. */
@Tag("soak")
class SingleSignOnIT {
    @Test
    void aMemberUpgradesTheirClusterAndCanNeitherSeeNorChangeAnother(@TempDir Path directory)
            throws IOException, InterruptedException, ExecutionException {
        Chromium chromium = chromium();
        FutureTask<String> site = new FutureTask<>(() -> Bash.run(
                directory,
                Duration.ofMinutes(10),
                "KEYCLOAK=$(%1$s/lib/keycloak.sh); . %1$s/src/test/resources/team.sh"
                        .formatted(Scene.repository().resolve("deploy"))));
        new Thread(site, "site").start();
        try {
            await().atMost(Duration.ofMinutes(8))
                    .until(() -> site.isDone() || Files.exists(directory.resolve("ready")));
            assertThat(site.isDone() ? site.get() : "").isEmpty();
            String console = Files.readString(directory.resolve("ready")).strip();
            try (Browser browser = chromium.start(directory.resolve("guest"))) {
                signIn(browser, console + "/", "guest");
                assertThat(browser.text("#signed-out")).contains("oidc:guest");
                browser.open(console + "/");
                assertThat(browser.count("#signed-out")).isOne();
            }
            try (Browser browser = chromium.start(directory.resolve("editor"))) {
                signIn(browser, console + "/clusters/wiki", "editor");
                assertThat(browser.text("#user")).isEqualTo("oidc:editor (operator:wiki)");
                upgrade(browser);
                assertThat(directory.resolve("w1/running")).hasContent("1.1.0");
                addAWindow(browser, console);
                runAScript(browser, console);
                theOtherClusterIsHidden(browser, console);
            }
        } finally {
            Files.writeString(directory.resolve("done"), "");
            await().atMost(Duration.ofMinutes(2)).until(site::isDone);
        }
        site.get();
        assertThat(directory.resolve("limited.txt")).content().contains("wiki").doesNotContain("chat");
        assertThat(directory.resolve("audit.txt")).content().containsPattern("oidc:editor.*apply");
    }

    private static void signIn(Browser browser, String page, String person) {
        browser.open(page);
        browser.follow("#provider");
        browser.type("#username", person);
        browser.type("#password", "password");
        browser.follow("#kc-login");
        // The provider's own pages are not under test.
        browser.errors();
    }

    private static void upgrade(Browser browser) {
        browser.follow("#do-check");
        assertThat(browser.text("#available form .command"))
                .as(browser.text("main"))
                .isEqualTo("rota upgrade wiki --to 1.1.0");
        assertSound(browser);
        browser.follow("#fetch");
        assertThat(browser.text("#review .badge")).as(browser.text("main")).isEqualTo("not reviewed");
        browser.follow("[id='review-1.1.0']");
        browser.click("[value=accept]");
        browser.follow("#record");
        browser.follow("#do-apply");
        browser.follow("#confirm");
        browser.awaitText("#state", "succeeded");
    }

    private static void addAWindow(Browser browser, String console) {
        browser.open(console + "/calendar");
        browser.type("#window [name=name]", "nights");
        browser.script("document.querySelector('#window [name=start]').value = '2040-03-04T02:00'");
        browser.type("#window [name=duration]", "2h");
        assertThat(browser.text("#window .command"))
                .isEqualTo(
                        "rota windows add nights --start 2040-03-04T02:00 --zone UTC --duration 2h --rule FREQ=WEEKLY --cluster wiki");
        browser.follow("#add-window");
        assertThat(browser.text("#calendar")).as(browser.text("main")).contains("nights");
        assertSound(browser);
    }

    private static void runAScript(Browser browser, String console) {
        browser.open(console + "/scripts");
        browser.type(
                "textarea",
                "name: weekly\nsteps:\n  - manual: Tell the editors.\n  - restart: {cluster: wiki, mode: full-stop, stabel: 0s}");
        browser.follow("#run-script");
        assertThat(browser.text("#checked")).contains("Line 4", "stabel");
        browser.script(
                "const text = document.querySelector('textarea'); text.value = text.value.replace('stabel', 'stable')");
        browser.follow("#check-script");
        assertThat(browser.texts("#checked tbody th")).as(browser.text("main")).hasSize(2);
        assertSound(browser);
        browser.follow("#run-script");
        browser.awaitText("#answers", "rota run confirm");
        assertSound(browser);
        browser.follow("#do-confirm");
        browser.awaitText("#state", "succeeded");
    }

    private static void theOtherClusterIsHidden(Browser browser, String console) {
        for (String page : List.of("/", "/history", "/audit", "/releases", "/calendar")) {
            browser.open(console + page);
            assertThat(browser.text("main")).as(page).contains("wiki").doesNotContain("chat", "talk");
        }
        for (String page : List.of("/clusters/chat", "/rollouts/chat-1")) {
            browser.open(console + page);
            assertThat(browser.text("h1")).as(page).isEqualTo("Not permitted");
        }
        browser.open(console + "/clusters/wiki");
        browser.script(
                "const form = document.querySelector('#do-restart').form.cloneNode(true); form.action = '/clusters/chat/restart'; form.querySelector('button').id = 'other'; document.querySelector('main').append(form)");
        browser.follow("#other");
        assertThat(browser.text("h1")).isEqualTo("Not permitted");
    }

    private static void assertSound(Browser browser) {
        assertThat(browser.overflow(Browser.PHONE))
                .as("overflow of %s", browser.url())
                .isZero();
        assertThat(browser.errors()).as("log at %s", browser.url()).isEmpty();
    }

    private static Chromium chromium() {
        try {
            return Chromium.find();
        } catch (Unavailable e) {
            return abort(String.valueOf(e.getMessage()));
        }
    }
}
