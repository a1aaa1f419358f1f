package dev.rota.coordinator.service;

import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.access.CertificateExpiry;
import dev.rota.coordinator.runtime.advice.AdviceCache;
import dev.rota.coordinator.runtime.advice.Adviser;
import dev.rota.coordinator.runtime.advice.RollbackOutlook;
import dev.rota.coordinator.runtime.advice.SituationReader;
import dev.rota.coordinator.runtime.advice.check.ControlCheck;
import dev.rota.coordinator.runtime.advice.check.PlanCheck;
import dev.rota.coordinator.runtime.advice.check.RemedyCheck;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.doctor.CalendarDoctor;
import dev.rota.coordinator.runtime.doctor.ClusterAssessor;
import dev.rota.coordinator.runtime.doctor.CopyDoctor;
import dev.rota.coordinator.runtime.doctor.FailoverDoctor;
import dev.rota.coordinator.runtime.doctor.RunDoctor;
import dev.rota.coordinator.runtime.inventory.TestAccounts;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.PlanCreation;
import dev.rota.coordinator.service.recovery.PlanPreviews;
import dev.rota.coordinator.service.stream.StateStreams;
import dev.rota.coordinator.service.view.Alarms;
import dev.rota.coordinator.service.view.AvailableReleaseViews;
import dev.rota.coordinator.service.view.CoordinatorViews;
import dev.rota.coordinator.service.view.ExplanationViews;
import dev.rota.coordinator.service.view.LiveRolloutViews;
import dev.rota.coordinator.service.view.RunViews;
import dev.rota.coordinator.service.view.StandingScriptViews;
import dev.rota.coordinator.service.view.StatusViews;
import dev.rota.coordinator.service.view.WindowPreviews;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;

/** The part of the composition root that builds the service layer on a runtime. */
public final class OperatorWiring {
    private OperatorWiring() {}

