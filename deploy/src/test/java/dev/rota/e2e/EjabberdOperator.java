package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.demo.Json;
import dev.rota.demo.Processes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What tests do to a {@link PackagedCluster} as its operator, and what they then expect of it. */
record EjabberdOperator(PackagedCluster cluster) {
    static final int HELD = 7;

    /** Evaluates an Erlang expression on a node, without Rota, and returns the result. */
    String erlang(String node, String expression) throws IOException, InterruptedException {
        return cluster.sh(node, """
                printf 'io:format("~0p", [begin %s end]).\\n' "$1" | runuser -u ejabberd -- \\
                  /usr/lib/erlang/erts-*/bin/erl_call -sname "ejabberd@$HOSTNAME" -R -e -fetch_stdout -no_result_term
                """, expression);
    }

    /** Registers alice and stores ten offline messages for her. */
    void seed() throws IOException, InterruptedException {
        cluster.ejabberdctl("n1", "register", "alice", "localhost", "secret");
        erlang("n1", """
                [mod_admin_extra:send_message(<<"chat">>, <<"bob@localhost">>, <<"alice@localhost">>, <<>>, integer_to_binary(N))
                  || N <- lists:seq(1, 10)]""");
    }

    /** Every node runs the version in its unit, is in everybody's schema, and has its own copy of what was seeded. */
    void assertIntact(String version) throws IOException, InterruptedException {
        assertThat(cluster.product().verify(version)).isEmpty();
        List<String> nodes = cluster.product().nodes();
        for (String node : nodes) {
            assertThat(
                            erlang(
                                    node,
                                    "{length(mnesia:system_info(db_nodes)), dets:info(passwd, size), dets:info(offline_msg, size)}"))
                    .as("members, accounts and offline messages of %s", node)
                    .isEqualTo("{" + nodes.size() + ",1,10}");
            assertThat(cluster.sh(node, "systemctl cat ejabberd")).doesNotContain("rota-maintenance");
        }
    }

    /** Plans with a command such as {@code restart chat}, and applies the plan. */
    Processes.Outcome run(String... command) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(command));
        words.addAll(List.of("--stable", "0s", "--gate-retry", "8s", "--output", "json"));
        return cluster.apply(
                Json.parse(cluster.rota(words.toArray(String[]::new)).orThrow("planning")));
    }

    /** Answers a hold, and follows the rollout. */
    Processes.Outcome answer(String answer) throws IOException, InterruptedException {
        String id = rolloutId();
        cluster.rota("rollouts", answer, id).orThrow(answer);
        return cluster.rota("rollouts", "watch", id);
    }

    String rolloutId() throws IOException, InterruptedException {
        return Json.text(cluster.rota().rollout(), "id");
    }

    void assertHeld(Processes.Outcome outcome, String phase, String... words) throws IOException, InterruptedException {
        assertThat(outcome.exit()).as("%s", outcome).isEqualTo(HELD);
        var hold = Json.object(cluster.rota().rollout(), "hold");
        assertThat(hold.toString()).contains(words);
        assertThat(Json.text(hold, "phase")).isEqualTo(phase);
    }

    void reconfigure(String node, Map<String, String> parameters) throws IOException, InterruptedException {
        cluster.restartAgent(node, parameters);
        awaitOn(
                node,
                "journalctl _SYSTEMD_INVOCATION_ID=$(systemctl show -P InvocationID rota-agent) | grep 'connected to .*, term'");
        cluster.rota().awaitServing();
    }

    void awaitOn(String host, String script) {
        await(script)
                .atMost(Duration.ofMinutes(3))
                .until(() -> cluster.hosts().run(host, script).exit() == 0);
    }

    /** Installs a contributed module whose function {@code call/0} has this body, and loads it. */
    void contribute(String node, String body) throws IOException, InterruptedException {
        cluster.sh(node, """
                module=/var/lib/ejabberd/.ejabberd-modules/mod_local
                mkdir -p $module/ebin
                cd $module
                echo 'summary: local' > mod_local.spec
                echo "-module(mod_local). -export([call/0]). call() -> $1." > mod_local.erl
                erlc +debug_info -o ebin mod_local.erl
                chown -R ejabberd: ..
                """, body);
        assertThat(erlang(node, "ext_mod:add_paths(), code:purge(mod_local), code:load_file(mod_local)"))
                .isEqualTo("{module,mod_local}");
    }
}
