package dev.rota.coordinator.runtime.advice.source;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Reconfiguration;
import dev.rota.coordinator.ledger.Finalization;
import dev.rota.coordinator.plan.data.DataQuestions;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.advice.model.Direction;
import dev.rota.coordinator.runtime.advice.model.Drawback;
import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.RemedyType;
import dev.rota.coordinator.runtime.advice.model.Situation;
import dev.rota.coordinator.runtime.doctor.Finding;
import dev.rota.coordinator.runtime.request.OriginalRequest;
import dev.rota.coordinator.runtime.request.Steps;
import dev.rota.wire.operator.v1.ConfigurationChoice;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Drafts the remedies that lead to a sound cluster with the releases that the nodes have. */
public record RepairRemedies(Situation s, PlanDefaults defaults) {
    /** The drafts, in the order that decides between remedies of equal rank. Drafts of one name are alternatives, gentlest first. */
    public List<Remedy> drafts() {
        return Stream.of(
                        dataStatements(),
                        acceptDrift(),
                        lastGoodConfiguration(),
                        undoLeftovers(),
                        restart(),
                        repeatRestore(),
                        restoreLastNode(),
                        finalizeUpgrade())
                .flatMap(List::stream)
                .toList();
    }

    /** Only the operator can know what happened to data that changed without Rota, so each possible answer is a remedy. */
    private List<Remedy> dataStatements() {
        List<Remedy> drafts = new ArrayList<>();
        for (DataQuestions.Question question : s.data().questions().open()) {
            for (DataQuestions.Option option : question.options()) {
                String state =
                        option.format().map(format -> "that of " + format).orElse("unchanged")
                                + (option.finalized() ? ", finalized" : "");
                drafts.add(Remedy.draft(
                                RemedyType.DATA,
                                Direction.REPAIR,
                                "record the data of " + question.subject() + " as " + state,
                                Steps.accept(question.subject(), option.data(), option.finalized()))
                        .withSubject(
                                question.subject() + "-" + option.data() + (option.finalized() ? "-finalized" : ""))
                        .withTitle("Record the data of " + question.subject() + " as " + state)
                        .assuming(
                                RefusalCode.DATA_UNKNOWN.name(),
                                "check on the data of " + question.subject() + " that " + option.explanation()));
            }
        }
        return drafts;
    }

    private List<Remedy> acceptDrift() {
        List<String> drifting = s.findings().stream()
                .filter(finding -> RefusalCode.DRIFT.matches(finding.code()))
                .map(Finding::node)
                .toList();
        if (drifting.isEmpty()) {
            return List.of();
        }
        // A whole cluster can be accepted only while all its nodes answer.
        String subject = drifting.size() > 1 && s.nodes().allMatch(s::healthy) ? s.name() : drifting.get(0);
        Remedy draft = Remedy.draft(
                        RemedyType.ACCEPT,
                        Direction.REPAIR,
                        "record the current state of " + subject + " as expected",
                        Steps.accept(subject, "", false))
                .assuming(RefusalCode.DRIFT.name(), "check that the change of " + subject + " is intended");
        // Accepting a split cluster would only hide it.
        return List.of(s.has(HoldCode.MEMBERS_DISAGREE) ? draft.despite(Drawback.GIVES_UP_SAFEGUARD) : draft);
    }

    /** If the edited nodes that work cannot be spared, those that fail go first. If these cannot start alone, all nodes stop. */
    private List<Remedy> lastGoodConfiguration() {
        List<String> edited = s.nodes()
                .filter(node -> s.canUndoEdit(node) && (s.failsWithEdit(node) || s.hasBadEdit(node)))
                .toList();
        List<String> failing = edited.stream().filter(node -> !s.works(node)).toList();
        if (failing.isEmpty()) {
            return edited.isEmpty() ? List.of() : List.of(lastGood(onNodes(edited)));
        }
        return List.of(lastGood(onNodes(edited)), lastGood(onNodes(failing)), lastGood(inFullStop()));
    }

    private static Remedy lastGood(CreatePlanRequest.Builder request) {
        String effect = "return " + NameLists.text(request.getNodesList())
                + " to the last good configuration, and keep the edited files beside it";
        request.setReconfigure(ConfigurationChoice.newBuilder().setLastGood(true));
        return Remedy.draft(RemedyType.LAST_GOOD, Direction.REPAIR, effect, Steps.plan(request.build()));
    }

