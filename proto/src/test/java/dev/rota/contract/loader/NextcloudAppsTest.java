package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.loader.RecipeRun.Ended;
import dev.rota.contract.protocol.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What happens to third-party apps in an upgrade of Nextcloud, with an occ that keeps who has each in a file. */
class NextcloudAppsTest {
    private static final String NOTE = "record the enabled third-party apps";
    private static final String ASIDE = "disable third-party apps for a major upgrade";
    private static final String RESUME = "enable apps that an abandoned upgrade disabled";
    private static final String BACK = "enable the compatible apps again";
    private static final String REOPEN = "the apps that were enabled are enabled";
    private static final String STAFF = "[\"staff\",\"board of five\"]";

    @TempDir
    private Path top;

    private RecipeRun cloud;

    @BeforeEach
    void installation() throws IOException {
        cloud = new RecipeRun("nextcloud", top)
                .with("root", top.toString())
                .with("reloads", top.resolve("reloads").toString())
                .with("keep_apps", "saml")
                .with("module.names", "mail")
                .with("artifact.file", "")
                .with("cluster.name", "cloud")
                .with("hop.id", "cloud-7.1");
        cloud.program("php", """
                cd '%s' || exit 1
                [ "$1" != -r ] || exec sed 's/^[^:]*://; s/}$//; s/[^;]*;/said: &/g; y/;/\\n/'
                echo "Warning: old PHP"
                on() { grep -L '^no$' apps/* | sed 's/.*[/]//; s/$/ 1.0/'; }
                object() { echo "{\\"$1\\":$(tr '\\n' ';')}"; }
                case "$2 $3" in
                  "config:system:get version") cat installed ;;
                  "app:list --output=json") if [ "$4" = --shipped=false ]; then on; else on; echo "files 1.0"; fi | object enabled ;;
                  "app:update --showonly") if [ -e mail-is-ready ]; then echo "mail new version available: 2.0"; fi ;;
                  "app:enable mail") [ -e mail-is-ready ] || exit 1; echo yes >apps/mail ;;
                  "app:enable "*) echo yes >"apps/$3" ;;
                  "app:disable "*) rm "apps/$3" ;;
                  "app:getpath "*) echo "$PWD/code-of/$3" ;;
                  "config:list rota") for app in rota/*; do [ ! -e "$app" ] || echo "${app#*/} $(cat "$app")"; done | object apps ;;
                  "config:app:set rota") echo "${5#--value=}" >"rota/$4" ;;
                  "config:app:set rota_"*) echo "${5#--value=}" >"$3.$4" ;;
                  "config:app:get rota_"*) cat "$3.$4" 2>/dev/null || echo "${5#--default-value=}" ;;
                  "config:app:delete rota_"*) rm "$3.$4" ;;
                  "config:app:set "*) echo "${5#--value=}" >"apps/$3" ;;
                  "config:app:get settings") cat store-failed 2>/dev/null || echo 0 ;;
                  "config:app:get "*) cat "apps/$3" ;;
                  "config:app:delete rota") rm "rota/$4" ;;
                esac
                """.formatted(top));
        Files.createDirectories(top.resolve("rota"));
        cloud.text("code-of/mail/code", "old");
        cloud.text("installed", "30.0.4.1\n");
        Files.createDirectories(top.resolve("reloads"));
        has("calendar", STAFF);
        has("mail", STAFF);
        has("saml", "yes");
    }

    private void has(String app, String who) throws IOException {
        cloud.text("apps/" + app, who + "\n");
    }

    private void assertHas(String app, String who) {
        assertThat(top.resolve("apps").resolve(app)).hasContent(who);
    }

    private String upgrade(String rollout, Phase phase, String title) throws IOException, InterruptedException {
        Ended ended = cloud.with("rollout.id", rollout).run(phase, title);
        assertThat(ended.asWanted()).as(ended.output()).isTrue();
        return ended.output();
    }

    private void giveUpMail(int major) throws IOException {
        cloud.text("rota_without.mail", major + "\n");
    }

    private void assertHolds(String rollout, Phase phase, String title) throws IOException, InterruptedException {
        Ended ended = cloud.with("rollout.id", rollout).run(phase, title);
        assertThat(ended.asWanted()).as(ended.output()).isFalse();
        assertThat(ended.output()).contains("are not now: mail.", "'occ config:app:set rota_without mail --value=31'");
    }

    @Test
    void theServiceDoesNotReopenWithoutOneUnlessItWasNamedForThisMajor() throws IOException, InterruptedException {
        upgrade("cloud-7", Phase.DRAIN, NOTE);
        upgrade("cloud-7", Phase.INSTALL, ASIDE);
        cloud.text("installed", "31.0.1.1\n");
        giveUpMail(30);
        assertHolds("cloud-7", Phase.MIGRATE, BACK);
        // Neither skipping that step nor a restart after an abort opens it.
        assertHolds("cloud-7", Phase.UNDRAIN, REOPEN);
        upgrade("cloud-8", Phase.DRAIN, NOTE);
        assertHolds("cloud-8", Phase.UNDRAIN, REOPEN);

        giveUpMail(31);
        upgrade("cloud-7", Phase.MIGRATE, BACK);
        upgrade("cloud-7", Phase.UNDRAIN, REOPEN);

        // It was not enabled before the next hop, which therefore does not ask again.
        upgrade("cloud-7", Phase.DRAIN, NOTE);
        upgrade("cloud-7", Phase.INSTALL, ASIDE);
        cloud.text("installed", "32.0.1.1\n");
        upgrade("cloud-7", Phase.MIGRATE, BACK);
        upgrade("cloud-7", Phase.UNDRAIN, REOPEN);
        assertHas("calendar", STAFF);
        assertHas("mail", "no");
    }

