package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.Processes;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** {@code rota nodes merge-data} on three nodes of Debian's ejabberd, after a rollback from 24.12 to 23.01. */
@Tag("ejabberd")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EjabberdMergeIT {
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    /** Writes tables with the records of 26.07, and ends without Mnesia's stop, so that one row is only in its log. */
    private static final String COPY_OF_26_07 = """
            mnesia:create_schema([node()]), mnesia:start(),
            H = <<"localhost">>, Zoe = {<<"zoe">>, H}, Contact = {<<"alice">>, H, <<>>},
            mnesia:create_table(passwd, [{disc_only_copies, [node()]}, {attributes, [us, password]}]),
            mnesia:create_table(roster, [{disc_copies, [node()]},
                {attributes, [usj, us, jid, name, subscription, approved, ask, groups, askmessage, xs]}]),
            mnesia:create_table(offline_msg, [{disc_only_copies, [node()]}, {type, bag},
                {attributes, [us, timestamp, expire, from, to, packet, future]}]),
            Heir = {<<"heir">>, H},
            mnesia:dirty_write({passwd, {<<"heir">>, H, plain}, <<"of the first owner">>}),
            mnesia:backup("../restored/rota.backup"),
            {atomic, _} = mnesia:sync_transaction(fun() -> [mnesia:write(Row) || Row <- [
                {passwd, {<<"zoe">>, H, plain}, <<"secret">>},
                {passwd, {<<"zoe">>, H, sha512}, {scram, <<>>, <<>>, <<>>, sha512, 4096}},
                {roster, {<<"zoe">>, H, Contact}, Zoe, Contact, <<"Alice">>, both, true, none, [], <<>>, []},
                {passwd, {<<"heir">>, H, plain}, <<"of the second owner">>},
                {roster, {<<"heir">>, H, Contact}, Heir, Contact, <<"Alice">>, both, true, none, [], <<>>, []},
                {offline_msg, Zoe, {1, 2, 3}, never, from, to, {xmlel, <<"message">>, [], []}, 1}]] end),
            mnesia:sync_log(), halt().
            """;

    private PackagedCluster cluster;
    private EjabberdOperator operator;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException, InterruptedException, Unavailable {
        cluster = PackagedCluster.boot(directory, PackagedCluster.EJABBERD_23_01, NODES.size());
        operator = new EjabberdOperator(cluster);
        cluster.start(Map.of());
        cluster.addReleases();
    }

    @AfterAll
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Order(1)
    void whatTheNewReleaseTookReturnsOnce() throws IOException, InterruptedException {
        operator.seed();
        register("n1", "leaver", "secret");
        operator.run("plan", "chat", "--to", "24.12").orThrow("the upgrade");
        for (String node : NODES) {
            register(node, "of-" + node, "secret");
            write(node, "of-" + node);
        }
        register("n1", "contested", "first");
        write("n2", "contested");
        send("n3", "alice");
        cluster.ejabberdctl("n1", "change_password", "alice", "localhost", "changed");

        String result = cluster.confirming(cluster.rota("rollback", "chat", "--yes", "--accept-loss"))
                .orThrow("the rollback");

        JsonObject copy = Json.parse(cluster.rota("nodes", "backups", "chat", "--output", "json")
                        .orThrow("the list"))
                .getAsJsonArray("replaced")
                .get(0)
                .getAsJsonObject();
        String[] merge = {"nodes", "merge-data", Json.text(copy, "node"), Json.text(copy, "copy")};
        String beyond = "4 accounts, 4 roster entries, 5 offline messages, and 1 changed password";
        assertThat(Json.text(copy, "beyond")).startsWith(beyond);
        assertThat(result)
                .containsIgnoringWhitespaces("Replaced data " + merge[2] + ", by " + merge[3] + ": the complete copy")
                .containsIgnoringWhitespaces(beyond)
                .contains("rota " + String.join(" ", merge));
        assertThat(cluster.rota("doctor", "chat").output()).doesNotContain("discard-data");

        // Users go on: each node caches that the accounts are missing, and alice fetches the ten restored messages.
        for (String node : NODES) {
            assertThat(logsIn(node, "of-n1", "secret")).isFalse();
        }
        assertThat(fetch("alice")).isEqualTo(10);
        cluster.ejabberdctl("n1", "unregister", "leaver", "localhost");
        register("n2", "contested", "second");

        Processes.Outcome first = cluster.rota(merge);

        assertThat(first.exit()).as("%s", first).isEqualTo(EjabberdOperator.HELD);
        assertThat(first.output())
                .containsIgnoringWhitespaces("returned 3 accounts, 3 roster entries, 4 offline messages")
                .containsIgnoringWhitespaces("left out 1 account, 1 roster entry, 1 offline message")
                .containsIgnoringWhitespaces("registered again");
        for (String node : NODES) {
            assertThat(logsIn(node, "of-n1", "secret")).isTrue();
            assertThat(roster(node, "of-" + node)).contains("alice@localhost");
            assertThat(fetch("of-" + node)).isEqualTo(1);
        }
        assertThat(fetch("alice")).isEqualTo(1);
        assertThat(logsIn("n1", "alice", "secret")).isTrue();
        assertThat(logsIn("n1", "leaver", "secret")).isFalse();
        assertThat(logsIn("n1", "contested", "second")).isTrue();
        assertThat(fetch("contested")).isZero();

        cluster.ejabberdctl("n1", "unregister", "contested", "localhost");
        cluster.ejabberdctl("n1", "unregister", "of-n2", "localhost");
        assertThat(cluster.rota(merge).orThrow("the second merge"))
                .contains("returned 1 account, 1 roster entry, 1 offline message");
        assertThat(cluster.rota(merge).orThrow("the third merge")).contains("is left to return");
        assertThat(logsIn("n3", "contested", "first")).isTrue();
        assertThat(logsIn("n3", "of-n2", "secret")).isFalse();
        assertThat(fetch("alice") + fetch("of-n1")).isZero();
        assertThat(cluster.product().verify("23.01")).isEmpty();

        cluster.rota("nodes", "discard-data", merge[2], merge[3], "--yes").orThrow("the discard");
        assertThat(cluster.sh(
                        merge[2],
                        "ls -d \"$1\" /var/lib/ejabberd/.rota-* 2>/dev/null || true",
                        Json.text(copy, "path")))
                .isEmpty();
    }

    @Test
    @Order(2)
    void laterRecordsAreConvertedAndUnknownOnesRefused() throws IOException, InterruptedException {
        cluster.sh("n1", """
                data=$(dirname "$(find / -xdev -type d -path '*/backups/chat-1.*' -prune | head -n 1)")
                copy=$data/later/.rota-replaced-later-n1
                mkdir -p "$copy/mnesia.1" "$copy/restored" && cd "$copy/mnesia.1"
                HOME=/root unshare --net erl -noinput -sname ejabberd@n1 -dist_listen false -start_epmd false -mnesia dir '"."' -eval "$1"
                """, COPY_OF_26_07);

        register("n1", "heir", "of the first owner");

        Processes.Outcome merged = cluster.rota("nodes", "merge-data", "n1", "later");

        assertThat(merged.exit()).as("%s", merged).isEqualTo(EjabberdOperator.HELD);
        assertThat(merged.output())
                .containsIgnoringWhitespaces("returned 1 account, 1 roster entry, 0 offline messages")
                .containsIgnoringWhitespaces("of heir@localhost, because the account's name may have passed")
                .containsIgnoringWhitespaces("differ in the fields [future] of the table offline_msg");
        assertThat(logsIn("n2", "zoe", "secret")).isTrue();
        assertThat(roster("n3", "zoe")).contains("alice@localhost", "Alice", "both");
    }

    private void register(String node, String user, String password) throws IOException, InterruptedException {
        cluster.ejabberdctl(node, "register", user, "localhost", password);
    }

    /** Gives the user a roster entry and an offline message. */
    private void write(String node, String user) throws IOException, InterruptedException {
        cluster.ejabberdctl(
                node, "add_rosteritem", user, "localhost", "alice", "localhost", "Alice", "Friends", "both");
        send(node, user);
    }

    private void send(String node, String user) throws IOException, InterruptedException {
        cluster.ejabberdctl(node, "send_message", "chat", "bob@localhost", user + "@localhost", "", "hello");
    }

    private String roster(String node, String user) throws IOException, InterruptedException {
        return cluster.ejabberdctl(node, "get_roster", user, "localhost");
    }

    private boolean logsIn(String node, String user, String password) throws IOException, InterruptedException {
        return operator.erlang(
                        node,
                        "ejabberd_auth:check_password(<<\"%s\">>, <<>>, <<\"localhost\">>, <<\"%s\">>)"
                                .formatted(user, password))
                .equals("true");
    }

    /** Takes the user's offline messages as a login does, and counts those that the release can decode. */
    private int fetch(String user) throws IOException, InterruptedException {
        return Integer.parseInt(operator.erlang("n2", """
                {ok, Rows} = mod_offline_mnesia:pop_messages(<<"%s">>, <<"localhost">>),
                length([message = element(1, xmpp:decode(element(7, Row), <<"jabber:client">>, [])) || Row <- Rows])""".formatted(user)));
    }
}