    private List<Remedy> undoLeftovers() {
        return List.of(Remedy.draft(RemedyType.REPAIR, Direction.REPAIR, "undo the leftovers", Steps.repair(s.name())));
    }

    private List<Remedy> restart() {
        return s.nodesDown().isEmpty() ? List.of() : List.of(restart(onNodes(s.nodesDown())), restart(inFullStop()));
    }

    private Remedy restart(CreatePlanRequest.Builder request) {
        String nodes = NameLists.text(request.getNodesList());
        request.setRestart(true).setNoCanary(defaults.canaries().isPresent());
        return Remedy.draft(RemedyType.RESTART, Direction.REPAIR, "restart " + nodes, Steps.plan(request.build()))
                .withTitle("Restart " + nodes);
    }

    /** A restore that broke off may have left half the data, on which no node can be started. */
    private List<Remedy> repeatRestore() {
        if (s.nodesDown().isEmpty()) {
            return List.of();
        }
        return s.unsuccessful().stream()
                .map(RolloutState::plan)
                .filter(plan -> plan.operation() instanceof Operation.Restore && !plan.rejoins())
                .limit(1)
                .map(plan -> OriginalRequest.of(plan, defaults)
                        .clearInWindow()
                        .clearAtClose()
                        .build())
                .map(request -> Remedy.draft(
                        RemedyType.RESTORE_NODE, Direction.REPAIR, "repeat the restore", Steps.plan(request)))
                .toList();
    }

    /** Leaving a cluster can wipe a node, and it may have no sound peer to get the data from. */
    private List<Remedy> restoreLastNode() {
        return s.lastNodeLeft().or(s::heldBeforeFailingPeers).stream()
                .map(node -> Remedy.draft(
                        RemedyType.RESTORE_NODE,
                        Direction.REPAIR,
                        "restore the backup of " + node,
                        Steps.plan(CreatePlanRequest.newBuilder()
                                .setCluster(s.name())
                                .setRestoreNode(node)
                                .build())))
                .toList();
    }

    /** A finalize phase that was only deferred is the operator's decision, and no trouble. */
    private List<Remedy> finalizeUpgrade() {
        if (s.active().isPresent() || !s.has(RefusalCode.FINALIZE_PENDING)) {
            return List.of();
        }
        return Finalization.pending(s.idle(), s.name()).stream()
                .map(r -> Remedy.draft(
                        RemedyType.FINALIZE,
                        Direction.CONTINUE,
                        "finalize " + r.hop().to() + ", which cannot be undone",
                        Steps.finalizeUpgrade(r.id())))
                .toList();
    }

    /** Plans the rest of the active reconfiguration again, if files were edited while it was waiting to activate them. */
    public Optional<Remedy> replan() {
        Optional<Reconfiguration> planned = s.active().flatMap(r -> r.plan().reconfiguration());
        if (planned.isEmpty()) {
            return Optional.empty();
        }
        RolloutState r = s.active().orElseThrow();
        Reconfiguration change = planned.get();
        List<String> rest = s.nodes()
                .filter(node -> r.plan().options().selection().includes(node) && !r.leftOut(node))
                .filter(node -> change.nodes().containsKey(node) || !change.lastGood())
                .filter(node -> s.configuration(node).isPresent())
                .toList();
        boolean editedAhead = s.survey().nodes().values().stream()
                .anyMatch(seen -> change.editedAgain(seen).isPresent() && !r.changed(seen.node()));
        boolean brokeNode = !r.rollbacks().isEmpty() || s.nodes().anyMatch(node -> r.changed(node) && !s.works(node));
        if (rest.isEmpty() || !editedAhead || brokeNode) {
            return Optional.empty();
        }
        CreatePlanRequest.Builder request = OriginalRequest.of(r.plan(), defaults);
        if (!r.untouched()) {
            request.clearExclude().clearNodes().addAllNodes(rest);
            request.clearCanaries().clearCanaryCount().clearPauseAfterCanary();
        }
        return Optional.of(Remedy.draft(
                RemedyType.REPLAN,
                Direction.CONTINUE,
                "plan again with the current files",
                Steps.plan(request.build())));
    }

    private CreatePlanRequest.Builder inFullStop() {
        return onNodes(s.cluster().nodeNames()).setMode(Mode.FULL_STOP.label());
    }

    private CreatePlanRequest.Builder onNodes(List<String> nodes) {
        return s.withLastGates().addAllNodes(nodes);
    }
}
