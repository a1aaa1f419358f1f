package dev.rota.coordinator.sim.operator;

import dev.rota.coordinator.port.ArtifactReplication;
import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.access.AccessRecords;
import dev.rota.coordinator.runtime.approval.ApprovalCommands;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.PlanCreation;
import dev.rota.coordinator.runtime.review.ReviewCommands;
import dev.rota.coordinator.service.OperatorApi;
import dev.rota.coordinator.service.OperatorWiring;
import dev.rota.coordinator.service.ReleaseSourceService;
import dev.rota.coordinator.service.RequestGate;
import dev.rota.coordinator.service.access.IdentityService;
import dev.rota.coordinator.service.audit.ApprovalService;
import dev.rota.coordinator.service.node.NodeReturnService;
import dev.rota.coordinator.service.rehearsal.RehearsalService;
import dev.rota.coordinator.service.remedy.RemedyContext;
import dev.rota.coordinator.service.remedy.RemedyService;
import dev.rota.coordinator.service.review.ReviewService;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** The service layer of one coordinator, wired as the program wires it behind gRPC. */
record Services(
        OperatorApi api,
        ApprovalService approvals,
        ReviewService reviews,
        RehearsalService rehearsals,
        RemedyService remedies,
        IdentityService identities,
        NodeReturnService returns,
        Function<String, Optional<String>> instances,
        ReleaseSourceService sources) {

    static Services of(Coordinator c, ArtifactStore artifacts, ShopSource source) {
        Executor direct = Runnable::run;
        StateReader state = c.stateReader();
        Catalogue catalogue = c.newCatalogue(artifacts, ArtifactReplication.ALONE);
        PlanCreation operations = c.newOperations(artifacts, catalogue::notes, direct);
        c.startScripts(operations);
        c.startRetests();
        OperatorApi api =
                OperatorWiring.create(c, operations, catalogue, artifacts, direct, Duration.ofSeconds(5), "1");
        RequestGate gate = new RequestGate(c.reads(), c.members(), c.stateReader(), c.config(), direct);
        ReviewCommands reviews =
                new ReviewCommands(state, c.config(), c.revisions(), c.agents(), catalogue::notes, c.proposer());
        return new Services(
                api,
                new ApprovalService(
                        gate, new ApprovalCommands(state, c.config(), c.proposer(), c.clock()), api.plans()),
                new ReviewService(gate, state, reviews, c.clock()),
                new RehearsalService(gate, state, c.rehearsals()),
                new RemedyService(
                        new RemedyContext(gate, api, state, c.config(), Optional.empty(), c::delay, c.clock())),
                new IdentityService(gate, new AccessRecords(state, c.proposer(), c.members()), c.clock()),
                new NodeReturnService(gate, api, state, c.config(), c.observer(), c::agentInstance),
                c::agentInstance,
                OperatorWiring.sources(
                        c, c.startReleases(source, catalogue, catalogue::notes, operations, direct), direct));
    }
}
