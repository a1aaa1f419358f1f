package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.security.Authority;
import dev.rota.coordinator.security.Role;
import dev.rota.enrollment.IdentityFiles;
import dev.rota.enrollment.RotaCertificates;
import dev.rota.net.TlsCredentials;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Set-up, joining, renewal and revocation with the real programs on loopback. */
@Tag("engine")
class JoinIT {
    private static final String PRELUDE = """
            trap 'rm -f version; for pid in $(jobs -p); do kill "$pid" || true; done; wait; tail -n 20 ./*.log' EXIT
            mkdir recipes
            cat >recipes/idle.yaml <<END
            format: 1
            recipe: idle
            clustered: false
            version:
              detect: {run: [cat, "$PWD/version"], capture: '(?<version>[0-9.]+)'}
            path: {rule: direct}
            installed: /nonexistent
            health: [{run: ["true"]}]
            phases:
              stop: {do: [{run: [sh, -c, ' while [ -e "$PWD/version" ]; do sleep 0.2; done']}]}
              install: {do: [{run: ["true"]}]}
              start: {do: [{run: ["true"]}]}
            END
            """;

    @TempDir
    Path dir;

    @Test
    void nodesAndOperatorsJoinAndCanBeLockedOut() throws IOException, InterruptedException {
        String output = bash("""
                rota-coordinator init --data data --config c.yaml --address 127.0.0.1 --listen "127.0.0.1:$PORT"
                exits 1 rota-coordinator init --data data --config c.yaml
                echo "recipes: $PWD/recipes" >>c.yaml
                rota-coordinator serve --config c.yaml >coordinator.log 2>&1 &
                eventually grep -q 'serves on' coordinator.log

                join="$(rota tokens create) --node n1 --config etc/agent.yaml --data agent --recipes recipes"
                mkdir -m 700 agent
                exits 2 $join
                echo 1.0 >version
                $join
                [ "$(stat -c %a agent)" = 711 ]
                rota-agent run --config etc/agent.yaml >agent.log 2>&1 &
                eventually grep -q 'connected to' agent.log
                rota nodes

                join=$(rota tokens create --operator ops --role operator)
                $join --identity ops
                exits 8 $join --identity again
                rota restart idle --apply --mode full-stop --identity ops >follow.log 2>&1 &
                follower=$!
                eventually grep -q 'n1 *stop *running' follow.log
                rota identities revoke ops --reason 'laptop stolen'
                exits 8 wait "$follower"
                rota identities list
                rota audit
                """);

        assertThat(output)
                .contains("already exists and is never overwritten", "found no running product", "Found idle 1.0.")
                .contains(
                        "Joined cluster idle as node n1",
                        "joined as operator ops (operator)",
                        "was already used by operator ops")
                .contains("the certificate of operator ops was revoked", "certificate for ops with token")
                .containsPattern("ops +operator +operator +revoked .* by admin: laptop stolen");
    }

    @Test
    void oldCertificatesRenewThemselves() throws IOException, InterruptedException {
        Authority old =
                Authority.init(dir.resolve("data/ca"), "c1", () -> Instant.now().minus(Duration.ofDays(300)));
        old.issueCoordinator("c1", List.of("127.0.0.1")).writeTo(dir.resolve("data/tls"));
        old.issueAgent("n1").writeTo(dir.resolve("n1"));
        old.issueOperator("ops", Role.VIEWER).writeTo(dir.resolve("ops"));

        bash("""
                echo "{name: c1, data: data, listen: '127.0.0.1:$PORT', recipes: recipes, clusters: {idle: {recipe: idle, nodes: [{name: n1}]}}}" >c.yaml
                echo "{node: n1, coordinators: ['127.0.0.1:$PORT'], data: agent, recipe: idle, recipes: recipes,
                  tls: {ca: n1/ca.pem, cert: n1/cert.pem, key: n1/key.pem}}" >agent.yaml
                rota-coordinator serve --config c.yaml >coordinator.log 2>&1 &
                eventually grep -q 'serves on' coordinator.log
                rota-agent run --config agent.yaml >agent.log 2>&1 &
                eventually grep -q 'renewed the certificate' agent.log
                rota status --coordinator "127.0.0.1:$PORT" --identity ops
                """);

        for (String holder : List.of("n1", "ops")) {
            IdentityFiles files = IdentityFiles.in(dir.resolve(holder));
            new TlsCredentials(
                            files.ca(),
                            files.certificate(),
                            files.key(),
                            Instant.now().plus(Duration.ofDays(364)))
                    .verify(TlsCredentials.Usage.CLIENT);
            assertThat(RotaCertificates.isDueForRenewal(files.leaf(), Instant.now()))
                    .isFalse();
        }
    }

    private String bash(String script) throws IOException, InterruptedException {
        return Bash.run(dir, Duration.ofMinutes(2), PRELUDE + script);
    }
}
