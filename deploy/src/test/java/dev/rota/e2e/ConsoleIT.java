package dev.rota.e2e;

import static dev.rota.e2e.ConsoleScene.ADMIN;
import static dev.rota.e2e.ConsoleScene.CITED;
import static dev.rota.e2e.ConsoleScene.FAULT;
import static dev.rota.e2e.ConsoleScene.INJECTED;
import static dev.rota.e2e.ConsoleScene.MARKUP;
import static dev.rota.e2e.ConsoleScene.OPERATOR;
import static dev.rota.e2e.ConsoleScene.VIEWER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.browser.Browser;
import dev.rota.browser.Chromium;
import dev.rota.demo.Coordinators;
import dev.rota.demo.Json;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two headless browsers take an upgrade of the sample from its plan through a hold and a failover. */
@SuppressWarnings("NullAway.Init") // set by the test, which may be skipped before
@Tag("soak")
class ConsoleIT {
    private static final String CHANGING_BUTTONS = "main form:not(.filter) button";

    private ConsoleScene scene;
    private Browser admin;
    /** A second profile, used by one other person after another. */
    private Browser other;

    @Test
    void anUpgradeIsExecutedInTheBrowser(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        Chromium chromium = chromium();
        try (ConsoleScene cluster = new ConsoleScene(directory);
                Browser first = chromium.start(directory.resolve("first"));
                Browser second = chromium.start(directory.resolve("second"))) {
            scene = cluster;
            admin = first;
            other = second;
            scene.start();
            aLinkWorksOnce();
            String plan = createPlan();
            readAndReviewTheNote(plan);
            approveAsAnotherOperator();
            aViewerCannotPlanOrApply(plan);
            applyAndWatchUntilHeld();
            theReportIsSelfContained(directory.resolve("report.html"));
            aViewerCannotAnswer();
            revokingSignsOut();
            anAnswerToAnotherHoldIsRefused();
            retryByKeyboard();
            followTheNewLeader();
            aRefusedRollbackOffersTheWayThatWorks();
            rollBackFromTheHistory();
            planARestart();
            theRecordsAreText();
            aViolationWouldBeNoticed();
        }
    }

    @Test
    void aHeldUpgradeIsRolledBackAfterAnApproval(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        Chromium chromium = chromium();
        try (ConsoleScene cluster = new ConsoleScene(directory);
                Browser browser = chromium.start(directory.resolve("first"))) {
            scene = cluster;
            admin = browser;
            scene.start();
            scene.product().fault("n2", FAULT, true);
            admin.signIn(scene.link(ADMIN));
            readAndReviewTheNote(createPlan());
            approveAndApply();
            admin.awaitText("#state", "held");
            scene.product().fault("n2", FAULT, false);
            scene.product().kill("n2");

            admin.follow("#recover");
            assertThat(admin.text("#trouble")).contains("2 of 3 nodes", "shop-1 is held");
            assertSound(admin);
            String choices = admin.url();
            chooseDowngrade();
            assertSound(admin);
            admin.follow("#confirm");
            assertThat(Json.text(scene.rollout(), "state"))
                    .as("until the rollback is approved")
                    .isEqualTo("held");
            approve();

            admin.open(choices);
            chooseDowngrade();
            admin.script("document.querySelector('[name=seen]').value = 'earlier'");
            admin.follow("#confirm");
            assertThat(admin.text("#refusal")).contains("NOT_NOW");
            admin.open(choices);
            chooseDowngrade();
            admin.follow("#confirm");
            admin.awaitText("#remedy #state", "succeeded");
            assertThat(scene.product().verify("1.0")).isEmpty();
            assertThat(Files.readString(scene.notifications())).contains("remedy: ", "rota rollouts retry shop-1");
        }
    }

    private static Chromium chromium() throws IOException, InterruptedException {
        try {
            return Chromium.find();
        } catch (Unavailable e) {
            return abort(String.valueOf(e.getMessage()));
        }
    }

