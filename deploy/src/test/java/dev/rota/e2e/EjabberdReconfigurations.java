package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import dev.rota.demo.ejabberd.PackagedEjabberd;
import dev.rota.demo.ejabberd.PackagedSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The cases of {@link EjabberdConfigurationIT} that need load, and therefore a JVM in the hosts' network. */
public final class EjabberdReconfigurations {
    private static final String MAIN = "/etc/ejabberd/ejabberd.yml";
    private static final String INCLUDED = "/etc/ejabberd/local.yml";
    private static final String PEM = EjabberdCertificates.FILE;
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private final Scene<PackagedEjabberd> scene;
    private final SystemdHosts hosts;
    private final EjabberdCertificates certificates;

    private EjabberdReconfigurations(Scene<PackagedEjabberd> scene) {
        this.scene = scene;
        this.hosts = scene.product().systemdHosts().orElseThrow();
        this.certificates = new EjabberdCertificates(hosts, NODES);
    }

    /** The arguments are the repository and the work directory. */
    public static void main(String[] arguments) throws IOException, InterruptedException, Unavailable {
        System.setProperty("rota.repository", arguments[0]);
        PackagedSetup setup = new PackagedSetup("23.01", false, true);
        try (var scene = new Scene<>(
                Path.of(arguments[1]), site -> new PackagedEjabberd(site, setup, false), 3, Optional.empty(), 1)) {
            new EjabberdReconfigurations(scene).run();
        }
    }

    private void run() throws IOException, InterruptedException, Unavailable {
        start();
        assertRefused("NOTHING_CHANGED");
        List<String> sessions = sessions();
        aManualReloadLeavesNothingPending();
        String fingerprint = aNewCertificateIsServed();
        badEditsAreFoundByThePlan();
        assertServed(fingerprint);
        assertThat(sessions()).hasSize(20).isEqualTo(sessions);
        anEditThatPreventsTheStartIsUndone();
        scene.assertNobodyNoticed();
        recoverStartsANodeWithItsLastGoodFiles();
        aModuleThatTheEditRemovesIsNoLoss();
        aManualReloadDoesNotHideAnOptionThatNeedsARestart();
        scene.assertRuns("23.01");
    }

    private void start() throws IOException, InterruptedException, Unavailable {
        scene.product().prepare();
        for (String node : NODES) {
            append(node, INCLUDED, "listen: [{port: 5224, module: ejabberd_c2s, starttls_required: true}]");
            append(node, MAIN, "include_config_file: " + INCLUDED);
            hosts.sh(node, "sed -i 's|/ejabberd.pem|/*.pem|' $1", MAIN);
        }
        scene.rota().prepare();
        scene.product().startCluster();
        scene.rota().start();
        scene.product().startLoad();
    }

    private void aManualReloadLeavesNothingPending() throws IOException, InterruptedException {
        certificates.renew(90);
        for (String node : NODES) {
            append(node, INCLUDED, "modules: {mod_time: {}}");
            hosts.sh(node, "systemctl reload ejabberd");
        }
        assertRefused("NOTHING_CHANGED");
    }

    private String aNewCertificateIsServed() throws IOException, InterruptedException {
        String fingerprint = certificates.renew(90);
        // ejabberd's own reload ignores a file that is older than the one it has read.
        hosts.sh("n3", "touch -d yesterday $1; systemctl reload ejabberd", PEM);
        assertThat(certificates.served("n3")).isNotEqualTo(fingerprint);

        scene.apply(scene.planned("reconfigure", "chat"), Scene.DONE);

        assertThat(byNode(scene.rollout(), "state")).containsExactly("n1 active", "n2 active", "n3 active");
        assertServed(fingerprint);
        return fingerprint;
    }

    private void badEditsAreFoundByThePlan() throws IOException, InterruptedException {
        hosts.sh("n2", "sed -i 's/^  mod_mam:/  mod_mamm:/' $1", MAIN);
        assertRefused("CONFIGURATION_INVALID", "n2", "mod_mamm");

        hosts.sh("n2", "sed -i /mod_mamm/d $1", MAIN);
        JsonObject plan = plan();
        assertThat(byNode(plan, "activation")).containsExactly("n2 reload");
        assertThat(Json.list(plan, "configuration").toString()).contains("mod_mam");
        assertThat(Json.list(plan, "warnings"))
                .anySatisfy(warning -> assertThat(warning.getAsString()).contains("ejabberd.yml", "n1", "n2", "n3"));

        certificates.renew(-1);
        assertRefused("CONFIGURATION_INVALID", PEM, "expired");

        certificates.renew(90);
        hosts.sh("n1", "chmod 600 $1", PEM);
        assertRefused("CONFIGURATION_INVALID", "n1", PEM);
        scene.apply(scene.planned("restart", "chat", "--nodes", "n1"), Scene.HELD);
        assertThat(Json.text(scene.hold(), "phase")).isEqualTo("check");
        assertThat(scene.hold().toString()).contains(PEM);
        scene.rota("rollouts", "abort", "chat").orThrow("abort");
        scene.expect(Scene.ENDED_BADLY, scene.rota("rollouts", "watch", "chat"));

        scene.apply(scene.planned("reconfigure", "chat", "--last-good"), Scene.DONE);
        assertRefused("NOTHING_CHANGED");
    }

