package dev.rota.coordinator.service;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.domain.notification.NotificationKind;
import dev.rota.coordinator.explain.ControlCommand;
import dev.rota.coordinator.runtime.advice.Advice;
import dev.rota.coordinator.runtime.advice.AdviceCache;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.doctor.Assessment;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.recovery.ProblemViews;
import dev.rota.coordinator.service.recovery.RecoveryViews;
import dev.rota.coordinator.service.recovery.RemedyText;
import dev.rota.coordinator.service.view.ExplanationViews;
import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.Cluster;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.GetRecoveryRequest;
import dev.rota.wire.operator.v1.Problem;
import dev.rota.wire.operator.v1.Recovery;
import dev.rota.wire.operator.v1.Remedy;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.Status;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** Serves the adviser's answer, and adds it to the responses of other services. See {@link OperatorApi} for the contract. */
public record RecoveryService(
        RequestGate gate, ClusterConfig config, AdviceCache advice, Function<Duration, CompletableFuture<Void>> timer) {
    /** How long a response that explains the trouble waits for the survey, and how long an overview does. */
    private static final Duration EXPLAINING = Duration.ofSeconds(8);

    private static final Duration OVERVIEW = Duration.ofSeconds(2);

    /** The console marks a page as stale, and disables its buttons, if it takes five seconds. */
    private static final Duration PAGE = Duration.ofMillis(500);

    private static final Duration MAX_AGE = Duration.ofSeconds(30);

    /** The refusals that a cluster's trouble causes, rather than the request. */
    private static final Set<RefusalCode> OF_TROUBLE = EnumSet.of(
            RefusalCode.DATA_HALF_CHANGED,
            RefusalCode.DATA_UNFIT,
            RefusalCode.LEFT_OVER,
            RefusalCode.MEMBERS_DISAGREE,
            RefusalCode.MIXED_VERSIONS,
            RefusalCode.NO_BACKUP,
            RefusalCode.NO_WAY_BACK,
            RefusalCode.NOT_SAFE_TO_SKIP,
            RefusalCode.VERSIONS_CHANGED,
            RefusalCode.VERSION_UNKNOWN);

    /** Further refusals that another way of rolling back may avoid. */
    private static final Set<RefusalCode> OF_ROLLBACKS = EnumSet.of(
            RefusalCode.CLUSTER_BUSY,
            RefusalCode.ENDED,
            RefusalCode.NOT_ENDED,
            RefusalCode.NOT_NOW,
            RefusalCode.NOTHING_TO_TAKE_BACK,
            RefusalCode.ROLLOUT_TOO_OLD);

    /** Surveys a cluster, and returns its ways out. */
    public CompletableFuture<Recovery> get(Identity caller, GetRecoveryRequest q) {
        return get(caller, q.getCluster(), advice::fresh);
    }

    /** The same from a survey that the caller may just have seen. */
    public CompletableFuture<Recovery> current(Identity caller, String cluster) {
        return get(caller, cluster, c -> advice.recent(c, OVERVIEW));
    }

    private CompletableFuture<Recovery> get(
            Identity caller, String cluster, Function<Inventory.Cluster, CompletableFuture<Advice>> source) {
        return gate.read(caller, rights -> rights.cluster(cluster), () -> config.cluster(cluster))
                .thenCompose(source)
                .thenApply(found -> {
                    Recovery.Builder b = RecoveryViews.of(found).toBuilder();
                    // Otherwise an abort would be accepted, and the step after it denied.
                    Stream.concat(b.getRemediesBuilderList().stream(), b.getRollbacksBuilderList().stream())
                            .filter(r -> r.getNeedsAdmin()
                                    && !(caller instanceof Identity.Operator o
                                            && o.role().includes(Role.ADMIN)))
                            .forEach(r -> r.getPreconditionBuilder()
                                    .setCode(RefusalCode.NOT_NOW.name())
                                    .setSentence("sign in as an admin")
                                    .setBlocks(true));
                    return b.build();
                });
    }

    /** The best remedy for the trouble that a notification reports, as a sentence; empty if there is none, or the trouble has passed. */
    public CompletableFuture<String> remedy(Notification n) {
        boolean held = n.kind() == NotificationKind.HELD;
        boolean applies = n.clusters().size() == 1
                && !n.rollout().isEmpty()
                && (held || (n.kind() == NotificationKind.FINISHED && !n.code().equals("succeeded")));
        return recent(applies ? n.clusters().first() : "", EXPLAINING)
                .thenApply(found -> found.filter(r -> r.getActiveRollout().equals(held ? n.rollout() : ""))
                        .flatMap(r -> ProblemViews.best(r.getRemediesList()))
                        .map(RemedyText::notice)
                        .orElse(""));
    }

    /** Recent advice; empty if the cluster is in no trouble, or the advice is not ready in that time. The future does not fail. */
    private CompletableFuture<Optional<Recovery>> recent(String cluster, Duration patience) {
        return within(known(cluster).filter(advice::troubled), c -> advice.latest(c, MAX_AGE), patience);
    }

    private Optional<Inventory.Cluster> known(String cluster) {
        return config.inventory()
                .cluster(cluster)
                .filter(c -> config.missingRecipe(c).isEmpty());
    }

    private CompletableFuture<Optional<Recovery>> within(
            Optional<Inventory.Cluster> cluster,
            Function<Inventory.Cluster, CompletableFuture<Advice>> source,
            Duration patience) {
        return cluster.map(c -> gate.respond(
                        source.apply(c)
                                .handle((found, failure) ->
                                        Optional.ofNullable(found).map(RecoveryViews::of))
                                .applyToEither(
                                        timer.apply(patience).thenApply(late -> Optional.<Recovery>empty()),
                                        found -> found),
                        found -> found))
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
    }

    private CompletableFuture<Optional<Recovery>> current(Optional<Inventory.Cluster> cluster) {
        return within(cluster, c -> advice.recent(c, OVERVIEW), EXPLAINING);
    }

    /** The problems of recent advice, or else those that are known without a survey. */
    private List<Problem> problems(String cluster, Optional<Recovery> found) {
        return found.map(Recovery::getFindingsList)
                .or(() -> config.inventory().cluster(cluster).map(c -> ProblemViews.of(advice.known(c), List.of())))
                .orElse(List.of());
    }

    /** An explanation that is {@code polled} neither waits for a survey nor causes one each time. */
    CompletableFuture<Explanation> advised(Explanation why, ExplanationViews.Subject subject, boolean polled) {
        String cluster = subject.cluster();
        return (polled ? recent(cluster, PAGE) : current(known(cluster).filter(advice::troubled))).thenApply(found -> {
            List<Problem> all = problems(cluster, found);
            List<Problem> own = all.stream().filter(subject.own()).toList();
            boolean concerned = subject.current() || !own.isEmpty();
            Explanation explained = ProblemViews.explained(why, own);
            if (!concerned) {
                return explained;
            }
            List<Answer> hints = explained.getAnswersList();
            return explained.toBuilder()
                    .addAllProblems(all)
                    .clearAnswers()
                    .addAllAnswers(found.map(r -> answers(r, hints)).orElse(hints))
                    .build();
        });
    }

    CompletableFuture<Rollout> advised(Rollout rollout) {
        return recent(rollout.hasHold() ? rollout.getCluster() : "", EXPLAINING)
                .thenApply(found -> found.filter(r -> r.getActiveRollout().equals(rollout.getId()))
                        .map(r -> rollout.toBuilder()
                                .setHold(rollout.getHold().toBuilder()
                                        .clearAnswers()
                                        .addAllAnswers(
                                                answers(r, rollout.getHold().getAnswersList())))
                                .build())
                        .orElse(rollout));
    }

    CompletableFuture<Status> advised(Status status) {
        CompletableFuture<Status.Builder> all =
                CompletableFuture.completedFuture(status.toBuilder().clearClusters());
        for (Cluster c : status.getClustersList()) {
            all = all.thenCombine(recent(status.getMayBeOld() ? "" : c.getName(), OVERVIEW), (b, found) -> {
                Cluster.Builder advised = c.toBuilder().addAllProblems(problems(c.getName(), found));
                found.flatMap(r -> ProblemViews.best(r.getRemediesList())).ifPresent(advised::setRemedy);
                return b.addClusters(advised);
            });
        }
        return all.thenApply(Status.Builder::build);
    }

    /** The problems that the doctor's survey shows, with their remedies. */
    CompletableFuture<List<Problem>> problems(
            Inventory.Cluster cluster, ClusterObserver.Report survey, Assessment assessment) {
        List<Problem> unadvised = ProblemViews.of(assessment, List.of());
        if (known(cluster.name()).isEmpty() || (assessment.trouble().isEmpty() && !advice.troubled(cluster))) {
            return CompletableFuture.completedFuture(unadvised);
        }
        return advice.from(cluster, CompletableFuture.completedFuture(survey))
                .thenApply(found -> RecoveryViews.of(found).getFindingsList())
                .exceptionally(logged -> unadvised);
    }

    /** Fails with the refusal, and with what works instead. {@code rollback} means that the request was for one. */
    <T> CompletableFuture<T> refuse(Throwable failure, String cluster, boolean rollback) {
        if (!(Futures.cause(failure) instanceof Refusal no)
                || RefusalCode.of(no.code())
                        .filter(code -> OF_TROUBLE.contains(code) || (rollback && OF_ROLLBACKS.contains(code)))
                        .isEmpty()) {
            return CompletableFuture.failedFuture(failure);
        }
        Optional<Inventory.Cluster> subject = known(cluster).filter(c -> rollback || advice.troubled(c));
        return current(subject).thenCompose(found -> {
            Optional<Remedy> remedy = found.flatMap(r ->
                    ProblemViews.best(rollback && mayAdviseDowngrade(r) ? r.getRollbacksList() : r.getRemediesList()));
            return CompletableFuture.failedFuture(remedy.map(r -> no.with("Instead, " + RemedyText.sentence(r), remedy))
                    .orElse(
                            subject.isPresent() && found.isEmpty()
                                    ? no.with("See 'rota recover " + cluster + "'", remedy)
                                    : no));
        });
    }

    /** An operator who rolls back after a reload or a reconfiguration does not expect another release. */
    private static boolean mayAdviseDowngrade(Recovery r) {
        return r.getRollbacksCount() > 0 && r.getLaterChange().isEmpty();
    }

    /** Programs run the command of an answer such as "rollback", so it stays the one that asks no question. */
    private static String command(Remedy remedy) {
        return remedy.getStepsCount() == 1
                        && ControlCommand.of(remedy.getName()).isPresent()
                ? remedy.getSteps(0).getCommand()
                : remedy.getCommand();
    }

    /** The remedies, then the hints. Controls that the adviser has not accepted are left out. */
    private static List<Answer> answers(Recovery r, List<Answer> unchecked) {
        if (ProblemViews.best(r.getRemediesList()).isEmpty()) {
            return unchecked;
        }
        Map<String, Answer> all = new LinkedHashMap<>();
        r.getRemediesList().stream()
                .filter(remedy -> remedy.getStepsCount() > 0)
                .forEach(remedy -> all.put(
                        remedy.getName(),
                        Answer.newBuilder()
                                .setName(remedy.getName())
                                .setEffect(RemedyText.effect(remedy))
                                .setCommand(command(remedy))
                                .setRemedy(remedy)
                                .build()));
        return Stream.concat(
                        all.values().stream(),
                        unchecked.stream()
                                .filter(a -> !all.containsKey(a.getName())
                                        && ControlCommand.of(a.getName()).isEmpty()))
                .toList();
    }
}
