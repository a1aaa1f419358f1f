package dev.rota.coordinator.service.recovery;

import com.google.common.collect.Lists;
import dev.rota.contract.RefusalCode;
import dev.rota.contract.Version;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.explain.ControlCommand;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.history.LastUpgrade;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Projection;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.doctor.Doctor;
import dev.rota.coordinator.runtime.doctor.ServiceDoctor;
import dev.rota.coordinator.runtime.drift.DataMonitor;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.remedy.CommandLines;
import dev.rota.coordinator.runtime.remedy.Steps;
import dev.rota.wire.operator.v1.Recovery;
import dev.rota.wire.operator.v1.Remedy;
import dev.rota.wire.operator.v1.RemedyStep;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns a survey into a cluster's problems and its checked remedies. It changes nothing, and must not run on the event loop. */
public record Adviser(
        PlanTrials trials,
        ControlChoices controls,
        RepairChoices repairs,
        ClusterRecipes recipes,
        DataMonitor data,
        Doctor doctor,
        ServiceDoctor service,
        Clock clock) {
    private static final int MAX_PROBLEMS = 4;

    public CompletableFuture<Recovery> advise(Inventory.Cluster cluster, ClusterObserver.Report survey) throws Refusal {
        StateReader state = trials.state();
        CoordinatorState now = state.get();
        Instant at = clock.now();
        CoordinatorState idle = state.assuming(
                Projection.aborted(now, cluster.name(), abortTime(cluster, survey, at)),
                () -> data.corrected(cluster, survey.nodes()));
        List<Doctor.Finding> findings = state.assuming(
                idle,
                () -> Stream.concat(doctor.cluster(cluster).stream(), service.findings(cluster, survey).stream())
                        .filter(f -> !f.code().equals(DiagnosticCode.CHECK_FAILED.name()))
                        .toList());
        Situation s = new Situation(
                cluster,
                recipes.product(cluster),
                survey,
                now.active(cluster.name()).map(controls.views()::withCurrentBan),
                idle,
                findings,
                at);
        return repairs.ofModules(s).thenApply(reloads -> advise(s, reloads));
    }

    /** An observation shows drift only from an older record, so a waiting rollout is taken to end before the survey. */
    private Instant abortTime(Inventory.Cluster cluster, ClusterObserver.Report survey, Instant now) {
        Optional<Instant> waiting = trials.state()
                .get()
                .active(cluster.name())
                .flatMap(r -> r.status().waitsSince());
        return survey.nodes().values().stream()
                .map(o -> o.at().minusMillis(1))
                .min(Comparator.naturalOrder())
                .filter(before -> waiting.filter(before::isAfter).isPresent())
                .orElse(now);
    }

    private Recovery advise(Situation s, List<Choice> reloads) {
        Recovery.Builder b = impact(s).setCluster(s.name()).addAllProblems(problems(s));
        s.active().ifPresent(r -> b.setActiveRollout(r.id()));
        List<Choice> answers = s.active().map(r -> controls.of(s, r)).orElse(List.of());
        boolean still =
                s.active().filter(r -> r.status().waitsSince().isEmpty()).isEmpty();
        List<Choice> all = new ArrayList<>(answers);
        all.addAll(reloads);
        if (still) {
            all.addAll(0, repairs.replan(s));
            all.addAll(repairs.of(s));
        }
        List<Choice> rollbacks = rollbacks(s, all, b);
        if (b.getProblemsCount() > 0) {
            // While the rollout can continue, a new plan for the same work adds nothing.
            boolean continues = answers.stream()
                    .anyMatch(c -> c.equals(answers.get(0))
                            && !c.lastResort
                            && c.failures < 2
                            && (!c.blocked() || c.remedy.getSteps(0).hasFollow()));
            all.removeIf(c -> continues
                    && c.result.isEmpty()
                    && !Set.of("restart", "last-good", "replan").contains(c.remedy.getName())
                    && c.plan.isPresent());
            all.stream()
                    .filter(c -> c.plan.isPresent()
                            && s.active().isPresent()
                            && s.releases().size() > 1)
                    .forEach(c -> c.partial(true));
            Optional<Choice> finish = still && !continues ? new FinishChoice(trials, s).find() : Optional.empty();
            boolean forward = s.unsuccessful().stream()
                    .noneMatch(r -> r.plan().returnsToOlder() || !r.rollbacks().isEmpty());
            finish.filter(c -> forward).ifPresent(all::add);
            if (!continues
                    || !rollbacks.contains(answers.get(0))
                    || !answers.get(0).loses()) {
                offer(s, rollbacks, all);
            }
            finish.filter(c -> !forward).ifPresent(all::add);
            if (s.active().isEmpty()) {
                all.addAll(RepairChoices.manual(s));
            } else if (still) {
                abort(s, all);
            }
            RepairChoices.suspectEdits(s, all);
            all.sort(Choice.ranking(s));
            all.forEach(c -> b.addRemedies(remedy(s, c, rollbacks)));
        }
        rollbacks.forEach(c -> b.addRollbacks(remedy(s, c, rollbacks)));
        return b.build();
    }

    private List<Choice> rollbacks(Situation s, List<Choice> others, Recovery.Builder b) {
        Optional<LastUpgrade> upgrade = s.upgrade();
        if (upgrade.isEmpty()) {
            b.addObstaclesBuilder()
                    .setCode(RefusalCode.NOTHING_TO_TAKE_BACK.name())
                    .setSentence("the history has no upgrade of " + s.name());
            return List.of();
        }
        RollbackChoices search = new RollbackChoices(trials, s, upgrade.get());
        List<Choice> found = search.find(others);
        b.setUpgrade(upgrade.get().rollout().id())
                .setPreviousRelease(upgrade.get().previous().text())
                .setRolledBack(search.done());
        if (found.isEmpty() || found.get(0).loses()) {
            b.addAllObstacles(search.obstacles());
        }
        return found;
    }

    /** Offers the rollbacks up to the first that needs nothing from the operator. They come last if nothing points to the upgrade as the cause. */
    private static void offer(Situation s, List<Choice> rollbacks, List<Choice> all) {
        boolean suspected = s.releases().size() > 1
                || s.dataInDoubt()
                || s.upgrade()
                        .filter(u -> s.unsuccessful().stream().anyMatch(u::involves)
                                || s.hazards().doubt(u.rollout()).isPresent())
                        .isPresent();
        boolean onlyWaits = s.nodes().allMatch(s::works)
                && s.active()
                        .filter(r -> r.status() instanceof RolloutStatus.WaitingForCalendar)
                        .isPresent();
        for (Choice c : rollbacks) {
            if (!all.contains(c)) {
                c.unrelated = !suspected || onlyWaits;
                all.add(c);
            }
            if (!c.remedy.hasPrecondition()) {
                break;
            }
        }
    }

    /** A plain abort is the way out only if it leaves nothing wrong, or if nothing else is. */
    private void abort(Situation s, List<Choice> all) {
        RolloutState r = s.active().orElseThrow();
        String name = ControlCommand.ABORT.label();
        controls.views().why(r).answers().stream()
                .filter(a -> a.name().equals(name)
                        && all.stream().noneMatch(c -> c.remedy.getName().equals(name)))
                .findFirst()
                .ifPresent(answer -> {
                    Choice c = new Choice(name, Choice.REPAIR, answer.effect())
                            .step(Steps.control(ControlCommand.ABORT, r.id()))
                            .partial(!s.findings().isEmpty() || s.releases().size() > 1);
                    c.lastResort = c.remedy.getPartial()
                            || all.stream().anyMatch(other -> other.result.isPresent() && !other.lastResort);
                    all.add(
                            c.lastResort && all.stream().allMatch(other -> other.lastResort || other.unrelated)
                                    ? 0
                                    : all.size(),
                            c);
                });
    }

    private static Remedy remedy(Situation s, Choice c, List<Choice> rollbacks) {
        Remedy.Builder b = c.remedy.clone();
        if (b.getDoubt().isEmpty() && c.failures > 1) {
            b.setDoubt("this has failed " + c.failures + " times");
        }
        b.setPartial(b.getPartial() || b.getStepsList().stream().anyMatch(RemedyStep::hasPrepare));
        if (b.getPartial() && b.getDowntime().equals("none") && !s.nodes().allMatch(s::inService)) {
            b.clearDowntime();
        }
        return b.setCommand(CommandLines.remedy(s.name(), b.build(), rollbacks.indexOf(c) == 0))
                .build();
    }

    private List<String> problems(Situation s) {
        Map<String, String> byNode = new LinkedHashMap<>();
        s.active().ifPresent(r -> {
            WaitExplanation why = controls.views().why(r);
            byNode.put(
                    why.node().orElse(r.id()),
                    "rollout " + r.id() + " is " + why.state()
                            + (r.status().waitsSince().isPresent() ? ": " : " and waits for ")
                            + why.awaited().text());
        });
        if (s.active().filter(r -> r.status().waitsSince().isEmpty()).isEmpty()) {
            s.findings().stream()
                    .sorted(Comparator.comparing(f -> RefusalCode.DRIFT.matches(f.code())))
                    .filter(f -> s.active().isEmpty() || f.id().isEmpty())
                    .forEach(f -> byNode.merge(
                            f.node().isEmpty() ? f.code() : f.node(),
                            f.sentence(),
                            (first, later) -> f.code().equals(DiagnosticCode.STOPPED.name()) ? later : first));
        }
        if (s.active().isEmpty() && s.releases().size() > 1) {
            byNode.putIfAbsent(
                    RefusalCode.MIXED_VERSIONS.name(),
                    "the nodes have different releases: "
                            + Lists.reverse(s.releases()).stream()
                                    .map(Version::text)
                                    .collect(Collectors.joining(", ")));
        }
        List<String> lines =
                new ArrayList<>(byNode.values().stream().limit(MAX_PROBLEMS).toList());
        if (byNode.size() > MAX_PROBLEMS) {
            lines.add("'rota doctor " + s.name() + "' lists more");
        }
        return lines;
    }

    private static Recovery.Builder impact(Situation s) {
        int all = s.cluster().nodes().size();
        long serving = s.nodes().filter(s::inService).count();
        List<String> failing =
                s.nodes().filter(node -> s.inService(node) && !s.works(node)).toList();
        List<String> silent = s.nodes().filter(node -> s.seen(node).isEmpty()).toList();
        String nodes = serving + " of " + all + " nodes in service"
                + (failing.isEmpty() ? "" : ", smoke tests fail on " + NameLists.text(failing))
                + (silent.isEmpty() ? "" : ", no answer from " + NameLists.text(silent));
        Recovery.Builder b = Recovery.newBuilder();
        if (s.survey().probeFailure().isPresent() || s.down() || s.has(DiagnosticCode.QUORUM_LOST)) {
            return b.setService("down")
                    .setImpact("the service is down: " + nodes
                            + s.survey()
                                    .probeFailure()
                                    .map(why -> ", and the outside probe fails (" + why + ")")
                                    .orElse(""));
        } else if (serving == 0) {
            return b.setService("unknown").setImpact("it is not known whether users are affected: " + nodes);
        }
        boolean groupDown = s.survey().nodes().values().stream()
                .collect(Collectors.groupingBy(NodeObservation::group))
                .values()
                .stream()
                .anyMatch(group -> group.stream().noneMatch(o -> s.inService(o.node())));
        boolean affected = !failing.isEmpty() || groupDown || s.has(HoldCode.MEMBERS_DISAGREE);
        return b.setService(affected || serving < all ? "degraded" : "serving")
                .setImpact((affected ? "users may be affected: " : "the service is up: ") + nodes);
    }
}
