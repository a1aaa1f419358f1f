package dev.rota.coordinator.runtime.doctor;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.inventory.HotFix;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.MembershipCheck;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.ObservedConfiguration;
import dev.rota.coordinator.domain.inventory.SmokeReport;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.domain.monitoring.LoginCoverage;
import dev.rota.coordinator.domain.monitoring.MemberDifferences;
import dev.rota.coordinator.domain.monitoring.SmokeAlarm;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.explain.SmokeAlarmText;
import dev.rota.coordinator.history.ConfigurationHistory;
import dev.rota.coordinator.history.MissedHazards;
import dev.rota.coordinator.plan.ClusterSurvey;
import dev.rota.coordinator.plan.maintenance.ConfigurationWarnings;
import dev.rota.coordinator.rollout.state.FirstChange;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.turn.CensusResult;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.wire.agent.v1.Observe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Diagnoses a cluster from a fresh survey, with its smoke tests and its probe. {@link Doctor} reports the nodes that are down. */
public record ServiceDoctor(StateReader state, ClusterConfig config, AgentRegistry agents, ClusterObserver observer) {
    /** The time of a survey, and of the probe or the repair before it. */
    private static final Duration WITHOUT_CHECKS = Duration.ofSeconds(45);

    private static final int MAX_EXTRA_MINUTES = 10;

    /** Problems, and warnings that need no repair. */
    public record Result(List<Finding> findings, List<String> warnings) {}

    /** Surveys the nodes with the recipe's checks; empty while a rollout is changing them. */
    public Optional<CompletableFuture<ClusterObserver.Report>> survey(Inventory.Cluster cluster, Duration callerWaits) {
        return changing(cluster).isPresent()
                ? Optional.empty()
                : Optional.of(observer.survey(cluster, checks(cluster, callerWaits)));
    }

    /** The gates of a running rollout check its cluster, and a survey would report their work as problems. */
    public Result examine(Inventory.Cluster cluster, ClusterObserver.Report report) {
        return changing(cluster)
                .map(r -> new Result(
                        List.of(),
                        List.of("the nodes of " + cluster.name() + " were not checked, because rollout " + r.id()
                                + " is running")))
                .orElseGet(() -> new Examination(cluster, report).result());
    }

    private Optional<RolloutState> changing(Inventory.Cluster cluster) {
        return state.get()
                .active(cluster.name())
                .filter(r -> r.status().waitsSince().isEmpty() && !Doctor.blockedBeforeTurn(r));
    }

    private Observe checks(Inventory.Cluster cluster, Duration callerWaits) {
        boolean changing = state.get()
                .active(cluster.name())
                .filter(r -> !FirstChange.ahead(r))
                .isPresent();
        int spare = (int) Math.min(callerWaits.minus(WITHOUT_CHECKS).toMinutes(), MAX_EXTRA_MINUTES);
        return Observe.newBuilder()
                .setChecks(!changing)
                .setExtraMinutes(changing ? 0 : Math.max(0, spare))
                .build();
    }

    private final class Examination {
        private final Inventory.Cluster cluster;
        private final ClusterObserver.Report report;
        private final List<Finding> findings = new ArrayList<>();
        private final List<String> warnings = new ArrayList<>();

        Examination(Inventory.Cluster cluster, ClusterObserver.Report report) {
            this.cluster = cluster;
            this.report = report;
        }

