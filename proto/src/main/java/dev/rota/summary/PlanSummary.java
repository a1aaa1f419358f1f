package dev.rota.summary;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.ComposeProducts;
import dev.rota.wire.operator.v1.Batch;
import dev.rota.wire.operator.v1.Binding;
import dev.rota.wire.operator.v1.Citation;
import dev.rota.wire.operator.v1.DroppedFix;
import dev.rota.wire.operator.v1.FailurePolicy;
import dev.rota.wire.operator.v1.Hop;
import dev.rota.wire.operator.v1.ImageChange;
import dev.rota.wire.operator.v1.MetricGate;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.PlannedGroup;
import dev.rota.wire.operator.v1.PlannedNeighbour;
import dev.rota.wire.operator.v1.Probe;
import dev.rota.wire.operator.v1.Undo;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the parts of a plan, one sentence each. The sentences contain unescaped text of notes and operators. */
public final class PlanSummary {
    /** Reasons that report a doubt instead of a rule. */
    private static final Set<String> WARNING_CODES = Set.of("MODULES_DIFFER", "PACKAGES_UNSURE");

    private PlanSummary() {}

    public static List<Batch> batches(Plan plan, Hop hop) {
        return plan.getBatchesList().subList(hop.getFirstBatch(), hop.getFirstBatch() + hop.getBatches());
    }

    /** What the plan changes. */
    public static String change(Plan plan) {
        if (keepsReleaseAndData(plan.getOperation()) || plan.getOperation().equals(OperationKind.RESTORE.label())) {
            return plan.getDescription()
                    + (plan.getRejoinsCount() > 0
                            ? "; with the other nodes' data and version "
                            : "; the version stays ")
                    + plan.getTo();
        }
        String path = String.join(
                " -> ", plan.getPathList().isEmpty() ? List.of(plan.getFrom(), plan.getTo()) : plan.getPathList());
        return plan.getRollbackOf().isEmpty() ? path : "roll back " + plan.getRollbackOf() + ": " + path;
    }

    static boolean keepsReleaseAndData(String operation) {
        return OperationKind.of(operation)
                .filter(OperationKind::keepsReleaseAndData)
                .isPresent();
    }

    /** One line for each distinct change of an image, with short digests. */
    public static List<String> images(Plan plan) {
        return plan.getImagesList().stream()
                .map(c -> (c.getService().isEmpty() ? "" : c.getService() + ": ") + c.getFrom() + " -> "
                        + (c.getTo().isEmpty() ? "the kept image of " + plan.getTo() : c.getTo())
                        + (keepsItsName(c) ? ", for release " + plan.getTo() : ""))
                .map(line -> line.replaceAll("@sha256:(\\p{XDigit}{12})\\p{XDigit}*", " ($1)"))
                .distinct()
                .toList();
    }

    /** Whether another service stays on a floating tag. Its node finds the image that belongs to the release. */
    private static boolean keepsItsName(ImageChange change) {
        return !change.getService().isEmpty() && change.getFrom().equals(change.getTo());
    }

    /** The expected duration. */
    static String duration(Plan plan) {
        if (plan.getEstimateMs() == 0) {
            return "unknown: not every phase has an estimate yet";
        }
        boolean waits = plan.getManualCount() > 0 || plan.getPausesBeforeCount() > 0;
        return Durations.about(plan.getEstimateMs()) + (waits ? ", plus the time it waits for an operator" : "");
    }

    /** Describes the failure policy. */
    public static String failure(Plan plan) {
        FailurePolicy policy = plan.getFailure();
        String retries = policy.getRetries() == 0
                ? ""
                : "retry " + (policy.getRetries() == 1 ? "once" : "up to " + policy.getRetries() + " times")
                        + " (backoff " + Durations.setting(policy.getBackoffMs()) + "), then ";
        boolean onlyFullStop =
                plan.getMode().equals("full-stop") && plan.getHopsCount() <= 1 && plan.getConfigurationCount() != 1;
        boolean composeService = ComposeProducts.isGeneric(plan.getProduct())
                && OperationKind.of(plan.getOperation()).equals(Optional.of(OperationKind.UPGRADE))
                && plan.getRollbackOf().isEmpty();
        String condition = policy.getThen().equals("rollback-lossless") ? " if that loses nothing; otherwise hold" : "";
        String ofFullStop = composeService
                ? "restore the backup and the old image" + condition
                : "hold for an operator: a full stop is never rolled back automatically";
        if (OperationKind.BACKUP.label().equals(plan.getOperation())
                && policy.getThen().startsWith("rollback")) {
            return retries
                    + (!onlyFullStop
                            ? "end the rollout"
                            : plan.getBatchesList().stream()
                                                    .flatMap(batch -> batch.getLanesList().stream())
                                                    .map(lane -> lane.getNode())
                                                    .distinct()
                                                    .count()
                                            == 1
                                    ? "start the product again, if the backup fails"
                                    : "hold for an operator, with the nodes stopped");
        }
        String then = onlyFullStop && policy.getThen().startsWith("rollback")
                ? ofFullStop
                : switch (policy.getThen()) {
                    case "rollback-node", "rollback-lossless" -> "roll back the failed node and end the rollout";
                    case "rollback-all" -> "roll back the failed node and those before it, and end the rollout";
                    default -> "hold for an operator";
                };
        return retries + then;
    }

