package dev.rota.coordinator.app;

import static dev.rota.coordinator.app.RoleTable.name;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.common.collect.Maps;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.rota.contract.text.Digest;
import dev.rota.coordinator.artifact.source.PublishedReleases;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.grpc.audit.AuditInterceptor;
import dev.rota.coordinator.grpc.operator.OperatorServices;
import dev.rota.coordinator.grpc.operator.ShopCalls;
import dev.rota.coordinator.grpc.transport.Callers;
import dev.rota.coordinator.http.HttpListener;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.port.release.ReleaseSettings;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.Shop;
import dev.rota.coordinator.runtime.approval.ApprovalCommands;
import dev.rota.coordinator.runtime.audit.AuditRecorder;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.review.ReviewCommands;
import dev.rota.coordinator.runtime.script.RunAdmission;
import dev.rota.coordinator.runtime.script.StandingScripts;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.StandingScript;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.RoleGrant;
import dev.rota.coordinator.service.OperatorApi;
import dev.rota.coordinator.service.OperatorWiring;
import dev.rota.coordinator.service.RequestGate;
import dev.rota.coordinator.service.audit.ApprovalService;
import dev.rota.coordinator.service.audit.AuditService;
import dev.rota.coordinator.service.audit.AuditTrail;
import dev.rota.coordinator.service.console.ConsoleQueries;
import dev.rota.coordinator.service.console.Person;
import dev.rota.coordinator.service.console.SessionService;
import dev.rota.coordinator.service.rehearsal.RehearsalService;
import dev.rota.coordinator.service.remedy.RemedyContext;
import dev.rota.coordinator.service.remedy.RemedyService;
import dev.rota.coordinator.service.request.ScriptRequests;
import dev.rota.coordinator.service.review.ReviewService;
import dev.rota.coordinator.web.ConsoleHandler;
import dev.rota.coordinator.web.ConsoleServices;
import dev.rota.coordinator.web.ReportRenderer;
import dev.rota.coordinator.web.oidc.IdentityProvider;
import dev.rota.coordinator.web.view.Action;
import dev.rota.coordinator.web.view.Links;
import dev.rota.net.ProxySettings;
import dev.rota.wire.operator.v1.AddFreezeRequest;
import dev.rota.wire.operator.v1.AddWindowRequest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.RemoveFromCalendarRequest;
import dev.rota.wire.operator.v1.RunScriptRequest;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every call and every route of the console, for the admins of two clusters, when everything that exists belongs to the cluster chat. */
final class ClusterRightsTest {
    private static final Identity.Operator ROOT = operator("oidc:root", "admin");
    private static final Identity.Operator OWNER = operator("oidc:owner", "admin:chat");
    private static final Identity.Operator OTHER = operator("oidc:other", "admin:wiki");

    /** The routes that are open to both and filter their pages, and those that need all clusters. Every other route is only the owner's. */
    private static final Set<String> FILTERED = Set.of(
            "GET /", "GET /calendar", "GET /scripts", "GET /releases", "GET /history", "GET /audit", "GET /session");

    private static final Set<String> GLOBAL = Set.of("POST /pause-all", "POST /resume-all");

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private Shop shop;
    private ConsoleServices services;
    private Server server;
    private ManagedChannel channel;
    private String plan;
    private volatile Identity caller = ROOT;

    private static Identity.Operator operator(String name, String grant) {
        return new Identity.Operator(name, RoleGrant.parse(grant).orElseThrow());
    }

    private static Person person(Identity.Operator operator) {
        return new Person(
                "https://id.example.org", operator.name(), operator.name(), Optional.of(operator.grant()), "");
    }