        Result result() {
            List<String> inService = new ArrayList<>(cluster.nodeNames());
            state.get()
                    .active(cluster.name())
                    .ifPresent(r -> inService.removeAll(r.facts().outOfService()));
            state.get().clusterFacts().leftOver(cluster.name()).stream()
                    .filter(c -> Compensation.TAKES_OUT.contains(c.phase()))
                    .forEach(c -> inService.remove(c.node()));
            inService.forEach(this::node);
            configuration();
            config.recipes()
                    .find(cluster.recipe())
                    .flatMap(recipe -> LoginCoverage.off(
                            recipe, cluster.name(), report.nodes().values()))
                    .ifPresent(sentence -> warnings.add(cluster.name() + ": " + sentence));
            HotFix.sentences(report.nodes().values()).forEach(sentence -> warnings.add("a hot fix " + sentence));
            warnings.addAll(new MemberDifferences(report.nodes().values()).warnings());
            state.get()
                    .last(cluster.name())
                    .filter(r -> r.status().ended())
                    .ifPresent(r -> CensusResult.stillMissing(r, report.nodes())
                            .forEach(loss -> warnings.add("since rollout " + r.id() + ": " + loss)));
            membership(inService);
            if (inService.size() == cluster.nodes().size()) {
                report.probeFailure()
                        .ifPresent(cause -> add(
                                "",
                                HoldCode.PROBE_FAILS,
                                "the outside probe fails: " + cause,
                                "check the service and the probe's target"));
            }
            return new Result(List.copyOf(findings), List.copyOf(warnings));
        }

        private void membership(List<String> inService) {
            List<String> disagreements = MembershipCheck.disagreements(inService, report.nodes());
            if (disagreements.isEmpty()) {
                return;
            }
            long releases = report.nodes().values().stream()
                    .flatMap(o -> o.version().stream())
                    .distinct()
                    .count();
            Optional<String> partition = MembershipCheck.partition(cluster, report.nodes());
            String advice = "see 'rota nodes " + cluster.name()
                    + "', and join the missing nodes with the product's own commands"
                    + (partition.isPresent()
                            ? "; the nodes that join may lose what only they have, so back them up first"
                            : "")
                    + (releases > 1
                            ? "; if their releases cannot run together, first bring them to one with its own procedure"
                            : "");
            add("", HoldCode.MEMBERS_DISAGREE, partition.orElse(disagreements.get(0)), advice);
        }

        private void configuration() {
            SortedMap<String, ObservedConfiguration> valid = new TreeMap<>();
            for (NodeObservation o : report.nodes().values()) {
                o.configuration().ifPresent(c -> {
                    Optional<String> fault = c.problems().isEmpty()
                            ? ConfigurationHistory.rejectedBy(state.get(), o.node(), c)
                                    .map(id -> "is still that with which rollout " + id + " failed: " + c.summary())
                            : Optional.of("is invalid: " + String.join("; ", c.problems()));
                    if (fault.isEmpty()) {
                        valid.put(o.node(), c);
                    } else {
                        add(
                                o.node(),
                                RefusalCode.CONFIGURATION_INVALID,
                                "the edited configuration of " + o.node() + " " + fault.get(),
                                "correct the files; 'rota-agent configuration' on " + o.node() + " shows the edits");
                    }
                });
            }
            warnings.addAll(ConfigurationWarnings.byText(
                    valid,
                    c -> Stream.concat(
                            c.expiries().stream(),
                            c.error().isEmpty()
                                    ? c.activation().stream()
                                            .map(any -> "pending change of the configuration: " + c.summary()
                                                    + "; see 'rota reconfigure " + cluster.name() + "'")
                                    : Stream.of("the configuration could not be checked: " + c.error()))));
        }

