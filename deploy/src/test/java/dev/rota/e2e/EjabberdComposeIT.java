package dev.rota.e2e;

import static dev.rota.e2e.Scene.DONE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.ejabberd.PackagedEjabberd;
import dev.rota.demo.ejabberd.PackagedSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real ejabberd under Compose, with a start script and a health check that start further Erlang VMs. */
@Tag("ejabberd")
class EjabberdComposeIT {
    private static final String FILL = """
            {atomic, ok} = mnesia:create_table(bulk, [{ram_copies, [node()]}]),
            ets:insert(bulk, [{bulk, N, binary:copy(<<N:32>>, 50)} || N <- lists:seq(1, 300000)]),
            {atomic, ok} = mnesia:change_table_copy_type(bulk, node(), disc_copies),
            mnesia:add_table_copy(bulk, ejabberd@n2, disc_copies)""";
    private static final String COUNT = "{ets:info(bulk, size), dets:info(passwd, size)}";

    /** As the product's page describes it. */
    private static final String COUNT_KEPT = """
            cd "$(mktemp -d)" && cp "$(find / -xdev -path '*/.rota-replaced-*/mnesia.1')"/* .
            docker run --rm --network none --user root -v "$PWD:/kept" -w /kept --entrypoint erl \\
                "$(docker inspect -f '{{.Image}}' chat-ejabberd-1)" -sname "ejabberd@$HOSTNAME" -dist_listen false -mnesia dir '"."' -noinput -eval \\
                "mnesia:start(), [mnesia:force_load_table(T) || T <- mnesia:system_info(local_tables)], erlang:display($1), halt()."
            """;

    @Test
    void aLargeBackupIsRestoredAndWhatItReplacesIsKept(@TempDir Path directory)
            throws IOException, InterruptedException {
        PackagedSetup setup = new PackagedSetup("23.01", false, false, true);
        try (Scene<PackagedEjabberd> scene =
                new Scene<>(directory, site -> new PackagedEjabberd(site, setup, false), 2, Optional.empty(), 1)) {
            scene.startWithReleases();
            scene.rota().importNotes();
            PackagedEjabberd chat = scene.product();
            assertThat(erlang(chat, "n1", FILL)).isEqualTo("{atomic,ok}");

            scene.expect(DONE, scene.confirming(scene.rota("apply", scene.plan("24.12"), "--wait")));
            assertThat(erlang(chat, "n2", COUNT)).isEqualTo("{300000,0}");

            // Only n2 has the second account, and the rollback cannot back up that node.
            chat.control("n1", "register", "later", "localhost", "secret").orThrow("register");
            erlang(chat, "n2", "dets:insert(passwd, {passwd, {<<\"own\">>, <<\"localhost\">>}, <<>>})");
            sh(chat, "n2", "docker stop -t 60 chat-ejabberd-1");
            String rollback = scene.planned("plan", "chat", "--rollback-of", "chat", "--from-backups", "--accept-loss");
            scene.expect(DONE, scene.confirming(scene.rota("apply", rollback, "--wait")));

            assertThat(chat.verify("23.01")).isEmpty();
            for (String node : chat.nodes()) {
                assertThat(erlang(chat, node, COUNT)).as(node).isEqualTo("{300000,0}");
            }
            assertThat(sh(chat, "n1", COUNT_KEPT, COUNT)).contains("{300000,1}");
            assertThat(sh(chat, "n2", COUNT_KEPT, COUNT)).contains("{300000,2}");
        }
    }

    private static String erlang(PackagedEjabberd chat, String node, String expressions)
            throws IOException, InterruptedException {
        return sh(chat, node, """
                printf 'io:format("~0p", [begin %s end]).\\n' "$1" | docker exec -i chat-ejabberd-1 \\
                    sh -c '/usr/lib/erlang/erts-*/bin/erl_call -address 5210 -R -e -fetch_stdout -no_result_term'
                """, expressions);
    }

    private static String sh(PackagedEjabberd chat, String node, String script, String... arguments)
            throws IOException, InterruptedException {
        return chat.systemdHosts().orElseThrow().sh(node, script, arguments);
    }
}