    @BeforeEach
    void start(@TempDir Path directory) throws IOException, JournalException {
        Files.writeString(directory.resolve("pages.yaml"), Installation.RECIPE.replace("shop", "pages"));
        shop = new Shop(directory);
        Coordinator c = shop.coordinator();
        withWiki("pages", "");
        AuditRecorder recorder = new AuditRecorder(
                c.proposer(),
                c.members(),
                (leader, events) -> CompletableFuture.failedFuture(new IOException("unreachable")),
                c.clock());
        c.proposer().intercept(recorder);
        c.startScripts(shop.operations());
        OperatorApi api = ShopCalls.api(shop);
        RequestGate gate = new RequestGate(c.reads(), c.members(), c.stateReader(), c.config(), Runnable::run);
        PublishedReleases published = new PublishedReleases(
                shop.store(),
                directory.resolve("downloads"),
                (recipe, name, content) -> Optional.empty(),
                Map.of(),
                c.clock());
        services = new ConsoleServices(
                api,
                new ApprovalService(
                        gate, new ApprovalCommands(c.stateReader(), c.config(), c.proposer(), c.clock()), api.plans()),
                new ReviewService(
                        gate,
                        c.stateReader(),
                        new ReviewCommands(
                                c.stateReader(),
                                c.config(),
                                c.revisions(),
                                c.agents(),
                                shop.catalogue()::notes,
                                c.proposer()),
                        c.clock()),
                new RehearsalService(gate, c.stateReader(), c.rehearsals()),
                new RemedyService(new RemedyContext(
                        gate, api, c.stateReader(), c.config(), Optional.empty(), c::delay, c.clock())),
                OperatorWiring.sources(
                        c,
                        c.startReleases(
                                published, shop.catalogue(), shop.catalogue()::notes, shop.operations(), Runnable::run),
                        Runnable::run),
                new AuditService(gate, c.stateReader(), recorder),
                new ConsoleQueries(gate, c.stateReader(), c.config(), shop.catalogue(), c.admission(), c.clock()),
                new SessionService(gate, c.stateReader(), c.proposer(), c.members(), c.clock()),
                new IdentityProvider(Optional.empty(), new ProxySettings(Map.of())),
                new AuditTrail(recorder, c.stateReader()),
                c.members(),
                c.clock());
        String name = InProcessServerBuilder.generateName();
        server = InProcessServerBuilder.forName(name)
                .addService(OperatorServices.operator(api))
                .addService(OperatorServices.inventory(api.inventory()))
                .addService(OperatorServices.audit(services.audit()))
                .addService(OperatorServices.approvals(services.approvals()))
                .addService(OperatorServices.reviews(services.reviews()))
                .addService(OperatorServices.rehearsals(services.rehearsals()))
                .addService(OperatorServices.remedies(services.remedies()))
                .addService(OperatorServices.sources(services.sources()))
                .addService(OperatorServices.console(
                        services.sessions(), () -> "", new ReportRenderer(services)::compressed))
                .intercept(new AuditInterceptor(services.trail()))
                .intercept(new AsCaller())
                .build()
                .start();
        channel = InProcessChannelBuilder.forName(name).build();
        fillChat();
    }

    private void withWiki(String recipe, String host) {
        ClusterConfig config = shop.coordinator().config();
        ClusterConfig.Settings old = config.settings();
        Inventory.Cluster wiki =
                new Inventory.Cluster("wiki", recipe, List.of(new Inventory.Node("w1", "", "", host)), new TreeMap<>());
        config.use(new ClusterConfig.Settings(
                new Inventory(List.of(old.inventory().clusters().get(0), wiki)),
                old.recipes(),
                old.outside(),
                new ReleaseSettings(
                        Optional.empty(),
                        Optional.empty(),
                        Map.of(),
                        URI.create("http://127.0.0.1:1/"),
                        "",
                        List.of(),
                        Map.of())));
    }

    private void fillChat() throws IOException {
        var api = OperatorGrpc.newBlockingStub(channel);
        api.addWindow(
                parse(
                        AddWindowRequest.class,
                        "window {name: 'chat-only' zone: 'UTC' start: '2027-04-01T02:00' rule: 'FREQ=DAILY' duration_ms: 36000000 scope {clusters: 'chat'}}"));
        api.addWindow(
                parse(
                        AddWindowRequest.class,
                        "window {name: 'shared' zone: 'UTC' start: '2027-04-01T20:00' duration_ms: 3600000 scope {clusters: ['chat', 'wiki']}}"));
        api.addFreeze(
                parse(
                        AddFreezeRequest.class,
                        "freeze {name: 'chat-only' reason: 'r' from {seconds: 2000000000} to {seconds: 2000100000} scope {clusters: 'chat'}}"));
        assertThat(api.runScript(parse(
                                RunScriptRequest.class,
                                "script {name: 'chat-job' steps {operation {cluster: 'chat' restart: true}}}"))
                        .getProblemsList())
                .isEmpty();
        await().until(() -> shop.coordinator()
                .state()
                .runs()
                .find("chat-job-1")
                .filter(run -> run.ended())
                .isPresent());
        assertThat(api.runScript(
                                parse(
                                        RunScriptRequest.class,
                                        "script {name: 'chat-only' repeat: true in_window: 'chat-only' steps {operation {cluster: 'chat' restart: true}}}"))
                        .getProblemsList())
                .isEmpty();
        plan = api.createPlan(parse(CreatePlanRequest.class, "cluster: 'chat' to: '2.0'"))
                .getId();
    }