    private void approveAndApply() throws IOException, InterruptedException {
        admin.open(at("/plans/" + approve() + "/apply"));
        admin.follow("#confirm");
    }

    /** Approves the plan that is shown, and returns its id. */
    private String approve() throws IOException, InterruptedException {
        String plan = URI.create(admin.url()).getPath().substring("/plans/".length());
        scene.run(
                "plan",
                "approve",
                plan,
                "--identity",
                scene.directory().resolve("rota/" + OPERATOR).toString());
        return plan;
    }

    private void aLinkWorksOnce() throws IOException, InterruptedException {
        String link = scene.link(ADMIN);
        admin.signIn(link);
        assertThat(admin.text("#user")).isEqualTo("demo (admin)");
        assertThat(admin.url()).doesNotContain("token");
        assertThat(admin.text("#clusters")).contains("shop", "1.0");
        assertSound(admin);

        other.signIn(link);
        assertThat(other.text("#signed-out")).contains("already used");
        for (String path : List.of("/", "/clusters/shop", "/calendar", "/history", "/audit")) {
            other.open(at(path));
            assertSignedOut(other, "not signed in");
        }
    }

    /** Returns the plan's address. */
    private String createPlan() {
        admin.follow("#cluster-shop");
        admin.type("[name=to]", "1.1");
        assertThat(admin.text("form[action$=plan] .command")).isEqualTo("rota plan shop --to 1.1");
        admin.type("[name=on-failure]", "hold");
        admin.click("form summary");
        admin.type("[name=stable]", "1s");
        assertThat(admin.text("form[action$=plan] .command"))
                .isEqualTo("rota plan shop --to 1.1 --on-failure hold --stable 1s");
        assertSound(admin);
        admin.follow("#create-plan");
        assertThat(admin.text("h1")).as(admin.text("main")).isEqualTo("Plan for shop soft");
        return admin.url();
    }

    private void readAndReviewTheNote(String plan) {
        assertThat(admin.texts("#decision mark")).as(admin.text("main")).contains(CITED);
        assertText(admin, "#decision .note");
        admin.follow("#decision figcaption a");
        assertThat(admin.texts("mark")).containsExactly(CITED);
        assertText(admin, ".note");

        admin.open(plan);
        assertThat(admin.text("#review .badge")).isEqualTo("not reviewed");
        admin.follow("[id='review-1.1']");
        assertText(admin, "mark");
        admin.click("[value=accept]");
        assertThat(admin.text("form .command"))
                .startsWith("rota releases review sample 1.1")
                .endsWith("--accept");
        admin.follow("#record");
        assertThat(admin.text("#review .badge")).isEqualTo("reviewed");
    }

    private void rejectThePlan() {
        admin.follow("#do-reject");
        admin.type("[name=reason]", "not today");
        assertSound(admin);
        admin.follow("#confirm");
        assertThat(admin.text("#summary")).contains("rejected by demo: not today");
        admin.open(admin.url() + "/apply");
        assertThat(admin.count("#next button, #confirm")).isZero();
        admin.follow("nav [href='/history']");
        assertThat(admin.count("[id^=undo-]"))
                .as("only a rollback is left to undo")
                .isZero();
        admin.open(at("/"));
        assertThat(admin.text("main")).doesNotContain("needs approval");
    }

    private void approveAsAnotherOperator() throws IOException, InterruptedException {
        assertThat(admin.count("#do-apply")).isZero();
        assertThat(admin.count("#do-approve")).as("the plan's author").isZero();
        assertThat(admin.text("#next")).containsOnlyOnce("rota plan approve");
        assertThat(admin.text("#summary")).contains("health gate, stable: 1s");
        assertThat(scene.notifications())
                .content()
                .contains("[approval] demo made a plan for shop", at("/clusters/shop"));
        assertSound(admin);

        other.signIn(scene.link(OPERATOR));
        assertThat(other.text("#attention")).contains("A plan for shop needs approval");
        other.follow("#attention a[href^='/plans/']");
        other.follow("#do-approve");
        admin.awaitText("#summary", OPERATOR + " at ");
    }

