package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.mattermost.MattermostProduct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The test accounts of two stand-ins for Mattermost. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("web")
class MattermostAccountIT {
    private final StandinScene<MattermostProduct> scene;

    MattermostAccountIT(@TempDir Path directory) throws IOException, InterruptedException {
        this.scene = new StandinScene<>(directory, "mattermost", 2, MattermostProduct::new);
    }

    @AfterAll
    void close() {
        scene.close();
    }

    @Test
    @Order(1)
    void anAccountThatBecameAnAdministratorIsDeleted() throws IOException, InterruptedException {
        Path fault = Files.createFile(scene.product().root("n1").resolveSibling("fault/first"));
        assertThat(accounts().output()).contains("n1: failed", "n2: logged in as rota-test-n2-");
        assertThat(rows("rota-test-n1-%")).isZero();
        Files.delete(fault);
    }

    @Test
    @Order(2)
    void accountsLogInWithoutMailOrSessionsAndAreRemoved() throws IOException, InterruptedException {
        assertThat(accounts().orThrow("creation")).contains("n1: logged in as rota-test-n1-");
        assertThat(scene.rota("doctor", "talk").orThrow("rota doctor")).doesNotContain("logins are not tested");

        scene.product().sql("UPDATE pluginkeyvaluestore SET pvalue = 'changed' WHERE pkey LIKE 'rota-test-n1-%'");
        assertThat(scene.rota("doctor", "talk").output()).contains("login of the test account");
        accounts().orThrow("repair");
        assertThat(rows("rota-test-%")).isEqualTo(2);
        assertThat(rows("mail.%") + rows("session.%")).isZero();

        assertThat(scene.rota("nodes", "test-account", "talk", "--remove").output())
                .contains("n1: removed");
        assertThat(scene.rota("nodes", "test-account", "talk", "--remove").output())
                .contains("n1: it had no");
        assertThat(rows("rota-test-%")).isZero();
    }

    @Test
    @Order(3)
    void aReleaseThatRefusesEveryoneDoesNotLockTheAccount(@TempDir Path directory)
            throws IOException, InterruptedException {
        scene.product()
                .sql("INSERT INTO pluginkeyvaluestore VALUES ('demo', 'own', encode(sha256('a\"b\\\\c'), 'hex'))");
        RecipeCommands commands = new RecipeCommands(directory);
        commands.program("systemctl", List.of("/bin/sh", "-c", "echo MainPID=0"));
        Path refusals = directory.resolve("state/refused-logins");
        Path fault = Files.createFile(scene.product().root("n1").resolveSibling("fault/refusal"));
        assertThat(logIn(commands).output()).contains("status 401");
        Files.writeString(refusals, Files.readString(refusals).replaceFirst(" 1 \\d+", " 1 9999999999"));
        assertThat(logIn(commands).output()).contains("repeated only after 5 s");
        for (int i = 0; i < 12; i++) {
            Files.writeString(refusals, Files.readString(refusals).replaceFirst("^(\\w+ \\d+) \\d+", "$1 0"));
            assertThat(logIn(commands).exit()).isOne();
        }
        assertThat(scene.product().sql("SELECT pvalue FROM pluginkeyvaluestore WHERE pkey = 'attempts.own'"))
                .startsWith("6");

        Files.delete(fault);
        String ofEarlierProcess = Files.readString(refusals).strip() + " 1\n";
        Files.writeString(refusals, ofEarlierProcess);
        logIn(commands).orThrow("the login after a rollback");
        assertThat(refusals).doesNotExist();
    }

    private Outcome logIn(RecipeCommands commands) throws IOException, InterruptedException {
        Map<String, String> node = scene.product().agentParameters("n1");
        return commands.smoke(
                "mattermost",
                "login of the test account",
                Map.of(
                        "url",
                        String.valueOf(node.get("url")),
                        "root",
                        String.valueOf(node.get("root")),
                        "test_user",
                        "own",
                        "test_password",
                        "a\"b\\c"));
    }

    private Outcome accounts() throws IOException, InterruptedException {
        return scene.rota("nodes", "test-account", "talk");
    }

    private int rows(String keys) throws IOException, InterruptedException {
        return Integer.parseInt(scene.product()
                .sql("SELECT count(*) FROM pluginkeyvaluestore WHERE pkey LIKE '" + keys + "'")
                .strip());
    }
}
