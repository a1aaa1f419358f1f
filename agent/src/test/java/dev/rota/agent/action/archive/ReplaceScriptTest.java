package dev.rota.agent.action.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code lib/replace.sh}, with which every restore replaces files. */
class ReplaceScriptTest {
    private static final String SETUP = "recipes="
            + Shell.quote(Path.of("../proto/src/main/resources/dev/rota/recipes")
                    .toAbsolutePath()
                    .toString())
            + """

            export LC_ALL=C.UTF-8 ROTA_REPLACED_DIR=$PWD/agent/.rota-replaced-h-n ROTA_REPLACE_LIB=$recipes/lib/replace.sh
            export ROTA_SKIP_LIB=$recipes/lib/skip.sh
            . "$ROTA_REPLACE_LIB"
            mkdir -p "$ROTA_REPLACED_DIR"
            first=$ROTA_REPLACED_DIR/1$PWD
            put() ( text=$1; shift; for file; do mkdir -p "$(dirname "$file")"; echo "$text" >"$file"; done )
            show() ( cd "$1"; grep -r --exclude-dir='.rota-replaced-*' . | sort | xargs )
            # wrap PROGRAM SCRIPT: the script runs after each call.
            wrap() { put "#!/bin/sh
            $(command -v "$1") \\"\\$@\\"; code=\\$?; $2; exit \\$code" "bin/$1"; chmod +x "bin/$1"; PATH=$PWD/bin:$PATH; }
            """;

    @TempDir
    Path dir;

    private String run(String script) throws IOException, InterruptedException {
        return Shell.run(dir, SETUP + script);
    }

    private String runWithMounts(String script) throws IOException, InterruptedException {
        assumeTrue(Shell.run(dir, "unshare -rm true 2>&1 || echo no").isEmpty(), "needs a mount namespace");
        return Shell.run(dir, "unshare -rm sh -ec " + Shell.quote(SETUP + script));
    }

    @Test
    void anOpenFileSurvivesAndARepetitionOverwritesNothing() throws IOException, InterruptedException {
        assertThat(run("""
                put old saved/a saved/d/b; put new data/a data/d/c data/.e
                exec 3>>data/a
                replace_path saved data
                echo open >&3
                rm data/a; put again data/a
                replace_path saved data
                show data; show "$first/data"; cat "$ROTA_REPLACED_DIR/2$PWD/data/a"; ls -A "$ROTA_REPLACED_DIR"
                """).lines()).containsExactly("a:old d/b:old", ".e:new a:new a:open d/c:new", "again", "1", "2");
    }

    @Test
    void unusualNamesAndModesSurviveOnBothSidesWithoutRoot() throws IOException, InterruptedException {
        String script = """
                mkdir -p data/locked/inner
                (cd data; touch -- M\374ller 'a\n' "it's" '$(false)' '*' -x ..y 'a\\tb'; ln -s none broken; chmod 555 locked)
                cp -a data saved; cp -a data expected
                replace_path saved data
                discard saved; mv "$first/data" kept
                """;
        run("""
                as=''
                if [ "$(id -u)" = 0 ]; then chown -R 65534 .; as='setpriv --reuid 65534'; fi
                first=$first $as sh -ec "$(cat "$ROTA_REPLACE_LIB")$newline\"""" + Shell.quote(script));
        assertThat(Shell.describe(dir.resolve("expected")))
                .isEqualTo(Shell.describe(dir.resolve("data")))
                .isEqualTo(Shell.describe(dir.resolve("kept")));
    }

    @Test
    void skippedPathsAndEarlierReplacedDataStay() throws IOException, InterruptedException {
        assertThat(run("""
                put old saved/d/a 'saved/d/[m]/x'; put new data/d/a 'data/d/[m]/y' data/e/.rota-replaced-old/z data/e/f
                replace_skipped="$PWD/data/d/[m]"
                replace_path saved data
                show data; show "$first/data"; cat data/e/.rota-replaced-old/z
                """).lines()).containsExactly("d/[m]/y:new d/a:old", "d/a:new e/f:new", "new");
    }

    @Test
    void anUnchangedFileKeepsItsLinksToTheOutside() throws IOException, InterruptedException {
        assertThat(run("""
                put old data/same data/changed; cp -a data saved; cp -al data outside
                echo new >data/changed; touch -r saved/changed data/changed
                replace_path saved data
                [ data/same -ef outside/same ]
                show data; show outside
                """).lines()).containsExactly("changed:old same:old", "changed:new same:old");
    }

