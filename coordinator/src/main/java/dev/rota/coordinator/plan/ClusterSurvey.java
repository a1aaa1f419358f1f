package dev.rota.coordinator.plan;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.Survey;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Combines the surveys of a cluster's nodes. A fact is detected only if every node reports the same value. */
public final class ClusterSurvey {
    private static final int MAX_WARNINGS = 200;
    private static final String CANNOT_INSTALL = "cannot_install";

    private final int nodeCount;
    private final SortedMap<String, Survey> surveys = new TreeMap<>();

    /** Collects the surveys of these nodes. A node may lack an observation or a survey. */
    public ClusterSurvey(List<String> nodes, Map<String, NodeObservation> view) {
        nodeCount = nodes.size();
        nodes.forEach(n -> Optional.ofNullable(view.get(n))
                .flatMap(NodeObservation::survey)
                .ifPresent(s -> surveys.put(n, s)));
    }

    public SortedMap<String, String> detected() {
        SortedMap<String, String> detected = new TreeMap<>();
        for (String key : keys()) {
            Collection<String> values = reported(key).values();
            if (values.size() == nodeCount && agree(key)) {
                detected.put(key, values.iterator().next());
            }
        }
        return detected;
    }

    /** What a plan may rely on: the detected facts, and the assumptions that no node contradicts. */
    public SortedMap<String, String> facts(Map<String, String> assumed) {
        SortedMap<String, String> facts = new TreeMap<>(assumed);
        facts.entrySet().removeIf(this::contradicted);
        facts.putAll(detected());
        assumed.entrySet().stream()
                .filter(ClusterSurvey::declinesSql)
                .forEach(e -> facts.put(e.getKey(), e.getValue()));
        return facts;
    }

    /** Warnings about facts on which the nodes disagree, with each other or with an assumption. */
    public List<String> conflicts(Map<String, String> assumed) {
        long answered =
                surveys.values().stream().filter(s -> s.error().isEmpty()).count();
        Stream<String> disputed = keys().stream()
                .filter(key -> !agree(key) || reported(key).size() < answered)
                .map(key -> key + " is not detected because the nodes disagree: " + describe(key));
        Stream<String> ignored = assumed.entrySet().stream()
                .filter(this::contradicted)
                .map(e -> "the assumption " + e.getKey() + "=" + e.getValue() + " is ignored: " + describe(e.getKey()));
        return Stream.concat(disputed, ignored).limit(MAX_WARNINGS).toList();
    }

    /** Failed surveys, and the warnings of the nodes that a plan stops. */
    public List<String> warnings(List<Inventory.Node> stopped) {
        List<String> all = new ArrayList<>();
        surveys.forEach((node, survey) -> {
            if (!survey.error().isEmpty()) {
                all.add(failure(node, survey));
            }
            if (stopped.stream().anyMatch(n -> n.name().equals(node))) {
                survey.warnings().forEach(w -> all.add(node + ": " + w));
            }
        });
        return all.size() <= MAX_WARNINGS
                ? all
                : Stream.concat(
                                all.stream().limit(MAX_WARNINGS),
                                Stream.of("and " + (all.size() - MAX_WARNINGS) + " more warnings"))
                        .toList();
    }

    /** The first reason why one of these nodes could not reinstall its current release; empty if there is none. */
    public String rollbackObstacle(Collection<String> nodes) {
        return surveys.entrySet().stream()
                .filter(e -> nodes.contains(e.getKey())
                        && !e.getValue().rollbackObstacle().isEmpty())
                .map(e -> e.getKey() + ": " + e.getValue().rollbackObstacle())
                .findFirst()
                .orElse("");
    }

    /** The first node whose installation the recipe cannot manage, with the reason. */
    public Optional<String> unsupportedInstallation() {
        return firstReason("unsupported_installation", surveys.keySet());
    }

    /** The first of these nodes on which the recipe cannot install a release, with the reason. Other operations still work there. */
    public Optional<String> cannotInstall(Collection<String> nodes) {
        return firstReason(CANNOT_INSTALL, nodes);
    }

    private Optional<String> firstReason(String fact, Collection<String> nodes) {
        return surveys.entrySet().stream()
                .filter(e -> nodes.contains(e.getKey()))
                .flatMap(e -> Optional.ofNullable(e.getValue().facts().get(fact))
                        .map(reason -> e.getKey() + ": " + afterError(e.getValue()) + reason)
                        .stream())
                .findFirst();
    }