    private static <T extends Message> T parse(Class<T> type, String text) throws IOException {
        return TextFormat.parse("request_id: '" + UUID.randomUUID() + "' " + text, type);
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
        shop.close();
    }

    private List<MethodDescriptor<?, ?>> served() {
        // A link needs a certificate. RoleTableTest has it, and the calls for tokens and identities.
        return server.getServices().stream()
                .flatMap(service -> service.getMethods().stream())
                .<MethodDescriptor<?, ?>>map(method -> method.getMethodDescriptor())
                .filter(method -> !name(method).endsWith("ConsoleLink"))
                .sorted(Comparator.comparing(RoleTable::name))
                .toList();
    }

    @Test
    void everyCallWithTheScopeOwnIsServedHere() throws ReflectiveOperationException {
        assertThat(served())
                .containsAll(RoleTable.methods().stream()
                        .filter(method -> RoleTable.scope(method).equals("own"))
                        .toList());
    }

    @Test
    void noCallShowsOrChangesAnotherCluster() {
        caller = OTHER;
        for (MethodDescriptor<?, ?> method : served()) {
            RoleTable.Outcome named = RoleTable.call(channel, method, RoleTable.aboutChat(plan));
            assertThat(named.denied())
                    .as("%s: %s", name(method), named)
                    .isEqualTo(!RoleTable.scope(method).equals("any"));
            assertThat(RoleTable.call(channel, method, Map.of()).text())
                    .as(name(method))
                    .doesNotContain("chat", "shop", "n1");
        }
        assertThat(RoleTable.call(channel, OperatorGrpc.getReadLogsMethod(), Map.of("rollout", "'chat-1'"))
                        .denied())
                .isTrue();
        assertThat(RoleTable.call(channel, OperatorGrpc.getReadLogsMethod(), Map.of("rollout", "'wiki'"))
                        .status()
                        .getCode())
                .isEqualTo(Status.Code.NOT_FOUND);
        assertThat(RoleTable.call(channel, OperatorGrpc.getGetCalendarMethod(), Map.of())
                        .text())
                .contains("shared");
        for (String subject : List.of("n1", "chat-1", "cha", "chat-job", "chat-job-1", "chat-only", plan)) {
            assertThat(RoleTable.call(channel, OperatorGrpc.getExplainMethod(), Map.of("subject", "'" + subject + "'"))
                            .denied())
                    .as(subject)
                    .isTrue();
        }
    }

    @Test
    void anotherClustersWindowOrFreezeIsLikeOneThatDoesNotExist() {
        caller = OTHER;
        String script = "{name: 'new' repeat: true in_window: 'NAME' steps {run {command: 'c' cluster: 'wiki'}}}";
        Map<MethodDescriptor<?, ?>, Map<String, String>> requests = Map.of(
                OperatorGrpc.getCreatePlanMethod(),
                        Map.of("cluster", "'wiki'", "restart", "true", "in_window", "'NAME'"),
                OperatorGrpc.getRunScriptMethod(), Map.of("script", script),
                OperatorGrpc.getPreviewWindowsMethod(), Map.of("name", "'NAME'"),
                OperatorGrpc.getRemoveWindowMethod(), Map.of("name", "'NAME'"),
                OperatorGrpc.getRemoveFreezeMethod(), Map.of("name", "'NAME'"));

        requests.forEach((method, request) -> {
            RoleTable.Outcome missing = RoleTable.call(channel, method, naming("typo", request));
            RoleTable.Outcome foreign = RoleTable.call(channel, method, naming("chat-only", request));
            assertThat(missing.status().getDescription())
                    .as(name(method))
                    .contains("typo")
                    .doesNotContain("chat");
            assertThat(foreign.status().toString().replace("chat-only", "typo"))
                    .isEqualTo(missing.status().toString());
        });
    }

