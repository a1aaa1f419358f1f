package dev.rota.bench.files;

import dev.rota.demo.Http;
import dev.rota.demo.Installation;
import dev.rota.demo.Json;
import dev.rota.demo.Network;
import dev.rota.demo.Processes;
import dev.rota.demo.Stage;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One node of a stand-in with its built-in recipe, which is upgraded and rolled back in turn. */
final class FileServer extends Stage {
    private static final int HELD = 7;

    private final FileProduct kind;
    private final List<String> planOptions;
    private boolean upgradedBefore;
    private String steps = "";

    FileServer(Path repository, Path directory, FileProduct kind, List<String> planOptions) throws IOException {
        super(repository, directory, kind::standIn, 1, Optional.empty(), 1, Network.LOOPBACK);
        this.kind = kind;
        this.planOptions = List.copyOf(planOptions);
    }

    void start() throws IOException, InterruptedException, Unavailable {
        bringUp();
        rota().addReleases();
        rota().importNotes();
        if (Http.put(url(), "1").isEmpty()) {
            throw new IOException(url() + " does not answer");
        }
    }

    Path data() {
        return kind.data(parameters());
    }

    FileStore disk() throws IOException {
        return Files.getFileStore(directory());
    }

    PollingClient.Figures upgrade() throws IOException, InterruptedException {
        List<String> options = new ArrayList<>(List.of("--to", kind.target()));
        if (upgradedBefore) {
            options.addAll(List.of("--again", "the rollback was a benchmark"));
        }
        upgradedBefore = true;
        return measure(options);
    }

    PollingClient.Figures rollBack() throws IOException, InterruptedException {
        return measure(List.of("--rollback-of", product().cluster(), "--accept-loss"));
    }

    /** The steps of the last rollout, with their times. */
    String steps() {
        return steps;
    }

    private PollingClient.Figures measure(List<String> options) throws IOException, InterruptedException {
        Installation rota = rota();
        String cluster = product().cluster();
        List<String> words = new ArrayList<>(List.of("plan", cluster));
        words.addAll(options);
        words.addAll(planOptions);
        String plan = Json.text(rota.query(words.toArray(String[]::new)), "id");
        PollingClient client = new PollingClient(url(), disk());
        Processes.Outcome outcome = rota.rota("apply", plan, "--wait");
        while (outcome.exit() == HELD && rota.confirmManualSteps()) {
            outcome = rota.rota("rollouts", "watch", cluster);
        }
        steps = outcome.orThrow("rota " + String.join(" ", words));
        return client.stop();
    }

    /** The node itself, because a balancer would add the interval of its checks. */
    private String url() {
        return parameters().get("url") + "/kv/benchmark";
    }

    private Map<String, String> parameters() {
        return product().agentParameters(product().nodes().get(0));
    }
}
