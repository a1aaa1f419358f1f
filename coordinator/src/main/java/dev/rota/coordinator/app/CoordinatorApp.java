package dev.rota.coordinator.app;

import dev.rota.coordinator.app.common.ConfigOption;
import dev.rota.coordinator.app.common.DataLayout;
import dev.rota.coordinator.app.common.ProgramVersion;
import dev.rota.coordinator.app.recovery.OwnCopies;
import dev.rota.coordinator.artifact.DirectoryArtifactStore;
import dev.rota.coordinator.artifact.source.PublishedReleases;
import dev.rota.coordinator.check.ExternalCheckRunner;
import dev.rota.coordinator.check.ExternalNotificationTransport;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.config.MemberDirectory;
import dev.rota.coordinator.grpc.agent.AgentConnections;
import dev.rota.coordinator.grpc.agent.AgentLinkService;
import dev.rota.coordinator.grpc.agent.AgentLinkSettings;
import dev.rota.coordinator.grpc.operator.OperatorServices;
import dev.rota.coordinator.grpc.transport.AddressAnnouncement;
import dev.rota.coordinator.grpc.transport.GrpcServer;
import dev.rota.coordinator.grpc.transport.ServiceTable;
import dev.rota.coordinator.grpc.transport.TlsFiles;
import dev.rota.coordinator.journal.RaftJournal;
import dev.rota.coordinator.logs.DirectoryNotificationStore;
import dev.rota.coordinator.logs.ReplicatedStepLogs;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.port.check.ExternalMonitoring;
import dev.rota.coordinator.port.notification.NotificationTransport;
import dev.rota.coordinator.port.release.ReleaseSources;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.approval.ApprovalPolicy;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.loop.CoordinatorAddresses;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.notification.CopyAlarms;
import dev.rota.coordinator.runtime.planning.PlanCreation;
import dev.rota.coordinator.runtime.review.ReviewCommands;
import dev.rota.coordinator.security.VerifiedCertificateCache;
import dev.rota.coordinator.service.OperatorApi;
import dev.rota.coordinator.service.OperatorWiring;
import dev.rota.coordinator.service.ReleaseSourceService;
import dev.rota.coordinator.service.RequestGate;
import dev.rota.coordinator.service.console.ConsoleQueries;
import dev.rota.coordinator.service.console.SessionService;
import dev.rota.coordinator.service.node.NodeReturnService;
import dev.rota.coordinator.service.rehearsal.RehearsalService;
import dev.rota.coordinator.service.remedy.RemedyContext;
import dev.rota.coordinator.service.remedy.RemedyService;
import dev.rota.coordinator.service.review.ReviewService;
import dev.rota.coordinator.service.validation.ReleaseCheck;
import dev.rota.coordinator.web.ConsoleServices;
import dev.rota.coordinator.web.ReportRenderer;
import dev.rota.coordinator.web.oidc.AccountRenewals;
import dev.rota.coordinator.web.oidc.IdentityProvider;
import dev.rota.internal.DaemonThreads;
import dev.rota.net.ProxySettings;
import dev.rota.wire.agent.v1.NodeReturnGrpc;
import io.grpc.BindableService;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops a coordinator. Serves requests only after journal replay; on shutdown, closes the server first and
 * the journal last.
 */