    private static Map<String, String> naming(String name, Map<String, String> request) {
        return Maps.transformValues(request, value -> value.replace("NAME", name));
    }

    @Test
    void aLimitedOperatorCanRepeatARemoval() throws IOException {
        caller = OWNER;
        var api = OperatorGrpc.newBlockingStub(channel);
        RemoveFromCalendarRequest removal = parse(RemoveFromCalendarRequest.class, "name: 'chat-only'");

        assertThat(api.removeFreeze(removal).getName()).isEqualTo("chat-only");
        assertThat(api.removeFreeze(removal).getName()).isEqualTo("chat-only");
    }

    @Test
    void aStoredScriptNeitherRunsInAnotherClustersWindowNorKeepsIt() throws IOException {
        var api = OperatorGrpc.newBlockingStub(channel);
        RunScriptRequest request = parse(
                RunScriptRequest.class,
                "script {name: 'guest' repeat: true in_window: 'chat-only' steps {run {command: 'c' cluster: 'wiki'}}}");
        assertThat(api.runScript(request).getProblemsList())
                .anyMatch(p -> p.getCode().equals("WINDOW_SCOPE"));
        Coordinator c = shop.coordinator();
        StandingScripts scripts = new StandingScripts(c.stateReader(), c.config(), c.proposer(), c.clock());
        Script script = assertDoesNotThrow(() -> ScriptRequests.read(request.getScript()))
                .script();
        // Version 1.3 has accepted it.
        StandingScript stored = scripts.submit("stored", script, "ops").join();
        scripts.remove("removed", "chat-only").join();

        assertThat(scripts.obstacle(stored).orElseThrow()).contains("limited to other clusters");
        assertThat(RunAdmission.admission(c.state().calendar(), script, shop.now())
                        .code())
                .isEqualTo("NO_WINDOW");
        caller = OWNER;
        assertThat(api.removeWindow(parse(RemoveFromCalendarRequest.class, "name: 'chat-only'"))
                        .getName())
                .isEqualTo("chat-only");
    }

    @Test
    void theOwnerMakesEveryCallThatDoesNotNeedAllClusters() {
        caller = OWNER;
        for (String subject : List.of("n1", "chat-1", "chat-job", "chat-job-1", "chat-only", plan)) {
            assertThat(RoleTable.call(channel, OperatorGrpc.getExplainMethod(), Map.of("subject", "'" + subject + "'"))
                            .status()
                            .getCode())
                    .as(subject)
                    .isEqualTo(Status.Code.OK);
        }
        for (MethodDescriptor<?, ?> method : served()) {
            RoleTable.Outcome outcome = RoleTable.call(channel, method, RoleTable.aboutChat(plan));
            assertThat(outcome.denied())
                    .as("%s: %s", name(method), outcome)
                    .isEqualTo(RoleTable.scope(method).equals("all"));
            assertThat(outcome.status().getCode()).as(name(method)).isNotIn(Status.Code.INTERNAL, Status.Code.UNKNOWN);
        }
    }

