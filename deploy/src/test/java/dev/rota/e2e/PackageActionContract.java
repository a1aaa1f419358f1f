package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** What the package action does with either package manager. */
abstract class PackageActionContract extends PackageHost {
    PackageActionContract(Path directory, String image, String manager) throws IOException {
        super(directory, image, manager);
    }

    @Test
    void aRepositoryVersionInstallsAndRollsBackWithoutTheRepository() throws IOException, InterruptedException {
        sh("hold shop; step stage 1.0 2.0 shop=2.0; publish");
        assertThat(sh("state")).isEqualTo(OLD);
        assertThat(sh("runuser -u nobody cat /srv/staged/usr/share/{shop,lib}/version"))
                .isEqualTo("2.0\n2.0");

        sh("step install 1.0 2.0; step install 1.0 2.0");
        assertThat(sh("state; held; automatic")).isEqualTo(NEW + "\nshop-2.0-1\nextra lib");

        sh("step stage 2.0 1.0.0; step install 2.0 1.0.0");
        assertThat(sh("state; held; automatic")).isEqualTo(OLD + "\nshop-1.0-1\nlib");
    }

    @Test
    void theDigestIsReportedOnlyWhileTheDatabaseMatches() throws IOException, InterruptedException {
        sh("build shop 1:26.07; step stage 1.0 26.7.0 shop-26*");
        assertThat(sh("step survey")).endsWith("artifact=");
        assertThat(sh("step install 1.0 26.07; step survey")).endsWith(sh("sha256sum shop-26* | cut -c 1-64"));
        assertThat(sh("build shop 1:27; install_file shop-27*; step survey")).endsWith("artifact=");
    }

    @Test
    void aRollbackToACataloguedReleaseRestoresItsDependenciesToo() throws IOException, InterruptedException {
        sh(
                "step stage 1.0 2.0 shop=2.0; step install 1.0 2.0; publish; step stage 2.0 1.0 shop-1*; step install 2.0 1.0");

        assertThat(sh("state")).isEqualTo(OLD);
        assertThat(sh("step survey")).endsWith(sh("sha256sum shop-1* | cut -c 1-64"));
    }

    @Test
    void aRollbackCanSkipAReleaseAndCleaningKeepsTheLastTwo() throws IOException, InterruptedException {
        sh("build shop 1.5; step stage 1.0 1.5 shop-1.5*; step install 1.0 1.5");
        sh("ARCH=s390x build shop 2.0; step stage 1.5 2.0 shop-2* lib-2*; step install 1.5 2.0");
        assertThat(sh("state")).isEqualTo(NEW);

        assertThat(sh("step install 2.0 1.0; state")).endsWith(OLD);
        assertThat(sh("step cleanup 2.0 1.0; step survey")).contains("versions=[1.0, 2.0]");
    }

    @Test
    void aBadReleaseIsRefusedInStage() throws IOException, InterruptedException {
        assertThat(failure("step stage 1.0 3.0 shop-2*")).contains("added as 3.0", "version 2.0-1");
        assertThat(failure("step stage 1.0 3.0 shop=3.0")).contains("do not offer shop=3.0", "2.0-1");
        assertThat(failure("step stage 1.0 2.0 lib-2*")).contains("no package shop");
        assertThat(failure("step stage 1.0 2.0 shop-*")).contains("more than one file");
        assertThat(failure("step stage 1.0 2.0 /etc/passwd")).contains("contains no packages");
        assertThat(failure("step stage 1.0 0.9")).contains("no packages of release 0.9");
        assertThat(failure("head -c -40 shop-2* > cut; step stage 1.0 2.0 cut")).contains("damaged");
        assertThat(failure("ARCH=s390x build shop 3; step stage 1.0 3 shop-3*")).contains("shop:s390x", "architecture");
        assertThat(failure("build shop 4 unobtainable; step stage 1.0 4 shop-4*"))
                .contains("unobtainable");
        assertThat(failure("hold lib; step stage 1.0 2.0 shop=2.0")).contains("lib, which is held");
        assertThat(sh("state")).isEqualTo(OLD);
    }

