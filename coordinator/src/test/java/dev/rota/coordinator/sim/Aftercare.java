package dev.rota.coordinator.sim;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.runtime.doctor.DriftAcceptance;
import dev.rota.coordinator.runtime.doctor.Repairs;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.sim.Product.Node;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;

/**
 * What an operator does when a rollout has left something over: has Rota undo what it may, starts by hand what it may not, and again,
 * until nothing is left.
 */
final class Aftercare {
    private static final int MOST_TRIES = 20;
    private static final Pattern FORMAT =
            Pattern.compile("(?:start the product and run|name it, as in) '[^']* --data (\\S+)");
    private static final int PAUSE_MS = 5_000;

    private final World world;
    private boolean acceptanceAdvised;
    private Optional<Version> advisedFormat = Optional.empty();

    Aftercare(World world) {
        this.world = world;
    }

    void run() {
        for (int i = 0; i < MOST_TRIES && !leftOver().isEmpty(); i++) {
            if (i > 0 || world.schedule().chance(50)) {
                manualSteps();
            }
            if (acceptanceAdvised) {
                accept();
            }
            repair("repair" + i);
            while (!world.rollout().status().ended()) {
                world.step();
            }
        }
        if (!leftOver().isEmpty()) {
            throw new Breach("12 nothing is left over in the end", leftOver().toString());
        }
    }

    private List<Compensation> leftOver() {
        return world.committed().clusterFacts().leftOver(world.plan().cluster());
    }

    /** Members first, and of them those that have everything. */
    private void manualSteps() {
        Product product = world.product();
        leftOver().stream()
                .map(Compensation::node)
                .distinct()
                .map(product::node)
                .sorted(Comparator.comparing((Node n) -> !n.inCluster).thenComparing(n -> !product.complete(n)))
                .forEach(n -> product.bringBack(n.name));
        pass(PAUSE_MS);
    }

    /** A manual start includes the migration in this model, and Rota learns of that only from the operator. */
    private void accept() {
        Host host = leader();
        host.run(host.life(), () -> {
            var unused = host.coordinator()
                    .newAcceptance()
                    .accept(
                            world.plan().cluster(),
                            "migrated manually",
                            new DriftAcceptance.Statement(advisedFormat.isEmpty(), false, advisedFormat, false),
                            "ann")
                    .whenComplete((done, failure) -> noteFormat(String.valueOf(failure)));
        });
        pass(PAUSE_MS);
    }

    private void noteFormat(String advice) {
        FORMAT.matcher(advice).results().forEach(match -> advisedFormat = Optional.of(Version.parse(match.group(1))));
    }

    private Host leader() {
        return world.hosts().stream()
                .filter(h -> h.member().leads)
                .findFirst()
                .orElse(world.hosts().get(0));
    }

    private void repair(String request) {
        boolean again = true;
        while (again) {
            Host host = leader();
            CompletableFuture<Repairs.Outcome> answer = new CompletableFuture<>();
            host.run(host.life(), () -> {
                var unused = host.repairs()
                        .repair(request, world.plan().cluster(), List.of(), "ann")
                        .whenComplete((done, failure) -> {
                            if (failure == null) {
                                answer.complete(done);
                            } else {
                                answer.completeExceptionally(failure);
                            }
                        });
            });
            pass(PAUSE_MS);
            again = !answer.isDone() || unavailable(answer);
        }
    }

    private boolean unavailable(CompletableFuture<Repairs.Outcome> answer) {
        try {
            Repairs.Outcome done = answer.join();
            acceptanceAdvised = done.kept().stream()
                    .anyMatch(kept -> kept.why().contains("rota nodes accept")
                            || kept.why().contains("DATA_UNKNOWN"));
            done.kept().forEach(kept -> noteFormat(kept.why()));
            world.trace(() -> "repair: " + done.rollout().map(r -> r.id()).orElse("nothing") + ", kept " + done.kept());
            return false;
        } catch (CompletionException e) {
            if (e.getCause() instanceof Refusal r) {
                world.trace(() -> "repair: " + r.getMessage());
                return r.kind() == Refusal.Kind.UNAVAILABLE;
            }
            throw new Breach("operations", String.valueOf(e.getCause()));
        }
    }

    private void pass(int ms) {
        long until = world.schedule().nowMs() + ms;
        while (world.schedule().nowMs() < until) {
            world.step();
        }
    }
}