    @Test
    void whatAffectsAnotherClusterNeedsItsRightsToo() {
        withWiki("shop", "n1");
        caller = OWNER;
        String restart = " steps {operation {cluster: 'chat' restart: true}}";
        for (String steps : List.of(
                restart + " steps {operation {cluster: 'wiki' restart: true}}",
                restart + " finally_steps {run {command: 'c' cluster: 'wiki'}}",
                restart + " steps {run {command: 'c'}}",
                restart + " steps {check {command: 'c'}}",
                " steps {operation {cluster: 'chat' restart: true} only_if {command: 'c'}}",
                " steps {announce: 'all'}",
                " steps {operation {cluster: 'chat' patch {}}}",
                " steps {operation {cluster: 'chat' to: 'latest'}}")) {
            assertDenied(OperatorGrpc.getRunScriptMethod(), Map.of("script", "{name: 'new'" + steps + "}"));
        }
        assertDenied(OperatorGrpc.getCreatePlanMethod(), Map.of("cluster", "'chat'", "patch", "{}"));
        assertDenied(OperatorGrpc.getCreatePlanMethod(), Map.of("cluster", "'chat'", "restore_node", "'w1'"));
        assertDenied(OperatorGrpc.getCreatePlanMethod(), Map.of("cluster", "'chat'", "self_upgrade", "{}"));
        assertDenied(OperatorGrpc.getRemoveWindowMethod(), Map.of("name", "'shared'"));
        assertDenied(
                OperatorGrpc.getAddWindowMethod(),
                Map.of(
                        "replace",
                        "true",
                        "window",
                        "{name: 'shared' zone: 'UTC' start: '2027-04-01T20:00' duration_ms: 60000 scope {clusters: 'chat'}}"));
        assertDenied(OperatorGrpc.getAddFreezeMethod(), Map.of("freeze", "{reason: 'all clusters'}"));
        for (MethodDescriptor<?, ?> method : served()) {
            if (name(method)
                    .matches(".*/(AddRelease|ImportNotes|WithdrawRelease|RemoveRelease|RecordReview|FetchRelease)")) {
                assertDenied(method, Map.of("cluster", "'chat'", "product", "'shop'", "version", "'2.0'"));
            }
        }
        caller = OTHER;
        assertDenied(
                OperatorGrpc.getRunScriptMethod(),
                Map.of("script", "{name: 'chat-only' steps {operation {cluster: 'wiki' restart: true}}}"));
        assertDenied(OperatorGrpc.getCreatePlanMethod(), Map.of("cluster", "'wiki'", "rollback_of", "'chat-1'"));
    }

    private void assertDenied(MethodDescriptor<?, ?> method, Map<String, String> request) {
        RoleTable.Outcome outcome = RoleTable.call(channel, method, request);
        assertThat(outcome.denied())
                .as("%s %s: %s", name(method), request, outcome)
                .isTrue();
    }

    @Test
    void everyRouteOfTheConsoleKeepsToTheScope() throws IOException, InterruptedException {
        ConsoleHandler console = new ConsoleHandler(services);
        try (HttpListener listener = HttpListener.start(
                "web", new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.empty(), console)) {
            String other = services.sessions().signIn(person(OTHER)).join();
            String owner = services.sessions().signIn(person(OWNER)).join();
            for (String route : new TreeSet<>(console.routes())) {
                HttpResponse<String> page = visit(listener, other, route);
                assertThat(page.statusCode()).as(route).isEqualTo(FILTERED.contains(route) ? 200 : 403);
                if (FILTERED.contains(route)) {
                    assertThat(page.body().replaceAll("placeholder=\"[^\"]*", ""))
                            .as(route)
                            .doesNotContain("chat", "shop");
                }
            }
            for (String route : new TreeSet<>(console.routes())) {
                HttpResponse<String> page = visit(listener, owner, route);
                assertThat(page.statusCode() == 403)
                        .as("%s: %s", route, page.body())
                        .isEqualTo(GLOBAL.contains(route));
                assertThat(page.statusCode()).as(route).isLessThan(500);
            }
        }
    }

    @Test
    void aStalePageRemovesNothingAndARemovalIsInTheAuditLogOfItsCluster() throws IOException, InterruptedException {
        try (HttpListener listener = console()) {
            String owner = services.sessions().signIn(person(OWNER)).join();
            String seen = "do=remove&seen=" + Action.seen(TimeCodec.timestamp(shop.now()));
            for (String route :
                    List.of("POST /scripts/*/control", "POST /freezes/*/remove", "POST /windows/*/remove")) {
                assertThat(visit(listener, owner, route, "do=remove&seen=1-0").body())
                        .as(route)
                        .contains("chat-only has changed since");
                assertThat(visit(listener, owner, route, seen).statusCode())
                        .as(route)
                        .isEqualTo(303);
            }

            assertThat(visit(listener, owner, "GET /audit?cluster=chat").body())
                    .contains("remove-standing-script", "remove-freeze", "remove-window");
        }
    }

