package dev.rota.summary;

import static dev.rota.summary.Section.name;
import static dev.rota.summary.Section.number;
import static dev.rota.summary.Section.prose;
import static dev.rota.summary.Section.result;

import com.google.protobuf.Timestamp;
import dev.rota.contract.protocol.BackupResult;
import dev.rota.contract.protocol.MigrationFacts;
import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.text.ProgressText;
import dev.rota.summary.Section.Emphasis;
import dev.rota.wire.operator.v1.AlreadyBroken;
import dev.rota.wire.operator.v1.Amendment;
import dev.rota.wire.operator.v1.Availability;
import dev.rota.wire.operator.v1.BatchAvailability;
import dev.rota.wire.operator.v1.NodeProgress;
import dev.rota.wire.operator.v1.NodeReload;
import dev.rota.wire.operator.v1.ProbeReport;
import dev.rota.wire.operator.v1.ReloadedModule;
import dev.rota.wire.operator.v1.Rollback;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.StepRecord;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** Describes a rollout in the words of its operation. The documented states of the API are those of an upgrade. */
public final class RolloutFacts {
    public static final String WITH_SKIPS = "succeeded with skips";

    private RolloutFacts() {}

    /** What the description does not say about its releases; empty for a single hop. */
    public static String path(Rollout rollout) {
        if (PlanSummary.keepsReleaseAndData(rollout.getOperation())) {
            return (is(rollout, OperationKind.FINALIZE) ? rollout.getTo() : rollout.getFrom()) + " (unchanged)";
        }
        return rollout.getPathCount() <= 2
                ? ""
                : String.join(" -> ", rollout.getPathList())
                        + (rollout.hasEndedAt() ? "" : ", current hop to " + rollout.getPath(rollout.getHop()));
    }

    public static String state(Rollout rollout) {
        return state(rollout.getOperation(), rollout.getState(), rollout.getSkippedCount() > 0);
    }

    /** A backup has nothing to roll back, so it fails. A rollout with skips is never a plain success. */
    public static String state(String operation, String state, boolean hasSkips) {
        return switch (state) {
            case "succeeded" -> hasSkips ? WITH_SKIPS : state;
            case "rolled-back" -> operation.equals(OperationKind.BACKUP.label()) ? "failed" : state;
            default -> state;
        };
    }

    public static String state(Rollout rollout, NodeProgress node) {
        boolean backup = is(rollout, OperationKind.BACKUP);
        String unfinished = backup && node.getStepsCount() > 0 ? "incomplete" : "not reached";
        return switch (node.getState()) {
            case "waiting" -> rollout.hasEndedAt() ? unfinished : node.getState();
            case "rolling back", "rolled back" -> backup ? "failed" : node.getState();
            default -> node.getState();
        };
    }

    /** Whether it has rolled nodes back, or is doing so. */
    public static boolean rollsBack(Rollout rollout) {
        return rollout.hasRollback() && !is(rollout, OperationKind.BACKUP);
    }

    private static boolean is(Rollout rollout, OperationKind kind) {
        return rollout.getOperation().equals(kind.label());
    }

