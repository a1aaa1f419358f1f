package dev.rota.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.demo.ejabberd.PackagedSetup;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OptionsTest {
    @Test
    void defaultsToASoftlyUpgradedSample() throws UsageException {
        Options options = Options.parse(List.of());
        assertThat(options.product()).isEqualTo("sample");
        assertThat(options.nodes()).isEqualTo(3);
        assertThat(options.coordinators()).isEqualTo(1);
        assertThat(options.stable()).isEqualTo("0s");
        assertThat(options.mode()).isEmpty();
        assertThat(options.keep()).isFalse();
    }

    @Test
    void isBriefUnlessVerbose() throws UsageException {
        assertThat(Options.parse(List.of()).verbose()).isFalse();
        assertThat(Options.parse(List.of("--verbose")).verbose()).isTrue();
    }

    @Test
    void setupOnlyKeepsEverythingAndRefusesRolloutOptions() throws UsageException {
        Options options = Options.parse(
                List.of("--setup-only", "--product", "ejabberd", "--install", "package", "--from", "26.07"));
        assertThat(options.setupOnly()).isTrue();
        assertThat(options.keep()).isTrue();
        assertThatThrownBy(() -> Options.parse(List.of("--to", "1.1", "--setup-only")))
                .hasMessage("--setup-only starts no rollout and cannot be combined with --to");
    }

    @Test
    void takesEveryOption() throws UsageException {
        Options options = Options.parse(List.of(
                "--product",
                "ejabberd",
                "--mode",
                "full-stop",
                "--nodes",
                "4",
                "--coordinators",
                "3",
                "--to",
                "24.12",
                "--stable",
                "2s",
                "--fail",
                "start@2",
                "--heal",
                "--report",
                "r.json",
                "--keep"));
        assertThat(options.product()).isEqualTo("ejabberd");
        assertThat(options.mode()).contains("full-stop");
        assertThat(options.nodes()).isEqualTo(4);
        assertThat(options.coordinators()).isEqualTo(3);
        assertThat(options.to()).contains("24.12");
        assertThat(options.stable()).isEqualTo("2s");
        assertThat(options.failure()).contains(new Options.Failure("start", 2));
        assertThat(options.heal()).isTrue();
        assertThat(options.report()).contains(Path.of("r.json"));
        assertThat(options.keep()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "--prodct sample, --prodct",
        "--nodes many, is not an int",
        "--nodes 10, --nodes must be a number from 1 to 9",
        "--report=, an argument is empty",
        "'--to ', an argument is empty",
        "--nodes, Missing required parameter for option",
        "--mode fast, --mode must be one of soft",
        "--fail start, --fail must be PHASE@NODE",
        "--fail start@4, '--fail names node 4, but the cluster has only 3'",
        "--heal, --heal needs --fail",
        "--product appcircle --nodes 2, --nodes: appcircle runs on one host",
        "--product appcircle --fail start@2, '--fail names node 2, but the cluster has only 1'",
        "--product mattermost --operation reload, --operation reload is not available for mattermost",
        "--stable soon, --stable must be a whole number with ms",
        "--stop, --stop takes the directory of a kept run"
    })
    void namesWhatItDoesNotUnderstand(String arguments, String message) {
        assertThatThrownBy(() -> Options.parse(List.of(arguments.split(" ", -1))))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--fail frob@2 | --fail: the sample cluster can be made to fail in backup, check, join, leave, start, not 'frob'",
                "--fail join@1 --product ejabberd | --fail: the ejabberd cluster can be made to fail in stage, start, not 'join'",
                "--to 9.9 | --to: the sample cluster can be upgraded to 1.1, 1.2, 2.0, not '9.9'",
                "--to 1.0 | --to: the sample cluster can be upgraded to 1.1, 1.2, 2.0, not '1.0'",
                "--to 24 --product nextcloud | --to: the nextcloud cluster can be upgraded to 26.0.13, 27.1.11, not '24'",
                "--fail join@1 --product seafile | --fail: the seafile cluster can be made to fail in backup, check, migrate, stage, start, stop, not 'join'",
                "--to 1.1 --product ejabberd | --to: the ejabberd cluster can be upgraded to 23.04, 24.12, not '1.1'"
            })
    void refusesWhatTheProductDoesNotHave(String arguments, String message) {
        assertThatThrownBy(() -> Options.parse(List.of(arguments.split(" ", -1))))
                .isInstanceOf(UsageException.class)
                .hasMessage(message);
    }

    @Test
    void rabbitMqIsRestartedUnlessATargetIsGiven() throws UsageException {
        assertThat(Options.parse(List.of("--product", "rabbitmq", "--to", "3.13.7"))
                        .operation())
                .isEqualTo(Options.Operation.UPGRADE);
        assertThat(Options.parse(List.of("--product", "rabbitmq")).operation()).isEqualTo(Options.Operation.RESTART);
        assertThatThrownBy(() -> Options.parse(List.of("--product", "rabbitmq", "--to", "3.13.7", "--fail", "start@1")))
                .isInstanceOf(UsageException.class)
                .hasMessage("--fail is not available for rabbitmq");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sample", "ejabberd", "nextcloud", "seafile", "mattermost", "appcircle", "etcd"})
    void theHelpNamesWhatEachProductHas(String product) throws IOException {
        try (InputStream in = Options.class.getResourceAsStream("usage.txt")) {
            assertThat(in).isNotNull();
            assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .contains(product + ": " + String.join(", ", Products.targets(product)))
                    .contains(product + ": " + String.join(", ", Products.phases(product)));
        }
    }

    @Test
    void selectsThePackagedVariant() throws UsageException {
        assertThat(Options.parse(List.of("--product", "ejabberd")).packaged()).isEmpty();
        assertThat(packaged("").packaged()).contains(new PackagedSetup("23.01", false, true));
        assertThat(packaged("--storage postgresql --balancer none --from 26.07 --operation restart")
                        .packaged())
                .contains(new PackagedSetup("26.07", true, false));
    }

    @Test
    void refusesUnsupportedPackagedVariants() {
        assertThatThrownBy(() -> Options.parse(List.of("--storage", "mnesia")))
                .hasMessageContaining("need --install package");
        assertThatThrownBy(() -> packaged("--product sample")).hasMessageContaining("needs --product ejabberd");
        assertThatThrownBy(() -> packaged("--from 26.07")).hasMessageContaining("no newer release");
        assertThatThrownBy(() -> packaged("--fail start@2")).hasMessageContaining("does not support");
        assertThatThrownBy(() -> packaged("--operation restart --rollback")).hasMessageContaining("--rollback needs");
    }

    private static Options packaged(String more) throws UsageException {
        return Options.parse(List.of(("--product ejabberd --install package " + more).split(" ")));
    }
}