    @Test
    void aLimitedOperatorIsOfferedNoSharedWindowAndSeesNoOtherScript() throws IOException, InterruptedException {
        try (HttpListener listener = console()) {
            String other = services.sessions().signIn(person(OTHER)).join();

            assertThat(visit(listener, other, "GET /calendar").body())
                    .contains("shared", "It also applies to other clusters")
                    .doesNotContain("/windows/shared/remove");
            for (String script : List.of("chat-only", "chat-job", "chat-job-1", "typo")) {
                assertThat(visit(listener, other, "GET /scripts?show=" + script).statusCode())
                        .as(script)
                        .isEqualTo(403);
            }
        }
    }

    @Test
    void anotherOperatorsScriptIsReplacedOnlyAfterAPageHasSaidSo() throws IOException, InterruptedException {
        String script = "{name: chat-only, in-window: chat-only, repeat: true, steps: [restart: {cluster: chat}]}";
        String form = "do=run&script=" + Links.encode(script + "\n#".repeat(30_000));
        try (HttpListener listener = console()) {
            String owner = services.sessions().signIn(person(OWNER)).join();

            Document page =
                    Jsoup.parse(visit(listener, owner, "POST /scripts", form).body());
            assertThat(page.select("#run-script").text()).as(page.text()).isEqualTo("Replace the script of oidc:root");
            assertThat(submitter("chat-only")).isEqualTo("oidc:root");

            String seen = page.expectFirst("form[action=/scripts] [name=seen]").val();
            visit(listener, owner, "POST /scripts", form + "&seen=" + seen);
            assertThat(submitter("chat-only")).isEqualTo("oidc:owner");
            assertThat(visit(listener, owner, "POST /scripts", form.repeat(4)).body())
                    .contains("The form is too large");
        }
    }

    private String submitter(String script) {
        return Objects.requireNonNull(
                        shop.coordinator().state().runs().standing().get(script))
                .by();
    }

    private HttpListener console() throws IOException {
        return HttpListener.start(
                "web",
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Optional.empty(),
                new ConsoleHandler(services));
    }

    @Test
    void theConsolePlansAReload() throws IOException, InterruptedException {
        shop.moduleChanged();
        try (HttpListener listener = console()) {
            String owner = services.sessions().signIn(person(OWNER)).join();
            assertThat(visit(listener, owner, "GET /clusters/chat").body()).contains("/clusters/chat/reload");
            HttpResponse<String> created = visit(listener, owner, "POST /clusters/chat/reload", "modules=carts");
            assertThat(created.statusCode()).as(created.body()).isEqualTo(303);
            assertThat(visit(
                                    listener,
                                    owner,
                                    "GET "
                                            + created.headers()
                                                    .firstValue("Location")
                                                    .orElseThrow())
                            .body())
                    .contains("carts", "do-apply");
        }
    }

    private HttpResponse<String> visit(HttpListener listener, String cookie, String route)
            throws IOException, InterruptedException {
        String form = route.contains("/runs/")
                ? "do=abort"
                : route.endsWith("/freezes") ? "to=2040-01-01T00:00" : "do=pause&to=2.0";
        return visit(
                listener,
                cookie,
                route,
                form
                        + "&zone=UTC&cluster=chat&duration=1h&reason=r&script=%7Bname:+new,+steps:+%5B%7Brestart:+%7Bcluster:+chat%7D%7D%5D%7D");
    }

    private HttpResponse<String> visit(HttpListener listener, String cookie, String route, String form)
            throws IOException, InterruptedException {
        String path = route.split(" ", 2)[1];
        String subject = switch (path.split("/", -1)[1]) {
            case "clusters" -> "chat";
            case "plans" -> plan;
            case "rollouts" -> "chat-1";
            case "runs" -> "chat-job-1";
            case "notes", "reviews" -> "shop";
            default -> "chat-only";
        };
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + listener.port() + path.replace("*", subject)))
                .header("Cookie", "__Host-rota=" + cookie);
        if (route.startsWith("POST")) {
            request.header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(HttpRequest.BodyPublishers.ofString(form + "&csrf=" + Digest.sha256("csrf " + cookie)));
        }
        return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private final class AsCaller implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            return Contexts.interceptCall(Context.current().withValue(Callers.IDENTITY, caller), call, headers, next);
        }
    }
}