    @Test
    void aWriterThatRecreatesNamesLosesNothing() throws IOException, InterruptedException {
        String output = run("""
                put old saved/log saved/d/a; put new data/log data/d/a
                wrap mv 'echo written | tee -a data/log >>count; mkdir -p data/d; echo written | tee data/d/$$ >>count'
                replace_path saved data >/dev/null
                [ "$(grep -r written data agent | wc -l)" = "$(wc -l <count)" ]
                cat data/d/a "$first/data/d/a"; grep -c data/log "$ROTA_REPLACED_DIR/notes.txt"
                """);
        assertThat(output.lines()).containsExactly("old", "new", "1");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void aKilledReplacementCanBeRepeated(int call) throws IOException, InterruptedException {
        assertThat(run("export call=" + call + """

                put old saved/a saved/d/b; put new data/a data/d/b data/d/skip
                export replace_skipped=$PWD/data/d/skip
                for program in cp mv; do wrap $program 'echo >>calls; [ $(wc -l <calls) != $call ] || kill -s KILL -- -$group'; done
                (setsid -w sh -c 'export group=$$; . "$ROTA_REPLACE_LIB"; replace_path saved data' || touch killed) 2>/dev/null
                rm killed
                replace_path saved data
                show data; show "$first/data"
                """).lines())
                .containsExactly("a:old d/b:old d/skip:new", "a:new d/b:new");
    }

    @Test
    void withoutAReplacedDirectoryNothingIsLeft() throws IOException, InterruptedException {
        assertThat(run("""
                put old saved/a; put new top/data/b top/file
                ROTA_REPLACED_DIR=
                replace_path saved top/data; replace_path saved/a top/file
                show top; ls -A top
                """).lines()).containsExactly("data/a:old file:old", "data", "file");
    }

    @Test
    void dataStaysOnItsFileSystemAndOutOfSightIfPossible() throws IOException, InterruptedException {
        assertThat(runWithMounts("""
                mkdir disk; mount -t tmpfs none disk
                data=disk/www/data
                mkdir -p "$data/a b" $data/ro; mount -t tmpfs none "$data/a b"; mount -t tmpfs -o ro none $data/ro
                put old saved/x 'saved/a b/y' saved/file saved/ro/z; put new $data/x "$data/a b/y" $data/file bound
                mount --bind bound $data/file
                replace_exposed=$PWD/disk/www
                replace_path saved $data
                show $data; cat bound
                readlink "$ROTA_REPLACED_DIR"/* | sort | while read -r store; do echo "${store#"$PWD"/} $(show "$store/1$PWD/$data")"; done
                """).lines())
                .containsExactly(
                        "a b/y:old file:old x:old",
                        "old",
                        "disk/.rota-replaced-h-n file:new x:new",
                        "disk/www/data/a b/.rota-replaced-h-n a b/y:new");
    }

    @Test
    void nextcloudsReplacedFilesStayBelowItsDataDirectory() throws IOException, InterruptedException {
        assertThat(runWithMounts("""
                mkdir www; mount -t tmpfs none www
                root=$PWD/www/html/nextcloud
                put old saved/config/config.php saved/data/private saved/dump/database.sql
                put new $root/config/config.php $root/data/private
                put 'require_dump() { :; }; database_keep() { :; }; database_restore() { :; }' database.sh
                export ROTA_PREFIX=$recipes/nextcloud/prefix.sh ROTA_CONFIG=$root/config
                ROTA_DATABASE_LIB=$PWD/database.sh ROTA_RESTORE_LIB=$recipes/lib/restore.sh \\
                  sh "$recipes/nextcloud/backups.sh" restore sqlite db secret "$PWD/saved" dump h n $root/config $root/data >/dev/null
                cat $root/data/private
                find www -name '.rota-replaced-*'; show "$root/data/.rota-replaced-h-n/1$root"
                """).lines())
                .containsExactly(
                        "old", "www/html/nextcloud/data/.rota-replaced-h-n", "config/config.php:new data/private:new");
    }

    @Test
    void aFullDiskChangesNothing() throws IOException, InterruptedException {
        assertThat(runWithMounts("""
                mkdir disk saved; mount -t tmpfs -o size=64k none disk
                put new disk/data/a; head -c 100000 /dev/zero >saved/a
                replace_path saved disk/data 2>/dev/null || echo failed
                show disk/data; find disk -type f
                """).lines()).containsExactly("failed", "a:new", "disk/data/a");
    }

    @Test
    void mattermostKeepsNewerAndDamagedUploads() throws IOException, InterruptedException {
        assertThat(run("""
                put old saved/config/c saved/plugins/p saved/data/same saved/data/damaged saved/data/d/lost
                put newer root/config/c root/plugins/q root/data/damaged root/data/added; cp -p saved/data/same root/data
                sh "$recipes/mattermost/files.sh" "$PWD/saved" "$PWD/root" "$PWD/root/data" ""
                show root; show "$first/root"
                """).lines())
                .containsExactly(
                        "config/c:old data/added:newer data/d/lost:old data/damaged:old data/same:old plugins/p:old",
                        "config/c:newer data/damaged:newer plugins/q:newer");
    }
}
