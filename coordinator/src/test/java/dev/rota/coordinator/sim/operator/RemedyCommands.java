package dev.rota.coordinator.sim.operator;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.service.recovery.RemedyText;
import dev.rota.coordinator.sim.Breach;
import dev.rota.summary.RemedyResults;
import dev.rota.wire.operator.v1.FollowRemedyRequest;
import dev.rota.wire.operator.v1.GetRecoveryRequest;
import dev.rota.wire.operator.v1.Obstacle;
import dev.rota.wire.operator.v1.Recovery;
import dev.rota.wire.operator.v1.Remedy;
import dev.rota.wire.operator.v1.RemedyProgress;
import dev.rota.wire.operator.v1.RemedyStep;
import dev.rota.wire.operator.v1.TakeRemedyRequest;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code rota rollback} and {@code rota recover}. They run the command lines of a remedy's steps, and check what it has promised. */
record RemedyCommands(OperatorWorld world, Client client, Commands commands) {
    private static final int ROUNDS = 6;
    private static final Pattern SINCE = Pattern.compile("since (\\S+Z)$");

    Recovery advice(String cluster) {
        try {
            Recovery r = client.call(
                    "GetRecovery",
                    (s, id) -> s.api()
                            .recovery()
                            .get(
                                    Client.ADMIN,
                                    GetRecoveryRequest.newBuilder()
                                            .setCluster(cluster)
                                            .build()));
            world.trace(() -> "> " + r.getProblemsList() + " " + r.getImpact() + text(r.getRemediesList())
                    + r.getObstaclesList().stream()
                            .map(o -> "\n    no rollback: " + o.getSentence() + " [" + o.getCode() + "]")
                            .collect(Collectors.joining()));
            requireShortAndDistinct(r);
            return r;
        } catch (Refusal no) {
            throw new Breach("the adviser gives no answer", String.valueOf(no.getMessage()));
        }
    }

    private static void requireShortAndDistinct(Recovery advice) {
        List<Remedy> all = advice.getRemediesList();
        if (all.stream().filter(remedy -> !remedy.getSecondary()).count() > 3
                || all.stream().limit(1).anyMatch(Remedy::getSecondary)) {
            throw new Breach("the default choices are not the best one and at most two others", text(all));
        }
        if (all.stream().map(Remedy::getTitle).distinct().count() < all.size()) {
            throw new Breach("two remedies have the same title", text(all));
        }
    }

    private static String text(List<Remedy> remedies) {
        return remedies.stream()
                .map(r -> "\n    " + r.getName() + (r.getPrecondition().getBlocks() ? ", blocked: " : ": ")
                        + RemedyText.sentence(r))
                .collect(Collectors.joining());
    }

    String recover(Arguments a) throws Refusal {
        Recovery advice = advice(a.at(2));
        if (a.has("--choose")) {
            run(permitted(
                    Stream.concat(advice.getRemediesList().stream(), advice.getRollbacksList().stream())
                            .filter(r -> r.getName().equals(a.value("--choose")))
                            .findFirst()
                            .orElseThrow(() -> Commands.unknown(a)),
                    a));
        }
        return text(advice.getRemediesList());
    }

    /** Undoes the last change as on a terminal. For an upgrade, it takes the best rollback until the previous release serves, or until that needs an operator. */
    void rollback(Arguments a) throws Refusal {
        Recovery first = advice(ShopRecipe.NAME);
        if (!first.getLaterChange().isEmpty()
                && !(a.has("--of") && a.value("--of").equals(first.getUpgrade()))) {
            new UndoCommand(world, this).run(first);
            return;
        }
        Recovery advice = first;
        for (int round = 0; !advice.getRolledBack(); round++) {
            if (advice.getRollbacksCount() == 0) {
                Obstacle why = advice.getObstaclesList().stream()
                        .findFirst()
                        .orElseThrow(() -> new Breach("a rollback is refused without a reason", first.toString()));
                throw Refusal.of(new PlanResult.Refused(why.getCode(), why.getSentence()));
            }
            boolean retries = round == 0
                    && !a.has("--accept-loss")
                    && !advice.getRollbacks(0).getLoses().isEmpty();
            Remedy best = permitted(
                    advice.getRollbacksList().stream()
                            .filter(r -> retries
                                    && r.getName().equals("retry")
                                    && r.getLoses().isEmpty())
                            .filter(r -> !r.getPrecondition().getBlocks())
                            .findFirst()
                            .orElse(advice.getRollbacks(0)),
                    a);
            if (round == ROUNDS
                    || (round > 0 && best.hasPrecondition())
                    || !advice.getUpgrade().equals(first.getUpgrade())) {
                throw new Refusal(Refusal.Kind.REFUSED, RefusalCode.NOT_NOW, RemedyText.sentence(best));
            }
            List<String> known = world.committed().rolloutOrder();
            run(best);
            world.committed().inOrder().stream()
                    .filter(r ->
                            !known.contains(r.id()) && r.plan().rollbackOf().isPresent())
                    .filter(r -> !r.plan().to().text().equals(first.getPreviousRelease())
                            || r.plan().to().compareTo(r.plan().from()) > 0)
                    .forEach(r -> {
                        throw new Breach("a rollback goes forward or further back", r.id());
                    });
            advice = advice(ShopRecipe.NAME);
        }
        int previous = ShopSteps.release(advice.getPreviousRelease());
        if (world.shop().running().isEmpty()
                || world.shop().running().stream()
                        .anyMatch(
                                s -> s.running > previous && world.agent(s.name).up() && !s.mute)) {
            throw new Breach("a rollback reports a success that is false", advice.getUpgrade());
        }
    }

