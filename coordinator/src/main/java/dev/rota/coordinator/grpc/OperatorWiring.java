package dev.rota.coordinator.grpc;

import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.Catalogue;
import dev.rota.coordinator.runtime.ClusterConfig;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.Operations;
import dev.rota.coordinator.runtime.StateReader;
import java.time.Duration;
import java.util.concurrent.Executor;

/** The part of the composition root that builds the service layer on a runtime. */
public final class OperatorWiring {
    private OperatorWiring() {}

    /** Builds the services; {@code executor} makes responses and feeds subscribers. */
    public static OperatorApi create(
            Coordinator c,
            Operations operations,
            Catalogue catalogue,
            ArtifactStore artifacts,
            Executor executor,
            Duration heartbeat,
            String version) {
        StateReader state = c.stateReader();
        ClusterConfig config = c.config();
        Clock clock = c.clock();
        RequestGate gate = new RequestGate(c.reads(), c.members(), executor);
        
        WatchStream streams = new WatchStream(state, c.reads(), c.members(), c.watchers(), c.handover(), executor);
        CoordinatorViews coordinators = new CoordinatorViews(c.members(), c.journal());
        RunViews runs = new RunViews(state, c.agents(), clock);
        StatusViews status = new StatusViews(
                state,
                config,
                c.revisions(),
                c.agents(),
                c.members(),
                c.journal(),
                c.silentAgents(),
                c.moduleWatch(),
                coordinators,
                runs,
                c.forecasts(),
                clock,
                c.clocks(),
                c.members().own(),
                version);
        Explanations explanations = new Explanations(
                state, config, c.agents(), c.moduleWatch(), c.hindrances(), status, runs, c.forecasts(), clock);
        ModuleCalls modules = new ModuleCalls(
                gate, config, c.revisions(), c.inquiries(), c.moduleWatch(), catalogue, artifacts);
        NotificationCalls notifications = new NotificationCalls(gate, c.notifications(), clock);
        return new OperatorApi(
                new StatusCalls(gate, config, status, explanations),
                new ReleaseCalls(gate, catalogue, artifacts, config.recipes(), clock),
                new PlanCalls(gate, state, config, c.revisions(), operations, c.forecasts(), heartbeat),
                new RolloutCalls(gate, state, config, c.agents(), c.rollouts(), c.forecasts(), clock),
                new RolloutStreams(gate, state, c.agents(), c.logs(), c.forecasts(), streams, clock),
                new BackupCalls(gate, config, c.inquiries()),
                modules,
                new ScriptCalls(gate, state, c.newScripts(operations), runs, streams, executor),
                new CoordinatorCalls(gate, c.memberChanges(), coordinators),
                new CalendarCalls(gate, state, config, c.calendar(), new WindowPreviews(state, c.forecasts()), clock),
                new ImportCalls(gate, config, c.newCalendarImports(executor), clock),
                notifications,
                new DoctorCalls(
                        gate,
                        state,
                        config,
                        c.agents(),
                        c.repairs(),
                        c.newDoctor(),
                        c.newCalendarDoctor(),
                        c.newAcceptance(),
                        c.newByHand(),
                        coordinators,
                        status,
                        notifications,
                        clock));
    }
}