    @Test
    void theyAreOffDuringAnUpgradeAndComeBackToWhomHadThem() throws IOException, InterruptedException {
        giveUpMail(30);
        upgrade("cloud-7", Phase.DRAIN, NOTE);
        // The second is another try after one that broke off while it switched them on again.
        for (int i = 0; i < 2; i++) {
            upgrade("cloud-7", Phase.INSTALL, ASIDE);
            assertHas("calendar", "no");
            assertHas("mail", "no");
            assertHas("saml", "yes");
            has("calendar", "yes");
        }
        upgrade("cloud-7", Phase.MIGRATE, BACK);
        assertHas("calendar", STAFF);
        assertHas("mail", "no");
        assertThat(upgrade("cloud-7", Phase.CLEANUP, "list the apps that are still disabled"))
                .contains("mail is still disabled", "rota reload cloud --modules mail")
                .doesNotContain("calendar is", "saml is");
    }

    @Test
    void oneThatIsNotReadyForTheNextMajorMayBeForTheOneAfter() throws IOException, InterruptedException {
        giveUpMail(30);
        upgrade("cloud-7", Phase.DRAIN, NOTE);
        upgrade("cloud-7", Phase.INSTALL, ASIDE);
        upgrade("cloud-7", Phase.MIGRATE, BACK);
        cloud.text("installed", "31.0.1.1\n");
        upgrade("cloud-7", Phase.DRAIN, NOTE);
        cloud.text("code", "32.0.1.1");
        upgrade("cloud-7", Phase.INSTALL, ASIDE);
        cloud.text("mail-is-ready", "");
        upgrade("cloud-7", Phase.MIGRATE, BACK);
        assertHas("mail", STAFF);
    }

    @Test
    void theyStayOnWithinAMajorAndDuringTheRollback() throws IOException, InterruptedException {
        cloud.with("release.previous", "30.0.4").with("release.version", "31.0.1");
        assertThat(cloud.leftOut(Phase.INSTALL, ASIDE)).isFalse();
        cloud.with("release.version", "30.0.9");
        assertThat(cloud.leftOut(Phase.INSTALL, ASIDE)).isTrue();
        cloud.with("release.version", "29.0.9");
        assertThat(cloud.leftOut(Phase.INSTALL, ASIDE)).isTrue();
        // The upgrade itself may switch one off.
        giveUpMail(30);
        upgrade("cloud-7", Phase.DRAIN, NOTE);
        has("mail", "no");
        upgrade("cloud-7", Phase.MIGRATE, BACK);
        assertThat(upgrade("cloud-7", Phase.CLEANUP, "list the apps that are still disabled"))
                .contains("mail is still disabled");
    }

    /** When some of the new code is there, occ may not run. */
    @Test
    void theyAreSwitchedOffByTheOldCodeOnly() throws IOException, InterruptedException {
        upgrade("cloud-7", Phase.DRAIN, NOTE);
        upgrade("cloud-7", Phase.INSTALL, ASIDE);
        cloud.with("release.previous", "30.0.4").with("release.version", "31.0.1");
        assertThat(cloud.leftOut(Phase.INSTALL, ASIDE)).isTrue();
    }

    @Test
    void theyAreOnAgainWhereTheUpgradeDidNotTakePlace() throws IOException, InterruptedException {
        upgrade("cloud-7", Phase.DRAIN, NOTE);
        has("calendar", "no"); // an administrator has done that
        upgrade("cloud-7", Phase.UNDRAIN, RESUME);
        assertHas("calendar", "no");
        upgrade("cloud-7", Phase.INSTALL, ASIDE);
        assertHas("mail", "no");
        upgrade("cloud-8", Phase.UNDRAIN, RESUME);
        assertHas("mail", STAFF);
    }

    @Test
    void anUnreachableAppStoreDoesNotMeanThatAllAppsAreCurrent() throws IOException, InterruptedException {
        cloud.program("date", "echo 1000");
        cloud.text("store-failed", "990\n");
        assertThat(cloud.modules()).contains("cannot query the app store").doesNotContain("done");
    }

    @Test
    void whatAnUpgradeHasLeftOffIsOfferedWhenItIsReady() throws IOException, InterruptedException {
        giveUpMail(30);
        upgrade("cloud-7", Phase.DRAIN, NOTE);
        upgrade("cloud-7", Phase.INSTALL, ASIDE);
        upgrade("cloud-7", Phase.MIGRATE, BACK);
        assertThat(cloud.modules()).contains("app mail loaded= installed=\n");
        cloud.text("mail-is-ready", "");
        assertThat(cloud.modules()).contains("app mail loaded= installed=2.0\n");
        upgrade("cloud-8", Phase.MIGRATE, BACK);
        assertHas("mail", "no");

        cloud.reload();
        upgrade("cloud-9", Phase.INSTALL, "back up and update the apps");
        assertHas("mail", STAFF);
        assertThat(cloud.run(Phase.INSTALL, true, "restore the previous code of the apps")
                        .asWanted())
                .isTrue();
        assertHas("mail", "no");
        assertThat(cloud.modules()).as("it is offered again").contains("app mail loaded= installed=2.0\n");
    }
}
