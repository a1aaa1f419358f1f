package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.seafile.SeafileProduct;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test accounts of Seafile's stand-in, with two frontends and a backend. */
@Tag("web")
class SeafileAccountIT {
    @Test
    void frontendsLogInWithThePasswordAndATokenAloneStillWorks(@TempDir Path directory, @TempDir Path own)
            throws IOException, InterruptedException, NoSuchAlgorithmException {
        try (var scene = new StandinScene<>(directory, "seafile", 3, SeafileProduct::new)) {
            Path fault = Files.createFile(scene.product().top("n1").resolve("conf/fault-login"));
            assertThat(accounts(scene).output()).contains("n1: failed: ", "status 400", "n3: it needs none");
            Files.delete(fault);
            String created = accounts(scene).output();
            assertThat(created).contains("n1: logged in as rota-test-n1-", "n2: logged in as rota-test-n2-");
            assertThat(scene.rota("doctor", "files").output()).doesNotContain("libraries of the test account");

            Files.createFile(fault);
            assertThat(scene.rota("doctor", "files").output()).contains("libraries of the test account");
            // The stand-in's token is the digest of the address.
            String address = created.replaceFirst("(?s).*(rota-test-n1-\\w+).*", "$1@example.invalid");
            String token = HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-1").digest(address.getBytes(StandardCharsets.UTF_8)));
            RecipeCommands commands = new RecipeCommands(own);
            Map<String, String> parameters = Map.of(
                    "url", String.valueOf(scene.product().agentParameters("n1").get("url")), "test_token", token);
            commands.smoke("seafile", "libraries of the test account", parameters)
                    .orThrow("the test with a token");

            Map<String, String> withPassword = new TreeMap<>(parameters);
            withPassword.putAll(Map.of("test_user", address, "test_password", "stale"));
            long sent = 0;
            for (int i = 0; i < 6; i++) {
                String said = commands.smoke("seafile", "libraries of the test account", withPassword)
                        .output();
                sent += said.contains("status 400") ? 1 : 0;
            }
            assertThat(sent).as("the fifth refusal can freeze the account").isBetween(1L, 2L);

            assertThat(scene.rota("nodes", "test-account", "files", "--remove").orThrow("removal"))
                    .contains("n1: removed", "n2: removed", "n3: it had no");
            assertThat(commands.smoke("seafile", "libraries of the test account", parameters)
                            .output())
                    .contains("status 401");
        }
    }

    private static Outcome accounts(StandinScene<SeafileProduct> scene) throws IOException, InterruptedException {
        return scene.rota("nodes", "test-account", "files");
    }
}
