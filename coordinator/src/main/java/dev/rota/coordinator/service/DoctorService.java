package dev.rota.coordinator.service;

import static dev.rota.coordinator.service.request.Requests.requestId;
import static dev.rota.coordinator.service.request.Requests.usage;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.plan.rollback.RepairPlanner;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.access.CertificateExpiry;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.doctor.CalendarDoctor;
import dev.rota.coordinator.runtime.doctor.CopyDoctor;
import dev.rota.coordinator.runtime.doctor.Doctor;
import dev.rota.coordinator.runtime.doctor.DriftAcceptance;
import dev.rota.coordinator.runtime.doctor.FailoverDoctor;
import dev.rota.coordinator.runtime.doctor.ManualRepairs;
import dev.rota.coordinator.runtime.doctor.Repairs;
import dev.rota.coordinator.runtime.doctor.RunDoctor;
import dev.rota.coordinator.runtime.doctor.ServiceDoctor;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.rights.ClusterRights;
import dev.rota.coordinator.service.view.CoordinatorViews;
import dev.rota.coordinator.service.view.RolloutViews;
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
public final class DoctorService {
    private static final int MAX_IDS = 100;
    private static final int MAX_ID = 300;
    private static final int MAX_REASON = 500;
    private final RequestGate gate;
    private final RecoveryService recovery;

    private final ClusterConfig config;
    private final AgentRegistry agents;
    private final Repairs repairs;
    private final Doctor doctor;
    private final ServiceDoctor service;
    private final CalendarDoctor calendar;
    private final RunDoctor runs;
    private final FailoverDoctor failover;
    private final CopyDoctor copies;
    private final ReplacedDataService replaced;
    private final CertificateExpiry certificates;
    private final DriftAcceptance acceptance;
    private final ManualRepairs manualRepairs;
    private final CoordinatorViews members;
    private final StatusViews status;
    private final NotificationService notifications;
    private final Clock clock;

    DoctorService(
            RequestGate gate,
            RecoveryService recovery,
            ClusterConfig config,
            AgentRegistry agents,
            Repairs repairs,
            Doctor doctor,
            ServiceDoctor service,
            CalendarDoctor calendar,
            RunDoctor runs,
            FailoverDoctor failover,
            CopyDoctor copies,
            ReplacedDataService replaced,
            CertificateExpiry certificates,
            DriftAcceptance acceptance,
            ManualRepairs manualRepairs,
            CoordinatorViews members,
            StatusViews status,
            NotificationService notifications,
            Clock clock) {
        this.gate = gate;
        this.recovery = recovery;

        this.config = config;
        this.agents = agents;
        this.repairs = repairs;
        this.doctor = doctor;
        this.service = service;
        this.calendar = calendar;
        this.runs = runs;
        this.failover = failover;
        this.copies = copies;
        this.replaced = replaced;
        this.certificates = certificates;
        this.acceptance = acceptance;
        this.manualRepairs = manualRepairs;
        this.members = members;
        this.status = status;
        this.notifications = notifications;
        this.clock = clock;
    }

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

    /** Lists the problems without querying the nodes, for pages that refresh automatically. */
    public CompletableFuture<Diagnosis> knownProblems(Identity caller, DiagnoseRequest q) {
        return gate.read(caller, rights -> rights.clusterIfNamed(q.getCluster()), () -> {
            Diagnosis.Builder all = Diagnosis.newBuilder();
            for (String cluster : subjects(caller, q)) {
                all.mergeFrom(diagnose(cluster));
            }
            return all.build();
        });
    }

    private List<Inventory.Cluster> clusters(String name) throws Refusal {
        return name.isEmpty() ? config.inventory().clusters() : List.of(config.cluster(name));
    }