    private void aViewerCannotPlanOrApply(String plan) throws IOException, InterruptedException {
        other.signIn(scene.link(VIEWER));
        assertThat(other.text("#user")).isEqualTo("vera (viewer)");
        List.of(at("/clusters/shop"), plan, plan + "/apply").forEach(this::assertReadOnly);
    }

    private void applyAndWatchUntilHeld() throws IOException, InterruptedException {
        scene.product().fault("n2", FAULT, true);
        // The alert keeps the first node in service until the page has been seen without its turn.
        Files.writeString(scene.product().alert(), "");
        admin.follow("#do-apply");
        assertThat(admin.text("h1")).isEqualTo("Apply this plan for shop?");
        assertThat(scene.rota().rota("rollouts", "show", "shop").exit()).isEqualTo(Scene.NOT_FOUND);
        assertSound(admin);
        admin.follow("#confirm");

        Object loaded = admin.document();
        assertThat(admin.texts("#timeline [data-node] .name")).containsExactly("n1", "n2", "n3");
        assertThat(admin.count("#timeline .bar.change")).isZero();
        Files.delete(scene.product().alert());
        admin.awaitText("#state", "held");
        assertThat(admin.text("[data-node=n1] .state")).isEqualTo("done");
        assertThat(admin.count("[data-node=n1] .bar.change")).isPositive();
        assertThat(admin.count("[data-node=n2] .bar.failed")).isPositive();
        assertThat(admin.count(".probe .bar.up")).isPositive();
        assertThat(admin.document()).as("the page was not reloaded").isEqualTo(loaded);
        admin.awaitText("#log", MARKUP);
        assertText(admin, "#hold pre");
        assertThat(admin.text("#hold pre")).doesNotContain("[31m");
        assertThat(admin.text("#hold")).doesNotContain("\u001b");
    }

    private void theReportIsSelfContained(Path file) throws IOException, InterruptedException {
        scene.run("rollouts", "report", "shop", "--html", file.toString());
        other.open(file.toUri().toString());
        assertThat(other.count("[data-node=n2] .bar.failed")).isPositive();
        assertThat(other.count("script, link, [src], [href]")).isZero();
        assertThat(other.script("return performance.getEntriesByType('resource').length"))
                .isEqualTo(0L);
        // Its policy forbids every request, so an attempt would also be in the browser's log.
        assertText(other, "pre");
    }

    private void aViewerCannotAnswer() throws IOException, InterruptedException {
        assertReadOnly(admin.url() + "/abort");
        assertReadOnly(admin.url());
        // The form carries the viewer's own CSRF token; only its button is disabled.
        other.script("document.getElementById('do-retry').form.submit()");
        other.awaitText("h1", "Not permitted");
        assertThat(other.text("#refusal")).contains("role");

        other.open(at("/audit?denied=on&actor=" + VIEWER));
        other.awaitText("#events tbody", "denied");
        assertThat(other.texts("#events tbody tr")).singleElement().asString().contains(VIEWER, "(console)", "retry");
        assertThat(Json.text(scene.rota().rollout(), "state")).isEqualTo("held");
    }

    private void revokingSignsOut() throws IOException, InterruptedException {
        other.open(admin.url());
        assertThat(other.text("#state")).isEqualTo("held");
        scene.run("identities", "revoke", VIEWER, "--reason", "left");
        other.awaitText("#signed-out", "revoked");
        assertSignedOut(other, "revoked");
    }

    private void anAnswerToAnotherHoldIsRefused() throws IOException, InterruptedException {
        String rollout = admin.url();
        admin.follow("#do-abort");
        admin.script("document.querySelector('[name=seen]').value = 'earlier'");

        admin.follow("#confirm");

        assertThat(admin.text("#refusal")).contains("has changed since");
        assertThat(Json.text(scene.rota().rollout(), "state")).isEqualTo("held");
        admin.open(rollout);
    }

