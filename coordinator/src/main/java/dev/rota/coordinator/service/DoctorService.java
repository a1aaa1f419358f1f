package dev.rota.coordinator.service;

import static dev.rota.coordinator.service.request.Requests.requestId;
import static dev.rota.coordinator.service.request.Requests.usage;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.plan.rollback.RepairPlanner;
import dev.rota.coordinator.runtime.access.CertificateExpiry;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.doctor.Assessment;
import dev.rota.coordinator.runtime.doctor.CalendarDoctor;
import dev.rota.coordinator.runtime.doctor.ClusterAssessor;
import dev.rota.coordinator.runtime.doctor.CopyDoctor;
import dev.rota.coordinator.runtime.doctor.Doctor;
import dev.rota.coordinator.runtime.doctor.DriftAcceptance;
import dev.rota.coordinator.runtime.doctor.FailoverDoctor;
import dev.rota.coordinator.runtime.doctor.Finding;
import dev.rota.coordinator.runtime.doctor.ManualRepairs;
import dev.rota.coordinator.runtime.doctor.Repairs;
import dev.rota.coordinator.runtime.doctor.RunDoctor;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.recovery.ProblemViews;
import dev.rota.coordinator.service.rights.ClusterRights;
import dev.rota.coordinator.service.rights.ClusterRights.Requirement;
import dev.rota.coordinator.service.view.StatusViews;
import dev.rota.wire.operator.v1.AcceptNodesRequest;
import dev.rota.wire.operator.v1.DiagnoseRequest;
import dev.rota.wire.operator.v1.Diagnosis;
import dev.rota.wire.operator.v1.NodeList;
import dev.rota.wire.operator.v1.Problem;
import dev.rota.wire.operator.v1.RepairRequest;
import dev.rota.wire.operator.v1.RepairResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Diagnoses and repairs clusters. See {@link OperatorApi} for the contract. */
public record DoctorService(
        RequestGate gate,
        RecoveryService recovery,
        ClusterConfig config,

        Repairs repairs,
        ClusterAssessor assessor,
        CalendarDoctor calendar,
        RunDoctor runs,
        FailoverDoctor failover,
        CopyDoctor copies,
        ReplacedDataService replaced,
        CertificateExpiry certificates,
        DriftAcceptance acceptance,
        ManualRepairs manualRepairs,

        StatusViews status,
        NotificationService notifications) {
    private static final int MAX_IDS = 100;
    private static final int MAX_ID = 300;
    private static final int MAX_REASON = 500;

    /** Lists the problems of one cluster or of the installation. The longer the caller waits, the longer checks may take. */
    public CompletableFuture<Diagnosis> diagnose(Identity caller, DiagnoseRequest q, Duration callerWaits) {
        return gate.read(caller, rights -> rights.clusterIfNamed(q.getCluster()), () -> subjects(caller, q))
                .thenCompose(subjects -> {
                    CompletableFuture<Diagnosis> all =
                            CompletableFuture.completedFuture(Diagnosis.getDefaultInstance());
                    for (String cluster : subjects) {
                        all = all.thenCombine(
                                examine(cluster, callerWaits),
                                (a, b) -> a.toBuilder().mergeFrom(b).build());
                    }
                    return all;
                });
    }

    /** The problems that belong to no cluster, without asking anything. An operator of some clusters gets none. */
    public CompletableFuture<List<Problem>> installationProblems(Identity caller) {
        return gate.read(caller, Requirement.NONE, () -> gate.rights(caller).limited() ? List.of() : installation());
    }

    private List<Inventory.Cluster> clusters(String name) throws Refusal {
        return name.isEmpty() ? config.inventory().clusters() : List.of(config.cluster(name));
    }

    /** {@code cluster} is empty for all clusters and the installation. */
    private CompletableFuture<Diagnosis> examine(String cluster, Duration callerWaits) {
        CompletableFuture<Diagnosis.Builder> all = CompletableFuture.completedFuture(Diagnosis.newBuilder());
        for (Inventory.Cluster c : Futures.unchecked(() -> clusters(cluster))) {
            all = all.thenCombine(examine(c, callerWaits), Diagnosis.Builder::mergeFrom);
        }
        if (cluster.isEmpty()) {
            all = gate.respond(all.thenCombine(failover.askCoordinators(), (b, asked) -> b), b -> {
                copies.coordinator().ifPresent(b::addWarnings);
                return b.addAllProblems(installation());
            });
        }
        // The problem of a script is found with each of its clusters.
        return all.thenApply(b -> {
            List<Problem> distinct = b.getProblemsList().stream().distinct().toList();
            return b.clearProblems().addAllProblems(distinct).build();
        });
    }

    /** Asks the nodes first, so that all findings rest on fresh answers. */
    private CompletableFuture<Diagnosis> examine(Inventory.Cluster c, Duration callerWaits) {
        CompletableFuture<ClusterObserver.Report> survey = assessor.service()
                .survey(c, callerWaits)
                .orElseGet(() -> CompletableFuture.completedFuture(
                        new ClusterObserver.Report(status.agents().observations(c), Optional.empty())));
        CompletableFuture<List<String>> copied = copies.refresh(c);
        return gate.respond(
                        CompletableFuture.allOf(
                                survey, copied, assessor.doctor().listModules(c)),
                        asked -> assessor.of(c, survey.join()))
                .thenCompose(assessment -> recovery.problems(c, survey.join(), assessment)
                        .thenCombine(
                                replaced.problems(c),
                                (problems, kept) -> Diagnosis.newBuilder()
                                        .addAllProblems(problems)
                                        .addAllProblems(kept)
                                        .addAllWarnings(assessment.warnings())
                                        .addAllWarnings(copied.join())
                                        .build()));
    }

    private List<Problem> installation() {
        List<Finding> found = new ArrayList<>(calendar.general());
        Stream.concat(runs.findings("").stream(), certificates.findings().stream())
                .filter(f -> f.cluster().isEmpty())
                .forEach(found::add);
        found.addAll(status.releases().findings(""));
        found.addAll(assessor.doctor().configuration().findings());
        assessor.doctor().selfUpgrade().ifPresent(found::add);
        found.addAll(assessor.doctor().gone());
        failover.voters().ifPresent(found::add);
        for (var c : status.coordinators().all()) {
            if (!c.getConnected()) {
                found.add(outOfStep("coordinator " + c.getName() + " is unreachable"));
            } else if (c.hasClustersAgree() && !c.getClustersAgree()) {
                found.add(outOfStep(
                        "the clusters configured on coordinator " + c.getName() + " differ from the active ones"));
            }
        }
        List<Problem> all =
                new ArrayList<>(ProblemViews.of(new Assessment(List.of(), found, List.of(), false), List.of()));
        all.addAll(notifications.problems());
        return all;
    }

    /** Starts a repair, or records a manual one. */
    public CompletableFuture<RepairResult> repair(Identity caller, RepairRequest q, Duration callerWaits) {
        return gate.call(caller, Role.OPERATOR, rights -> rights.cluster(q.getCluster()), by -> {
            requestId(q.getRequestId());
            if (q.getIdsCount() > MAX_IDS || q.getIdsList().stream().anyMatch(id -> id.length() > MAX_ID)) {
                throw usage("expected at most " + MAX_IDS + " problem ids, such as chat-7/n2/drain");
            }
            if (!q.getByHand().isEmpty()) {
                return manualRepairs(q, by);
            }
            return repairs.repair(q.getRequestId(), q.getCluster(), q.getIdsList(), by)
                    .thenCompose(done -> examine(q.getCluster(), callerWaits)
                            .thenApply(found -> result(q.getCluster(), done, found)));
        });
    }

    private CompletableFuture<RepairResult> manualRepairs(RepairRequest q, String by) throws Refusal {
        if (q.getByHand().isBlank() || q.getByHand().length() > MAX_REASON || q.getIdsCount() == 0) {
            throw usage("give the ids of what was undone manually, and a description of 1 to " + MAX_REASON
                    + " characters");
        }
        return gate.respond(
                manualRepairs.undone(
                        q.getRequestId(),
                        q.getCluster(),
                        q.getIdsList(),
                        q.getByHand().strip(),
                        by),
                left -> {
                    RepairResult.Builder b = RepairResult.newBuilder();
                    assessor.doctor().leftOver(q.getCluster(), left).forEach(f -> b.addLeft(ProblemViews.of(f)));
                    return b.build();
                });
    }

    /** Records what nodes run now as intended. */
    public CompletableFuture<NodeList> accept(Identity caller, AcceptNodesRequest q) {
        return gate.call(caller, Role.OPERATOR, rights -> rights.nodeOrCluster(q.getSubject()), by -> {
            requestId(q.getRequestId());
            if (q.getReason().isBlank() || q.getReason().length() > MAX_REASON) {
                throw usage("accepting drift requires a reason of 1 to " + MAX_REASON + " characters");
            }
            return gate.respond(
                    acceptance.accept(q.getSubject(), q.getReason().strip(), statement(q), by),
                    done -> status.nodes(List.of(done.cluster())).toBuilder()
                            .addAllRecorded(done.recorded())
                            .build());
        });
    }

    private static DriftAcceptance.Statement statement(AcceptNodesRequest q) throws Refusal {
        boolean unchanged = q.getData().equals("unchanged");
        Optional<Version> format = Version.tryParse(q.getData())
                .filter(v -> Version.truncation(q.getData()).isEmpty());
        if (!q.getData().isEmpty() && (q.getRestored() || (format.isEmpty() && !unchanged))) {
            throw usage("--data takes a version or 'unchanged', and cannot be combined with --restored");
        }
        if (q.getFinalized() && format.isEmpty()) {
            throw usage("--finalized needs --data VERSION");
        }
        return new DriftAcceptance.Statement(q.getRestored(), unchanged, format, q.getFinalized());
    }

    private RepairResult result(String cluster, Repairs.Outcome done, Diagnosis found) {
        RepairResult.Builder b = RepairResult.newBuilder();
        done.rollout().ifPresent(r -> b.setRollout(status.rollouts().rollout(r)));
        for (RepairPlanner.Kept k : done.kept()) {
            b.addLeft(ProblemViews.of(Doctor.finding(cluster, k.compensation(), Optional.of(k.why()))));
        }
        List<Problem> others = new ArrayList<>(found.getProblemsList());
        done.rollout().ifPresent(r -> assessor.doctor().beyond(r).forEach(f -> others.add(ProblemViews.of(f))));
        for (Problem p : others) {
            b.getLeftBuilderList().stream()
                    .filter(l -> p.getRemediesCount() > 0
                            && !p.getId().isEmpty()
                            && l.getId().equals(p.getId()))
                    .forEach(l -> l.clear().mergeFrom(p));
            boolean listed = b.getLeftList().stream()
                    .anyMatch(l -> p.getId().isEmpty() ? l.equals(p) : l.getId().equals(p.getId()));
            if (!listed) {
                b.addLeft(p);
            }
        }
        return b.build();
    }

    private static Finding outOfStep(String sentence) {
        return new Finding("", DiagnosticCode.COORDINATOR, sentence, "rota coordinators list");
    }

    /** An operator of some clusters gets their diagnoses in place of the installation's. */
    private List<String> subjects(Identity caller, DiagnoseRequest q) {
        ClusterRights rights = gate.rights(caller);
        return rights.limited() && q.getCluster().isEmpty()
                ? rights.clusters().stream().map(Inventory.Cluster::name).toList()
                : List.of(q.getCluster());
    }
}
