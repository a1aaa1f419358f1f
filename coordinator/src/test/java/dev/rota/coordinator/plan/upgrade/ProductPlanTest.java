package dev.rota.coordinator.plan.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.Reason.Code;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.fixture.Golden;
import dev.rota.coordinator.fixture.Situation;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans for the products, each with its own path rule and procedure. */
class ProductPlanTest {
    private static Reason of(Plan plan, Code code) {
        return plan.deciding().reasons().stream()
                .filter(reason -> reason.code() == code)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void seafileStopsForMigrationsAndCarriesThem() {
        Plan plan = Situation.of("seafile", "8.0.5", "10.0.1", "n1", "n2").plan();
        assertThat(plan.mode()).isEqualTo(Mode.FULL_STOP);
        assertThat(plan.deciding().migrations()).containsExactly("upgrade_8.0_9.0.sh", "upgrade_9.0_10.0.sh");
        Golden.check("plan/seafile-chain.txt", UpgradePlannerTest.describe(plan));
    }

    @Test
    void seafileMaintenanceGoesNodeByNode() {
        Plan plan = Situation.of("seafile", "9.0.2", "9.0.16", "n1", "n2").plan();
        assertThat(plan.mode()).isEqualTo(Mode.SOFT);
        assertThat(plan.deciding().migrations()).containsExactly("minor-upgrade.sh");
        assertThat(plan.membersCompared()).isFalse();
        Golden.check("plan/seafile-maintenance.txt", UpgradePlannerTest.describe(plan));
    }

    @Test
    void aNodeThatRollsBackFromMaintenanceLeavesTheSharedDatabasesAlone() {
        Plan links = Situation.of("seafile", "9.0.2", "9.0.16", "n1", "n2").plan();
        assertThat(links.hops().get(0).rollbackPath().readsNewerData()).isTrue();
        assertThat(links.hops().get(0).rollbackPath().steps())
                .extracting(Plan.PlannedStep::phase)
                .containsExactly(Phase.INSTALL);
        assertThat(RollbackFeasibility.afterEachBatch(links)).containsOnly(Reversibility.REVERSIBLE);

        Plan chain = Situation.of("seafile", "8.0.5", "10.0.1", "n1", "n2").plan();
        assertThat(chain.hops().get(0).rollbackPath().steps())
                .extracting(Plan.PlannedStep::phase)
                .containsExactly(Phase.INSTALL, Phase.RESTORE);
        assertThat(RollbackFeasibility.afterEachBatch(chain)).endsWith(Reversibility.WITH_RESTORE);
    }

    @Test
    void aSingleNodeAlwaysStops() {
        Plan plan = Situation.of("seafile", "9.0.2", "9.0.16", "n1").plan();
        assertThat(of(plan, Code.NOT_CLUSTERED).decided()).isTrue();
    }

    private static Situation mattermost(String from, String to, String note) {
        return Situation.of("mattermost", from, to, "n1", "n2")
                .note("important.md", "# Important notes\n\n## 11.4\n\n" + note + "\n");
    }

    @Test
    void mattermostGoesNodeByNodeUnlessTheNotesTellOfASchemaChangeOrAreNotThere() {
        assertThat(mattermost("11.4.1", "11.4.2", "New icons.").plan().mode()).isEqualTo(Mode.SOFT);
        Plan minor = mattermost("11.3.2", "11.4.2", "New icons.").plan();
        assertThat(minor.mode()).isEqualTo(Mode.SOFT);
        assertThat(of(minor, Code.PATH_SKIPS).sentence()).isEqualTo("11.4.2 directly follows 11.3.2");

        Plan schema = mattermost("11.3.2", "11.4.2", "A migration adds a column to the Posts table.")
                .plan();
        assertThat(of(schema, Code.NOTES_UNCLEAR).decided()).isTrue();

        Situation silent = Situation.of("mattermost", "11.3.2", "11.4.2", "n1", "n2");
        assertThat(of(silent.plan(), Code.NOTES_UNCLEAR).sentence()).contains("release notes for 11.4.2 are missing");
        assertThat(silent.soft("11.4.2", true, "zero downtime is possible")
                        .plan()
                        .mode())
                .isEqualTo(Mode.SOFT);
    }

    @Test
    void mattermostRunsTheStatementsOfItsNotesItselfAndNobodyElseDoes() {
        Plan plan = mattermost("11.3.2", "11.4.2", """
                        The migration is fully backwards-compatible. The server needs PostgreSQL 14 or newer.

                        ```sql
                        -- Up
                        ALTER TABLE posts ADD COLUMN remindat bigint;
                        -- Down
                        ALTER TABLE posts DROP COLUMN remindat;
                        ```
                        """).plan();
        assertThat(plan.mode()).isEqualTo(Mode.SOFT);
        assertThat(plan.evidence().manual()).singleElement().satisfies(step -> {
            assertThat(step.title()).contains("PostgreSQL 14");
            assertThat(step.lines()).isEmpty();
        });
    }

    @Test
    void notesDoNotAllowWhatTheProductsProcedureForbids() {
        Situation seafile = Situation.of("seafile", "9.0.2", "10.0.1", "n1", "n2")
                .note("10.0.x.md", "# Upgrade to 10.0.x\n\nA rolling upgrade is possible, no downtime is expected.\n");
        assertThat(seafile.plan().mode()).isEqualTo(Mode.FULL_STOP);
        assertThat(of(seafile.plan(), Code.PROCEDURE_DEFAULT).sentence()).contains("--soft --reason TEXT");
        assertThat(seafile.soft("10.0.1", true, "asked the makers").plan().mode())
                .isEqualTo(Mode.SOFT);
    }

    @Test
    void aStepThatStopsTheServerMeansAllWhereOnlyUpdatesGoNodeByNode() {
        Situation seafile = Situation.of("seafile", "9.0.2", "9.0.16", "n1", "n2");
        assertThat(seafile.plan().mode()).isEqualTo(Mode.SOFT);
        assertThat(seafile.note("9.0.x.md", "# Upgrade to 9.0.x\n\nStop the server before you run the script.\n")
                        .plan()
                        .mode())
                .isEqualTo(Mode.FULL_STOP);
    }

    @Test
    void mattermostStopsWhenAMinorVersionIsSkippedWhateverTheNotesSay() {
        Plan plan = Situation.of("mattermost", "11.1.3", "11.4.0", "n1", "n2")
                .soft("11.4.0", true, "zero downtime is possible")
                .plan();
        assertThat(plan.mode()).isEqualTo(Mode.FULL_STOP);
        assertThat(of(plan, Code.PATH_SKIPS))
                .isEqualTo(new Reason(
                        Code.PATH_SKIPS,
                        "11.1.3 to 11.4.0 skips 11.2, 11.3; a soft upgrade of mattermost cannot skip a series",
                        true));
        Golden.check("plan/mattermost-skip.txt", UpgradePlannerTest.describe(plan));
    }

    @Test
    void mattermostFiveDoesNotRunBesideSix() {
        Situation chat =
                Situation.of("mattermost", "5.39.0", "6.0.0", "n1", "n2").soft("6.0.0", true, "it looks harmless");
        assertThat(of(chat.plan(), Code.SCHEMA_HAZARD).sentence()).isEqualTo("6.0 cannot run in one cluster with 5.x");
        assertThat(chat.plan().mode()).isEqualTo(Mode.FULL_STOP);
    }

    @Test
    void mattermostTenCannotVerifyThePasswordsOfEleven() {
        Situation chat =
                Situation.of("mattermost", "10.12.1", "11.0.2", "n1", "n2").soft("11.0.2", true, "it looks harmless");
        assertThat(of(chat.plan(), Code.SCHEMA_HAZARD).sentence()).contains("rehashes each password");
        assertThat(chat.plan().mode()).isEqualTo(Mode.FULL_STOP);
    }

    @Test
    void withoutGossipMattermostDoesNotGoNodeByNodeToWhereItIsAlwaysOn() {
        Situation chat =
                Situation.of("mattermost", "5.35.0", "5.36.0", "n1", "n2").soft("5.36.0", true, "so say its notes");
        assertThat(chat.plan().mode()).isEqualTo(Mode.FULL_STOP);
        assertThat(of(chat.plan(), Code.SCHEMA_HAZARD).sentence()).contains("gossip=off; correct with --assume");
        assertThat(chat.assume("gossip", "on").plan().mode()).isEqualTo(Mode.SOFT);
    }

    @Test
    void aMinorVersionNobodyKnowsIsNotTakenSoftly() {
        Plan plan = Situation.of("mattermost", "12.2.1", "12.3.0", "n1", "n2").plan();
        assertThat(of(plan, Code.PATH_SKIPS).sentence())
                .isEqualTo("12.3.0 is not known to directly follow 12.2.1; if it does, re-add it with --follows"
                        + " 12.2.1");
        assertThat(plan.mode()).isEqualTo(Mode.FULL_STOP);
    }

    @Test
    void nextcloudAlwaysStops() {
        Plan plan = Situation.of("nextcloud", "18.0.11", "19.0.5", "n1", "n2")
                .soft("19.0.5", true, "it says so")
                .plan();
        assertThat(plan.mode()).isEqualTo(Mode.FULL_STOP);
        Golden.check("plan/nextcloud.txt", UpgradePlannerTest.describe(plan));
    }

    @Test
    void severalAppServersOfACloudNeedIdsOfTheirOwnFromThirtyThreeOn() {
        Situation cloud = Situation.of("nextcloud", "32.0.9", "33.0.1", "n1", "n2");
        assertThat(manualSteps(cloud)).contains("1 give every app server a unique serverid");
        assertThat(manualSteps(cloud.assume("app_servers", "one"))).isEmpty();
        Situation single = Situation.of("nextcloud", "32.0.9", "33.0.1", "n1");
        assertThat(manualSteps(single)).isEmpty();
        assertThat(manualSteps(single.assume("app_servers", "several"))).contains("serverid");
        assertThat(cloud.assume("storage", "s3")
                        .assume("apps_server", "one")
                        .refused()
                        .sentence())
                .startsWith("the recipe nextcloud has no condition 'apps_server'; did you mean 'app_servers'?");
        assertThat(manualSteps(Situation.of("nextcloud", "33.0.1", "34.0.0", "n1", "n2")))
                .isEmpty();
    }

    @Test
    void theWebServerOfACloudIsBroughtUpToDateManually() {
        String steps = manualSteps(Situation.of("nextcloud", "29.0.9", "30.0.1", "n1"));
        assertThat(steps)
                .isEqualTo(
                        "1 configure nginx to serve files that end in .webp as static files [only web_server=nginx]");
        assertThat(manualSteps(
                        Situation.of("nextcloud", "29.0.9", "30.0.1", "n1").assume("web_server", "apache")))
                .isEmpty();
        assertThat(manualSteps(Situation.of("nextcloud", "12.0.13", "13.0.1", "n1")))
                .contains("X-Frame-Options");
        assertThat(manualSteps(Situation.of("nextcloud", "25.0.9", "26.0.1", "n1")))
                .contains("which has changed");
        assertThat(manualSteps(Situation.of("nextcloud", "27.1.9", "28.0.1", "n1")))
                .contains(".mjs");
        assertThat(manualSteps(Situation.of("nextcloud", "31.0.9", "32.0.1", "n1")))
                .contains("X-XSS-Protection");
    }

    @Test
    void theProxyOfAChatIsBroughtUpToDateManually() {
        assertThat(manualSteps(Situation.of("mattermost", "3.7.0", "3.8.0", "n1")))
                .contains("location for websockets");
        assertThat(manualSteps(Situation.of("mattermost", "5.32.0", "5.33.0", "n1")))
                .contains("proxy_http_version 1.1");
        assertThat(manualSteps(Situation.of("mattermost", "5.33.0", "5.34.0", "n1")))
                .isEmpty();
    }

    @Test
    void whatThePackageOfSeafileLacksIsInstalledBeforeAndTheRestIsDoneAfterwards() {
        Situation files = Situation.of("seafile", "10.0.1", "11.0.13", "n1", "n2");
        int last = files.plan().batches().size();
        assertThat(manualSteps(files))
                .contains(
                        "1 install the Python libraries",
                        "1 add CSRF_TRUSTED_ORIGINS",
                        last + " run seafile-server-latest/migrate_ldapusers.py",
                        last + " rebuild the search index on the backend");
        assertThat(manualSteps(files.assume("ldap", "true"))).contains("migrate_ldapusers.py");
        assertThat(manualSteps(files.assume("ldap", "false"))).doesNotContain("ldap");
        assertThat(manualSteps(files.assume("ldap", "no").assume("edition", "community")))
                .doesNotContain("ldap", "search index");
        assertThat(manualSteps(Situation.of("seafile", "7.0.5", "7.1.5", "n1", "n2")))
                .contains("http://127.0.0.1:8080", "FastCGI")
                .doesNotContain("CSRF");
        assertThat(manualSteps(Situation.of("seafile", "12.0.14", "13.0.2", "n1")
                        .note(
                                "upgrade_notes_for_13.0.x.md",
                                "# 13.0\n\nWe recommend that you remove [database] from seafile.conf.\n")))
                .contains("1 leave [database] in seafile.conf");
        Situation old = Situation.of("seafile", "4.4.6", "5.0.3", "n1");
        assertThat(manualSteps(old)).contains(old.plan().batches().size() + " remove the parameter conf");
        assertThat(manualSteps(Situation.of("seafile", "11.0.1", "11.0.13", "n1", "n2")))
                .isEmpty();
    }

    private static String manualSteps(Situation upgrade) {
        return upgrade.plan().evidence().manual().stream()
                .map(step -> step.beforeBatch() + " " + step.title())
                .collect(Collectors.joining("\n"));
    }

    @Test
    void whatOnlyAnOperatorCanDoForAppcircleIsWaitedForBeforeTheStart() {
        Situation far = Situation.of("appcircle", "3.13.2", "3.18.0", "n1");
        assertThat(manualSteps(far))
                .contains("1 edit projects/PROJECT/global.yaml", "1 stop the DMZ server")
                .contains("6 replace the DMZ server's directory", "down until then [only dmz=yes]")
                .contains("1 check that no_proxy names every service, including new ones [only proxy=yes]")
                .contains("1 add the subdomain redis to DNS", "all runners to 1.7.0")
                .as("it needs the new images, and the services must not have started without it")
                .contains("4 migrate MinIO", "half of the local volumes")
                .contains("ASPNETCORE_SEND_BUILD_LOG_TO_REDIS", "do not change external.scheme")
                .doesNotContain("identity service");
        assertThat(manualSteps(far.assume("dmz", "no"))).doesNotContain("DMZ");
        assertThat(manualSteps(Situation.of("appcircle", "3.29.3", "3.29.4", "n1")))
                .contains("global.yaml", "1 take a snapshot of the machine")
                .doesNotContain("MinIO", "redis", "identity service");
        assertThat(manualSteps(Situation.of("appcircle", "3.29.0", "3.29.3", "n1")))
                .contains("1 the identity service is migrated, which cannot be reverted");
    }

    @Test
    void aManualStepWaitsForItsMomentOfAFullStop() {
        Situation upgrade = Situation.of("nextcloud", "25.0.2", "25.0.13", "n1", "n2")
                .recipeText(text -> text.replace("manual:\n", """
                        manual:
                          - {what: tell the customers}
                          - {due: stopped, what: take a snapshot}
                          - {due: installed, what: carry the settings over}
                          - {due: end, what: look at it}
                        """));
        Plan plan = upgrade.plan();
        assertThat(plan.evidence().manual().stream()
                        .filter(step -> step.beforeBatch() < plan.batches().size())
                        .map(step -> step.title() + " before "
                                + plan.batches().get(step.beforeBatch()).title()))
                .containsExactly(
                        "tell the customers before drain",
                        "take a snapshot before install",
                        "carry the settings over before start n2");
    }

    /** Its own description has all nodes but one out at once; that is asked for, never a default. */
    @Test
    void nodesOfMattermostTakeTurnsUnlessMoreAtOnceAreAskedFor() {
        Plan plan = Situation.of("mattermost", "11.4.1", "11.4.2", "n1", "n2", "n3")
                .note("changelog.md", "# 11.4.2\n\nNew icons.\n")
                .plan();
        assertThat(plan.mode()).isEqualTo(Mode.SOFT);
        assertThat(plan.maxUnavailable()).isEqualTo(1);
    }

    @Test
    void dnsAndRunnersInTheNotesOfAppcircleAreShownBeforeTheStart() {
        Situation noted = Situation.of("appcircle", "3.29.9", "3.30.0", "n1").note("release-notes.md", """
                        # Release notes

                        ## 3.30.0

                        - Add the new subdomain `events` to your DNS server before you start the new version.
                        - Runners need version 1.8.0 or newer.
                        """);
        assertThat(manualSteps(noted))
                .contains("1 check DNS: Add the new subdomain", "1 check the requirements: Runners need");
    }

    @Test
    void appcircleAlwaysStops() {
        Golden.check(
                "plan/appcircle.txt",
                UpgradePlannerTest.describe(
                        Situation.of("appcircle", "3.29.3", "3.29.4", "n1").plan()));
    }

    @ParameterizedTest
    @CsvSource({"3.5.31, 3.5.32, 3.6.14", "3.6.10, 3.6.11, 3.7.1"})
    void etcdNeedsAMinimumPatchRelease(String tooOld, String minimum, String to) {
        assertThat(etcd(tooOld, to).refused().sentence()).contains("needs " + minimum + " or later");
        assertThat(etcd(minimum, to).plan().hops()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"yes, FULL_STOP", "no, SOFT"})
    void etcdWithAuthenticationStopsFor35(String authentication, Mode mode) {
        Situation store = etcd("3.4.23", "3.5.32").soft("3.5.32", true, "its guide");
        assertThat(store.assume("authentication", authentication).plan().mode()).isEqualTo(mode);
    }

    @ParameterizedTest
    @CsvSource({"13.20, 14.1", "15.18, 17.2", "17.4, 18.0"})
    void patroniRefusesMajorReleases(String from, String to) {
        assertThat(Situation.of("patroni", from, to, "n1", "n2").refused().sentence())
                .contains("a major release of PostgreSQL needs pg_upgrade");
    }

    @ParameterizedTest
    @CsvSource({
        "11.10.1, 11.11.0, SOFT",
        "11.11.1, 12.0.0, SOFT",
        "12.0.1, 12.1.0, SOFT",
        "12.1.1, 12.2.0, SOFT",
        "11.10.1, 12.0.0, FULL_STOP"
    })
    void mattermostKnowsTheOrderOfScheduledReleases(String from, String to, Mode mode) {
        Situation chat = Situation.of("mattermost", from, to, "n1", "n2").soft(to, true, "its notes");
        assertThat(chat.plan().mode()).isEqualTo(mode);
    }

    /** The fixture's nodes report no voters. */
    private static Situation etcd(String from, String to) {
        return Situation.of("etcd", from, to, "n1", "n2", "n3").recipeText(t -> t.replaceFirst("(?m)^voters:.*", ""));
    }
}
