package dev.rota.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The three programs as their launchers start them: without a usable locale, and with the agent's small heap. */
@Tag("packages")
class LauncherIT {
    private static final Path DEPLOY = Path.of(System.getProperty("rota.repository"), "deploy");

    @TempDir
    Path dir;

    private String sh(String script) throws IOException, InterruptedException {
        Files.writeString(dir.resolve("script"), script);
        ProcessBuilder builder = new ProcessBuilder("timeout", "120", "sh", "-e", "script")
                .directory(dir.toFile())
                .redirectErrorStream(true);
        builder.environment().keySet().retainAll(Set.of("JAVA_HOME"));
        builder.environment().put("PATH", DEPLOY + "/bin:" + System.getenv("PATH"));
        builder.environment().put("FILES", DEPLOY + "/doc/examples/files.yaml");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    @ParameterizedTest
    @ValueSource(strings = {"LANG=", "LC_ALL=POSIX", "LANG=xx_XX.UTF-8", "LANG=C.UTF-8 LC_TIME=xx_XX"})
    void argumentsPathsAndCommandWordsArriveAsTyped(String locale) throws IOException, InterruptedException {
        String output = sh("export " + locale + "\n" + """
                mkdir Büro
                echo 'echo "$1 LANG=$LANG LC_ALL=$LC_ALL." >"$0.out"' >Büro/zeige
                sed 's|^  stop:.*|  stop: {do: [{run: [sh, "${directory}/zeige", Grüße]}]}|' "$FILES" >Büro/files.yaml
                rota-agent try Büro/files.yaml --yes --phase stop --set archive=/none --set "directory=$PWD/Büro"
                cat Büro/zeige.out
                ! rota Küche
                ! rota-coordinator Tür
                """);
        assertThat(output).contains("Grüße LANG=C.UTF-8 LC_ALL=.", "Küche", "Tür");
    }

    @Test
    void aReasonAndAReleaseAreStoredWithoutALocale() throws IOException, InterruptedException {
        String output = sh("""
                mkdir Büro; cd Büro
                rota-coordinator init --data data --name c1 --address 127.0.0.1
                rota-coordinator issue operator o --role admin --data data --out operator
                echo 'echo "LC_ALL=${LC_ALL-unset}" >>"$0.out"' >notify
                cat >c.yaml <<END
                name: c1
                data: "$PWD/data"
                listen: 127.0.0.1:0
                clusters: {shop: {recipe: sample, nodes: [{name: n1}]}}
                notifications: {hook: {run: [/bin/sh, "$PWD/notify"]}}
                END
                rota-coordinator serve --config c.yaml >log 2>&1 &
                trap 'kill $!; wait' EXIT
                until grep -qs ' serves on ' log; do kill -0 $! || { cat log; exit 1; }; sleep 0.1; done
                export ROTA_COORDINATOR="$(sed -n 's/.* serves on //p' log)" ROTA_IDENTITY="$PWD/operator"
                rota freezes add --for 1h --reason Frühstück --output json
                tar -czf 'shop (1).tar.gz' c.yaml
                rota releases add sample 2.0 --file 'shop (1).tar.gz' --output json
                rota notifications test hook
                cat notify.out
                """);
        assertThat(output).contains("Frühstück", "shop__1_.tar.gz", "LC_ALL=unset");
    }

    @Test
    void anXzDictionaryMayExceedTheAgentsHeap() throws IOException, InterruptedException {
        assertThat(sh("""
                echo content >file; tar -cf - file | xz -9 >'shop (1).tar.xz'
                rota-agent try sample --yes --phase stage --set "root=$PWD" --set release.version=2.0 --artifact 'shop (1).tar.xz'
                cat releases/2.0/file
                """)).endsWith("content\n");
    }

    @Test
    void zstdWorksWhenItsLibraryCannotBeLoadedFromTheFirstDirectory() throws IOException, InterruptedException {
        assertThat(sh("""
                mkdir data; export ROTA_JAVA_OPTS=-DZstdTempFolder=$PWD/missing
                rota-agent try "$FILES" --yes --phase backup --set "archive=$PWD/b.tar.zst" --set "directory=$PWD/data"
                od -An -N4 -tx1 b.tar.zst
                """)).endsWith("28 b5 2f fd\n");
    }
}