public final class CoordinatorApp implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorApp.class);

    private final ResourceStack resources;
    private final Coordinator coordinator;
    private final GrpcServer server;
    private final ConfigReloader reloader;
    private final Optional<ConsoleServer> console;

    private CoordinatorApp(
            ResourceStack resources,
            Coordinator coordinator,
            GrpcServer server,
            ConfigReloader reloader,
            Optional<ConsoleServer> console) {
        this.coordinator = coordinator;
        this.console = console;
        this.resources = resources;
        this.server = server;
        this.reloader = reloader;
    }

    /**
     * Starts a coordinator. After a failure, nothing is left running.
     *
     * @param fatal called once when the journal has stopped permanently; the process must then exit
     */
    public static CoordinatorApp start(CoordinatorConfig config, Consumer<Throwable> fatal)
            throws IOException, JournalException {
        ResourceStack resources = new ResourceStack();
        try {
            CoordinatorApp app = start(config, fatal, resources);
            LOG.info(
                    "coordinator {} serves on {}:{}",
                    config.name(),
                    config.listen().host(),
                    app.port());
            return app;
        } catch (IOException | JournalException | RuntimeException e) {
            resources.close();
            throw e;
        }
    }

    private static CoordinatorApp start(CoordinatorConfig config, Consumer<Throwable> fatal, ResourceStack resources)
            throws IOException, JournalException {
        GrpcServer.check(ConfigOption.tls(config));
        Clock clock = new HostClock();
        DirectoryArtifactStore artifacts = DirectoryArtifactStore.open(DataLayout.artifacts(config.data()));
        ReplicatedStepLogs logs = resources.add(AuditWiring.stepLogs(config.data()));
        AgentConnections agents = new AgentConnections();
        MemberDirectory directory = new MemberDirectory(config);
        RaftJournal journal = resources.add(new RaftJournal(
                DataLayout.journal(config.data()), config.name(), PeerSettings.peers(config, directory.all())));
        ExternalCheckRunner outside = resources.add(new ExternalCheckRunner(DataLayout.commands(config.data())));
        ExternalNotificationTransport transport = resources.add(new ExternalNotificationTransport());
        Coordinator coordinator = resources.add(new Coordinator(
                journal,
                agents,
                config.inventory(),
                new CoordinatorAddresses(config.name(), PeerSettings.addresses(directory.all())),
                config.recipes(),
                logs,
                clock,
                fatal,
                new ExternalMonitoring(outside, config.checks(), config.commands(), config.review())));
        coordinator.clocks().limit(config.clockSkew());
        coordinator.members().settings(config.shared());
        coordinator
                .config()
                .use(coordinator
                        .config()
                        .settings()
                        .with(config.releases())
                        .with(config.copies())
                        .with(config.owners()));
        coordinator
                .notifications()
                .announceApprovals(new ApprovalPolicy(coordinator.stateReader(), coordinator.config())::required);
        // Loading ConsoleServer loads Jetty.
        NotificationTransport messenger =
                config.web().isEmpty() ? transport : ConsoleServer.linking(transport, coordinator.members());
        if (!config.notifications().isEmpty()) {
            DirectoryNotificationStore notices =
                    new DirectoryNotificationStore(DataLayout.notifications(config.data()));
            coordinator.notifications().deliver(config.notifications(), messenger, notices);
        }
        AuditWiring audit = new AuditWiring(coordinator, logs);
        coordinator.start();

        ExecutorService watchers = Executors.newCachedThreadPool(DaemonThreads.factory("rota-watchers"));
        resources.add(watchers::shutdownNow);
        PeerAddresses addresses = new PeerAddresses(config, directory, journal, coordinator.members());
        PeerWiring peers = PeerWiring.start(config, coordinator, addresses, artifacts, watchers, clock, resources);
        Catalogue catalogue = peers.catalogue();
        AgentLinkSettings settings = AgentLinkSettings.of(
                config.heartbeat(),
                config.observe(),
                () -> coordinator.config().inventory().nodeCount(),
                ProgramVersion.text());
        AgentLinkService agentLink = new AgentLinkService(
                agents, coordinator.agentEvents(), coordinator.members(), artifacts, peers.care()::wanted, settings);
        resources.add(coordinator.handover().onLoss(agentLink::leadershipLost));
        PlanCreation operations = coordinator.newOperations(artifacts, peers::notes, watchers);
        coordinator.startScripts(operations);
        coordinator.startRetests();
        coordinator.onTick(coordinator.copies()::poll);
        coordinator.onTick(
                new CopyAlarms(coordinator.config(), coordinator.copies(), coordinator.announcements(), clock)::tick);
        OperatorApi api = OperatorWiring.create(
                coordinator, operations, catalogue, artifacts, watchers, config.heartbeat(), ProgramVersion.text());
        coordinator.notifications().adviseWith(api.recovery()::remedy);
        BindableService operators = OperatorServices.operator(api);
        AccessWiring access = AccessWiring.start(config, coordinator, peers.clients(), addresses, watchers, resources);
        List<BindableService> services = new ArrayList<>(access.services());
        services.addAll(List.of(agentLink, operators, OperatorServices.inventory(api.inventory()), peers.service()));
        ReleaseSources published = new PublishedReleases(
                artifacts, DataLayout.downloads(config.data()), ReleaseCheck::problem, System.getenv(), clock);
        ReleaseSourceService sources = OperatorWiring.sources(
                coordinator,
                coordinator.startReleases(published, catalogue, peers::notes, operations, watchers),
                watchers);
        IdentityProvider provider = new IdentityProvider(config.oidc(), new ProxySettings(System.getenv()));
        coordinator.onTick(
                new AccountRenewals(
                        provider,
                        coordinator.stateReader(),
                        coordinator.proposer(),
                        coordinator.members(),
                        clock,
                        watchers)::poll);
        RequestGate gate = new RequestGate(
                coordinator.reads(), coordinator.members(), coordinator.stateReader(), coordinator.config(), watchers);
        ConsoleServices shared = shared(coordinator, api, sources, provider, audit, peers, gate);
        NodeReturnService returns = new NodeReturnService(
                gate,
                api,
                coordinator.stateReader(),
                coordinator.config(),
                coordinator.observer(),
                coordinator::agentInstance);
        services.add(new ServiceTable(NodeReturnGrpc.getServiceDescriptor())
                .unary(NodeReturnGrpc.getBringBackMethod(), returns::bringBack));
        services.add(OperatorServices.reviews(shared.reviews()));
        services.add(OperatorServices.rehearsals(shared.rehearsals()));
        services.add(OperatorServices.remedies(shared.remedies()));
        services.add(OperatorServices.sources(sources));
        services.addAll(audit.start(peers.clients()::channel, shared.audit(), shared.approvals(), resources));
        Optional<ConsoleServer> console = config.web().isEmpty()
                ? Optional.empty()
                : Optional.of(resources.add(new ConsoleServer(config.web().get(), shared)));
        services.add(OperatorServices.console(
                shared.sessions(),
                () -> console.map(ConsoleServer::fingerprint).orElse(""),
                (caller, q) -> new ReportRenderer(shared).compressed(caller, q)));
        TlsFiles tls = ConfigOption.tls(config);
        GrpcServer server = resources.add(GrpcServer.start(
                config.listen().address(),
                tls,
                VerifiedCertificateCache.in(DataLayout.knownCertificates(config.data()), tls.ca()),
                services,
                List.of(audit.interceptor(), access.guard(), new AddressAnnouncement(coordinator.members()))));
        // Closed before the server: it ends the streams the server would wait for.
        resources.add(agentLink);
        MetricsWiring.start(config, coordinator, console, resources);
        return new CoordinatorApp(
                resources, coordinator, server, new ConfigReloader(config, coordinator, messenger, provider), console);
    }

    /** Applies the file's reloadable settings and the recipes, or nothing; the log and {@code rota doctor} report a failure. */
    public void reload(Path file) {
        reloader.reload(file);
        console.ifPresent(ConsoleServer::reload);
    }

    /** Copies this coordinator's backup regularly, and has the doctor report on that. */
    public void copyBackups(Path file, Path data) {
        OwnCopies copies = new OwnCopies(file, data, coordinator.stateReader()::get);
        coordinator.copies().watchCoordinator(copies::problem);
        Thread thread = DaemonThreads.thread("rota-copies", copies);
        resources.add(thread::interrupt);
        thread.start();
    }

    /** The port agents and operators connect to. */
    public int port() {
        return server.port();
    }

    /** Stops in order. Idempotent. */
    @Override
    public void close() {
        resources.close();
    }

    /** The services that gRPC and the console both call. */
    private static ConsoleServices shared(
            Coordinator c,
            OperatorApi api,
            ReleaseSourceService sources,
            IdentityProvider provider,
            AuditWiring audit,
            PeerWiring peers,
            RequestGate gate) {
        StateReader state = c.stateReader();
        ReviewCommands reviews =
                new ReviewCommands(state, c.config(), c.revisions(), c.agents(), peers::notes, c.proposer());
        return new ConsoleServices(
                api,
                audit.approvals(gate, api.plans()),
                new ReviewService(gate, state, reviews, c.clock()),
                new RehearsalService(gate, state, c.rehearsals()),
                new RemedyService(new RemedyContext(
                        gate, api, state, c.config(), Optional.of(audit.trail()), c::delay, c.clock())),
                sources,
                audit.service(gate),
                new ConsoleQueries(gate, state, c.config(), peers.catalogue(), c.admission(), c.clock()),
                new SessionService(gate, state, c.proposer(), c.members(), c.clock()),
                provider,
                audit.trail(),
                c.members(),
                c.clock());
    }
}
