package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Debian's ejabberd under systemd: what would lose data or leave nodes down is secured or refused before a node is drained. */
@Tag("ejabberd")
class EjabberdSafetyIT {
    private static final String LOG_IN = """
                exec 3<>/dev/tcp/127.0.0.1/5222
                ask() { printf %s "$1" >&3; while read -r -t 20 -d '>' tag <&3; do [[ $tag != *$2* ]] || return 0; done; return 1; }
                stream="<stream:stream xmlns='jabber:client' xmlns:stream='http://etherx.jabber.org/streams' version='1.0' to='localhost'>"
                ask "$stream" /stream:features
                ask "<auth xmlns='urn:ietf:params:xml:ns:xmpp-sasl' mechanism='PLAIN'>AGFsaWNlAHNlY3JldA==</auth>" success
                ask "$stream" /stream:features
                ask "<iq type='set' id='1'><bind xmlns='urn:ietf:params:xml:ns:xmpp-bind'/></iq>" /jid
                """;

    private final PackagedCluster cluster;
    private final EjabberdOperator operator;

    EjabberdSafetyIT(@TempDir Path directory) throws IOException, InterruptedException {
        cluster = PackagedCluster.boot(directory, PackagedCluster.EJABBERD_23_01, 2);
        operator = new EjabberdOperator(cluster);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aNodeLeavesOnlyWhenAllItsRowsAreOnAnother() throws IOException, InterruptedException, Unavailable {
        for (String node : cluster.product().nodes()) {
            cluster.sh(node, "sed -i 's/^modules:/&\\n  mod_mam: {default: never}/' /etc/ejabberd/ejabberd.yml");
            cluster.sh(
                    node,
                    "sed -i '/starttls_required/d; s/resend_on_timeout: .*/resend_on_timeout: false/' /etc/ejabberd/ejabberd.yml");
        }
        cluster.start(Map.of());
        operator.seed();
        cluster.ejabberdctl("n1", "create_room", "team", "conference.localhost", "localhost");
        cluster.ejabberdctl("n1", "change_room_option", "team", "conference.localhost", "persistent", "true");
        assertThat(cluster.rota("restart", "chat", "--dry-run").orThrow("planning"))
                .doesNotContain("team@");
        cluster.sh("n1", LOG_IN + """
                ask "<presence to='team@conference.localhost/alice'><x xmlns='http://jabber.org/protocol/muc'/></presence>" subject
                sleep 600 < /dev/null &> /dev/null &
                echo $! > /run/occupant
                """);
        assertThat(cluster.rota("restart", "chat", "--dry-run").orThrow("planning"))
                .contains("team@");
        cluster.sh("n1", "kill $(cat /run/occupant)");
        assertThat(operator.erlang("n1", "mnesia:del_table_copy(offline_msg, ejabberd@n2)"))
                .isEqualTo("{atomic,ok}");
        archiveLocally("n1", 1, 20);
        archiveLocally("n2", 1, 16);
        // A table that grows all the time must hold nothing up.
        operator.erlang("n2", """
                spawn(fun() -> [begin mnesia:dirty_write({motd_users, {integer_to_binary(N), <<"localhost">>}, []}), timer:sleep(3) end
                  || N <- lists:seq(1, 30000)] end)""");

        operator.assertHeld(
                operator.run("restart", "chat"),
                "drain",
                "REPLICAS_DIFFER",
                "replicas of archive_msg differ: n1 has 20 rows, n2 has 16 rows");
        archiveLocally("n2", 21, 24);
        operator.assertHeld(operator.answer("retry"), "drain", "archive_msg: 4 row(s) of ejabberd@n1 are missing");
        archiveLocally("n1", 1, 24);
        archiveLocally("n2", 1, 24);
        fetchMessagesWithoutAcknowledging();
        operator.answer("retry").orThrow("the restart");

        operator.assertIntact("23.01");
        for (String node : cluster.product().nodes()) {
            assertThat(operator.erlang(node, "dets:info(archive_msg, size)")).isEqualTo("24");
        }
    }

    /** Leaves alice's offline messages only in a session that is never resumed. */
    private void fetchMessagesWithoutAcknowledging() throws IOException, InterruptedException {
        cluster.sh("n1", LOG_IN + """
                ask "<enable xmlns='urn:xmpp:sm:3' resume='true'/>" enabled
                ask "<presence/>" '10</body'
                """);
        assertThat(operator.erlang("n1", "dets:info(offline_msg, size)")).isEqualTo("0");
    }

    /** Writes past Mnesia's replication, as a node does that is cut off. */
    private void archiveLocally(String node, int first, int last) throws IOException, InterruptedException {
        assertThat(operator.erlang(node, """
                dets:insert(archive_msg, [{archive_msg, {<<"alice">>, <<"localhost">>}, integer_to_binary(N), {0, 0, N}, undefined, undefined,
                  {xmlel, <<"message">>, [], []}, <<>>, chat} || N <- lists:seq(%d, %d)])""".formatted(first, last))).isEqualTo("ok");
    }

    @Test
    void checkRefusesWhatWouldFailAfterTheStop() throws IOException, InterruptedException, Unavailable {
        cluster.start(Map.of());
        cluster.addReleases();
        String vm = operator.erlang("n2", "os:getpid()");

        operator.reconfigure("n2", Map.of("spool", "/var/tmp"));
        operator.assertHeld(
                operator.run("plan", "chat", "--to", "24.12"),
                "check",
                "the parameter spool is /var/tmp, but the node uses /var/lib/ejabberd");
        operator.reconfigure("n2", Map.of());

        operator.contribute("n2", "mod_muc_log:get_url(room)");
        operator.assertHeld(operator.answer("retry"), "check", "mod_local calls mod_muc_log:get_url/1");
        operator.contribute("n2", "ejabberd_option:hosts()");

        cluster.sh("n2", "echo 'no_such_option: true' >> /etc/ejabberd/ejabberd.yml");
        operator.assertHeld(operator.answer("retry"), "check", "ejabberd 24.12", "no_such_option");
        cluster.sh("n2", "sed -i /no_such_option/d /etc/ejabberd/ejabberd.yml");

        operator.reconfigure("n2", Map.of("ctl", "/usr/sbin/ejabberdctl", "layout", "tree"));
        cluster.sh(
                "n2",
                "mkdir -p /opt/ejabberd/releases; dpkg -x /srv/ejabberd-24.12/ejabberd_*.deb /opt/ejabberd/releases/24.12");
        operator.assertHeld(
                operator.answer("retry"), "check", "started by /usr/sbin/ejabberdctl, which does not follow it");

        assertThat(operator.erlang("n2", "os:getpid()")).isEqualTo(vm);
    }
}
