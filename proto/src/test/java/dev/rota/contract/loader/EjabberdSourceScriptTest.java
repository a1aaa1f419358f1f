package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replacing an ejabberd that {@code make install} has installed loses no local change. */
class EjabberdSourceScriptTest {
    private final Path top;
    private final RecipeRun ejabberd;

    EjabberdSourceScriptTest(@TempDir Path top) throws IOException {
        this.top = top;
        this.ejabberd = new RecipeRun("ejabberd", top).with("node.name", "n1");
        ejabberd.text("common", """
                ROTA_WORK=$PWD/state ROTA_CTL=$PWD/ejabberdctl
                ctl_libraries() { echo "$PWD/lib"; }
                release_directory() { echo "$1$2"; }
                """);
        files("", "23.01");
        files("state/releases/23.01" + top + "/", "23.01");
        files("state/releases/24.12" + top + "/", "24.12");
        ejabberd.text("state/releases/24.12/.rota-artifact", "");
    }

    @Test
    void editedFilesAreKeptAndNamedAlsoByASecondAttempt() throws IOException, InterruptedException {
        ejabberd.text("state/releases/23.01/.rota-artifact", "");
        ejabberd.text("ejabberdctl", "edited");
        ejabberd.text("lib/ejabberd-23.01/ebin/mod.beam", "patched");
        Path kept = top.resolve("state/edited/before-24.12");

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(install()).startsWith("fact: notice.").contains(kept.toString());
            assertThat(RecipeRun.tree(kept))
                    .isEqualTo(Map.of("ejabberdctl", "edited", "ejabberd-23.01/ebin/mod.beam", "patched"));
        }
    }

    @Test
    void anUnchangedReleaseIsNotKept() throws IOException, InterruptedException {
        ejabberd.text("state/releases/23.01/.rota-artifact", "");

        assertThat(install()).isEmpty();
        assertThat(top.resolve("state/edited")).doesNotExist();
    }

    @Test
    void theScriptOfAManualInstallationMayHaveEdits() throws IOException, InterruptedException {
        assertThat(install()).startsWith("fact: notice.");
        assertThat(RecipeRun.tree(top.resolve("state/edited"))).containsOnlyKeys("before-24.12/ejabberdctl");
    }

    private void files(String prefix, String version) throws IOException {
        ejabberd.text(prefix + "ejabberdctl", version);
        ejabberd.text(prefix + "lib/ejabberd-" + version + "/ebin/mod.beam", version);
    }

    private String install() throws IOException, InterruptedException {
        RecipeRun.Ended ended = ejabberd.with("script.common", "./common").script("source", "install", "24.12");
        assertThat(ended.code()).as(ended.output()).isZero();
        assertThat(top.resolve("ejabberdctl")).hasContent("24.12");
        return ended.output();
    }
}
