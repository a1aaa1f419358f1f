package dev.rota.e2e;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The variants of {@code deploy/demo.sh}. A row has the options, the exit code and fields of the report. */
@Isolated("a cluster under load saturates two cores")
class DemoIT {
    private static final String COMPOSE = "--product ejabberd --install compose ";
    private static final String PACKAGED = "--product ejabberd --install package ";
    private static final String INTACT = "lostWrites=0 refusedLogins=0 ";

    private final Path directory;

    DemoIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @Tag("soak")
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "--product ejabberd, 0, mode=soft reason=PROCEDURE_DEFAULT manualSteps=0 failedRequests=0",
        "--product ejabberd --operation reload, 0, failedRequests=0 disconnects=0 lostMessages=0",
        "--product etcd, 0, mode=soft fewestMembersUp=2 failedRequests=0 lostWrites=0",
        "--product seafile, 0, mode=full-stop lostWrites=0",
        "--product nextcloud, 0, mode=full-stop lostWrites=0",
        "--product mattermost, 0, mode=soft failedRequests=0 lostWrites=0",
        "--product appcircle, 0, mode=full-stop lostWrites=0"
    })
    void eachProduct(String options, int exit, String figures) throws IOException, InterruptedException {
        demo(options, exit, figures);
    }

    @Tag("engine")
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "--mode full-stop, 0, reason=OPERATOR_CHOICE lostWrites=0",
        "--to 2.0, 0, mode=full-stop reason=PATH_SKIPS",
        "--fail start@2, 7, state=held",
        "--fail start@2 --heal, 0, state=succeeded",
        "--coordinators 3, 0, failedRequests=0 lostWrites=0",
        "--operation reload, 0, failedRequests=0",
        "--operation patch, 0, reboots=3 failedRequests=0"
    })
    void sample(String options, int exit, String figures) throws IOException, InterruptedException {
        demo(options, exit, figures);
    }

    @Tag("ejabberd")
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        PACKAGED + "--to 23.04, 0, " + INTACT + "mode=soft failedRequests=0",
        PACKAGED + "--to 24.12 --nodes 2, 0, " + INTACT + "mode=full-stop",
        PACKAGED + "--to 24.12 --rollback, 0, " + INTACT + "mode=full-stop rollbackLostWrites=0",
        PACKAGED + "--to 23.04 --balancer none --rollback, 0, " + INTACT + "mode=soft rollbackLostWrites=0",
        COMPOSE + "--to 24.12, 0, " + INTACT + "mode=full-stop",
        COMPOSE + "--to 23.04 --rollback, 0, " + INTACT + "mode=soft failedRequests=0 rollbackLostWrites=0",
        PACKAGED + "--from 26.07 --operation restart, 0, " + INTACT + "failedRequests=0",
        PACKAGED + "--from 26.07 --operation reload, 0, " + INTACT + "failedRequests=0",
        "--product ejabberd --to 24.12, 0, mode=full-stop reason=PATH_SKIPS",
        "--product ejabberd --operation reload --fail reload@1, 6, state=rolled-back failedRequests=0 disconnects=0",
        "--product ejabberd --operation restart, 0, failedRequests=0"
    })
    void ejabberd(String options, int exit, String figures) throws IOException, InterruptedException {
        demo(options, exit, figures);
    }

    @Tag("ejabberd")
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        PACKAGED + "--storage postgresql --to 24.12 --rollback, 0, " + INTACT + "rollbackLostWrites=0",
        PACKAGED + "--storage postgresql --to 23.04, 0, " + INTACT + "mode=soft failedRequests=0"
    })
    void ejabberdOnPostgresql(String options, int exit, String figures) throws IOException, InterruptedException {
        demo(options, exit, figures);
    }

    @Tag("web")
    @ParameterizedTest(name = "{0}")
    @CsvSource({"--product seafile --to 9.0.16, 0, mode=soft failedRequests=0 lostWrites=0"})
    void seafile(String options, int exit, String figures) throws IOException, InterruptedException {
        demo(options, exit, figures);
    }

    @Tag("quorum")
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "--product rabbitmq --to 3.13.7, 0, mode=soft lostWrites=0 disabledFeatureFlags=0",
        "--product rabbitmq --to 3.13.7 --mode full-stop, 0, lostWrites=0 disabledFeatureFlags=0",
        "--product etcd --mode full-stop, 0, mode=full-stop lostWrites=0"
    })
    void quorumProducts(String options, int exit, String figures) throws IOException, InterruptedException {
        demo(options, exit, figures);
    }

    private void demo(String options, int exit, String figures) throws IOException, InterruptedException {
        Scripts.check(directory, "demo.sh " + options, exit, figures);
    }
}
