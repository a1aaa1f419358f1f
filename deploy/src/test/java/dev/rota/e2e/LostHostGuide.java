package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import dev.rota.demo.standin.CondaEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;

/**
 * What every product must pass: the guide to backups sets the copies up, and the guide to a lost host brings the server back.
 * The repository is SeaweedFS's S3 server, on the host {@code store}.
 *
 * @param prelude defines the functions of {@code hosts/restic.sh}, and of the product's fixture
 */
record LostHostGuide(Site site, SystemdHosts hosts, String prelude) {
    static final String SERVER = "n1";
    static final String STORE = "store";

    /** Boots the hosts. Each server's snapshot is the empty host that replaces it. */
    static LostHostGuide boot(Site site, SystemdHosts hosts, String image, boolean bare, String... fixtures)
            throws IOException, InterruptedException {
        try {
            if (bare) {
                hosts.upBare(image);
            } else {
                hosts.up(image, false);
            }
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        Path resources = InstalledHost.REPOSITORY.resolve("deploy/src/test/resources");
        StringBuilder prelude =
                new StringBuilder(". " + RotaPackages.share(hosts, resources.resolve("hosts/restic.sh")) + "; ");
        for (String fixture : fixtures) {
            String file = bare
                    ? RotaPackages.share(hosts, resources.resolve(fixture))
                    : "/opt/rota/deploy/src/test/resources/" + fixture;
            prelude.append(". ").append(file).append("; ");
        }
        LostHostGuide guide = new LostHostGuide(site, hosts, prelude.toString());
        guide.share("seaweedfs", "4.18", "weed");
        hosts.snapshot(SERVER);
        guide.on(STORE, "start_store");
        guide.awaitBoot(SERVER);
        return guide;
    }

    /** Copies a program of conda-forge to {@code /shared}. */
    void share(String name, String version, String program) throws IOException, InterruptedException {
        CondaEnvironment environment = new CondaEnvironment(site, name, version);
        try {
            environment.prepare();
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        Files.copy(
                environment.prefix().resolve("bin/" + program),
                hosts.shared().resolve(program),
                StandardCopyOption.COPY_ATTRIBUTES);
    }

    /** Follows the guide on the coordinator's host, up to the first copies of a cluster. The nodes must have their secrets. */
    void setUpCopies(String host, String cluster, boolean singleServer) throws IOException, InterruptedException {
        String otherLayout = singleServer ? "chown .*|.*< /etc/rota/coordinator-restic.env.*" : "install .*";
        on(host, "write_secrets" + (singleServer ? "" : "; write_coordinator_secrets"));
        for (String line : Runbook.commands("backups.md")) {
            if (!line.matches(otherLayout) && !line.endsWith("--verify")) {
                on(
                        host,
                        line.replace("s3:https://s3.example.org/rota", "$repository")
                                .replace(
                                        "'backups: {repository: \"$repository\"}'",
                                        "\"backups: {repository: '$repository'}\"")
                                .replace("wiki", cluster));
            }
        }
        awaitOn(host, "test -e /var/lib/rota/last-copy");
    }

    /** Runs the guide's command, and answers its question. */
    Processes.Outcome restore(String host) throws IOException, InterruptedException {
        assertThat(Runbook.commands("lost-host.md")).hasSize(1);
        return hosts.run(host, prelude + "write_secrets; echo y | " + Runbook.command("lost-host.md", "rota-agent"));
    }

    /** The same, if it must succeed. A second run changes nothing. */
    String restored(String host) throws IOException, InterruptedException {
        Processes.Outcome outcome = restore(host);
        assertThat(outcome.exit()).as(outcome.output()).isZero();
        assertThat(outcome.output()).contains("succeeded").doesNotContain("--accept-loss");
        assertThat(restore(host).output())
                .contains("is set up on this host already")
                .doesNotContain("[y/N]");
        return outcome.output();
    }

    /** Replaces a host with an empty one. */
    void lose(String host) throws IOException, InterruptedException {
        hosts.revert(host);
        awaitBoot(host);
    }

    void awaitBoot(String host) throws IOException, InterruptedException {
        on(host, "systemctl is-system-running --wait || :");
    }

    void awaitNode(String host, String name) {
        awaitOn(host, "rota nodes | grep -E '(^| )" + name + " .* yes '");
    }

    void awaitOn(String host, String script) {
        await(script)
                .atMost(Scene.LONG)
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> hosts.run(host, prelude + script).exit() == 0);
    }

    String on(String host, String script) throws IOException, InterruptedException {
        return hosts.sh(host, prelude + script);
    }

    String sh(String script) throws IOException, InterruptedException {
        return on(SERVER, script);
    }

    /** The output of a script that must fail, as one line. */
    String refused(String host, String script) throws IOException, InterruptedException {
        Processes.Outcome outcome = hosts.run(host, prelude + script);
        assertThat(outcome.exit()).as(outcome.output()).isNotZero();
        return outcome.output().replaceAll("\\s+", " ");
    }
}
