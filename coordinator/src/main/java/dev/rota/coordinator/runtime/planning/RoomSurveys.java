package dev.rota.coordinator.runtime.planning;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.plan.data.PlannedRoom;
import dev.rota.coordinator.runtime.agents.AgentQueries;
import dev.rota.coordinator.runtime.dispatch.Dispatcher;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.wire.agent.v1.BackupList;
import dev.rota.wire.agent.v1.Room;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Asks the agents what a plan's backups need. Each makes the estimate that it repeats in the phase {@code check}. */
public record RoomSurveys(AgentQueries agents) {
    /** The plan with the sizes; a refusal if a node lacks the room. A recovery is left to its check, where the backup can be waived. */
    CompletableFuture<Plan> measured(Plan plan, Recipe recipe, Executor planning) {
        Optional<PhaseSpec> backup = Optional.ofNullable(recipe.phases().get(Phase.BACKUP))
                .filter(phase -> phase.actions().stream().anyMatch(action -> action.work() instanceof Work.Archive));
        // A full stop saves and restores at least as much as a soft hop.
        Optional<PlannedHop> hop = plan.hops().stream()
                .filter(candidate -> plan.first(candidate, Phase.BACKUP).isPresent())
                .min(Comparator.comparing(candidate -> candidate.mode() == Mode.SOFT));
        if (backup.isEmpty() || hop.isEmpty() || plan.operation().recovers()) {
            return CompletableFuture.completedFuture(plan);
        }
        return agents.room(plan.nodesWith(Phase.BACKUP), node -> Dispatcher.ahead(plan, hop.get(), node, Phase.CHECK))
                .thenApplyAsync(answers -> Futures.unchecked(() -> recorded(plan, backup.get(), answers)), planning);
    }

    private static Plan recorded(Plan plan, PhaseSpec backup, SortedMap<String, BackupList> answers) throws Refusal {
        SortedMap<String, PlannedRoom.Sizes> sizes = new TreeMap<>();
        SortedMap<String, String> shortages = new TreeMap<>();
        answers.forEach((node, answer) -> {
            Room room = answer.getRoom();
            if (!room.getShortage().isEmpty()) {
                shortages.put(node, room.getShortage());
            } else if (answer.hasRoom()) {
                Duration time = Duration.ofMillis(Integer.toUnsignedLong(room.getBackupMs()));
                sizes.put(
                        node,
                        new PlannedRoom.Sizes(
                                room.getBytes(), room.getNeeds(), room.getCloned(), time, room.getUnknown()));
            }
        });
        if (!shortages.isEmpty()) {
            String first = shortages.firstKey();
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.NO_ROOM,
                    "there is no room for the backup on " + NameLists.text(List.copyOf(shortages.keySet()))
                            + (shortages.size() > 1 ? "; on " + first + ", " : ": ") + shortages.get(first));
        }
        return sizes.isEmpty() ? plan : PlanCodec.address(PlannedRoom.recorded(plan, backup, sizes));
    }
}