        private void node(String node) {
            NodeObservation o = report.nodes().get(node);
            String observe =
                    "fix the cause; 'rota-agent observe --config FILE --smoke' on " + node + " repeats the check";
            if (o == null && agents.node(node).connected()) {
                add(
                        node,
                        RefusalCode.QUERY_FAILED,
                        node + " could not be checked: its agent did not answer in time",
                        observe);
            }
            if (o == null || !o.healthy()) {
                return;
            }
            for (BaselineProblem failure : BaselineProblem.smoke(o)) {
                if (o.smoke().isPresent()) {
                    smokeFailure(
                            node,
                            failure.test(),
                            failure.sentence(),
                            suspicion(o, failure),
                            accountHint(o.smoke().get().title(failure.test())) + observe);
                } else if (o.survey().isPresent()) {
                    warnings.add(failure.sentence());
                }
            }
            alarms(node)
                    .filter(alarm -> alarm.test().startsWith(SmokeReport.LOGGED_ERROR)
                            && o.smoke()
                                    .filter(smoke -> !smoke.hasNo(alarm.test()))
                                    .isPresent())
                    .forEach(alarm ->
                            smokeFailure(node, alarm.test(), alarm.cause(), Optional.empty(), "see the product's log"));
            o.smoke().stream()
                    .flatMap(smoke -> smoke.failedChecks().stream())
                    .forEach(check -> add(
                            node,
                            DiagnosticCode.CHECK_FAILED,
                            node + " did not pass the upgrade check " + check,
                            "fix the cause before the next upgrade; --timeout gives a slow check more time"));
            o.survey().ifPresent(survey -> {
                survey.warnings().forEach(warning -> warnings.add(node + ": " + warning));
                survey.backups().stream()
                        .flatMap(backups -> backups.damaged().stream())
                        .forEach(hop -> warnings.add(node + ": backup " + hop
                                + " is damaged, and no rollback will use it; see 'rota nodes backups " + node + "'"));
                if (!survey.rollbackObstacle().isEmpty()) {
                    warnings.add(node + " could not be rolled back after an upgrade: " + survey.rollbackObstacle());
                }
                if (!survey.error().isEmpty()) {
                    add(
                            node,
                            RefusalCode.QUERY_FAILED,
                            "the survey of " + node + " failed: " + survey.error(),
                            observe);
                }
            });
            new ClusterSurvey(List.of(node), report.nodes())
                    .unsupportedInstallation()
                    .ifPresent(why -> add(node, RefusalCode.UNSUPPORTED_INSTALLATION, why, observe));
        }

        private Stream<SmokeAlarm> alarms(String node) {
            return state.get().registry().smokeAlarms(cluster.name()).of(node);
        }

        /** Adds what the failure's alarm knows: when it began, and after which change. */
        private void smokeFailure(
                String node, String test, String sentence, Optional<String> conversion, String otherwise) {
            Optional<SmokeAlarm> alarm =
                    alarms(node).filter(a -> a.test().equals(test)).findFirst();
            String advice = conversion
                    .or(() ->
                            alarm.flatMap(a -> new SmokeAlarmText(state.get(), cluster.name(), List.of(a)).suspicion()))
                    .orElse(otherwise);
            findings.add(new Finding(cluster.name(), HoldCode.SMOKE_FAILED, sentence, advice)
                    .withNode(node)
                    .withSince(alarm.map(SmokeAlarm::since))
                    .withRollout(alarm.map(SmokeAlarm::change).orElse("")));
        }

        /** A product refuses a deleted account like any other, so Rota cannot tell that from a fault. */
        private String accountHint(String title) {
            return config.recipes()
                    .find(cluster.recipe())
                    .flatMap(recipe -> recipe.monitoring().testAccount())
                    .filter(account -> account.test().equals(title))
                    .map(account -> "if only the test account was deleted, run 'rota nodes test-account "
                            + cluster.name() + "'. Otherwise ")
                    .orElse("");
        }

        /** Points to the last upgrade, if the node has failed this test since then. */
        private Optional<String> suspicion(NodeObservation o, BaselineProblem failure) {

            return state.get()
                    .rolloutsOf(cluster.name())
                    .filter(r -> r.plan().operation() instanceof Operation.Upgrade)
                    .reduce((earlier, later) -> later)
                    .flatMap(upgrade -> new MissedHazards(Optional.empty(), state.get())
                            .doubt(upgrade)
                            .filter(f -> f.cluster().equals(cluster.name())
                                    && o.version().equals(Optional.of(f.hop().from()))
                                    && f.nodes().containsValue(failure.test()))
                            .map(f -> f.hop().to() + " may have converted the data; see 'rota recover " + cluster.name()
                                    + "'"));
        }

        private void add(String node, Enum<?> code, String sentence, String advice) {
            findings.add(new Finding(cluster.name(), code, sentence, advice).withNode(node));
        }
    }
}