    /** What it has left out, what operators have decided, and why it did not succeed. */
    public static Section course(Rollout rollout, Function<Timestamp, String> time) {
        Section facts = new Section("")
                .fact("aborted by", rollout.getAbortedBy(), Emphasis.WARN)
                .fact("left out", PlanFacts.leftOut(rollout.getScope(), false))
                .fact("skipped", String.join(", ", rollout.getSkippedList()))
                .fact("census", rollout.getCensus())
                .fact("rollback", is(rollout, OperationKind.BACKUP) ? "" : rollout.getGoingBack())
                .fact("finalize", rollout.getFinalization());
        rollout.getAmendmentsList()
                .forEach(a -> facts.fact("amended", time.apply(a.getAt()) + ": " + amendment(a), Emphasis.WARN));
        rollout.getNodesList().stream()
                .flatMap(node -> node.getStepsList().stream())
                .filter(step -> step.containsFacts(MigrationFacts.ACCEPTED))
                .forEach(step -> facts.fact("accepted", acceptedMigration(step), Emphasis.WARN));
        Rollback back = rollout.getRollback();
        String nodes = String.join(", ", back.getNodesList());
        String at = " at " + time.apply(back.getAt());
        if (rollsBack(rollout)) {
            String verb = rollout.hasEndedAt() ? " rolled back" : " rolling back";
            facts.fact("rollback", nodes + verb + rollbackTarget(rollout) + ", by " + back.getBy() + at, Emphasis.WARN);
        } else if (rollout.hasRollback()) {
            facts.fact("failed", "on " + nodes + at, Emphasis.BAD);
        }
        return facts.fact("cause", back.getWhy())
                .fact("also", back.getAll() && rollsBack(rollout) ? "all nodes upgraded earlier" : "", Emphasis.WARN);
    }

    private static String rollbackTarget(Rollout rollout) {
        if (is(rollout, OperationKind.RELOAD)) {
            return " to the previous modules";
        }
        return is(rollout, OperationKind.RECONFIGURE)
                ? ""
                : " to " + rollout.getRollback().getTo();
    }

    /** The amendment, and the admin who requested it. */
    public static String amendment(Amendment amendment) {
        return amendment.getSentence() + (amendment.getBy().isEmpty() ? "" : " (by " + amendment.getBy() + ")");
    }

    private static String acceptedMigration(StepRecord step) {
        String what = step.containsFacts(MigrationFacts.FAILED)
                ? "failed migration " + step.getFactsOrThrow(MigrationFacts.FAILED)
                : "migration with an unknown outcome";
        return what + ", by " + step.getFactsOrThrow(MigrationFacts.ACCEPTED);
    }

    /** The backups that it has made, the modules that it has loaded, and what its metric gates have measured. */
    public static List<Section> results(Rollout rollout) {
        Section backups = new Section("Backups", name("node"), name("backup"), number("size"), name("SHA-256"));
        String hop = rollout.getId() + ".1";
        for (NodeProgress node : is(rollout, OperationKind.BACKUP) ? rollout.getNodesList() : List.<NodeProgress>of()) {
            node.getStepsList().stream()
                    .filter(step -> step.getPhase().equals("backup")
                            && step.getOutcome().equals("done"))
                    .flatMap(step -> BackupResult.of(step.getFactsMap()).stream())
                    .forEach(made -> backups.row(
                            node.getNode(), hop, ProgressText.size(made.sizeBytes()), Abbreviations.id(made.sha256())));
        }
        Section metrics = new Section("Metric gates", name("node"), name("gate"), result("result"), prose("value"));
        MetricOutcome.of(rollout).stream()
                .sorted(Comparator.comparing(MetricOutcome::passed))
                .forEach(o -> metrics.row(o.emphasis(), false, o.node(), o.gate(), o.result(), o.value()));
        return List.of(backups, modules(rollout), metrics);
    }

    private static Section modules(Rollout rollout) {
        Section table = new Section(
                "Modules",
                name("node"),
                result("state"),
                name("module"),
                name("before"),
                name("after"),
                number("loaded in"),
                number("sessions"),
                number("turn"));
        for (NodeReload node : rollout.getReloadsList()) {
            String state = switch (node.getState()) {
                case "under way" -> "in progress";
                case "went back" -> "rolled back";
                default -> node.getState();
            };
            Emphasis emphasis = switch (node.getState()) {
                case "loaded" -> Emphasis.GOOD;
                case "went back", "failed" -> Emphasis.BAD;
                default -> Emphasis.PLAIN;
            };
            boolean counted = node.hasSessionsBefore() && node.hasSessionsAfter();
            String sessions = counted ? node.getSessionsBefore() + " -> " + node.getSessionsAfter() : "";
            String took = node.getTookMs() == 0 ? "" : Durations.elapsed(Duration.ofMillis(node.getTookMs()));
            for (int i = 0; i < node.getModulesCount(); i++) {
                ReloadedModule m = node.getModules(i);
                String before = PlanChanges.moduleDigest(m.getBefore());
                String after = Abbreviations.id(m.getAfter());
                String load = m.hasLoadMs() ? m.getLoadMs() + " ms" : "";
                if (i == 0) {
                    table.row(emphasis, false, node.getNode(), state, m.getName(), before, after, load, sessions, took);
                } else {
                    table.row(emphasis, true, "", "", m.getName(), before, after, load, "", "");
                }
            }
        }
        return table;
    }