    private void anEditThatPreventsTheStartIsUndone() throws IOException, InterruptedException {
        String good = hosts.sh("n1", "cat $1", INCLUDED);
        for (String node : List.of("n1", "n2")) {
            // epmd has this port. The validation tries the ports of listeners, but not those of modules.
            append(node, INCLUDED, "modules: {mod_proxy65: {port: 4369}}");
        }

        scene.apply(scene.planned("reconfigure", "chat", "--restart"), Scene.ENDED_BADLY);

        assertThat(byNode(scene.rollout(), "state")).containsExactly("n1 restored", "n2 pending");
        assertThat(hosts.sh("n1", "cat $1", INCLUDED)).isEqualTo(good);
        assertThat(hosts.sh("n1", "cat /var/lib/rota-agent/configuration/rejected/*$1", INCLUDED))
                .contains("4369");

        scene.apply(scene.planned("reconfigure", "chat"), Scene.ENDED_BADLY);

        assertThat(byNode(scene.rollout(), "state")).containsExactly("n2 restored");
    }

    private void recoverStartsANodeWithItsLastGoodFiles() throws IOException, InterruptedException {
        append("n3", MAIN, "no_such_option: true");
        assertThat(hosts.run("n3", "systemctl restart ejabberd").exit()).isNotZero();

        scene.expect(Scene.DONE, scene.rota("recover", "chat", "--choose", "last-good", "--yes"));

        assertThat(hosts.sh("n3", "cat $1", MAIN)).doesNotContain("no_such_option");
    }

    private void aModuleThatTheEditRemovesIsNoLoss() throws IOException, InterruptedException {
        hosts.sh("n2", "sed -i '/^  mod_mam:/d' $1", MAIN);

        scene.apply(scene.planned("reconfigure", "chat"), Scene.DONE);

        assertThat(byNode(scene.rollout(), "state")).containsExactly("n2 active");
        assertRefused("NOTHING_CHANGED");
    }

    private void aManualReloadDoesNotHideAnOptionThatNeedsARestart() throws IOException, InterruptedException {
        append("n1", INCLUDED, "log_rotate_size: 1000000");
        hosts.sh("n1", "systemctl reload ejabberd");
        append("n2", "/etc/default/ejabberd", "ERL_MAX_PORTS=40000");

        assertThat(byNode(plan(), "activation")).containsExactly("n1 restart", "n2 restart");
    }

    private void append(String node, String file, String line) throws IOException, InterruptedException {
        hosts.sh(node, "echo \"$1\" >> \"$2\"", line, file);
    }

    private JsonObject plan() throws IOException, InterruptedException {
        return scene.rota().query("reconfigure", "chat", "--dry-run");
    }

    private static List<String> byNode(JsonObject planOrRollout, String field) {
        return Json.objects(planOrRollout, "configuration").stream()
                .map(entry -> Json.text(entry, "node") + " " + Json.text(entry, field))
                .toList();
    }

    private void assertRefused(String... values) throws IOException, InterruptedException {
        Outcome outcome = scene.rota("reconfigure", "chat", "--output", "json");
        assertThat(outcome.output()).contains(values);
        assertThat(outcome.exit()).isEqualTo(Scene.REFUSED);
    }

    private void assertServed(String fingerprint) throws IOException, InterruptedException {
        for (String node : NODES) {
            assertThat(certificates.served(node)).isEqualTo(fingerprint);
            assertThat(certificates.served(node, "-connect 127.0.0.1:5224 -starttls xmpp -xmpphost localhost"))
                    .isEqualTo(fingerprint);
        }
    }

    /** Each session's address, connection type, source address and source port, which a new connection would change. */
    private List<String> sessions() throws IOException, InterruptedException {
        return hosts.sh("n1", "ejabberdctl connected_users_info | cut -f 1-4 | sort")
                .lines()
                .toList();
    }
}
