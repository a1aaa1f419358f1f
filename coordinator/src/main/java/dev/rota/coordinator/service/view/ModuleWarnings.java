package dev.rota.coordinator.service.view;

import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.explain.Awaited;
import dev.rota.coordinator.explain.ReloadAnswers;
import dev.rota.coordinator.history.ReloadHistory;
import dev.rota.coordinator.runtime.drift.ModuleMonitor;
import dev.rota.coordinator.runtime.drift.ModuleMonitor.Stale;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.Explanation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds warnings about modules left inconsistent or unverified by reloads. */
final class ModuleWarnings {
    private final StateReader state;
    private final String cluster;
    private final ModuleMonitor.Findings found;

    ModuleWarnings(StateReader state, ModuleMonitor moduleWatch, Inventory.Cluster cluster) {
        this.state = state;
        this.cluster = cluster.name();
        this.found = moduleWatch.of(cluster);
    }

    /** The number of nodes whose running code may differ from their module files. */
    int stale() {
        return found.stale().size();
    }

    /** The node's modules whose running code may differ from their files. */
    Optional<Stale> stale(String node) {
        return Optional.ofNullable(found.stale().get(node));
    }

    /** The cluster's alarms for the status, each starting with its code. */
    List<Alarm> alarms() {
        List<Alarm> all = new ArrayList<>();
        found.apart()
                .forEach(a -> all.add(new Alarm(
                        DiagnosticCode.MODULES_DIFFER.name(),
                        a.sentence() + "; 'rota doctor " + cluster + "' shows how to "
                                + (a.reload().isEmpty() ? "make them the same" : "complete or roll back the reload"))));
        found.stale().forEach((node, s) -> {
            if (!s.why().isEmpty()) {
                all.add(new Alarm(DiagnosticCode.STALE_MODULES.name(), s.sentence(node)));
            }
        });
        return all;
    }

    /** Adds the unresolved module problems of an ended rollout to its explanation. */
    Explanation explain(String rollout, Explanation ended) {
        List<ReloadHistory.Apart> apart =
                found.apart().stream().filter(a -> a.reload().equals(rollout)).toList();
        List<String> open = Stream.concat(
                        apart.stream().map(ReloadHistory.Apart::sentence),
                        found.stale().entrySet().stream()
                                .filter(e -> e.getValue().reload().equals(rollout))
                                .map(e -> e.getValue().sentence(e.getKey())))
                .toList();
        return open.isEmpty()
                ? ended
                : ended.toBuilder()
                        .setCode(
                                apart.isEmpty()
                                        ? DiagnosticCode.STALE_MODULES.name()
                                        : DiagnosticCode.MODULES_DIFFER.name())
                        .mergeFrom(RolloutViews.waitingFor(
                                Awaited.operator("not all nodes have the modules of the reload")))
                        .addAllEvidence(open)
                        .addAllAnswers(answers(rollout))
                        .build();
    }

    private List<Answer> answers(String reload) {
        return RolloutViews.answers(ReloadAnswers.of(state.get(), reload));
    }
}