    /** Surveys first, so that the other findings rest on fresh observations too. */
    private CompletableFuture<Diagnosis> examine(String cluster, Duration callerWaits) {
        List<Inventory.Cluster> clusters = Futures.unchecked(() -> clusters(cluster));
        List<CompletableFuture<ServiceDoctor.Result>> surveys = clusters.stream()
                .map(c ->
                        service.examine(c, callerWaits).thenCombine(doctor.listModules(c), (result, listed) -> result))
                .toList();
        List<CompletableFuture<ServiceDoctor.Result>> results = Stream.concat(
                        surveys.stream(), clusters.stream().map(copies::examine))
                .toList();
        CompletableFuture<Void> answered = CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new));
        CompletableFuture<Diagnosis.Builder> found = gate.respond(
                cluster.isEmpty() ? CompletableFuture.allOf(answered, failover.askCoordinators()) : answered, done -> {
                    Diagnosis.Builder b = Futures.unchecked(() -> diagnose(cluster)).toBuilder();
                    results.stream().map(CompletableFuture::join).forEach(result -> {
                        result.findings().forEach(f -> b.addProblems(problem(f)));
                        b.addAllWarnings(result.warnings());
                    });
                    return b;
                });
        for (int i = 0; i < clusters.size(); i++) {
            Inventory.Cluster c = clusters.get(i);
            CompletableFuture<ServiceDoctor.Result> examined = surveys.get(i);
            found = found.thenCompose(b -> examined.join().survey().isPresent()
                    ? recovery.advised(b, c, examined.join().survey().orElseThrow())
                    : CompletableFuture.completedFuture(b));
        }
        // No remedy concerns these, so they come after the advice.
        for (Inventory.Cluster c : clusters) {
            found = found.thenCombine(replaced.problems(c), Diagnosis.Builder::addAllProblems);
        }
        return found.thenApply(Diagnosis.Builder::build);
    }

    private Diagnosis diagnose(String cluster) throws Refusal {
        Diagnosis.Builder b = Diagnosis.newBuilder();
        clusters(cluster).forEach(c -> {
            doctor.cluster(c).forEach(f -> b.addProblems(problem(f)));
            b.addAllWarnings(doctor.lostFixes(c));
            calendar.cluster(c).forEach(f -> b.addProblems(problem(f)));
            failover.agents(c).ifPresent(f -> b.addProblems(problem(f)));
        });
        runs.findings(cluster).forEach(f -> b.addProblems(problem(f)));
        certificates.findings().stream()
                .filter(f -> cluster.isEmpty() || f.cluster().equals(cluster))
                .forEach(f -> b.addProblems(problem(f)));
        b.addAllProblems(status.releases().problems(cluster));
        if (cluster.isEmpty()) {
            calendar.general().forEach(f -> b.addProblems(problem(f)));
            doctor.configuration().forEach(f -> b.addProblems(problem(f)));
            doctor.selfUpgrade().ifPresent(f -> b.addProblems(problem(f)));
            doctor.gone().forEach(f -> b.addProblems(problem(f)));
            members.all().forEach(c -> outOfStep(c).ifPresent(b::addProblems));
            failover.voters().ifPresent(f -> b.addProblems(problem(f)));
            b.addAllProblems(notifications.problems());
            copies.coordinator().ifPresent(b::addWarnings);
        }
        return b.build();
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
                    doctor.leftOver(q.getCluster(), left).forEach(f -> b.addLeft(problem(f)));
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
        done.rollout().ifPresent(r -> b.setRollout(RolloutViews.rollout(r, clock.now(), agents)));
        for (RepairPlanner.Kept k : done.kept()) {
            b.addLeft(problem(Doctor.finding(cluster, k.compensation(), Optional.of(k.why()))));
        }
        List<Problem> others = new ArrayList<>(found.getProblemsList());
        done.rollout().ifPresent(r -> doctor.beyond(r).forEach(f -> others.add(problem(f))));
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

    private static Problem problem(Doctor.Finding f) {
        Problem.Builder b = Problem.newBuilder()
                .setId(f.id())
                .setCluster(f.cluster())
                .setNode(f.node())
                .setCode(f.code())
                .setSentence(f.sentence())
                .setRollout(f.rollout())
                .setRepairable(f.repairable())
                .setAdvice(f.advice());
        f.since().ifPresent(t -> b.setSince(TimeCodec.timestamp(t)));
        return b.build();
    }

    private static Optional<Problem> outOfStep(dev.rota.wire.operator.v1.Coordinator c) {
        String what = !c.getConnected()
                ? "coordinator " + c.getName() + " is unreachable"
                : c.hasClustersAgree() && !c.getClustersAgree()
                        ? "the clusters configured on coordinator " + c.getName() + " differ from the active ones"
                        : "";
        return what.isEmpty()
                ? Optional.empty()
                : Optional.of(Problem.newBuilder()
                        .setCode(DiagnosticCode.COORDINATOR.name())
                        .setSentence(what)
                        .setAdvice("rota coordinators list")
                        .build());
    }

    /** An operator of some clusters gets their diagnoses in place of the installation's. */
    private List<String> subjects(Identity caller, DiagnoseRequest q) {
        ClusterRights rights = gate.rights(caller);
        return rights.limited() && q.getCluster().isEmpty()
                ? rights.clusters().stream().map(Inventory.Cluster::name).toList()
                : List.of(q.getCluster());
    }
}
