package dev.rota.e2e;

import dev.rota.demo.ejabberd.EjabberdProduct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The census of two real ejabberd nodes, while accounts, rooms and offline messages come and go. */
@Tag("ejabberd")
class EjabberdCensusIT {
    private static final String[] KINDS = {"accounts", "rooms", "table", "module", "listener"};
    private static final String ACCOUNT = "\"user\":\"u%d\",\"host\":\"localhost\"";
    private static final String ROOM = "\"name\":\"r%d\",\"service\":\"conference.localhost\"";
    /** Above the numbers that the churn reaches. */
    private static final int LASTING = 1_000_000;

    @Test
    void neitherOrdinaryUseNorAnIntendedEditHoldsARollout(@TempDir Path directory)
            throws IOException, InterruptedException {
        try (var scene = new Scene<>(directory, EjabberdProduct::new, 2, Optional.empty(), 1)) {
            scene.startWithReleases();
            scene.rota().importNotes();
            String api = "http://127.0.0.1:" + scene.product().balancer().http().getPort() + "/api";
            try (Churn churn = new Churn(scene, List.of(api), Map.of())) {
                for (int i = 0; i < 5; i++) {
                    create(churn, LASTING + i);
                }
                churn.start(i -> createWithMessages(churn, i), i -> delete(churn, i));

                churn.assertUnheld(scene.planned("restart", "chat"), "soft", KINDS);
                churn.assertUnheld(scene.plan("23.04"), "soft", KINDS);
                churn.assertUnheld(scene.planned("restart", "chat"), "soft", KINDS);
                churn.assertUnheld(scene.plan("24.12"), "full-stop", KINDS);
                churn.assertUnheld(scene.planned("restart", "chat"), "soft", KINDS);

                Path file = scene.product().places().named("n1").config().resolve("ejabberd.yml");
                Files.writeString(file, Files.readString(file).replace("  mod_private: {}\n", ""));
                scene.apply(scene.planned("restart", "chat", "--nodes", "n1"), Scene.DONE);
            }
        }
    }

    private static void create(Churn churn, int i) throws IOException, InterruptedException {
        churn.send("POST", "/register", "{" + ACCOUNT.formatted(i) + ",\"password\":\"secret\"}");
        churn.send("POST", "/create_room", "{" + ROOM.formatted(i) + ",\"host\":\"localhost\"}");
    }

    private static void createWithMessages(Churn churn, int i) throws IOException, InterruptedException {
        create(churn, i);
        for (int message = 0; message < 4; message++) {
            churn.send("POST", "/send_message", """
                    {"type":"chat","from":"localhost","to":"u%d@localhost","subject":"","body":"hello"}""".formatted(i));
        }
    }

    /** The account takes its offline messages along. */
    private static void delete(Churn churn, int i) throws IOException, InterruptedException {
        churn.send("POST", "/unregister", "{" + ACCOUNT.formatted(i) + "}");
        churn.send("POST", "/destroy_room", "{" + ROOM.formatted(i) + "}");
    }
}
