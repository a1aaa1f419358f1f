package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.contract.action.ActionSpec;
import dev.rota.contract.action.Condition;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.Query;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.GateSettings;
import dev.rota.contract.recipe.ModuleSpec;
import dev.rota.contract.recipe.Parameter;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.recipe.UpgradeRules;
import dev.rota.contract.text.Digest;
import dev.rota.contract.version.PathRule;
import dev.rota.contract.version.Version;
import dev.rota.contract.yaml.ConfigException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecipeLoaderTest {
    static String shop() throws IOException {
        try (InputStream in = RecipeLoaderTest.class.getResourceAsStream("/recipes/shop.yaml")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static Recipe recipe() throws IOException {
        return RecipeLoader.load(shop(), "shop.yaml");
    }

    private static PhaseSpec phase(Phase phase) throws IOException {
        return Objects.requireNonNull(recipe().phases().get(phase));
    }

    private static List<Work> works(Phase phase) throws IOException {
        return phase(phase).actions().stream().map(ActionSpec::work).toList();
    }

    @Test
    void readsTheTopOfTheFile() throws IOException {
        Recipe recipe = recipe();
        assertThat(recipe.name()).isEqualTo("shop");
        assertThat(recipe.source()).isEqualTo("shop.yaml");
        assertThat(recipe.clustering().clustered()).isTrue();
        assertThat(recipe.versioning().seriesParts()).isEqualTo(3);
        assertThat(recipe.versioning().path().kind()).isEqualTo(PathRule.Kind.CONSECUTIVE_FOR_SOFT);
        assertThat(recipe.versioning().path().releases())
                .extracting(Version::text)
                .containsExactly("1.0", "1.1", "1.10");
        assertThat(recipe.upgrades().fullStop()).isEqualTo(UpgradeRules.FullStop.SHRINK);
        assertThat(recipe.downgrade().allowed()).isTrue();
        assertThat(recipe.execution().environment())
                .containsExactly(Map.entry("HOME", "${root}"), Map.entry("EMPTY", ""));
        assertThat(recipe.execution().user()).isEqualTo("shop");
        assertThat(recipe.clustering().member()).isEqualTo("shop@${node.name}");
        assertThat(recipe.installation().installed()).isEqualTo("${root}/current");
        assertThat(recipe.monitoring().gate())
                .isEqualTo(new GateSettings(
                        Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ofMinutes(3), Duration.ofMillis(100)));
        assertThat(recipe.monitoring().betweenStable()).isEqualTo(Duration.ofSeconds(7));
        assertThat(recipe.parameters().values())
                .containsExactly(
                        new Parameter("root", Optional.of("/opt/shop-${node.name}"), "Where releases live.", false),
                        new Parameter("url", Optional.empty(), "Address of the admin interface.", false),
                        new Parameter("log", Optional.of("${root}/log"), "", false));
    }

    @Test
    void readsTheQueries() throws IOException {
        Recipe recipe = recipe();
        assertThat(recipe.versioning().detect())
                .isEqualTo(new Query(get("${url}/version"), "\"version\":\"(?<version>[0-9.]+)\"", false));
        assertThat(recipe.clustering().members())
                .contains(new Query(get("${url}/members"), "\"(?<member>[^\"]+)\"", true));
        assertThat(recipe.clustering().master()).contains(new Query(get("${url}/leader"), "^(?<member>\\S+)$", false));
        assertThat(recipe.clustering().replicas())
                .contains(new Query(
                        new Work.Run(
                                List.of("${root}/bin/ctl", "tables"),
                                Map.of("LANG", "C"),
                                Optional.empty(),
                                Optional.empty(),
                                List.of(0),
                                List.of(),
                                List.of(),
                                Optional.empty()),
                        "^(?<name>\\S+) (?<value>\\d+)$",
                        true));
    }

    @Test
    void readsTheHealth() throws IOException {
        assertThat(recipe().monitoring().health())
                .containsExactly(
                        new Condition.HttpAnswers(new Work.Http(
                                "GET",
                                "${url}/ready",
                                Optional.empty(),
                                Map.of(),
                                List.of(200, 204),
                                List.of("ok"),
                                List.of("failed"))),
                        new Condition.TcpPort("127.0.0.1:5222", true),
                        new Condition.ProcessRuns(Optional.empty(), Optional.of("shop .*${node.name}"), true));
    }

    @Test
    void readsAPhaseWithAllItsSettings() throws IOException {
        PhaseSpec leave = phase(Phase.LEAVE);
        assertThat(leave.on()).isEqualTo(PhaseSpec.On.PEER);
        assertThat(leave.once()).isFalse();
        assertThat(leave.within()).isEqualTo(Duration.ofMinutes(2));
        Condition gone = new Condition.MemberListed("${node.member}", false);
        assertThat(leave.actions())
                .containsExactly(new ActionSpec(
                        "leave the cluster",
                        new Work.Run(
                                List.of("${root}/bin/ctl", "leave", "${node.member}", "${peer.member}"),
                                Map.of("SHOP", "x"),
                                Optional.of("/tmp"),
                                Optional.of("yes\n"),
                                List.of(),
                                List.of("left ${node.member}$"),
                                List.of("error"),
                                Optional.empty()),
                        List.of(gone),
                        List.of(
                                gone,
                                new Condition.CommandAnswers(new Work.Run(
                                        List.of("true"),
                                        Map.of(),
                                        Optional.empty(),
                                        Optional.empty(),
                                        List.of(0, 3),
                                        List.of(),
                                        List.of(),
                                        Optional.empty()))),
                        List.of(),
                        Duration.ofSeconds(60),
                        Duration.ofMillis(10),
                        Optional.empty(),
                        Map.of()));
    }

    @Test
    void aPhaseAndItsActionsHaveDefaults() throws IOException {
        PhaseSpec stage = phase(Phase.STAGE);
        assertThat(stage.on()).isEqualTo(PhaseSpec.On.SELF);
        assertThat(stage.once()).isFalse();
        assertThat(stage.within()).isEqualTo(Duration.ofMinutes(10));
        assertThat(stage.actions().get(0))
                .isEqualTo(new ActionSpec(
                        "fetch artifact",
                        new Work.Fetch(),
                        List.of(),
                        List.of(),
                        List.of(),
                        Duration.ofMinutes(10),
                        Duration.ofMillis(50),
                        Optional.empty(),
                        Map.of()));
        assertThat(stage.actions().get(1).title()).isEqualTo("unpack ${artifact.file}");
        assertThat(phase(Phase.MIGRATE).once()).isTrue();
    }

    @Test
    void readsEveryKindOfAction() throws IOException {
        assertThat(works(Phase.STAGE))
                .containsExactly(new Work.Fetch(), new Work.Unpack("${artifact.file}", "${root}/${release.version}"));
        assertThat(works(Phase.CHECK)).containsExactly(new Work.Wait());
        assertThat(works(Phase.BACKUP))
                .containsExactly(new Work.Archive(List.of("${root}/data", "/etc/shop"), "${backup.dir}/data.tar.gz"));
        assertThat(works(Phase.INSTALL))
                .containsExactly(
                        new Work.Link("${root}/current", "${root}/${release.version}"),
                        new Work.Copy("${root}/a", "${root}/b"),
                        new Work.Restore("${backup.dir}/data.tar.gz", "${root}/data", List.of()));
        assertThat(works(Phase.MIGRATE))
                .containsExactly(new Work.Http(
                        "POST",
                        "${url}/migrate",
                        Optional.of("{}"),
                        Map.of("Content-Type", "application/json"),
                        List.of(),
                        List.of(),
                        List.of()));
        assertThat(works(Phase.CLEANUP)).containsExactly(new Work.Remove(List.of("${root}/old", "${root}/older"), 2));
    }

    @Test
    void readsEveryFormOfService() throws IOException {
        assertThat(works(Phase.STOP))
                .containsExactly(service("", Work.Service.Verb.STOP, List.of(), Optional.of("${log}/pid")));
        assertThat(works(Phase.START))
                .containsExactly(
                        new Work.Service(
                                "",
                                Work.Service.Verb.START,
                                List.of("${root}/bin/shop"),
                                Optional.of("${log}/pid"),
                                Optional.of("${log}/out"),
                                Optional.of("${root}")),
                        service("shop", Work.Service.Verb.START, List.of(), Optional.empty()),
                        service("shop", Work.Service.Verb.STOP, List.of(), Optional.empty()));
    }

    @Test
    void readsEveryKindOfCondition() throws IOException {
        assertThat(until(Phase.CHECK))
                .containsExactly(
                        new Condition.DiskFree("${root}", 500L * 1024 * 1024),
                        new Condition.FileThere("/etc/shop.off", false));
        assertThat(until(Phase.STOP))
                .containsExactly(
                        new Condition.TcpPort("${node.name}:5222", false),
                        new Condition.ProcessRuns(Optional.of("${log}/pid"), Optional.empty(), false));
        assertThat(until(Phase.INSTALL))
                .containsExactly(new Condition.LinkPoints("${root}/current", "${root}/${release.version}"));
        assertThat(until(Phase.START)).containsExactly(new Condition.VersionRuns("${release.version}"));
    }

    @Test
    void theDigestIsThatOfTheFile(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("shop.yaml"), shop());
        Recipe recipe = RecipeLoader.load(file);
        assertThat(recipe.digest())
                .isEqualTo(Digest.sha256(Files.readAllBytes(file)))
                .hasSize(64);
        assertThat(recipe.digest()).isEqualTo(recipe().digest());
        assertThat(RecipeLoader.load(shop() + "\n", "shop.yaml").digest()).isNotEqualTo(recipe.digest());
    }

    @Test
    void aFileThatCannotBeReadIsNamed(@TempDir Path directory) throws IOException {
        Path missing = directory.resolve("missing.yaml");
        assertThatThrownBy(() -> RecipeLoader.load(missing))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith(missing + ":1:1: there is no such file");
        Path binary = Files.write(directory.resolve("binary.yaml"), new byte[] {(byte) 0xC3, 0x28});
        assertThatThrownBy(() -> RecipeLoader.load(binary))
                .isInstanceOf(ConfigException.class)
                .hasMessage(binary + ":1:1: the file is not UTF-8 text");
    }

    @Test
    void readsWhatCanBeReloadedWhileTheProductRuns() throws IOException {
        ModuleSpec modules = recipe().modules().orElseThrow();
        assertThat(modules.noun()).isEqualTo("plugin");
        assertThat(modules.list().each()).isTrue();
        assertThat(modules.gate())
                .isEqualTo(new GateSettings(
                        Duration.ZERO, Duration.ofSeconds(3), Duration.ofMinutes(1), Duration.ofSeconds(2)));
        assertThat(modules.phases().keySet()).containsExactly(Phase.INSTALL, Phase.RELOAD, Phase.VERIFY);
        assertThat(modules.phase(Phase.RELOAD, false).orElseThrow().within()).isEqualTo(Duration.ofSeconds(30));
        assertThat(modules.phase(Phase.INSTALL, true)).isNotEqualTo(modules.phase(Phase.INSTALL, false));
        assertThat(modules.phase(Phase.RELOAD, true)).isEqualTo(modules.phase(Phase.RELOAD, false));
        assertThat(modules.phase(Phase.STOP, false)).isEmpty();
    }

    @Test
    void aScriptKeepsItsText() throws IOException {
        assertThat(recipe().execution().scripts())
                .containsExactly(Map.entry("plugins", "# a ${value} in it is the shell's own\necho \"${1:-all}\"\n"));
    }

    private static List<Condition> until(Phase phase) throws IOException {
        return phase(phase).actions().get(0).until();
    }

    private static Work get(String url) {
        return new Work.Http("GET", url, Optional.empty(), Map.of(), List.of(), List.of(), List.of());
    }

    private static Work service(String unit, Work.Service.Verb verb, List<String> command, Optional<String> pid) {
        return new Work.Service(unit, verb, command, pid, Optional.empty(), Optional.empty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aRecipeSavedOnWindowsReadsTheSame(String charset, @TempDir Path temporary) throws IOException {
        Path clean = Path.of("../deploy/doc/examples/files.yaml");
        String windows = "\uFEFF" + Files.readString(clean).replace("\n", "\r\n");

        Recipe recipe = RecipeLoader.load(
                Files.write(temporary.resolve("files.yaml"), windows.getBytes(Charset.forName(charset))));

        assertThat(recipe.name()).isEqualTo("files");
        assertThat(recipe.phases()).isEqualTo(RecipeLoader.load(clean).phases());
    }
}
