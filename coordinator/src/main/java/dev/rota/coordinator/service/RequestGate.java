package dev.rota.coordinator.service;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.quorum.ReadBarrier;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.rights.ClusterRights;
import dev.rota.coordinator.service.rights.ClusterRights.Requirement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** The steps that operator requests share: role check, read barrier, and building the response off the event loop. Thread-safe. */
public final class RequestGate {
    private final ReadBarrier reads;
    private final CoordinatorMembers members;
    private final StateReader state;
    private final ClusterConfig config;
    private final Executor executor;

    public RequestGate(
            ReadBarrier reads, CoordinatorMembers members, StateReader state, ClusterConfig config, Executor executor) {
        this.state = state;
        this.config = config;
        this.reads = reads;
        this.members = members;
        this.executor = executor;
    }

    /** The work of a request, given the operator's name. */
    public interface Handler<T> {
        T serve(String by) throws Refusal;
    }

    /** Returns the name of the caller, who must have at least that role in all clusters. */
    public static String authorize(Identity caller, Role required) throws Refusal {
        String name = requireRole(caller, required);
        if (caller instanceof Identity.Operator operator && operator.grant().limited()) {
            throw ClusterRights.denied(operator, "this request affects all clusters");
        }
        return name;
    }

    /** The rights of an operator whose role has been checked. */
    public ClusterRights rights(Identity caller) {
        return new ClusterRights((Identity.Operator) caller, state, config.inventory());
    }

    /** Refuses an operator whose role has been checked, if it is limited to clusters that do not meet the requirement. */
    public void require(Identity caller, Requirement requirement) throws Refusal {
        ClusterRights rights = rights(caller);
        if (rights.limited()) {
            requirement.check(rights);
        }
    }

    /** Checks only the role, and returns the caller's name. The request must also {@link #require} its clusters. */
    public static String requireRole(Identity caller, Role required) throws Refusal {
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
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.FEATURE_LEVEL,
                    feature + " needs feature level " + level + ", and the coordinators are at level "
                            + members.featureLevel()
                            + "; upgrade and start every coordinator, or remove those that are gone ('rota coordinators list')");
        }
    }

    /** Serves a caller who has the role in all clusters, on the leader; any refusal fails the future. */
    public <T> CompletableFuture<T> call(Identity caller, Role role, Handler<CompletableFuture<T>> handler) {
        return call(caller, role, rights -> authorize(caller, role), handler);
    }

    /** The same for a request that is also open to the operators of some clusters. */
    public <T> CompletableFuture<T> call(
            Identity caller, Role role, Requirement requirement, Handler<CompletableFuture<T>> handler) {
        try {
            String by = requireRole(caller, role);
            requireLeader();
            require(caller, requirement);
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
        return read(caller, rights -> authorize(caller, Role.VIEWER), query);
    }

    /** The same for a read that is also open to the operators of some clusters. */
    public <T> CompletableFuture<T> read(Identity caller, Requirement requirement, Futures.Refusable<T> query) {
        return call(
                caller,
                Role.VIEWER,
                Requirement.NONE,
                by -> respond(
                        reads.fresh(),
                        done -> Futures.unchecked(() -> {
                            require(caller, requirement);
                            return query.get();
                        })));
    }

    /** A read that any member answers while there is no leader to redirect to. {@code view} learns whether a majority confirmed it. */
    public <T> CompletableFuture<T> readEvenIfStale(
            Identity caller, Requirement requirement, Function<Boolean, T> view) {
        try {
            requireRole(caller, Role.VIEWER);
            require(caller, requirement);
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

    /** Refuses a name that no cluster has. */
    public void requireCluster(String name) throws Refusal {
        var unused = config.cluster(name);
    }
}
