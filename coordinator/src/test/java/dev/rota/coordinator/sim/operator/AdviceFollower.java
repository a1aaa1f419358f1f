package dev.rota.coordinator.sim.operator;

import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.service.recovery.RemedyText;
import dev.rota.coordinator.sim.Breach;
import dev.rota.wire.operator.v1.Precondition;
import dev.rota.wire.operator.v1.Recovery;
import dev.rota.wire.operator.v1.Remedy;
import dev.rota.wire.operator.v1.RemedyStep;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An operator who wants the cluster to serve, and takes the adviser's first remedy. They pass over a remedy only if they cannot meet its
 * precondition. They replace or remove destroyed hosts of their own accord.
 */
final class AdviceFollower {
    private static final int ROUNDS = 25;
    private static final Pattern ABORT_RUN = Pattern.compile("rota run abort [\\w-]+");

    private final OperatorWorld world;
    private final Shop shop;
    private final Commands commands;
    private final ManualWork manual;
    private final Set<String> tried = new HashSet<>();
    private final List<String> taken = new ArrayList<>();

    AdviceFollower(OperatorWorld world, Commands commands) {
        this.world = world;
        this.shop = world.shop();
        this.commands = commands;
        this.manual = new ManualWork(world, shop, commands);
    }

    /** Returns the names of the remedies. Those that were passed over begin with a minus, and manual work for a precondition with a plus. The result of {@link #rollBack} begins with an equals sign. */
    List<String> recover() {
        for (int round = 0; round < ROUNDS; round++) {
            world.settle();
            if ((shop.allServe() && world.depot().allServe() && idle() && dataIsSound()) || !shop.dataExists()) {
                return taken;
            }
            // Agents reconnect, and faults of coordinators end by themselves.
            world.await(120_000, this::connected);
            if (!replaceDestroyed()
                    && !act(ShopRecipe.NAME)
                    && (world.depot().members().isEmpty() || !act(Depot.NAME))
                    && (!shop.has(Trait.STAGING) || !act(Staging.NAME))) {
                if (!tried.add(situation())) {
                    throw new Breach("no remedy is possible", situation());
                }
                world.sleep(60_000);
            }
        }
        throw new Breach("the remedies do not end", taken.toString());
    }

    /** Tries {@code rota rollback}, twice. It may refuse to begin, but none of its steps may be refused, and a repetition does nothing. */
    void rollBack() {
        world.settle();
        world.await(120_000, this::connected);
        if (!world.committed().runs().unfinished().isEmpty() || world.hasPolicy()) {
            return;
        }
        Arguments command = Arguments.of("rota rollback shop --accept-loss");
        try {
            commands.remedies().rollback(command);
        } catch (Refusal no) {
            if (no.code().isEmpty()) {
                throw new Breach("a step of a rollback is refused", String.valueOf(no.getMessage()));
            }
            taken.add("=" + no.code());
            return;
        }
        taken.add("=ROLLED_BACK");
        List<String> rollouts = world.committed().rolloutOrder();
        if (commands.run(String.join(" ", command.words())).refused()
                || !rollouts.equals(world.committed().rolloutOrder())) {
            throw new Breach("repeating a rollback has an effect", situation());
        }
    }

    private boolean connected() {
        return world.coordinators().stream()
                .anyMatch(c -> c.members().leads()
                        && shop.servers().stream()
                                .allMatch(s ->
                                        s.destroyed || c.agents().node(s.name).connected()));
    }

    private boolean replaceDestroyed() {
        return List.copyOf(shop.servers()).stream().filter(s -> s.destroyed).anyMatch(s -> {
            Commands.Output output =
                    commands.run("rota nodes " + (shop.donor(s.name).isPresent() ? "replace " : "remove ") + s.name);
            Matcher run = ABORT_RUN.matcher(output.text());
            return !output.refused()
                    || (run.find() && !commands.run(run.group()).refused());
        });
    }

    private boolean act(String cluster) {
        String before = situation();
        List<String> rollouts = world.committed().rolloutOrder();
        Recovery advice = commands.remedies().advice(cluster);
        for (Remedy remedy : advice.getRemediesList()) {
            Precondition first = remedy.getPrecondition();
            if (!before.equals(situation())) {
                return true;
            }
            if (manual.perform(first, cluster)) {
                taken.add((remedy.getStepsCount() == 0 ? "" : "+") + remedy.getName());
                return true;
            }
            if (first.getBlocks()
                    || commands.remedies().keepsEmptySide(remedy)
                    || (first.getCode().equals("OUTSIDE")
                            && shop.servers().stream().allMatch(s -> s.store.empty))
                    || !remedy.getStepsList().stream()
                            .filter(RemedyStep::hasAccept)
                            .map(RemedyStep::getAccept)
                            .allMatch(q -> q.getData().isEmpty()
                                    || commands.isTrue(q.getSubject(), q.getData(), q.getFinalized()))) {
                taken.add("-" + first.getCode());
                continue;
            }
            if (!tried.add(before
                    + remedy.getName()
                    + remedy.getEffect().replaceAll("-\\d+", "")
                    + world.committed().clusterFacts().leftOver(cluster).size()
                    + advice.getProblemsCount())) {
                if (!remedy.hasPrecondition()) {
                    throw new Breach("the first remedy leads in a circle", RemedyText.sentence(remedy));
                }
                taken.add("-FAILED_AGAIN");
                continue;
            }
            try {
                commands.remedies().run(remedy);
            } catch (Refusal no) {
                // A script or a policy may have started a rollout meanwhile.
                if (rollouts.equals(world.committed().rolloutOrder())
                        && !String.valueOf(no.getMessage()).startsWith("the operator ")) {
                    throw new Breach("a remedy is refused", remedy.getName() + ": " + String.valueOf(no.getMessage()));
                }
            }
            taken.add(remedy.getName());
            return true;
        }
        return false;
    }

    /** A product may serve on data that was not migrated, and Rota may still have a question. */
    private boolean dataIsSound() {
        // A script run that has stopped quotes the question even after it was answered.
        boolean asks = commands.run("rota doctor")
                .text()
                .lines()
                .anyMatch(line -> line.contains(Commands.QUESTION) && !line.startsWith("run "));
        return !asks && shop.running().stream().allMatch(s -> s.store.version >= s.running);
    }

    private boolean idle() {
        return world.active().isEmpty() && world.committed().active(Depot.NAME).isEmpty();
    }

    private String situation() {
        return shop.toString()
                + world.depot()
                + Stream.of(ShopRecipe.NAME, Depot.NAME)
                        .flatMap(cluster -> world.committed().active(cluster).stream())
                        .map(r -> "; " + r.plan().operation().label() + " "
                                + r.plan().mode() + " is " + r.status().label() + " in batch " + r.batch()
                                + (r.status() instanceof RolloutStatus.Held h
                                        ? " at " + h.phase() + " of " + h.node()
                                        : ""))
                        .collect(Collectors.joining());
    }
}
