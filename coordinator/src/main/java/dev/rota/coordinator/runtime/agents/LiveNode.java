package dev.rota.coordinator.runtime.agents;

import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.wire.agent.v1.HostCommand;
import dev.rota.wire.agent.v1.StepHistory;
import dev.rota.wire.agent.v1.StepId;
import dev.rota.wire.agent.v1.StepProgress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.immutables.value.Value;

/**
 * An agent's connection status and latest report. Not replicated; each leader rebuilds it.
 *
 * @param lastSeen the last message of any kind
 * @param recipeDigest the digest of the recipe the agent would run
 * @param recipeRevisions digests of all recipe revisions it can run
 * @param staleModules modules whose files have changed while the old code may still be running
 * @param history what the agent had run when it last connected; empty if it has not connected to this process
 * @param historyAt when it reported that; empty once it has run another step
 * @param progress the latest progress message, while it reports a transfer or a wait
 * @param othersUnreachable why the agent reaches no second coordinator; empty if it does, or does not say
 */
@Value.Builder
public record LiveNode(
        boolean connected,
        Optional<Instant> lastSeen,
        String agentVersion,
        String recipe,
        String recipeDigest,
        List<String> recipeRevisions,
        List<HostCommand> commands,
        Optional<NodeObservation> observation,
        List<String> staleModules,
        Optional<StepHistory> history,
        Optional<Instant> historyAt,
        Optional<StepProgress> progress,
        String othersUnreachable)
        implements WithLiveNode {
    public LiveNode {
        recipeRevisions = List.copyOf(recipeRevisions);
        staleModules = List.copyOf(staleModules);
        commands = List.copyOf(commands);
    }

    public static LiveNode unknown() {
        return new LiveNode(
                false,
                Optional.empty(),
                "",
                "",
                "",
                List.of(),
                List.of(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                "");
    }

    public LiveNode connected(String version, String newRecipe, String digest, List<String> revisions, Instant now) {
        return new LiveNode(
                true,
                Optional.of(now),
                version,
                newRecipe,
                digest,
                revisions,
                commands,
                observation,
                staleModules,
                history,
                Optional.of(now),
                Optional.empty(),
                "");
    }

    LiveNode reaches(String failures) {
        return withOthersUnreachable(failures);
    }

    LiveNode reported(StepHistory steps) {
        return withHistory(Optional.of(steps));
    }

    LiveNode ran(StepId step) {
        boolean listed = history.stream()
                .flatMap(h -> h.getStepsList().stream())
                .anyMatch(s -> s.getId().equals(step));
        return listed ? this : withHistoryAt(Optional.empty());
    }

    LiveNode offers(List<HostCommand> configured) {
        return withCommands(configured);
    }

    /** The command of that name in the agent's configuration. */
    public Optional<HostCommand> command(String name) {
        return commands.stream()
                .filter(command -> command.getName().equals(name))
                .findFirst();
    }

    LiveNode disconnected() {
        return withConnected(false).withProgress(Optional.empty());
    }

    LiveNode seen(Instant now) {
        return withLastSeen(Optional.of(now));
    }

    LiveNode observed(NodeObservation o, List<String> stale) {
        return withLastSeen(Optional.of(o.at())).withObservation(Optional.of(o)).withStaleModules(stale);
    }
}