    /** Where Rota asks which side has the data to keep, the operator can tell an emptied one. */
    boolean keepsEmptySide(Remedy remedy) {
        List<String> joining = remedy.getStepsList().stream()
                .flatMap(step -> step.getPlan().getRejoinList().stream())
                .toList();
        boolean asks = remedy.getPrecondition().getCode().equals("MEMBERS_DISAGREE");
        return asks
                && !joining.isEmpty()
                && world.shop().servers().stream().allMatch(s -> joining.contains(s.name) || s.store.empty);
    }

    private Remedy permitted(Remedy remedy, Arguments a) throws Refusal {
        if (keepsEmptySide(remedy)) {
            throw new Refusal(Refusal.Kind.USAGE, "the operator keeps the side that has the data");
        }
        if (remedy.getPrecondition().getBlocks()) {
            throw Refusal.of(new PlanResult.Refused(
                    remedy.getPrecondition().getCode(), remedy.getPrecondition().getSentence()));
        }
        if (!remedy.getLoses().isEmpty() && !a.has("--accept-loss")) {
            throw new Refusal(Refusal.Kind.REFUSED, RefusalCode.DATA_LOST, remedy.getLoses());
        }
        return remedy;
    }

    /** Returns once the coordinator has begun. */
    RemedyProgress take(Remedy remedy) throws Refusal {
        return client.call(
                "TakeRemedy",
                (s, id) -> s.remedies()
                        .take(
                                Client.ADMIN,
                                TakeRemedyRequest.newBuilder()
                                        .setRequestId(id)
                                        .setCluster(cluster(remedy))
                                        .setRemedy(remedy)
                                        .setAttended(true)
                                        .build()));
    }

    private String cluster(Remedy remedy) {
        RemedyStep first = remedy.getSteps(0);
        return first.hasControl()
                ? world.committed()
                        .rollout(first.getControl().getRollout())
                        .orElseThrow()
                        .plan()
                        .cluster()
                : first.getPlan().getCluster() + first.getRepair().getCluster();
    }

    /** A remedy that reports a success must have left nothing to do. A new leader has forgotten it. */
    RemedyProgress follow(Remedy remedy, RemedyProgress begun) throws Refusal {
        RemedyProgress progress = begun;
        String cluster = cluster(remedy);
        for (int round = 0; round < 2 * ROUNDS && progress.getState() == RemedyProgress.State.STATE_RUNNING; round++) {
            world.settle();
            FollowRemedyRequest q = FollowRemedyRequest.newBuilder()
                    .setCluster(cluster)
                    .setId(begun.getId())
                    .setKnown(progress.getResultsCount())
                    .build();
            try {
                progress = client.call("FollowRemedy", (s, id) -> s.remedies().follow(Client.ADMIN, q));
            } catch (Refusal no) {
                if (no.kind() != Refusal.Kind.NOT_FOUND) {
                    throw no;
                }
                break;
            }
        }
        world.settle();
        boolean ownWorkIsOpen = progress.getResultsList().stream()
                .flatMap(result ->
                        world.committed().rollout(RemedyResults.rollout(result).getId()).stream())
                .anyMatch(r -> !r.status().ended());
        if (progress.getState() == RemedyProgress.State.STATE_SUCCEEDED && ownWorkIsOpen) {
            throw new Breach("a remedy reports a success that is false", remedy.getName());
        }
        return progress;
    }

    /** Runs the steps, and waits for each. */
    void run(Remedy remedy) throws Refusal {
        world.shop().oldestLossMs = Long.MAX_VALUE;
        // Every other remedy is taken on a terminal, which asks when a restore is prepared.
        String asking = world.committed().rolloutOrder().size() % 2 == 1 ? " --pause-when-prepared" : "";
        // The oracles learn of a loss or a statement from its command line.
        boolean byCoordinator = remedy.getLoses().isEmpty()
                && remedy.getStepsList().stream()
                        .allMatch(step -> step.hasControl() || step.hasPlan() || step.hasRepair())
                && !remedy.getNeedsReason();
        if (byCoordinator) {
            follow(remedy, take(remedy));
        }
        for (RemedyStep step : byCoordinator ? List.<RemedyStep>of() : remedy.getStepsList()) {
            if (step.hasFollow()) {
                world.sleep(5_000);
            } else {
                Commands.Output output = commands.run(step.getCommand()
                        + (step.hasPlan()
                                ? " --apply" + asking
                                : step.getPrepare().getAfterAbort() ? " --after-abort" : ""));
                if (output.refused() && !(step.hasFinalize() && output.text().contains("APPROVAL_REQUIRED"))) {
                    throw new Refusal(Refusal.Kind.REFUSED, output.text());
                }
            }
            world.settle();
            if (step.hasPlan()
                    && world.active().filter(WaitExplanation::isPrepared).isPresent()) {
                commands.run("rota rollouts resume " + ShopRecipe.NAME);
                world.settle();
            }
        }
        long lostMs = world.shop().oldestLossMs;
        if (lostMs != Long.MAX_VALUE
                && !remedy.getSteps(0).hasFollow()
                && !remedy.getName().equals("halt")) {
            Matcher since = SINCE.matcher(remedy.getLoses());
            Instant written = world.coordinators()
                    .get(0)
                    .clock()
                    .now()
                    .minusMillis(world.schedule().nowMs() - lostMs);
            // An outside event may have set the clock, or changed what a backup holds.
            if (remedy.getLoses().isEmpty()
                    || (since.find()
                            && !world.wasChangedOutside()
                            && !world.clockWasSet()
                            && written.plusSeconds(2).isBefore(Instant.parse(since.group(1))))) {
                throw new Breach(
                        "a remedy loses more than it announced",
                        "a write of " + written + " by: " + RemedyText.sentence(remedy));
            }
        }
    }
}
