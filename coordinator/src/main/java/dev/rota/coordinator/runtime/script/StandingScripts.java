package dev.rota.coordinator.runtime.script;

import com.google.common.collect.Streams;
import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.calendar.Opening;
import dev.rota.coordinator.calendar.Openings;
import dev.rota.coordinator.domain.calendar.Window;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.approval.ApprovalPolicy;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.script.CommandRun;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.StandingScript;
import dev.rota.coordinator.script.Task;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Adds, replaces, pauses and removes standing scripts, and says when each is due. Thread-safe. */
public final class StandingScripts {

    private final StateReader state;
    private final ClusterConfig config;
    private final Proposer proposer;
    private final Clock clock;

    public StandingScripts(StateReader state, ClusterConfig config, Proposer proposer, Clock clock) {
        this.state = state;
        this.config = config;
        this.proposer = proposer;
        this.clock = clock;
    }

    /** Adds the script, or replaces the one of its name. A replacement stays paused, and does not run again in an opening that was used. */
    public CompletableFuture<StandingScript> submit(String requestId, Script script, String by) {
        return proposer.submit(() -> {
            Map<String, StandingScript> all = state.get().runs().standing();
            Optional<StandingScript> before = Optional.ofNullable(all.get(script.name()));
            if (before.isEmpty() && all.size() >= StandingScript.MAX) {
                throw new Refusal(
                        Refusal.Kind.REFUSED,
                        RefusalCode.TOO_MANY_RUNS,
                        "there are " + StandingScript.MAX
                                + " standing scripts already; 'rota run remove NAME' removes one");
            }
            Instant due = before.filter(old -> old.script().window().equals(script.window()))
                    .map(StandingScript::dueFrom)
                    .orElseGet(() -> fromNowOn(script));
            return store(
                    requestId,
                    new StandingScript(
                            script,
                            by,
                            clock.now(),
                            due,
                            before.map(StandingScript::pausedBy).orElse(""),
                            before.map(StandingScript::missed).orElse(""),
                            config.keepsWrites()));
        });
    }

    public CompletableFuture<StandingScript> pause(String requestId, String name, String by) {
        return proposer.submit(() -> store(requestId, find(name).pausedBy(by)));
    }

    /** The openings that passed during the pause do not count as missed. */
    public CompletableFuture<StandingScript> resume(String requestId, String name) {
        return proposer.submit(() -> {
            StandingScript standing = find(name);
            Instant due = standing.paused()
                    ? Collections.max(List.of(standing.dueFrom(), fromNowOn(standing.script())))
                    : standing.dueFrom();
            return store(requestId, standing.pausedBy("").servedUntil(due, standing.missed()));
        });
    }

    public CompletableFuture<String> remove(String requestId, String name) {
        return proposer.submit(
                () -> Optional.ofNullable(state.get().requests().get(requestId)),
                () -> proposer.propose(
                        new Entry.StandingChanged(requestId, find(name).name(), Optional.empty())));
    }

    Script toRun(StandingScript standing) {
        return standing.toRun(config::defaultOnFailure);
    }

    /** Includes an opening that is open now. */
    private Instant fromNowOn(Script script) {
        Instant now = clock.now();
        return RunAdmission.opening(state.get().calendar(), script, now)
                .map(Opening::from)
                .filter(now::isAfter)
                .orElse(now);
    }

    private StandingScript find(String name) throws Refusal {
        return Optional.ofNullable(state.get().runs().standing().get(name))
                .orElseThrow(() -> new Refusal(
                        Refusal.Kind.NOT_FOUND,
                        RefusalCode.NO_RUN,
                        "there is no standing script '" + name + "'; see 'rota run list'"
                                + (state.get().runs().unfinished(name).isPresent()
                                        ? ". To pause or resume the rollout of a run, use 'rota rollouts'"
                                        : "")));
    }

    private StandingScript store(String requestId, StandingScript script) throws Refusal {
        proposer.propose(new Entry.StandingChanged(requestId, script.name(), Optional.of(script)));
        return script;
    }

    /** What the script waits for on its cluster although its window is open. */
    public Optional<String> queued(StandingScript standing) {
        return due(standing)
                .filter(opening -> opening.covers(clock.now()))
                .flatMap(any -> new WorkQueue(config).busy(state.get(), standing.script(), clock.now()));
    }

    /** The first opening that the script has neither used nor missed. One that was over before its window was last changed does not count. */
    public Optional<Opening> due(StandingScript standing) {
        return unserved(standing).findFirst();
    }

    /** The opening of the script's next run, or the part of it that freezes leave. */
    public Optional<Opening> next(StandingScript standing) {
        return RunAdmission.unfrozen(
                state.get().calendar(), standing.script(), unserved(standing).iterator(), clock.now());
    }

    private Stream<Opening> unserved(StandingScript standing) {
        Window window = state.get().calendar().windows().get(standing.script().window());
        if (window == null) {
            return Stream.empty();
        }
        Instant from = Collections.max(List.of(standing.dueFrom(), window.at()));
        return Streams.stream(Openings.after(window, from))
                .filter(opening -> !opening.from().isBefore(standing.dueFrom()));
    }

    private Optional<String> lackOfOpenings(StandingScript standing) {
        if (due(standing).isPresent()) {
            return Optional.empty();
        }
        String window = standing.script().window();
        String cause = state.get().calendar().windows().containsKey(window)
                ? " has no further opening; give it one with 'rota windows add --replace'"
                : " no longer exists; add it with 'rota windows add'";
        return Optional.of("window " + window + cause + ", or remove the script");
    }

    /** Whether the next run could do harm: a command's effect is unknown, or it would repeat a change that had to be rolled back. */
    private boolean needsAnswer(Run run) {
        boolean rolledBack = run.status() instanceof RunStatus.Stopped stopped
                && state.get()
                        .rollout(stopped.end().rollout())
                        // The planner does not repeat such an upgrade.
                        .filter(r -> r.plan().operation().keepsReleaseAndData())
                        .filter(r -> r.plan().operation().kind() != OperationKind.BACKUP)
                        .filter(r -> r.status() instanceof RolloutStatus.RolledBack)
                        .isPresent();
        boolean unknown = !run.commands().in(CommandRun.State.UNKNOWN).isEmpty();
        return run.awaitsAnswer() && (run.hasFailedUndo() || unknown || rolledBack);
    }

    /** Why the script needs an operator before it can run again. */
    public Optional<String> obstacle(StandingScript standing) {
        ApprovalPolicy policy = new ApprovalPolicy(state, config);
        return policy.revokedSince(standing.by(), standing.submittedAt())
                .map(revoked -> revoked + "; another operator must submit the script again")
                .or(() -> policy.unconfirmed(standing.by(), standing.submittedAt(), clock.now()))
                .or(() -> standing.script().allSteps().stream()
                        .filter(step -> step.operation()
                                .filter(Task.Operation::toLatest)
                                .isEmpty())
                        .flatMap(step -> step.cluster().stream())
                        .filter(config::requiresApproval)
                        .findFirst()
                        .map(cluster -> "cluster " + cluster
                                + " requires approval, so a script cannot change it; replace or remove the script"))
                .or(() -> RunAdmission.foreignWindow(state.get().calendar(), standing.script()))
                .or(() -> lackOfOpenings(standing))
                .or(() -> state.get()
                        .runs()
                        .blocking(standing.name())
                        .filter(this::needsAnswer)
                        .map(run -> "run " + run.id() + " has failed, and no operator has answered; see 'rota why "
                                + run.id() + "'"));
    }
}
