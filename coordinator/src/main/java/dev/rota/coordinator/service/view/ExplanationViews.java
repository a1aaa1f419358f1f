package dev.rota.coordinator.service.view;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.calendar.Forecast;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.explain.Awaited;
import dev.rota.coordinator.explain.RolloutDescriptions;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.ledger.Finalization;
import dev.rota.coordinator.ledger.HostExclusion;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.calendar.Forecasts;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.AdmissionCheck;
import dev.rota.coordinator.runtime.planning.PlanRequirement;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.Runs;
import dev.rota.coordinator.script.StandingScript;
import dev.rota.summary.RolloutFacts;
import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.Node;
import dev.rota.wire.operator.v1.Problem;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Builds {@code rota why} responses for a node, cluster, rollout or plan in any state. */
public record ExplanationViews(
        StateReader state,
        ClusterConfig config,
        AgentRegistry agents,
        AdmissionCheck admission,
        StatusViews views,
        LiveRolloutViews rollouts,
        RunViews runs,
        StandingScriptViews standing,
        Forecasts forecasts) {

    /** Explains whatever has that name or id: a node, a cluster, a rollout, the run of a script, or else a plan. */
    public Explanation of(String subject) throws Refusal {
        Optional<Inventory.Cluster> node = config.inventory().clusterOf(subject);
        if (node.isPresent()) {
            return views.explainNode(node.get(), subject);
        }
        Optional<Inventory.Cluster> cluster = config.inventory().cluster(subject);
        if (cluster.isPresent() && state.get().active(subject).isEmpty()) {
            return idle(cluster.get());
        }
        // The name of a script comes before the prefix of a rollout's id.
        Runs all = state.get().runs();
        StandingScript script = all.standing().get(subject);
        Optional<Run> run = all.named(subject)
                .filter(any -> cluster.isEmpty() && state.get().rollout(subject).isEmpty());
        if (script != null && all.blocking(subject).isEmpty()) {
            return standing.explanation(script);
        } else if (run.isPresent()) {
            return runs.explanation(run.get());
        }
        try {
            return rollout(state.rollout(subject));
        } catch (Refusal noRollout) {
            return planned(subject, noRollout);
        }
    }

    /**
     * Where the problems and remedies of an explanation come from.
     *
     * @param cluster empty unless a cluster, its node or its rollout is explained
     * @param own the problems that explain the subject; none while the cluster's rollout explains it
     * @param current a rollout is explained that is active, or the cluster's newest
     */
    public record Subject(String cluster, Predicate<Problem> own, boolean current) {}

    public Subject subject(Explanation why) {
        String name = why.getSubject();
        Optional<RolloutState> rollout = state.get().rollout(name);
        String cluster = rollout.map(r -> r.plan().cluster())
                .or(() -> config.inventory().clusterOf(name).map(Inventory.Cluster::name))
                .or(() -> config.inventory().cluster(name).map(Inventory.Cluster::name))
                .filter(any -> !RefusalCode.JOURNAL.matches(why.getCode()))
                .orElse("");
        if (rollout.isPresent()) {
            boolean ended = rollout.get().status().ended();
            boolean newest =
                    state.get().last(cluster).filter(r -> r.id().equals(name)).isPresent();
            return new Subject(cluster, p -> ended && p.getRollout().equals(name), newest || !ended);
        }
        boolean idle = state.get().active(cluster).isEmpty();
        Predicate<Problem> concerned = p -> why.getNode().isEmpty()
                || p.getNode().equals(name)
                || (p.getNode().isEmpty() && !p.getUpkeep());
        return new Subject(cluster, concerned.and(any -> idle), !idle);
    }

    private Explanation rollout(RolloutState s) {
        Explanation.Builder b = rollouts.explanation(s.id(), s).toBuilder();
        b.addAllEvidence(TransferViews.evidence(s, agents));
        ends(forecasts.of(s)).ifPresent(b::addEvidence);
        b.addAllRequirements(RequirementViews.of(admission.of(s.plan())));
        if (s.status() instanceof RolloutStatus.WaitingForCalendar) {
            Map<String, Answer> answers = new LinkedHashMap<>();
            Stream.concat(
                            b.getRequirementsList().stream().flatMap(r -> r.getAnswersList().stream()),
                            b.getAnswersList().stream())
                    .forEach(answer -> answers.putIfAbsent(answer.getCommand(), answer));
            b.clearAnswers().addAllAnswers(answers.values());
        }
        return b.build();
    }

    /** The forecast end of the remaining work, or why it will never end. */
    private static Optional<String> ends(Forecast forecast) {
        return forecast.alarm().isEmpty()
                ? forecast.slots().stream()
                        .reduce((first, last) -> last)
                        .map(last -> "with the current calendar, the remaining work would end by " + last.to())
                : Optional.of("[" + RefusalCode.NEVER_FITS.name() + "] " + forecast.alarm());
    }

    private Explanation planned(String subject, Refusal noRollout) throws Refusal {
        try {
            return plan(state.plan(subject));
        } catch (Refusal noPlan) {
            boolean begins = state.get().rollouts().keySet().stream().anyMatch(id -> id.startsWith(subject));
            Refusal unknown = begins
                    ? noRollout
                    : new Refusal(
                            noRollout.kind(),
                            RefusalCode.NO_ROLLOUT,
                            "there is no node, cluster, rollout, run or plan '" + subject
                                    + "'; see 'rota status' and 'rota rollouts list'");
            unknown.addSuppressed(noPlan);
            throw unknown;
        }
    }

    /** Explains a cluster without an active rollout. Its assessment adds the problems. */
    private Explanation idle(Inventory.Cluster c) {
        List<Node> nodes = views.nodes(List.of(c)).getNodesList();
        List<Node> out = nodes.stream().filter(n -> !n.getServing()).toList();
        Explanation.Builder b = RolloutViews.waitingFor(Awaited.nothing("all nodes serve")).toBuilder()
                .setSubject(c.name());
        if (out.isEmpty()) {
            b.setState("serving");
        } else if (out.stream().noneMatch(Node::getConnected)) {
            b.setState("not known");
        } else {
            b.setState(out.size() == nodes.size() ? "not serving" : "degraded");
        }

        standstill(b);
        HostExclusion.conflict(state.get(), config.inventory(), c.name(), c.nodeNames())
                .ifPresent(why -> b.addEvidence("no rollout can start: " + why));
        Finalization.pending(state.get(), c.name())
                .ifPresent(r -> b.addEvidence(
                        "the upgrade " + r.id() + " is not finalized; see 'rota rollouts show " + r.id() + "'"));
        views.releases().explain(c, b);
        state.get().last(c.name()).ifPresent(r -> lastRollout(r, b));
        newestPlan(c, b);
        return b.build();
    }

    private void lastRollout(RolloutState r, Explanation.Builder b) {
        WaitExplanation why = rollouts.why(r);
        String ending = RolloutFacts.state(r.plan().operation().label(), why.state(), false);
        b.addEvidence("the last rollout " + r.id() + ", " + RolloutDescriptions.title(r.plan()) + ": " + ending
                + "; it waits for " + why.waitingFor());
        b.addAllEvidence(why.evidence())
                .addAnswers(answer("why", "show details of the last rollout", "rota why " + r.id()));
    }

    private void newestPlan(Inventory.Cluster c, Explanation.Builder b) {
        state.get().plans().values().stream()
                .filter(p -> p.cluster().equals(c.name()) && applied(p).isEmpty())
                .max(Comparator.comparing(Plan::createdAt))
                .filter(p -> state.get()
                        .last(c.name())
                        .filter(r -> r.startedAt().isAfter(p.createdAt()))
                        .isEmpty())
                .ifPresent(p -> {
                    b.addEvidence("plan " + p.shortId() + " to " + p.to() + " has not been applied");
                    b.addAnswers(answer("why", "check whether the plan can start", "rota why " + p.shortId()));
                });
    }

    private Optional<RolloutState> applied(Plan plan) {
        return state.get().rollouts().values().stream()
                .filter(r -> r.plan().id().equals(plan.id()))
                .findFirst();
    }

    /** Explains what would keep a plan from starting now, based on the latest observations. */
    private Explanation plan(Plan p) {
        Explanation.Builder b =
                Explanation.newBuilder().setSubject(p.id()).setSince(TimeCodec.timestamp(p.createdAt()));
        Optional<RolloutState> run = applied(p);
        if (run.isPresent()) {
            String id = run.get().id();
            return b.setState("applied")
                    .setCode(RefusalCode.PLAN_APPLIED.name())
                    .mergeFrom(RolloutViews.waitingFor(Awaited.nothing("it was applied as rollout " + id + ", which is "
                            + run.get().status().label())))
                    .addAnswers(answer("why", "show what the rollout is waiting for", "rota why " + id))
                    .build();
        }
        List<PlanRequirement> all = admission.of(p);
        b.addAllRequirements(RequirementViews.of(all));
        List<PlanRequirement> found =
                all.stream().filter(PlanRequirement::refusesApply).toList();
        if (found.isEmpty()) {
            begins(p).ifPresent(b::addEvidence);
            ends(forecasts.of(p)).filter(e -> p.options().binding().isPresent()).ifPresent(b::addEvidence);
            return b.setState("planned")
                    .mergeFrom(RolloutViews.waitingFor(Awaited.operator("the plan is ready to apply")))
                    .addAnswers(answer("apply", "start the rollout", "rota apply " + p.shortId() + " --wait"))
                    .build();
        }
        return b.setState("planned")
                .setCode(AdmissionCheck.refusalCode(found.get(0)))
                .mergeFrom(RolloutViews.waitingFor(Awaited.operator("the plan cannot start now")))
                .addAllAnswers(RolloutViews.answers(found.stream()
                        .flatMap(r -> r.answers().stream())
                        .distinct()
                        .toList()))
                .build();
    }

    /** When a plan that is bound to a window would take out its first node. */
    private Optional<String> begins(Plan p) {
        if (p.options().binding().isEmpty()) {
            return Optional.empty();
        }
        Forecast forecast = forecasts.of(p);
        return forecast.slots().stream()
                .filter(s -> s.stretch().touches())
                .findFirst()
                .map(s -> "if applied now, its first turn would start at " + s.from());
    }

    /** Adds the global pause, if there is one. */
    private void standstill(Explanation.Builder b) {
        state.get().calendar().globalPause().ifPresent(s -> {
            b.addEvidence(s.by() + " paused all rollouts: " + s.reason());
            b.addAnswers(answer("release", "resume all rollouts", "rota hold --release"));
        });
    }

    static Answer answer(String name, String effect, String command) {
        return Answer.newBuilder()
                .setName(name)
                .setEffect(effect)
                .setCommand(command)
                .build();
    }
}
