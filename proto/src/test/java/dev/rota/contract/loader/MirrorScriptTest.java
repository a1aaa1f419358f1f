package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code lib/mirror.sh} copies for a rehearsal, and what it asks the agent to mount. */
class MirrorScriptTest {
    private final Path directory;

    MirrorScriptTest(@TempDir Path directory) throws IOException {
        this.directory = directory.toRealPath();
        new RecipeRun("nextcloud", this.directory);
    }

    @Test
    void excludedDirectoriesStayEmptyExceptForWhatIsNamedLater() throws IOException {
        assertThat(run("""
                        mkdir -p 'my app/data/keys' 'my app/data/alice' 'my app/lost+found'
                        touch 'my app/.htaccess' 'my app/data/keys/master' 'my app/data/alice/film' 'my app/lost+found/1'
                        mirror 'my app' 'my app/data'; mirror 'my app/data/keys'; mirror missing
                        """))
                .containsExactly(
                        "fact: rehearsal.mount.mirror-1=" + directory + "/my app",
                        "mirror-1/.htaccess",
                        "mirror-1/data/keys/master");
    }

    @Test
    void aLinkedDirectoryGetsAMountOfItsOwn() throws IOException {
        assertThat(run("""
                        mkdir top etc; touch etc/settings top/backup.tar; ln -s ../etc top/conf
                        mirror_empty top; mirror_entry top/conf; mirror etc
                        """))
                .containsExactly(
                        "fact: rehearsal.mount.mirror-1=" + directory + "/top",
                        "fact: rehearsal.mount.mirror-2=" + directory + "/etc",
                        "mirror-1/conf",
                        "mirror-2/settings");
    }

    @Test
    void replacedDataIsLeftOut() throws IOException {
        assertThat(run("""
                        mkdir -p top/disk/.rota-replaced-h-n; touch top/disk/file top/disk/.rota-replaced-h-n/old
                        mirror top
                        """))
                .containsExactly("fact: rehearsal.mount.mirror-1=" + directory + "/top", "mirror-1/disk/file");
    }

    @Test
    void theScratchDirectoryIsNotCopiedIntoItself() throws IOException {
        assertThat(run("touch file; mirror . scripts"))
                .contains("mirror-1/file")
                .noneMatch(line -> line.startsWith("mirror-1/scratch/"));
    }

    /** Returns the script's output, then the files and links that were copied. */
    private List<String> run(String script) throws IOException {
        String text = """
                fail() { echo "error: $*"; exit 1; }
                scratch=$PWD/scratch; mkdir scratch; . scripts/mirror-lib
                %s
                cd scratch && find mirror-* ! -type d | LC_ALL=C sort
                """.formatted(script);
        Process process = new ProcessBuilder("sh", "-c", text)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }
}
