package dev.rota.agent.action.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rota.agent.action.Bench;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Progress;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.action.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ACLs and extended attributes survive a backup, and a restored file inherits none. */
class AttributesTest {
    /** The entries named "plain" are older than the default ACL of their directory. */
    private static final String TREE = """
            mkdir -p files/shared/plain; cd files
            long=$(printf 'M\374ller%0120d' 0)
            for file in private plain shared/plain/file shared/plain.txt read-only "$long"; do echo old >"$file"; done
            ln private twin; ln -s private link
            chmod 600 private; setfacl -m u:34:rw private "$long"
            setfacl -m u:34:rx,d:u:35:rwx . shared
            setfattr -n user.bytes -v 0x00ff0a3d20c3 private shared read-only .
            setfattr -n user.empty private; setfattr -n 'user.a=%3D\374' -v 1 "$long"
            for size in 70 71 72 73 74; do setfattr -n user.$size -v "$(printf %0${size}d 0)" plain; done
            setfacl -m u:34:- read-only; chmod 444 read-only
            if [ "$(id -u)" = 0 ] && setfattr -n trusted.origin -v x plain 2>/dev/null; then
              setfattr -h -n security.selinux -v system_u:object_r:var_t:s0 link shared private
              setfattr -n security.capability -v 0x0100000200040000000000000000000000000000 plain
            fi
            """;

    private static final String LIBRARIES = "recipes="
            + Shell.quote(Path.of("../proto/src/main/resources/dev/rota/recipes")
                    .toAbsolutePath()
                    .toString())
            + "; export ROTA_SKIP_LIB=$recipes/lib/skip.sh ROTA_REPLACE_LIB=$recipes/lib/replace.sh; . \"$ROTA_REPLACE_LIB\"\n";

    @TempDir
    Path dir;

    private Bench bench;
    private String expected;

    @BeforeEach
    void createTree() throws IOException, InterruptedException {
        assumeTrue(
                Shell.run(dir, "touch probe; { setfacl -m u:34:r probe && setfattr -n user.a probe; } 2>&1 || true")
                        .isEmpty(),
                "needs the packages acl and attr, and a file system with both");
        Shell.run(dir, TREE);
        bench = new Bench(dir);
        expected = describe("files");
    }

    private String describe(String tree) throws IOException, InterruptedException {
        return Shell.run(dir.resolve(tree), """
                find . -name '.rota-*' -prune -o -print | sort | while read -r path; do
                  stat -c '%n %a %u:%g' "$path"; getfattr -h -d -m - -e hex "$path"
                done
                """);
    }

    private void backUp(String archive) throws ActionFailure, IOException, InterruptedException {
        bench.perform(new Work.Archive(List.of("${root}/files"), "${root}/" + archive));
    }

