package dev.rota.coordinator.service;

import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.domain.plan.NodeSelection;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.quorum.ReadBarrier;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** The steps that operator requests share: role check, read barrier, and building the response off the event loop. Thread-safe. */
public final class RequestGate {
    private final ReadBarrier reads;
    private final CoordinatorMembers members;
    private final Executor executor;

    public RequestGate(ReadBarrier reads, CoordinatorMembers members, Executor executor) {
        this.reads = reads;
        this.members = members;
        this.executor = executor;
    }

    /** The work of a request, given the operator's name. */
    public interface Handler<T> {
        T serve(String by) throws Refusal;
    }

    /** Returns the name of the caller, who must be an operator with at least that role. */
    public static String authorize(Identity caller, Role required) throws Refusal {
        if (caller instanceof Identity.Operator operator && operator.role().includes(required)) {
            return operator.name();
        }
        throw new Refusal(
                Refusal.Kind.DENIED, caller + " may not do this; the role " + required.label() + " is needed");
    }

    public void requireLeader() throws Refusal {
        if (!members.leads()) {
            throw members.notLeader();
        }
    }

    /** Refuses a feature that the committed feature level cannot store. Only the leader's level counts. */
    public void requireLevel(int level, String feature) throws Refusal {
        if (members.featureLevel() < level) {
            requireLeader();
            members.requireLevel(level, feature);
        }
    }

    /** Refuses options that the journal formats before {@link FeatureLevel#OUTCOMES} would drop. */
    void requireFeatureLevel(RolloutOptions options) throws Refusal {
        if (!options.selection().equals(NodeSelection.ALL) || options.deferFinalize()) {
            requireLevel(FeatureLevel.OUTCOMES, "each of --nodes, --exclude and --defer-finalize");
        }
        if (!options.commands().isEmpty()) {
            requireLevel(FeatureLevel.COMMANDS, "each of --before-turn, --while-stopped and --after-turn");
        }
    }

    /** Serves a caller who has the role, on the leader; any refusal fails the future. */
    public <T> CompletableFuture<T> call(Identity caller, Role role, Handler<CompletableFuture<T>> handler) {
        try {
            String by = authorize(caller, role);
            requireLeader();
            return handler.serve(by);
        } catch (Refusal e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Builds the response on a worker, because results complete on the loop or on a network thread. */
    public <A, T> CompletableFuture<T> respond(CompletableFuture<A> result, Function<A, T> view) {
        return result.thenApplyAsync(view, executor);
    }

    /** A linearizable read: it sees everything committed before the call. */
    public <T> CompletableFuture<T> read(Identity caller, Futures.Refusable<T> query) {
        return call(caller, Role.VIEWER, by -> respond(reads.fresh(), done -> Futures.unchecked(query)));
    }

    /** A read that any member answers while there is no leader to redirect to. {@code view} learns whether a majority confirmed it. */
    public <T> CompletableFuture<T> readEvenIfStale(Identity caller, Function<Boolean, T> view) {
        try {
            authorize(caller, Role.VIEWER);
        } catch (Refusal e) {
            return CompletableFuture.failedFuture(e);
        }
        return respond(
                reads.fresh()
                        .thenApply(done -> true)
                        .exceptionallyCompose(failure -> Futures.cause(failure) instanceof Refusal r
                                        && r.leader().isEmpty()
                                ? CompletableFuture.completedFuture(false)
                                : CompletableFuture.failedFuture(failure)),
                view);
    }
}
