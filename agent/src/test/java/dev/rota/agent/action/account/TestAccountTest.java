package dev.rota.agent.action.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.secret.KnownSecrets;
import dev.rota.contract.loader.RecipeLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a product whose accounts are files that hold their passwords. */
class TestAccountTest {
    private static final String RECIPE = """
        format: 1
        recipe: shop
        clustered: false
        version: {detect: {run: [echo, "1"], capture: '(?<version>.+)'}}
        path: {rule: direct}
        parameters:
          root: {about: The accounts.}
          account: {default: ""}
          password: {secret: true, default: ""}
        health: [{file: "${root}"}]
        installed: "${root}"
        smoke:
          - title: login
            when: {account: .+}
            run: [sh, -c, '[ ! -e "$0/closed" ] && [ "$(cat "$0/$1")" = "$SECRET" ]', "${root}", "${account}"]
            env: {SECRET: "${password}"}
        test_account:
          test: login
          renew: 30d
          create:
            run: [sh, -c, 'echo "$ROTA_ACCOUNT_PASSWORD" >"$0/$ROTA_ACCOUNT"; echo "account=$ROTA_ACCOUNT"; echo "password=$ROTA_ACCOUNT_PASSWORD"; echo other=x', "${root}"]
          remove: {run: [sh, -c, '! rm "$0/$ROTA_ACCOUNT" || echo removed', "${root}"]}
        phases: {start: {do: [{run: ["true"]}]}}
        """;

    @TempDir
    Path directory;

    private Path accounts;
    private ContextFactory contexts;
    private TestAccount account;

    @BeforeEach
    void start() throws IOException {
        accounts = Files.createDirectory(directory.resolve("accounts"));
        contexts = new ContextFactory(
                "n1",
                RecipeLoader.load(RECIPE, "shop.yaml"),
                Map.of("root", accounts.toString()),
                RunAs.self(),
                new DataLayout(directory),
                (sha256, offset, limit, sink) -> {},
                65_536,
                0,
                Clock.systemUTC());
        contexts.parameters().load(directory);
        account = new TestAccount(contexts::observation);
    }

    @Test
    void anAccountTurnsTheTestOnUntilItIsRemoved() throws ActionFailure, IOException, InterruptedException {
        account.create("mine");
        String password = Files.readString(accounts.resolve("mine")).strip();
        assertThat(contexts.parameters().values())
                .containsEntry("password", password)
                .doesNotContainKey("other");
        assertThat(PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(contexts.places().testAccount())))
                .isEqualTo("rw-------");
        assertThat(KnownSecrets.redactor().text(password)).doesNotContain(password);

        Files.writeString(accounts.resolve("peer"), "");
        assertThat(account.remove("peer", false)).contains("peer");
        assertThat(account.remove("peer", false)).isEmpty();
        assertThat(contexts.parameters().values()).containsEntry("account", "mine");

        assertThat(account.remove("mine", true)).contains("mine");
        assertThat(contexts.parameters().values()).containsEntry("account", "");
    }

    @Test
    void aNewAccountThatCannotLogInIsRemovedButAnOldOneStays() throws ActionFailure, IOException, InterruptedException {
        Path closed = Files.createFile(accounts.resolve("closed"));
        assertThatThrownBy(() -> account.create("mine")).isInstanceOf(ActionFailure.class);
        assertThat(accounts.resolve("mine")).doesNotExist();
        assertThat(contexts.places().testAccount()).doesNotExist();

        Files.delete(closed);
        account.create("mine");
        Files.createFile(closed);
        assertThatThrownBy(() -> account.create("mine")).isInstanceOf(ActionFailure.class);
        assertThat(accounts.resolve("mine")).exists();
    }

    @Test
    void onlyABackupFromBeforeTheAccountExcusesItsLoss() throws ActionFailure, IOException, InterruptedException {
        account.create("mine");
        Path backup = Files.createDirectory(directory.resolve("backup"));
        Path archive = Files.createFile(backup.resolve("shop.tar.zst"));
        Files.delete(accounts.resolve("mine"));

        Files.setLastModifiedTime(archive, FileTime.from(Instant.now().plusSeconds(60)));
        TestAccount.beforeRestore(contexts.places(), backup);
        account.renew();
        assertThat(accounts.resolve("mine")).doesNotExist();

        Files.setLastModifiedTime(archive, FileTime.from(Instant.now().minusSeconds(60)));
        TestAccount.beforeRestore(contexts.places(), backup);
        account.renew();
        assertThat(accounts.resolve("mine")).exists();
        assertThat(contexts.places().lostTestAccount()).doesNotExist();
    }

    @Test
    void anAccountThatWasRemovedWithThePackageReturnsWithTheAgent()
            throws ActionFailure, IOException, InterruptedException {
        account.create("mine");
        account.removeUntilNeeded("mine");
        assertThat(accounts.resolve("mine")).doesNotExist();

        account.renew();
        assertThat(accounts.resolve("mine")).exists();
    }

    @Test
    void onlyAnOldAccountIsRenewed() throws ActionFailure, IOException, InterruptedException {
        account.create("mine");
        Files.delete(accounts.resolve("mine"));
        account.expire();
        account.renew();
        assertThat(accounts.resolve("mine")).doesNotExist();

        Files.setLastModifiedTime(
                contexts.places().testAccount(), FileTime.from(Instant.now().minus(Duration.ofDays(31))));
        account.expire();
        account.renew();
        assertThat(accounts.resolve("mine")).exists();
    }

    @Test
    void aConfiguredAccountMakesItNeedless() {
        assertThat(TestAccount.isWanted(contexts.recipe(), Map.of())).isTrue();
        assertThat(TestAccount.isWanted(contexts.recipe(), Map.of("account", "ada")))
                .isFalse();
    }
}