    /** What an operator should know before applying the plan. */
    public static List<String> warnings(Plan plan) {
        List<String> warnings = new ArrayList<>();
        for (Hop hop : plan.getHopsList()) {
            for (Undo undo : hop.getUndoList()) {
                if (!undo.getPossible() && undo.hasCited()) {
                    warnings.add("the notes describe an irreversible change: " + quote(undo.getCited()));
                } else if (!undo.getPossible() && RollbackStatement.recovers(plan)) {
                    warnings.add(undo.getSentence());
                }
            }
            hop.getReasonsList().stream()
                    .filter(reason -> WARNING_CODES.contains(reason.getCode()))
                    .forEach(reason -> warnings.add(reason.getSentence() + " [" + reason.getCode() + "]"));
        }
        warnings.addAll(plan.getWarningsList());
        return warnings.stream().distinct().toList();
    }

    /** What the question whether to apply these plans adds about the hot fixes that they drop; usually nothing. */
    public static String droppedFixes(Collection<Plan> plans) {
        List<String> modules = plans.stream()
                .flatMap(plan -> plan.getDroppedFixesList().stream())
                .map(DroppedFix::getModule)
                .distinct()
                .toList();
        if (modules.isEmpty()) {
            return "";
        }
        return modules.size() == 1
                ? ", and drop the hot fix of " + modules.get(0)
                : ", and drop the hot fixes of " + modules.size() + " modules";
    }

    /** The availability limits as node counts, each with the requested percentage, if any. */
    public static String bounds(Plan plan) {
        if (plan.getGroupsCount() > 0
                && (plan.getGroupsCount() > 1 || plan.getGroups(0).getNodesCount() > 1)) {
            return groupBounds(plan);
        }
        String serial = plan.getOkToStop()
                ? "'ok_to_stop' is asked for one node at a time"
                : plan.getNeighboursCount() > 0 ? "hosts are shared" : "";
        return "at most "
                + (serial.isEmpty() || plan.getMaxUnavailable() == 1
                        ? nodes(plan.getMaxUnavailable()) + " out of service" + asked(plan.getMaxUnavailableAsked())
                        : "1 node taken out of service (not " + plan.getMaxUnavailable() + ": " + serial + ")")
                + ", at least " + plan.getMinServing() + " serving"
                + asked(plan.getMinServingAsked()) + (plan.getQuorum() ? " and never less than a majority" : "");
    }

    /** Shards with the same limit are counted together. */
    private static String groupBounds(Plan plan) {
        Map<String, List<PlannedGroup>> alike = plan.getGroupsList().stream()
                .filter(g -> g.getNodesCount() > 1)
                .collect(Collectors.groupingBy(
                        g -> g.getRole() + " " + limit(g), LinkedHashMap::new, Collectors.toList()));
        return "out of service at most "
                + alike.values().stream()
                        .map(same -> limit(same.get(0)) + " in "
                                + (same.size() == 1
                                        ? group(same.get(0))
                                        : "each of " + same.size() + " shards"
                                                + (same.get(0).getRole().isEmpty()
                                                        ? ""
                                                        : " of role "
                                                                + same.get(0).getRole())))
                        .reduce((a, b) -> a + ", " + b)
                        .orElse("1 node");
    }

    private static String limit(PlannedGroup g) {
        return g.getMaxUnavailable() + " of " + g.getNodesCount() + (g.getQuorum() ? " (quorum)" : "");
    }

    /** Such as {@code role volume}. */
    static String group(PlannedGroup g) {
        return ((g.getRole().isEmpty() ? "" : "role " + g.getRole() + " ")
                        + (g.getShard().isEmpty() ? "" : "shard " + g.getShard()))
                .strip();
    }

    /** The nodes of other products that a patch takes out of service with their hosts; empty if there are none. */
    public static String neighbours(Plan plan) {
        return plan.getNeighboursList().stream()
                .collect(Collectors.groupingBy(
                        PlannedNeighbour::getCluster,
                        TreeMap::new,
                        Collectors.mapping(n -> n.getNode() + " with " + n.getBeside(), Collectors.joining(", "))))
                .entrySet()
                .stream()
                .map(e -> "cluster " + e.getKey() + ": " + e.getValue())
                .collect(Collectors.joining("; "));
    }

    private static String asked(String percent) {
        return percent.isEmpty() ? "" : " (" + percent + ")";
    }

    private static String nodes(int count) {
        return count + (count == 1 ? " node" : " nodes");
    }

    /** The timing of a manual step, in words. */
    public static String when(String when) {
        return switch (when) {
            case "after" -> "after the last node";
            case "after-first" -> "after the first node";
            case "stopped" -> "while all nodes are stopped";
            default -> "before the first node";
        };
    }