    @Test
    void onlyAReplacedPackageIsRemovedAndARollbackRestoresIt() throws IOException, InterruptedException {
        sh("build other 1.0; install_file other-*; publish ./*");
        assertThat(failure("build shop 3 lib other; step stage 1.0 3 shop-3*")).contains("would remove other");

        sh("build shop 4 lib other other; step stage 1.0 4 shop-4*; step install 1.0 4");
        assertThat(sh("state")).startsWith("lib-1.0 shop-4;");

        sh("step install 4 1.0");
        assertThat(sh("state")).startsWith("lib-1.0 other-1.0 shop-1.0;");
    }

    @Test
    void changesSinceStagingAreFoundBeforeAnythingIsInstalled() throws IOException, InterruptedException {
        sh("step stage 1.0 2.0 shop=2.0; build other 1.0 \"$(needs lib = 1.0)\"; install_file other-*");
        assertThat(failure("step install 1.0 2.0")).contains("would remove other");

        sh("truncate -s 10 /var/lib/rota-agent/packages/shop/files/*");
        assertThat(failure("step install 1.0 2.0")).contains("missing or damaged");
        assertThat(sh("step survey; state")).contains("versions=[]", "lib-1.0 other-1.0 shop-1.0;");
    }

    @Test
    void aFailedMaintainerScriptFailsTheInstallationWhichCanBeRolledBack() throws IOException, InterruptedException {
        sh("hold shop; step stage 1.0 2.0 shop=2.0; echo 'exit 1' > /srv/hook");
        assertThat(failure("step install 1.0 2.0")).contains("cannot install release 2.0");
        assertThat(sh("state; held")).endsWith("local disabled inactive\nshop-2.0-1");

        sh("rm /srv/hook; step stage 2.0 1.0; step install 2.0 1.0");
        assertThat(sh("state; held")).isEqualTo(OLD + "\nshop-1.0-1");
    }

    @Test
    void aScriptThatStartsTheUnitDespiteTheGuardFailsTheInstallation() throws IOException, InterruptedException {
        sh("step stage 1.0 2.0 shop=2.0; echo 'env -i /bin/systemctl start shop' > /srv/hook");

        assertThat(failure("step install 1.0 2.0")).contains("started shop.service");
        assertThat(sh("state")).isEqualTo(NEW);
    }

    @Test
    void anInstallationIsRepeatedAfterAHostCrash() throws IOException, InterruptedException {
        sh("hold shop; step stage 1.0 2.0 shop=2.0; begin_install");
        crashAndBoot();

        sh("step install 1.0 2.0");
        assertThat(sh("state; held; automatic")).isEqualTo(NEW + "\nshop-2.0-1\nextra lib");
        assertThat(sh("systemctl start shop; systemctl is-active shop")).isEqualTo("active");
    }

    @Test
    void anInstallationOutlivesTheAgent() throws IOException, InterruptedException {
        sh("step stage 1.0 2.0 shop=2.0; begin_install; systemctl stop agent");

        assertThat(sh("echo first run > /srv/proceed; JOB=/srv/job step install 1.0 2.0"))
                .contains("first run");
        assertThat(sh("state")).isEqualTo(NEW);
    }

    @Test
    void aRunningReleaseWhosePackageIsGoneCannotBeRolledBackTo() throws IOException, InterruptedException {
        assertThat(sh("echo 0.9 > /run/shop-version; step survey")).contains("obstacle=0.9 is running");
    }

    @Test
    void releasesAreListedOnlyIfTheRepositoryAnswers() throws IOException, InterruptedException {
        assertThat(sh("build shop 1:3.0; publish shop-*; step origin")).endsWith("{3.0=1:3.0-1, 2.0=2.0-1, 1.0=1.0-1}");
        assertThat(failure("rm -r /srv/repository; step origin")).contains("cannot update the package lists");
    }
}
