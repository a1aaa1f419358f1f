package dev.rota.coordinator.service;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.text.Text;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.AgentQueries;
import dev.rota.coordinator.runtime.agents.ReplacedDataReports;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.internal.ReplacedFacts;
import dev.rota.wire.agent.v1.ListBackups;
import dev.rota.wire.agent.v1.ReplacedDataResult;
import dev.rota.wire.operator.v1.Problem;
import dev.rota.wire.operator.v1.ReplacedData;
import dev.rota.wire.operator.v1.ReplacedDataChange;
import dev.rota.wire.operator.v1.ReplacedDataRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Reports, merges and discards the data that restores have replaced. Only the agents record it. See {@link OperatorApi} for the contract. */
public final class ReplacedDataService {
    private final RequestGate gate;
    private final StateReader state;
    private final ClusterConfig config;
    private final AgentQueries queries;

    ReplacedDataService(RequestGate gate, StateReader state, ClusterConfig config, AgentQueries queries) {
        this.gate = gate;
        this.state = state;
        this.config = config;
        this.queries = queries;
    }

    public CompletableFuture<ReplacedDataChange> merge(Identity caller, ReplacedDataRequest q) {
        return use(caller, q, true);
    }

    public CompletableFuture<ReplacedDataChange> discard(Identity caller, ReplacedDataRequest q) {
        return use(caller, q, false);
    }

    private CompletableFuture<ReplacedDataChange> use(Identity caller, ReplacedDataRequest q, boolean merge) {
        return gate.call(caller, Role.OPERATOR, rights -> rights.node(q.getNode()), by -> {
            Requests.text("a node", q.getNode(), Requests.MAX_TEXT);
            Requests.text("a copy", q.getCopy(), Requests.MAX_TEXT);
            Inventory.Cluster cluster = config.inventory()
                    .clusterOf(q.getNode())
                    .orElseThrow(() -> new Refusal(
                            Refusal.Kind.NOT_FOUND, RefusalCode.NO_NODE, "there is no node '" + q.getNode() + "'"));
            if (merge) {
                requireMerge(cluster);
            }
            requireIdle(cluster);
            return gate.respond(
                    queries.useReplacedData(q.getNode(), q.getCopy(), merge),
                    answer -> Futures.unchecked(() -> change(q, answer)));
        });
    }

    private void requireMerge(Inventory.Cluster cluster) throws Refusal {
        if (config.recipes()
                .find(cluster.recipe())
                .flatMap(recipe -> recipe.installation().merge())
                .isEmpty()) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.RECIPE_UNFIT,
                    "the recipe " + cluster.recipe() + " cannot merge replaced data; copy out what you need");
        }
    }

    /** A rollout may add to the copy, restore it, or replace what a merge has returned. */
    private void requireIdle(Inventory.Cluster cluster) throws Refusal {
        Optional<RolloutState> active = state.get().active(cluster.name());
        if (active.isPresent()) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.CLUSTER_BUSY,
                    "rollout " + active.get().id() + " of cluster " + cluster.name() + " has not ended");
        }
    }

    private static ReplacedDataChange change(ReplacedDataRequest q, Optional<ReplacedDataResult> answer)
            throws Refusal {
        if (answer.filter(ReplacedDataResult::getUnknown).isPresent()) {
            throw new Refusal(
                    Refusal.Kind.NOT_FOUND,
                    RefusalCode.NO_BACKUP,
                    q.getNode() + " has no replaced data '" + q.getCopy() + "'; see: rota nodes backups "
                            + q.getNode());
        }
        return ReplacedDataChange.newBuilder()
                .addAllLines(answer.map(ReplacedDataResult::getLinesList).stream()
                        .flatMap(List::stream)
                        .toList())
                .setError(answer.map(ReplacedDataResult::getError)
                        .orElse("the agent of " + q.getNode() + " did not answer; the command can be repeated"))
                .build();
    }

    /** The doctor's problem for each copy that nobody has agreed to lose, the complete one first. */
    CompletableFuture<List<Problem>> problems(Inventory.Cluster cluster) {
        return gate.respond(
                queries.backups(cluster.nodeNames(), ListBackups.getDefaultInstance()),
                lists -> ReplacedDataReports.of(cluster.name(), lists).stream()
                        .filter(ReplacedData::getUntilDiscarded)
                        .collect(Collectors.groupingBy(
                                data -> List.of(data.getNode(), data.getCopy()),
                                LinkedHashMap::new,
                                Collectors.toList()))
                        .values()
                        .stream()
                        .map(ReplacedDataService::problem)
                        .toList());
    }

    private static Problem problem(List<ReplacedData> copy) {
        ReplacedData first = copy.get(0);
        String paths = copy.stream()
                .map(data -> data.getPath() + " (" + Text.size(data.getSizeBytes())
                        + (data.getBeyond().isEmpty() ? "" : "; beyond the restored data: " + data.getBeyond()) + ")")
                .collect(Collectors.joining(", "));
        String rescue = copy.stream().anyMatch(ReplacedData::getMergeable)
                ? "return what is missing with '" + ReplacedFacts.mergeCommand(first.getNode(), first.getCopy()) + "'"
                : "copy out what you need";
        return Problem.newBuilder()
                .setCluster(first.getCluster())
                .setNode(first.getNode())
                .setCode(DiagnosticCode.REPLACED_DATA.name())
                .setRollout(first.getRollout())
                .setSentence(first.getNode() + " keeps " + (first.getComplete() ? "the complete copy" : "a copy")
                        + " of the data that " + first.getRollout()
                        + " replaced, and no agreement to lose it is recorded: " + paths)
                .setAdvice(
                        rescue + ", then run '" + ReplacedFacts.discardCommand(first.getNode(), first.getCopy()) + "'")
                .build();
    }
}