    private String agent() {
        return "'%s/bin/java' -XX:TieredStopAtLevel=1 $options -cp '%s' dev.rota.agent.app.RotaAgent try '%s' --yes --set archive=$PWD/b.tar.gz"
                .formatted(
                        System.getProperty("java.home"),
                        System.getProperty("java.class.path"),
                        Path.of("../deploy/doc/examples/files.yaml").toAbsolutePath());
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "3M"})
    void aRestoreAndGnuTarReturnThemAndNothingIsInherited(String size)
            throws ActionFailure, IOException, InterruptedException {
        Shell.run(dir, "head -c %s /dev/urandom >files/plain.bin; setfacl -b files/plain.bin".formatted(size));
        expected = describe("files");
        backUp("b.tar.gz");
        Shell.run(dir, """
                mkdir gnu other; setfacl -m d:u:36:rwx other .
                tar -xpf b.tar.gz --xattrs --xattrs-include='*' --delay-directory-restore -C gnu
                setfacl -R -m u:37:rwx files; setfacl -m d:u:37:rwx files; setfattr -x user.bytes files
                """);

        bench.perform(new Work.Restore("${root}/b.tar.gz", "${root}/other", List.of()));
        bench.perform(new Work.Restore("${root}/b.tar.gz", "${root}", List.of()));
        bench.perform(new Work.Copy("${root}/files", "${root}/other/copy"));

        for (String tree : List.of("other/files", "files", "other/copy", "gnu/files")) {
            assertThat(describe(tree)).as(tree).isEqualTo(expected);
        }
    }

    @Test
    void aStoredTreeHasThemAndAPartialRestoreBringsThemBack() throws ActionFailure, IOException, InterruptedException {
        StoreBench store = new StoreBench(dir);
        Shell.run(dir, "head -c 2M /dev/zero >files/large");
        store.precopy();
        Shell.run(dir, "setfacl -m u:38:- files/shared/plain/file");
        String expected = describe("files");
        store.backUp("h1");

        store.restoreElsewhere("h1");
        Shell.run(dir, "setfacl -R -m u:39:rx files; setfacl -d -m u:39:rx files/shared/plain");
        store.rollBack("h1");

        assertThat(describe("restored/files")).isEqualTo(expected);
        assertThat(describe("files")).isEqualTo(expected);
    }

    private void throughTheTreeOfACopy() throws ActionFailure, IOException, InterruptedException {
        ArchiveTrees trees = new ArchiveTrees(dir, 0, new Progress(Instant::now, sample -> {}));
        trees.unpack(dir.resolve("backup"), Files.createDirectory(dir.resolve("tree")));
        FileTrees.delete(dir.resolve("backup"));
        trees.pack(dir.resolve("tree"), Files.createDirectory(dir.resolve("backup")));
    }

    @Test
    void theTreeOfACopyHasThem() throws ActionFailure, IOException, InterruptedException {
        backUp("backup/b.tar.zst");
        throughTheTreeOfACopy();
        Shell.run(dir, "setfacl -R -m u:37:r files");

        bench.perform(new Work.Restore("${root}/backup/b.tar.zst", "${root}", List.of()));

        assertThat(describe("files")).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBackupThatRecordedNoneTakesTheAclsOfWhatItReplaces(boolean copied)
            throws ActionFailure, IOException, InterruptedException {
        String acls = "find files ! -type l | sort | xargs -d '\\n' getfacl -n";
        String before = Shell.run(dir, acls);
        Shell.run(dir, """
                touch .rota-manifest; mkdir backup; tar -czf backup/b.tar.gz files .rota-manifest
                sha256sum backup/b.tar.gz >backup/b.tar.gz.sha256; echo new >files/private
                """);
        if (copied) {
            throughTheTreeOfACopy();
        }

        bench.perform(new Work.Restore("${root}/backup/b.tar.gz", "${root}", List.of()));

        assertThat(Shell.run(dir, acls)).isEqualTo(before);
        assertThat(Shell.run(dir, "cat files/private; getfattr -d files/private"))
                .isEqualTo("old\n");
    }

    @Test
    void anAclThatCannotBeSetNarrowsTheModeAndANoexecDirectoryDoesNotMatter()
            throws ActionFailure, IOException, InterruptedException {
        assumeTrue(RunAs.agentIsRoot()
                && Shell.run(dir, "unshare -rm true 2>&1 || echo no").isEmpty());
        backUp("b.tar.gz");

        // The namespace does not know the users that the ACLs name.
        String output = Shell.run(dir, "unshare -rm sh -ec " + Shell.quote("""
                mkdir noexec home; mount -t tmpfs -o noexec none noexec
                export XDG_CACHE_HOME=$PWD/noexec; options="-Djava.io.tmpdir=$PWD/noexec -Duser.home=$PWD/home"
                %s --phase restore --set directory=$PWD/restored
                cd restored/files; stat -c '%%n %%a' private read-only
                """.formatted(agent())));

        assertThat(output)
                .contains("the attribute system.posix_acl_access was not restored, first on files")
                .endsWith("private 600\nread-only 400\n");
    }

    @Test
    void aReplacedDirectoryLosesLaterAclsWithoutRootToo() throws IOException, InterruptedException {
        String script = """
                mkdir -p saved/d; echo old | tee saved/d/a saved/linked saved/mounted >/dev/null
                setfacl -m u:34:r saved/mounted; setfattr -n user.a -v 1 saved saved/mounted; cp -a saved data; ln data/linked outside
                setfacl -b data/mounted; setfattr -x user.a data data/mounted; setfacl -m u:37:r data/linked
                setfacl -m u:37:rwx,d:u:37:rwx data .
                replace_pinned=$PWD/data/mounted replace_path saved data
                """;
        Shell.run(dir, LIBRARIES + """
                mkdir own; cd own; as=''
                if [ "$(id -u)" = 0 ]; then chmod 755 ..; chown 65534:65534 .; as='setpriv --reuid 65534 --regid 65534 --clear-groups'; fi
                $as sh -ec "$(cat "$ROTA_REPLACE_LIB")$newline\"""" + Shell.quote(script));

        assertThat(describe("own/data")).isEqualTo(describe("own/saved"));
    }

    @Test
    void mattermostsUploadsInheritNothing() throws IOException, InterruptedException {
        Shell.run(dir, LIBRARIES + """
                mkdir -p saved/config saved/plugins root; cp -a files saved/
                rm -r files/shared/plain* files/private files/twin; setfacl -m u:37:r files/plain
                sh "$recipes/mattermost/files.sh" "$PWD/saved" "$PWD/root" "$PWD/files" "$PWD/root/config/none"
                """);

        assertThat(describe("files")).isEqualTo(expected);
    }

    @Test
    void aRestoredSqliteFileKeepsItsAcl() throws IOException, InterruptedException {
        assumeTrue(!Shell.run(dir, "command -v sqlite3 || true").isEmpty(), "needs sqlite3");

        Shell.run(dir, LIBRARIES + """
                type=sqlite; . "$recipes/lib/database.sh"; sqlite3 dump 'create table t (a)'; rm files/twin
                for database in files/private files/shared/plain.txt; do sqlite_restore dump; cmp dump "$database"; done
                ln files/private files/twin
                """);

        assertThat(describe("files")).isEqualTo(expected);
    }

    @Test
    void aRehearsalsDirectoriesKeepTheirAcls() throws IOException, InterruptedException {
        Shell.run(dir, LIBRARIES + """
                scratch=$PWD/scratch; mkdir scratch; . "$recipes/lib/mirror.sh"; mirror files files/shared/plain
                [ "$(getfacl -acn files/shared files/private)" = "$(cd scratch/mirror-1; getfacl -acn shared private)" ]
                """);

        assertThat(Shell.run(dir, "getfacl -cn scratch/mirror-1/shared/plain.txt"))
                .doesNotContain("35");
    }
}