    /** After a failed discovery, the survey has judged the recipe's defaults instead of the installation. */
    private static String afterError(Survey survey) {
        return survey.error().isEmpty() ? "" : survey.error() + ". If that was temporary, plan again. Otherwise: ";
    }

    /** Whether a node can install a release from its own disk. */
    public boolean keeps(String node, Version version) {
        Survey survey = surveys.get(node);
        return survey != null && survey.rollbackVersions().contains(version);
    }

    /** Describes the first fact that the plan relies on and the surveys no longer confirm. Warnings do not count. */
    public Optional<String> changeSince(Plan plan) {
        return surveys.entrySet().stream()
                .flatMap(
                        e -> changedFact(plan, e.getKey(), e.getValue())
                                .or(() -> changedRollback(plan, e.getKey(), e.getValue()))
                                .stream())
                .findFirst();
    }

    private static Optional<String> changedFact(Plan plan, String node, Survey survey) {
        for (Map.Entry<String, String> fact : plan.evidence().detected().entrySet()) {
            String key = fact.getKey();
            String now = survey.facts().getOrDefault(key, "unknown");
            if (!FactValues.of(key, now).equals(FactValues.of(key, fact.getValue()))) {
                return Optional.of(
                        survey.error().isEmpty()
                                ? key + " was " + fact.getValue() + " and is now " + now + " on " + node
                                : failure(node, survey));
            }
        }
        return plan.evidence().assumed().entrySet().stream()
                .filter(e -> contradicts(survey, e))
                .map(e -> node + " contradicts the assumption " + e.getKey() + "=" + e.getValue())
                .findFirst();
    }

    private Optional<String> changedRollback(Plan plan, String node, Survey survey) {
        Version installed = plan.member(node).version();
        boolean upgraded = plan.operation() instanceof Operation.Upgrade
                && !installed.equals(plan.to())
                && plan.options().selection().includes(node);
        if (upgraded
                && plan.rollbackObstacle().isEmpty()
                && !survey.rollbackObstacle().isEmpty()) {
            return Optional.of("rollback has become impossible on " + node + ": " + survey.rollbackObstacle());
        }
        return plan.hops().stream()
                .filter(h -> !plan.rejoins() || h.detached().contains(node))
                .filter(h -> h.usesLocalRelease() && !installed.equals(h.to()) && !keeps(node, h.to()))
                .map(h -> node + " no longer has release " + h.to() + " on disk")
                .findFirst();
    }

    private static String failure(String node, Survey survey) {
        return "the survey of " + node + " failed, so its facts and warnings are unknown: " + survey.error();
    }

    private boolean contradicted(Map.Entry<String, String> assumption) {
        return surveys.values().stream().anyMatch(s -> contradicts(s, assumption));
    }

    private static boolean contradicts(Survey survey, Map.Entry<String, String> assumption) {
        String reported = survey.facts().get(assumption.getKey());
        return reported != null
                && !declinesSql(assumption)
                && !FactValues.covers(assumption.getKey(), assumption.getValue(), reported);
    }

    /** The agents only permit SQL steps; an operator may always choose to run the statements manually. */
    private static boolean declinesSql(Map.Entry<String, String> assumption) {
        return assumption.getKey().equals(FactValues.APPLY_SQL)
                && FactValues.matches(FactValues.APPLY_SQL, "no", assumption.getValue());
    }

    private List<String> keys() {
        return surveys.values().stream()
                .flatMap(s -> s.facts().keySet().stream())
                .filter(key -> !key.equals(CANNOT_INSTALL) && !ComposeProject.FACTS.contains(key))
                .distinct()
                .sorted()
                .toList();
    }

    private boolean agree(String key) {
        return reported(key).values().stream()
                        .map(v -> FactValues.of(key, v))
                        .distinct()
                        .count()
                == 1;
    }

    private SortedMap<String, String> reported(String key) {
        SortedMap<String, String> byNode = new TreeMap<>();
        surveys.forEach((node, s) -> Optional.ofNullable(s.facts().get(key)).ifPresent(v -> byNode.put(node, v)));
        return byNode;
    }

    private String describe(String key) {
        SortedMap<String, String> nodesByValue = new TreeMap<>();
        reported(key).forEach((node, value) -> nodesByValue.merge(value, node, (a, b) -> a + ", " + b));
        return nodesByValue.entrySet().stream()
                .map(e -> e.getKey() + " on " + e.getValue())
                .collect(Collectors.joining("; "));
    }
}
