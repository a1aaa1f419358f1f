package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.loader.RecipeRun.Ended;
import dev.rota.contract.protocol.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks for releases of etcd and RabbitMQ that no registry offers. All their programs are mocks. */
class QuorumScriptsTest {
    private final Path top;

    QuorumScriptsTest(@TempDir Path top) {
        this.top = top;
    }

    @ParameterizedTest
    @CsvSource({
        "ETCD_NAME=n1, 0, ''",
        "ETCD_NEVER_KNOWN=1, 0, ''",
        "ETCD_EXPERIMENTAL_CHECK=true, 0, would ignore these options in the environment: experimental-check.",
        "ETCD_CONFIG_FILE=etcd.yaml, 0, etcd.yaml: experimental-check.",
        "ETCD_DATA_DIR=/data, 1, says: check v2store --data-dir /data"
    })
    void etcdMustKeepItsOptionsAndHaveNoV2Data(String variable, int v2Check, String refusal)
            throws IOException, InterruptedException {
        RecipeRun etcd = upgrade("etcd", "3.5.32", "3.6.14");
        String program = "case $2 in %s) echo flag provided but not defined ;; *) echo etcd Version: %s ;; esac";
        etcd.text("etcd.yaml", "name: n1\nexperimental-check: true\n");
        etcd.executable("current/etcd", program.formatted("--never-known", "3.5.32"));
        etcd.executable("current/etcdctl", "echo url, 1a, 3.5.32, 20 kB, true, 2");
        etcd.executable("releases/3.6.14/etcd", program.formatted("--never-known | --experimental-*", "3.6.14"));
        etcd.executable("releases/3.6.14/etcdctl", "");
        etcd.executable("releases/3.6.14/etcdutl", "echo \"$*\"; exit " + v2Check);

        assertCheck(etcd, "member", "etcd", variable, refusal);
    }

    @ParameterizedTest
    @CsvSource({
        "permitted_by_default, '', ''",
        "denied_by_default, '', denies the deprecated feature transient_nonexcl_queues",
        "denied_by_default, '# deprecated_features.permit.transient_nonexcl_queues = true', denies",
        "denied_by_default, deprecated_features.permit.transient_nonexcl_queues = true, ''",
        "removed, deprecated_features.permit.transient_nonexcl_queues = true, has removed"
    })
    void rabbitmqMustPermitTheFeaturesInUse(String phase, String configuration, String refusal)
            throws IOException, InterruptedException {
        RecipeRun rabbit = upgrade("rabbitmq", "4.2.5", "4.3.5");
        rabbit.text("releases/4.3.5/rabbit-4.3.5/ebin/rabbit.app", "");
        rabbit.program("erl", "echo " + phase + " transient_nonexcl_queues");
        rabbit.executable("current/sbin/rabbitmqctl", """
                case $* in
                  *'list(used)'*) echo '"rota transient_nonexcl_queues"' ;;
                  *config_files*) echo '"rota %s"' ;;
                  *) echo '"rota"' ;;
                esac""".formatted(rabbit.text("rabbitmq.conf", configuration)));

        assertCheck(rabbit, "node", "beam.smp", "LANG=C", refusal);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "69, true"})
    void aFailureToRebalanceRabbitmqIsOnlyAWarning(int exit, boolean warns) throws IOException, InterruptedException {
        RecipeRun rabbit = upgrade("rabbitmq", "3.13.7", "4.2.5");
        rabbit.executable("current/sbin/rabbitmq-queues", "echo \"called $*\"; exit " + exit);

        Ended ended = rabbit.run(Phase.FINALIZE, "try to rebalance the queue leaders");

        assertThat(ended.asWanted()).as(ended.output()).isTrue();
        assertThat(ended.output()).contains("--quiet rebalance all");
        assertThat(ended.output().contains("warning: the queue leaders may be unbalanced"))
                .isEqualTo(warns);
    }

    @ParameterizedTest
    @CsvSource({"true, no", "echo authentication failed; false, yes"})
    void etcdsSurveyFindsAuthenticationWithoutAPassword(String login, String fact)
            throws IOException, InterruptedException {
        RecipeRun etcd =
                upgrade("etcd", "3.4.23", "3.5.32").with("layout", "binary").with("unit", "none");
        etcd.program("systemctl", "");
        etcd.executable("current/etcdctl", """
                case $* in
                  *status) echo url, 1a, 3.4.23, 20 kB, true, 2 ;;
                  *'member list') echo 1a, started, n1, peer, url, false ;;
                  *--user*) %s ;;
                esac""".formatted(login));

        assertThat(etcd.script("member", "survey").output()).endsWith("authentication=" + fact + "\n");
    }

    @ParameterizedTest
    @CsvSource({
        "'echo url, 2b, 3.4.23, 20 kB, false, 2', true",
        "'echo url, 2b, 3.5.32, 20 kB, false, 2', false",
        "false, false"
    })
    void etcdAdmitsARollbackOnlyIfAMemberAnswersWithTheOldRelease(String otherMember, boolean admitted)
            throws IOException, InterruptedException {
        RecipeRun etcd = upgrade("etcd", "3.5.32", "3.4.23");
        etcd.executable("current/etcdctl", """
                case $* in
                  *url-of-n2*status) %s ;;
                  *status) echo url, 1a, 3.5.32, 20 kB, true, 2 ;;
                  *'member list') echo 1a, started, n1, peer, url-of-n1, false; echo 2b, started, n2, peer, url-of-n2, false ;;
                esac""".formatted(otherMember));

        Ended ended = etcd.run(Phase.DRAIN, "the cluster version admits the release");

        assertThat(ended.asWanted()).as(ended.output()).isEqualTo(admitted);
    }

    private RecipeRun upgrade(String recipe, String from, String to) throws IOException {
        return new RecipeRun(recipe, top)
                .with("root", top.toString())
                .with("node.name", "n1")
                .with("release.previous", from)
                .with("release.version", to);
    }

    /** Runs the check beside a shell that has the server's name and that variable. */
    private void assertCheck(RecipeRun recipe, String script, String name, String variable, String refusal)
            throws IOException, InterruptedException {
        Path program = Files.createSymbolicLink(top.resolve(name), Path.of("/bin/sh"));
        Process server = new ProcessBuilder(
                        "env", "-i", variable, program.toString(), "-c", "echo; read line", "rabbit")
                .directory(top.toFile())
                .start();
        try {
            assertThat(server.getInputStream().read()).isEqualTo('\n');
            recipe.with("pid", recipe.text("pid", server.pid() + "\n").toString());
            Ended ended = recipe.script(
                    script,
                    "preflight",
                    "${root}/releases/${release.version}",
                    "${release.version}",
                    "${release.previous}");
            assertThat(ended.output()).contains(refusal);
            assertThat(ended.asWanted()).as(ended.output()).isEqualTo(refusal.isEmpty());
        } finally {
            server.destroy();
        }
    }
}
