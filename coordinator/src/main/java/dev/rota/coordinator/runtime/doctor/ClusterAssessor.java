package dev.rota.coordinator.runtime.doctor;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.Survey;
import dev.rota.coordinator.ledger.DataRecords;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the findings of all doctors into a cluster's {@link Assessment}. Thread-safe.
 *
 * @param alarms count as trouble, unless a doctor has a finding of their kind
 * @param upkeep the sources of {@link Assessment#upkeep}
 */
public record ClusterAssessor(
        StateReader state,
        AgentRegistry agents,
        Doctor doctor,
        ServiceDoctor service,
        Source alarms,
        List<Source> upkeep) {

    /** Finds problems without asking the nodes. */
    public interface Source {
        List<Finding> findings(Inventory.Cluster cluster);
    }

    /** From what the agents have last reported. */
    public Assessment known(Inventory.Cluster cluster) {
        return of(cluster, new ClusterObserver.Report(agents.observations(cluster), Optional.empty()));
    }

    public Assessment of(Inventory.Cluster cluster, ClusterObserver.Report survey) {
        List<Finding> trouble = new ArrayList<>(doctor.cluster(cluster));
        List<Finding> later = new ArrayList<>();
        upkeep.forEach(source -> later.addAll(source.findings(cluster)));
        List<String> warnings = new ArrayList<>(doctor.lostFixes(cluster));
        ServiceDoctor.Result examined = service.examine(cluster, survey);
        warnings.addAll(examined.warnings());
        for (Finding finding : examined.findings()) {
            if (finding.is(DiagnosticCode.CHECK_FAILED)) {
                later.add(finding);
            } else if (!repeats(finding, trouble)) {
                trouble.add(finding);
            }
        }
        // An alarm stays open until the next retest, and the survey is newer.
        boolean tested =
                survey.nodes().values().stream().anyMatch(seen -> seen.smoke().isPresent());
        List<Finding> others = Stream.concat(trouble.stream(), later.stream()).toList();
        alarms.findings(cluster).stream()
                .filter(alarm -> !tested || !alarm.is(HoldCode.SMOKE_FAILED))
                .filter(alarm -> others.stream().noneMatch(other -> other.code().equals(alarm.code())))
                .forEach(trouble::add);
        mixedReleases(cluster, survey, trouble).ifPresent(trouble::add);
        // A partition is often the cause of the others, and drift only a symptom.
        trouble.sort(Comparator.comparing((Finding finding) -> !concernsActiveRollout(finding))
                .thenComparing(finding -> finding.is(RefusalCode.DRIFT))
                .thenComparing(finding -> !finding.is(HoldCode.MEMBERS_DISAGREE)));
        boolean nobodyServes =
                cluster.nodeNames().stream().map(survey.nodes()::get).allMatch(seen -> seen != null && !seen.healthy());
        return new Assessment(
                List.copyOf(trouble), later.stream().distinct().toList(), List.copyOf(warnings), nobodyServes);
    }

    /** Both doctors notice a node that has not answered. */
    private static boolean repeats(Finding finding, List<Finding> earlier) {
        return finding.is(RefusalCode.QUERY_FAILED)
                && earlier.stream()
                        .anyMatch(other -> other.is(RefusalCode.QUERY_FAILED)
                                && other.node().equals(finding.node()));
    }

    private boolean concernsActiveRollout(Finding finding) {
        return state.get()
                .active(finding.cluster())
                .filter(r -> r.id().equals(finding.rollout()))
                .isPresent();
    }

    private Optional<Finding> mixedReleases(
            Inventory.Cluster cluster, ClusterObserver.Report survey, List<Finding> others) {
        SortedSet<Version> releases = new TreeSet<>();
        Map<String, Version> recorded =
                DataRecords.of(state.get(), cluster.name()).installed();
        for (String node : cluster.nodeNames()) {
            Optional.ofNullable(survey.nodes().get(node))
                    .flatMap(seen -> seen.version().or(() -> seen.survey().flatMap(Survey::installed)))
                    .or(() -> Optional.ofNullable(recorded.get(node)))
                    .ifPresent(releases::add);
        }
        boolean reported = others.stream()
                .anyMatch(other -> other.is(RefusalCode.MIXED_VERSIONS) || other.is(DiagnosticCode.MIXED_TOO_LONG));
        if (releases.size() < 2
                || reported
                || state.get().active(cluster.name()).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                cluster.name(),
                RefusalCode.MIXED_VERSIONS,
                "the nodes have different releases: "
                        + releases.stream().map(Version::text).collect(Collectors.joining(", ")),
                "bring all nodes to one release"));
    }
}
