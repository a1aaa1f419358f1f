package dev.rota.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.demo.Json;
import dev.rota.demo.ejabberd.EjabberdProduct;
import dev.rota.demo.ejabberd.Node;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the sessions on two real ejabberd nodes have made: temporary rooms, and PEP nodes. */
@Tag("ejabberd")
class EjabberdSessionsIT {
    private static final String JOIN = """
            <presence to='%s@conference.localhost/%s'><x xmlns='http://jabber.org/protocol/muc'>%s</x></presence>""";
    private static final String ROOMS = """
            <iq type='get' id='rooms' to='conference.localhost'><query xmlns='http://jabber.org/protocol/disco#items'/></iq>""";
    private static final String PASSWORD = "<password>sesame</password>";
    private static final String SHUTDOWN = "code='332'";

    @Test
    void aTurnKeepsTemporaryRoomsAndPepForbidsMixedReleases(@TempDir Path directory)
            throws IOException, InterruptedException {
        try (var scene = new Scene<>(directory, EjabberdProduct::new, 2, Optional.empty(), 1)) {
            scene.startWithReleases();
            scene.rota().importNotes();
            try (Client alice = Client.register(scene, "n1", "alice");
                    Client bob = Client.register(scene, "n2", "bob");
                    Client carol = Client.register(scene, "n2", "carol")) {
                create(alice, "shared");
                bob.ask(JOIN.formatted("shared", "bob", PASSWORD), "About shared");
                create(alice, "alone");
                create(bob, "remote");
                alice.ask(JOIN.formatted("remote", "alice", PASSWORD), "About remote");
                bob.ask("<presence type='unavailable' to='remote@conference.localhost/bob'/>", "type='unavailable'");

                scene.begin(scene.planned("restart", "chat", "--nodes", "n1"));

                bob.ask("", SHUTDOWN);
                await("n2 no longer lists the room of n1")
                        .atMost(Scene.LONG)
                        .until(() -> !bob.ask(ROOMS, "id='rooms'").contains("shared@"));
                for (String room : List.of("alone", "remote", "shared")) {
                    assertThat(bob.ask(JOIN.formatted(room, "bob", PASSWORD), "About " + room))
                            .contains(room.equals("remote") ? "affiliation='owner'" : "affiliation='none'");
                    assertThat(carol.ask(JOIN.formatted(room, "carol", ""), "</presence>"))
                            .as(room)
                            .contains("not-authorized");
                }
                scene.awaitSucceeded();

                assertThat(modeOfUpgrade(scene)).isEqualTo("soft");
                bob.ask("""
                        <iq type='set' id='pep'><pubsub xmlns='http://jabber.org/protocol/pubsub'><publish node='urn:rota'>
                        <item><note xmlns='urn:rota'/></item></publish></pubsub></iq>""", "id='pep'");
                assertThat(modeOfUpgrade(scene)).isEqualTo("full-stop");
            }

            scene.apply(scene.plan("23.04"), Scene.DONE);
            Client.register(scene, "n2", "dave").close();
            scene.apply(scene.planned("plan", "chat", "--rollback-of", "chat"), Scene.DONE);
            scene.assertRuns("23.01");
            // The account is from after the upgrade.
            new Client(scene.product().places().named("n1"), "dave").close();
        }
    }

    private static String modeOfUpgrade(Scene<?> scene) throws IOException, InterruptedException {
        return Json.text(scene.rota().plan("23.04"), "mode");
    }

    private static void create(Client owner, String room) throws IOException {
        owner.ask(JOIN.formatted(room, owner.user, ""), "<subject");
        owner.ask("""
                <iq type='set' id='form' to='%s@conference.localhost'><query xmlns='http://jabber.org/protocol/muc#owner'>
                <x xmlns='jabber:x:data' type='submit'>
                <field var='FORM_TYPE'><value>http://jabber.org/protocol/muc#roomconfig</value></field>
                <field var='muc#roomconfig_persistentroom'><value>0</value></field>
                <field var='muc#roomconfig_passwordprotectedroom'><value>1</value></field>
                <field var='muc#roomconfig_roomsecret'><value>sesame</value></field>
                </x></query></iq>""".formatted(room), "id='form'");
        owner.ask(
                "<message type='groupchat' to='%s@conference.localhost'><subject>About %s</subject></message>"
                        .formatted(room, room),
                "About " + room);
    }

    /** An account's session on one node, without stream management. */
    private static final class Client implements AutoCloseable {
        private static final String STREAM = """
                <stream:stream xmlns='jabber:client' xmlns:stream='http://etherx.jabber.org/streams' version='1.0' to='localhost'>""";

        private final String user;
        private final Socket socket;

        static Client register(Scene<EjabberdProduct> scene, String name, String user)
                throws IOException, InterruptedException {
            Node node = scene.product().places().named(name);
            try (Churn api = new Churn(scene, List.of(node.api()), Map.of())) {
                api.send(
                        "POST",
                        "/register",
                        "{\"user\":\"%s\",\"host\":\"localhost\",\"password\":\"secret\"}".formatted(user));
            }
            return new Client(node, user);
        }

        Client(Node node, String user) throws IOException {
            this.user = user;
            this.socket = new Socket(InetAddress.getLoopbackAddress(), node.c2s());
            socket.setSoTimeout((int) Scene.LONG.toMillis());
            String login = Base64.getEncoder().encodeToString(("\0" + user + "\0secret").getBytes(UTF_8));
            ask(STREAM, "</stream:features>");
            ask("<auth xmlns='urn:ietf:params:xml:ns:xmpp-sasl' mechanism='PLAIN'>" + login + "</auth>", "<success");
            ask(STREAM, "</stream:features>");
            ask("<iq type='set' id='bind'><bind xmlns='urn:ietf:params:xml:ns:xmpp-bind'/></iq>", "</jid>");
        }

        /** Sends the XML, and returns what arrives until the expected text has. */
        String ask(String xml, String expected) throws IOException {
            socket.getOutputStream().write(xml.getBytes(UTF_8));
            StringBuilder received = new StringBuilder();
            byte[] buffer = new byte[65536];
            while (received.indexOf(expected) < 0) {
                int count = socket.getInputStream().read(buffer);
                if (count < 0) {
                    throw new EOFException(user + " expected " + expected + ", and got " + received);
                }
                received.append(new String(buffer, 0, count, UTF_8));
            }
            return received.toString();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