    private void retryByKeyboard() throws IOException {
        scene.product().fault("n2", FAULT, false);
        // The alert keeps the rollout from ending before the failover.
        Files.writeString(scene.product().alert(), "");
        assertThat(admin.text("#hold li:has(#do-retry) .command")).startsWith("rota rollouts retry ");
        admin.tabTo("#do-retry");
        String updated = admin.text("#updated");
        admin.until("the page is refreshed", () -> !admin.text("#updated").equals(updated));
        admin.enter();
        admin.awaitText("[data-node=n2] .state", "done");
        assertThat(admin.text("#state")).isNotIn("held", "succeeded");
    }

    private void followTheNewLeader() throws IOException, InterruptedException {
        Coordinators coordinators = scene.rota().coordinators();
        URI before = URI.create(admin.url());
        String leader = leader();
        assertThat(admin.text("#updated")).endsWith("coordinator " + leader);
        assertThat(admin.text("#stale")).isEmpty();
        // Without this follower there is no majority, so the page stays stale until it has been looked at.
        String follower = coordinators.names().stream()
                .filter(name -> !name.equals(leader))
                .findFirst()
                .orElseThrow();
        coordinators.freeze(follower);
        try {
            coordinators.kill(leader);
            admin.awaitText("#stale", "Not live");
            assertThat(admin.count("main form:not([inert])")).isZero();
            assertSound(admin);
        } finally {
            coordinators.thaw(follower);
        }

        admin.until(
                "another console shows the rollout",
                () -> !URI.create(admin.url()).getHost().equals(before.getHost()) && admin.count("#state") == 1);
        assertThat(URI.create(admin.url()).getPath()).isEqualTo(before.getPath());
        assertThat(admin.text("#user")).isEqualTo("demo (admin)");
        Files.delete(scene.product().alert());
        admin.awaitText("#state", "succeeded");
        assertThat(admin.text("#stale")).isEmpty();
        assertThat(admin.text("#updated")).endsWith("coordinator " + leader());
        assertThat(scene.product().verify("1.1")).isEmpty();
        admin.follow("#node-n2");
        assertThat(admin.text("#steps")).contains("verify #2");
        assertSound(admin);
        aFollowerPassesTheSessionOn(leader);
    }

    /** Where certificates are not trusted, the page cannot find the leader, and the operator picks any coordinator. */
    private void aFollowerPassesTheSessionOn(String killed) throws IOException, InterruptedException {
        String leader = leader();
        String follower = scene.rota().coordinators().names().stream()
                .filter(name -> !name.equals(killed) && !name.equals(leader))
                .findFirst()
                .orElseThrow();
        URI before = URI.create(admin.url());
        admin.until("the page has its session key", () -> !"".equals(admin.script("return sessionKey")));
        var unused = admin.script(
                "[...document.querySelectorAll('#stale button')].find((b) => b.textContent === arguments[0]).click()",
                "Continue on " + follower);
        admin.awaitText("#continue", "Continue on " + leader);
        assertSound(admin);
        admin.follow("#continue");
        assertThat(admin.text("#user")).isEqualTo("demo (admin)");
        assertThat(URI.create(admin.url())).hasHost(before.getHost()).hasPath(before.getPath());
    }

    private void openTheRollbackForm() {
        admin.follow("nav [href='/history']");
        admin.follow("[id^=undo-]");
        admin.type("#undo [name=stable]", "0s");
        assertSound(admin);
    }

    private void aRefusedRollbackOffersTheWayThatWorks() throws IOException, InterruptedException {
        openTheRollbackForm();
        // A refresh would remove the form once the node is seen to be down.
        admin.script("document.getElementById('undo').outerHTML = document.getElementById('undo').innerHTML");
        scene.product().kill("n3");
        admin.follow("#plan-rollback");
        assertThat(admin.text("#refusal")).contains("the product on node n3");
        assertThat(admin.text("#instead .command")).startsWith("rota rollback shop");
        assertSound(admin);
        admin.follow("#instead a");
        assertThat(admin.text("#remedy")).contains("roll back to 1.0");
        scene.product().startNode("n3");
    }

