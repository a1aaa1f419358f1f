package dev.rota.crash;

import com.google.gson.JsonObject;
import dev.rota.demo.Coordinators;
import dev.rota.demo.Json;
import dev.rota.demo.Network;
import dev.rota.demo.Points;
import dev.rota.demo.SampleProduct;
import dev.rota.demo.Stage;
import dev.rota.demo.Until;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** Three coordinators, three agents and the sample cluster, whose steps can be stopped at {@link Points}. */
final class CrashStage extends Stage {
    static final int COORDINATORS = 3;

    private static final int NODES = 3;
    private static final Duration CALM_WITHIN = Duration.ofSeconds(60);

    private final Points points;
    private final Optional<Namespaces> namespaces;

    CrashStage(Path repository, Path directory, Optional<Namespaces> namespaces) throws IOException {
        this(
                repository,
                directory,
                namespaces,
                new Points(
                        repository,
                        directory,
                        recipe -> recipe.replaceFirst("\nphases:", "\ndowngrade: true\nphases:")));
    }

    private CrashStage(Path repository, Path directory, Optional<Namespaces> namespaces, Points points)
            throws IOException {
        super(
                repository,
                directory,
                "sample",
                NODES,
                Optional.of(points.recipes()),
                COORDINATORS,
                namespaces.<Network>map(n -> n).orElse(Network.LOOPBACK));
        this.namespaces = namespaces;
        this.points = points;
    }

    Coordinators coordinators() {
        return rota().coordinators();
    }

    @Override
    public SampleProduct product() {
        return (SampleProduct) super.product();
    }

    Points points() {
        return points;
    }

    Optional<Namespaces> namespaces() {
        return namespaces;
    }

    /**
     * Waits until a leader has all followers, every node is connected and serving, and no rollout is active.
     *
     * @return the name of the leader
     */
    String awaitCalm() throws IOException, InterruptedException {
        return awaitLeader(
                "all coordinators are connected, all nodes are connected and serve",
                status -> complete(status) && calm(status));
    }

    /** Waits for a leader that has all followers, and returns its name. */
    String awaitComplete() throws IOException, InterruptedException {
        return awaitLeader("one coordinator leads all the others", CrashStage::complete);
    }

    /** Waits for a leader that a majority confirms, and returns its name. */
    String awaitLeader() throws IOException, InterruptedException {
        return awaitLeader("one coordinator leads", status -> true);
    }

    private String awaitLeader(String what, Predicate<JsonObject> when) throws IOException, InterruptedException {
        String[] leader = {""};
        Until.holds(what, CALM_WITHIN, () -> {
            leader[0] = rota().poll("status")
                    .filter(s -> !Json.flag(s, "mayBeOld") && when.test(s))
                    .map(s -> Json.text(s, "leaderName"))
                    .orElse("");
            return !leader[0].isEmpty();
        });
        return leader[0];
    }

    private static boolean complete(JsonObject status) {
        return Json.objects(status, "coordinators").stream().allMatch(c -> Json.flag(c, "connected"));
    }

    private static boolean calm(JsonObject status) {
        return Json.objects(status, "clusters").stream()
                .allMatch(c -> Json.number(c, "serving") == NODES
                        && Json.number(c, "connected") == NODES
                        && Json.text(c, "activeRollout").isEmpty());
    }
}