    /** Such as {@code notes.md:8-9: "words"}. */
    public static String quote(Citation citation) {
        return place(citation) + ": \"" + citation.getQuote() + "\"";
    }

    /** Such as {@code notes.md:8-9}. */
    public static String place(Citation c) {
        return c.getFile() + ":" + c.getFirstLine() + (c.getLastLine() > c.getFirstLine() ? "-" + c.getLastLine() : "");
    }

    /** What the plan's soft mode rests on; empty if it has no soft upgrade. */
    static String evidence(Plan plan) {
        return weakest(plan, Hop::getSoftEvidence)
                .map(source -> "soft mode is "
                        + switch (source) {
                            case "promised" -> "promised by the vendor";
                            case "tested" -> "tested on these releases";
                            case "rehearsed" -> "rehearsed on this cluster";
                            default -> source;
                        })
                .orElse("");
    }

    /** The weakest evidence among the plan's hops. */
    static Optional<String> weakest(Plan plan, Function<Hop, String> source) {
        return Stream.of("unproven", "promised", "tested", "rehearsed")
                .filter(label -> plan.getHopsList().stream().map(source).anyMatch(label::equals))
                .findFirst();
    }

    /** Which smoke tests run, and when, and which are off; empty if none runs. */
    public static String smokeTests(Plan plan) {
        List<String> tests = plan.getOversight().getSmokeTestsList();
        boolean turns = !RollbackStatement.recovers(plan)
                && plan.getHopsList().stream().anyMatch(hop -> hop.getMode().equals("soft"));
        String off = plan.getOversight().getSmokeTestsOffList().stream()
                .filter(any -> plan.getOversight().getUntested().isEmpty())
                .map(test -> "; '" + test.getName() + "' is off until the agents set "
                        + String.join(" and ", test.getParametersList()))
                .collect(Collectors.joining());
        return tests.isEmpty() || onlyBacksUp(plan)
                ? ""
                : String.join(", ", tests) + "; on every serving node "
                        + (turns ? "after each turn" : "once all serve again") + off;
    }

    /** Which census queries are compared; empty if none is. */
    static String census(Plan plan) {
        List<String> queries = plan.getOversight().getCensusList();
        return queries.isEmpty() || onlyBacksUp(plan)
                ? ""
                : String.join(", ", queries) + "; what a node had before must be there afterwards";
    }

    /** Whether it is a backup or a drill beside the serving product, which has no turns. */
    static boolean onlyBacksUp(Plan plan) {
        return OperationKind.BACKUP.label().equals(plan.getOperation())
                && plan.getHopsList().stream().allMatch(hop -> hop.getMode().equals("soft"));
    }

    /** A metric gate's limits, and when it is evaluated. */
    static String metricGate(Plan plan, MetricGate gate) {
        return gate.getName() + ": " + gate.getLimits() + "; evaluated " + Durations.setting(gate.getObserveMs())
                + " after " + occasion(plan, gate);
    }

    private static String occasion(Plan plan, MetricGate gate) {
        if (plan.getHopsList().stream().noneMatch(hop -> hop.getMode().equals("soft"))) {
            return "all nodes serve again";
        }
        if (!gate.getAfter().equals("canaries")) {
            return "each turn";
        }
        return plan.getOrderList().stream().anyMatch(place -> place.getWhy().equals("canary"))
                ? "the canaries"
                : "the first turn, because the plan has no canaries";
    }

    /** Whether the plan can be applied only after another operator has approved it. */
    public static boolean needsApproval(Plan plan) {
        return plan.getApproval().getRequired()
                && !plan.getApproval().getApproved()
                && rejection(plan).isEmpty();
    }

    /** Who has rejected the plan, and why. */
    public static Optional<String> rejection(Plan plan) {
        return Optional.of(plan.getApproval())
                .filter(state -> !state.getRejectedBy().isEmpty())
                .map(state -> "rejected by " + state.getRejectedBy() + ": " + state.getRejectionReason());
    }

    /** The operator's commands in each turn, such as {@code while-stopped: compact}; empty if there are none. */
    static String turnCommands(Plan plan) {
        return plan.getTurnCommandsMap().entrySet().stream()
                .sorted(Comparator.comparing(command ->
                        Phase.of(command.getKey()).map(Phase::ordinal).orElse(Integer.MAX_VALUE)))
                .map(command -> command.getKey() + ": " + command.getValue())
                .collect(Collectors.joining(", "));
    }

    /** The window, and what happens when it closes. */
    public static String window(Binding binding) {
        String then = switch (binding.getAtClose()) {
            case "rollback" -> "the node is rolled back and the rollout ends";
            case "hold" -> "the rollout is held";
            default -> "that turn is finished";
        };
        String name = binding.getWindow().isEmpty() ? "any matching window" : binding.getWindow();
        return name + "; if it closes during a turn, " + then;
    }

    /** What is probed, and how often. */
    static String probe(Probe p) {
        return p.getWhat() + ", every " + Durations.setting(p.getEveryMs()) + ", time-out "
                + Durations.setting(p.getTimeoutMs());
    }
}