    private void rollBackFromTheHistory() throws IOException, InterruptedException {
        openTheRollbackForm();
        admin.follow("#plan-rollback");
        assertThat(admin.text(".subtitle")).as(admin.text("main")).contains("roll back shop-1: 1.1 → 1.0");
        other.signIn(scene.link(OPERATOR));
        other.open(admin.url());
        other.follow("#do-approve");
        admin.follow("#do-apply");
        admin.follow("#confirm");
        admin.awaitText("#state", "succeeded");
        assertThat(scene.product().verify("1.0")).isEmpty();
        admin.open(at("/rollouts/shop-1"));
        assertThat(admin.count("#plan-rollback")).isZero();
    }

    private void planARestart() {
        admin.open(at("/clusters/shop"));
        admin.follow("#do-restart");
        assertThat(admin.text(".subtitle")).as(admin.text("main")).contains("restart; the version stays 1.0");
        rejectThePlan();
        admin.follow("nav [href='/releases']");
        assertThat(admin.text("#catalogue")).contains("sample 1.1");
        assertSound(admin);
    }

    private void theRecordsAreText() throws IOException, InterruptedException {
        scene.run("freezes", "add", "--for", "1h", "--reason", MARKUP);
        admin.follow("nav [href='/']");
        assertText(admin, "#attention");
        admin.follow("nav [href='/calendar']");
        assertText(admin, "#calendar");
        admin.follow("nav [href='/audit']");
        assertText(admin, "#events");
        admin.follow("nav [href='/history']");
        assertThat(admin.text("#rollouts")).contains("succeeded");
        assertSound(admin);
    }

    /** Shows that the browser enforces the policy, and that {@link #assertSound} reads the log in which it says so. */
    private void aViolationWouldBeNoticed() {
        admin.script("document.body.insertAdjacentHTML('beforeend', '<p style=\"color: red\"></p>')");
        admin.until("the violation is logged", () -> admin.errors().toString().contains("Content Security Policy"));
    }

    private String leader() throws IOException, InterruptedException {
        return Json.text(Json.parse(scene.run("coordinators", "list", "--output", "json")), "leaderName");
    }

    /** The address of a path on the console that the admin sees. */
    private String at(String path) {
        return URI.create(admin.url()).resolve(path).toString();
    }

    private void assertReadOnly(String page) {
        other.open(page);
        assertThat(other.count(CHANGING_BUTTONS + ":disabled")).as(page).isPositive();
        assertThat(other.count(CHANGING_BUTTONS + ":enabled")).as(page).isZero();
        assertSound(other);
    }

    private static void assertSignedOut(Browser browser, String reason) {
        assertThat(browser.text("#signed-out")).contains(reason);
        assertThat(browser.script("return document.documentElement.outerHTML").toString())
                .doesNotContain("shop", "sample", "127.0.0.");
        assertSound(browser);
    }

    private static void assertText(Browser browser, String selector) {
        assertThat(browser.text(selector)).as(browser.text("main")).contains(MARKUP);
        assertSound(browser);
    }

    /** What holds for every page. */
    private static void assertSound(Browser browser) {
        assertThat(browser.count(INJECTED))
                .as("injected into %s", browser.url())
                .isZero();
        assertThat(browser.overflow(Browser.PHONE))
                .as("overflow of %s", browser.url())
                .isZero();
        assertThat(browser.errors()).as("log at %s", browser.url()).isEmpty();
    }

    /** The held rollout can roll itself back, so the new plan is among the folded choices. */
    private void chooseDowngrade() {
        admin.click("#other-choices summary");
        admin.follow("#do-downgrade");
    }
}