    /** Earlier problems, the failures that operators have accepted, and what became of the configuration. */
    public static List<Section> remarks(Rollout rollout) {
        List<String> accepted = rollout.getNodesList().stream()
                .flatMap(node -> node.getGatesList().stream())
                .filter(gate -> gate.containsFacts("skipped"))
                .flatMap(gate -> gate.getFactsMap().entrySet().stream()
                        .filter(fact -> fact.getKey().startsWith("smoke."))
                        .map(fact -> fact.getValue() + " (skipped by " + gate.getFactsOrThrow("skipped") + ")"))
                .toList();
        return List.of(
                alreadyBroken(rollout.getAlreadyBrokenList()),
                new Section("Failed smoke tests").withItems(accepted),
                new Section("Differences in the census").withItems(rollout.getAcceptedDifferencesList()),
                new Section("Configuration").withItems(ConfigurationSummary.outcomes(rollout)));
    }

    /** The problems that predate a rollout. */
    public static Section alreadyBroken(List<AlreadyBroken> broken) {
        return new Section("Problems from before the rollout (they do not hold it; all safety rules still apply)")
                .withItems(broken.stream().map(AlreadyBroken::getSentence).toList());
    }

    /** What the outside probe has measured, in total and by batch. */
    public static Section probe(ProbeReport report) {
        Availability all = report.getTotal();
        Section section = new Section(
                        "Outside probe",
                        number("#"),
                        name("batch"),
                        number("probes"),
                        number("failed"),
                        number("unavailable ms"),
                        number("longest ms"),
                        number("unwatched ms"))
                .fact("probe", PlanSummary.probe(report.getProbe()))
                .fact("probes", all.getProbes() + ", " + all.getFailed() + " failed");
        if (all.getOutages() == 0) {
            section.fact("unavailable", all.getProbes() == 0 ? "unknown: no probe ran" : "0 ms");
        } else {
            String outages = all.getOutages() + (all.getOutages() == 1 ? " outage" : " outages");
            String longest = all.getLongestGapMs() + " ms; accurate to " + all.getUncertaintyMs() + " ms";
            String unavailable = all.getUnavailableMs() + " ms in " + outages + ", the longest " + longest;
            section.fact("unavailable", unavailable, Emphasis.WARN);
        }
        if (all.getHoles() > 0) {
            String gaps = all.getHoles() + (all.getHoles() == 1 ? " gap" : " gaps");
            String unwatched = all.getUnwatchedMs() + " ms without probes, in " + gaps;
            section.fact("unwatched", unwatched + "; availability is unknown there", Emphasis.WARN);
        }
        for (BatchAvailability batch : report.getBatchesList()) {
            Availability a = batch.getAvailability();
            section.row(
                    "" + (batch.getBatch() + 1),
                    batch.getTitle(),
                    "" + a.getProbes(),
                    "" + a.getFailed(),
                    "" + a.getUnavailableMs(),
                    "" + a.getLongestGapMs(),
                    "" + a.getUnwatchedMs());
        }
        return section.fact("last failure", report.getSaid())
                .fact("now", report.getDown() ? "the service does not answer" : "", Emphasis.BAD);
    }
}