    /** Builds the services; {@code executor} makes responses and feeds subscribers. */
    public static OperatorApi create(
            Coordinator c,
            PlanCreation operations,
            Catalogue catalogue,
            ArtifactStore artifacts,
            Executor executor,
            Duration heartbeat,
            String version) {
        StateReader state = c.stateReader();
        ClusterConfig config = c.config();
        Clock clock = c.clock();
        RequestGate gate = new RequestGate(c.reads(), c.members(), c.stateReader(), c.config(), executor);

        StateStreams streams = new StateStreams(state, c.reads(), c.members(), c.watchers(), c.handover(), executor);
        StatusViews status =
                statusViews(c, new RollbackOutlook(state, config, operations, c.agents())::checked, version);
        CoordinatorViews coordinators = status.coordinators();
        LiveRolloutViews rollouts = status.rollouts();
        RunViews runs = status.runs();
        StandingScriptViews standing = new StandingScriptViews(c.standingScripts(), c.advanceChecks());
        ExplanationViews explanations = new ExplanationViews(
                state, config, c.agents(), c.admission(), status, rollouts, runs, standing, c.forecasts());
        ModuleService modules =
                new ModuleService(gate, config, c.revisions(), c.agentQueries(), c.moduleWatch(), catalogue, artifacts);
        NotificationService notifications = new NotificationService(gate, c.notifications(), clock);

        PlanCheck plans = new PlanCheck(state, new PlanPreviews(config, operations), c.admission());
        CalendarDoctor calendar = c.newCalendarDoctor();
        RunDoctor runDoctor = new RunDoctor(state, c.standingScripts(), c.advanceChecks());
        FailoverDoctor failover = new FailoverDoctor(c.members(), c.agents());
        CopyDoctor copies = new CopyDoctor(state, config, c.copies());
        CertificateExpiry certificates = new CertificateExpiry(state, c.members(), c.announcements(), clock);
        ClusterAssessor assessor = new ClusterAssessor(
                state,
                c.agents(),
                status.alarms().doctor(),
                c.newServiceDoctor(),
                status.alarms()::of,
                List.of(
                        calendar::cluster,
                        cluster -> failover.agents(cluster).stream().toList(),
                        cluster -> runDoctor.findings(cluster.name()),
                        cluster -> certificates.findings().stream()
                                .filter(f -> f.cluster().equals(cluster.name()))
                                .toList(),
                        cluster -> status.releases().findings(cluster.name()),
                        cluster -> copies.known(cluster).findings()));
        Adviser adviser = new Adviser(
                new SituationReader(state, c.revisions(), c.data(), assessor, c.newExplainer(), clock),
                new RemedyCheck(
                        plans,
                        new ControlCheck(c.rollouts(), c.recipeAdoption()),
                        c.repairs(),
                        c.finalizations(),
                        c.newAcceptance()));
        RecoveryService recovery = new RecoveryService(
                gate, config, new AdviceCache(adviser, c.observer(), c.agents(), executor), c::delay);
        ReplacedDataService replacedData = new ReplacedDataService(gate, state, config, c.agentQueries());
        return new OperatorApi(
                new StatusService(gate, recovery, config, status, explanations),
                new CatalogueService(gate, catalogue, artifacts, config::recipes, clock),
                new PlanService(
                        gate,
                        recovery,
                        state,
                        config,
                        c.revisions(),
                        operations,
                        c.newSelfUpgrades(),
                        c.forecasts(),
                        c.admission(),
                        heartbeat),
                new RolloutService(
                        gate,
                        recovery,
                        state,
                        config,
                        rollouts,
                        c.rollouts(),
                        c.finalizations(),
                        c.recipeAdoption(),
                        c.forecasts()),
                new RolloutStreamService(gate, state, c.agents(), rollouts, c.logs(), c.forecasts(), streams, clock),
                new BackupService(gate, config, c.copies()),
                replacedData,
                new DataService(gate, state, c.proposer()),
                modules,
                new ScriptService(
                        gate,
                        state,
                        config,
                        c.newScripts(operations),
                        c.standingScripts(),
                        runs,
                        standing,
                        streams,
                        executor),
                new MembershipService(gate, c.memberChanges(), coordinators),
                new InventoryService(
                        gate, c.nodeChanges(), config, new TestAccounts(state, config, c.agents(), c.agentQueries())),
                new CalendarService(gate, state, config, c.calendar(), new WindowPreviews(state, c.forecasts()), clock),
                new CalendarImportService(gate, config, c.newCalendarImports(executor), clock),
                notifications,
                new DoctorService(
                        gate,
                        recovery,
                        config,
                        c.repairs(),
                        assessor,
                        calendar,
                        runDoctor,
                        failover,
                        copies,
                        replacedData,
                        certificates,
                        c.newAcceptance(),
                        c.newManualRepairs(),
                        status,
                        notifications),
                recovery);
    }

    /** The views that the metrics share with the services. {@code planner} checks whether a rollout can be rolled back. */
    public static StatusViews statusViews(
            Coordinator c,
            BiFunction<RolloutState, RolloutHistory.Outlook, RolloutHistory.Outlook> planner,
            String version) {
        StateReader state = c.stateReader();
        LiveRolloutViews rollouts = new LiveRolloutViews(
                state, c.config(), c.agents(), c.revisions(), c.newExplainer(), c.waits()::of, planner, c.clock());
        AvailableReleaseViews releases = new AvailableReleaseViews(state, c.config(), c.agents(), c.clock());
        Alarms alarms = new Alarms(
                state,
                c.agents(),
                c.newDoctor(),
                c.silentAgents(),
                c.recipeAdoption(),
                rollouts,
                releases,
                c.forecasts(),
                c.clock());
        return new StatusViews(
                state,
                c.config(),
                c.revisions(),
                c.agents(),
                c.members(),
                c.journal(),
                c.moduleWatch(),
                new CoordinatorViews(c.members(), c.journal()),
                rollouts,
                new RunViews(state, c.config(), c.agents(), rollouts, c.clock()),
                releases,
                alarms,
                c.clock(),
                c.clocks(),
                version);
    }

    /** Builds the service for the components that {@link Coordinator#startReleases} returned. */
    public static ReleaseSourceService sources(Coordinator c, Coordinator.Releases releases, Executor executor) {
        return new ReleaseSourceService(
                new RequestGate(c.reads(), c.members(), c.stateReader(), c.config(), executor),
                c.config(),
                releases.watches(),
                releases.fetcher(),
                new AvailableReleaseViews(c.stateReader(), c.config(), c.agents(), c.clock()));
    }
}
