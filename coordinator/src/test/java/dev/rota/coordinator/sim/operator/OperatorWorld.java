package dev.rota.coordinator.sim.operator;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.protocol.OperationKind;
import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.data.CopyPolicy;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.review.ReviewRule;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.CoordinatorStateMachine;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.port.check.ExternalMonitoring;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.MemoryArtifacts;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.sim.Agent;
import dev.rota.coordinator.sim.Breach;
import dev.rota.coordinator.sim.Site;
import dev.rota.wire.agent.v1.StepId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** One run: the machines, the {@link Shop} and the oracles. Callers let virtual time pass until what they wait for has happened. */
final class OperatorWorld extends Site {

    private static final int OBSERVE_MS = 5_000;
    /** Longer than any step that is not a slow migration, with the coordinator's grace. */
    private static final int STUCK_MS = 60_000;

    private final Set<Trait> traits;
    private final Inventory inventory;
    private final Shop shop;
    private final Depot depot;
    private final ShopSteps steps;
    private final Requirements requirements;
    private final RolloutOracle oracle = new RolloutOracle(this);
    private final ShopCensus census = new ShopCensus(this);
    private final ShopEdits edits = new ShopEdits(this);
    private final ShopCommands commands = new ShopCommands(this);
    private final MemoryArtifacts artifacts = new MemoryArtifacts();
    private final Map<Coordinator, Services> services = new HashMap<>();
    private final ShopSource source = new ShopSource(this, artifacts);
    private final Set<String> plansWithLoss = new HashSet<>();
    private final Map<String, Integer> begun = new HashMap<>();
    private Optional<Breach> breach = Optional.empty();
    private Optional<RolloutState> newest = Optional.empty();
    private String working = "n1";
    private long progressMs;
    private long depotRevision;
    private boolean policy;
    private boolean changedOutside;
    private int revision;
    private boolean approval;
    private boolean review;
    private boolean alwaysReview;
    private boolean rehearsal;
    private String rehearsals = "pass";
    private BiFunction<CoordinatorState, Entry, CoordinatorStateMachine.Outcome> ledger =
            CoordinatorStateMachine::apply;

    OperatorWorld(long seed, Set<Trait> traits) {
        super(seed, traits.contains(Trait.THREE_COORDINATORS) ? List.of("c1", "c2", "c3") : List.of("c1"));
        int size = traits.contains(Trait.TWO_NODES) ? 2 : 3;
        boolean grouped = traits.contains(Trait.ROLES) || traits.contains(Trait.SHARDS);
        List<String> nodes = List.of("n1", "n2", "n3", "n5", "n6", "n7")
                .subList(0, traits.contains(Trait.COMPOSE) ? 1 : grouped ? 6 : size);
        this.depot = new Depot(this, traits.contains(Trait.SHARED_HOSTS));
        this.traits = traits;
        List<Inventory.Cluster> clusters = new ArrayList<>(List.of(
                new Inventory.Cluster(
                        ShopRecipe.NAME,
                        product(),
                        nodes.stream().map(n -> new Inventory.Node(n, "")).toList()),
                new Inventory.Cluster(
                        Depot.NAME,
                        Depot.NAME,
                        depot.members().stream()
                                .map(m -> new Inventory.Node(m.name, "", "", m.host()))
                                .toList())));
        if (traits.contains(Trait.STAGING)) {
            clusters.add(new Inventory.Cluster(Staging.NAME, product(), List.of(new Inventory.Node(Staging.NODE, ""))));
        }
        this.inventory = new Inventory(clusters);
        this.shop = new Shop(traits, nodes);
        shop.clockMs = schedule::nowMs;
        shop.onStart = census::started;
        this.steps = new ShopSteps(
                shop,
                id -> committed()
                        .rollout(id)
                        .filter(r -> r.hop().mode() == Mode.FULL_STOP)
                        .isPresent(),
                id -> committed()
                        .rollout(id)
                        .filter(r -> plansWithLoss.contains(r.plan().id())
                                || (traits.contains(Trait.COMPOSE)
                                        && r.hop().rollbackOf().isEmpty()
                                        && Set.of(FailurePolicy.Then.ROLLBACK_NODE, FailurePolicy.Then.ROLLBACK_ALL)
                                                .contains(r.plan()
                                                        .options()
                                                        .failure()
                                                        .then())))
                        .isPresent());
        this.requirements = new Requirements(schedule);
        createCoordinators();
        shop.servers().forEach(s -> addAgent(s.name, new ShopNode(this, s)));
        depot.members().forEach(m -> addAgent(m.name, m));
        if (traits.contains(Trait.STAGING)) {
            addAgent(Staging.NODE, source.staging());
        }
        boot();
        observeForever();
    }

    private void observeForever() {
        shop.write();
        if (policy) {
            source.watch();
        }
        agents().forEach(Agent::report);
        List<Coordinator> up = coordinators();
        up.forEach(c -> up.forEach(other -> c.members().supports(other.members().own(), FeatureLevel.SUPPORTED)));
        schedule.in(OBSERVE_MS, this::observeForever);
    }

    @Override
    protected ClusterConfig.Settings settings(Executor process) {
        ClusterChecks checks = new ClusterChecks(
                Optional.empty(),
                List.of(),
                false,
                PlanDefaults.NONE,
                approval,
                alwaysReview ? ReviewRule.ALWAYS : review ? ReviewRule.REQUIRED : ReviewRule.OPTIONAL,
                Optional.empty(),
                rehearsal);
        return new ClusterConfig.Settings(
                        inventory,
                        ShopRecipe.of(traits, revision),
                        new ExternalMonitoring(
                                commands.onLeader(process),
                                Map.of(ShopRecipe.NAME, checks),
                                ShopCommands.ofCoordinators(),
                                ReviewRule.OPTIONAL),
                        source.settings(policy))
                .with(copies());
    }

    @Override
    protected BiFunction<CoordinatorState, Entry, CoordinatorStateMachine.Outcome> ledger() {
        return (state, entry) -> ledger.apply(state, entry);
    }

    /** Replaces the state machine by one with a mistake. */
    void plant(BiFunction<CoordinatorState, Entry, CoordinatorStateMachine.Outcome> faulty) {
        ledger = faulty;
    }

    @Override
    protected void onBoot(Coordinator coordinator) {
        coordinator
                .config()
                .use(coordinator
                        .config()
                        .settings()
                        .with(source.settings(policy))
                        .with(copies()));
        services.put(coordinator, Services.of(coordinator, artifacts, source));
    }

    @Override
    protected void onCommit(int index) {
        Optional<RolloutState> before = newest;
        // The rollout at work comes before those that wait.
        newest = committed()
                .active(ShopRecipe.NAME)
                .or(() -> committed().inOrder().stream()
                        .filter(r -> r.plan().cluster().equals(ShopRecipe.NAME))
                        .reduce((a, b) -> b));
        try {
            commands.committed(committed());
            oracle.oneAtWork(committed());
            if (!depot.members().isEmpty()) {
                committed()
                        .active(Depot.NAME)
                        .filter(r -> r.revision() != depotRevision)
                        .ifPresent(r -> {
                            depotRevision = r.revision();
                            progressMs = schedule.nowMs();
                        });
                oracle.sharedHosts(committed());
            }
            newest.filter(r -> before.filter(b -> b.id().equals(r.id()) && b.revision() == r.revision())
                            .isEmpty())
                    .ifPresent(r -> {
                        progressMs = schedule.nowMs();
                        oracle.committed(r);
                        atGates(r);
                    });
        } catch (Breach e) {
            breaks(e);
        }
    }

    /** Records a breach where throwing it would pass through the coordinator's own handlers. */
    void breaks(Breach found) {
        breach = breach.or(() -> Optional.of(found));
    }

    /** Lets time pass until the condition holds, but no longer than the limit. Returns whether it holds. */
    boolean await(long limitMs, BooleanSupplier condition) {
        long until = schedule.nowMs() + limitMs;
        while (!condition.getAsBoolean()) {
            if (schedule.nowMs() >= until) {
                return false;
            }
            schedule.step();
            if (breach.isPresent()) {
                throw breach.get();
            }
        }
        return true;
    }

    void sleep(long ms) {
        await(ms, () -> false);
    }

    /** Waits until a step of this phase begins, or until no rollout moves. */
    void awaitPhase(String phase) {
        int before = begun.getOrDefault(phase, 0);
        long start = schedule.nowMs();
        await(
                Integer.MAX_VALUE,
                () -> begun.getOrDefault(phase, 0) > before
                        || schedule.nowMs() - Math.max(start, progressMs) > (moving() ? STUCK_MS : 2_000)
                        || schedule.nowMs() - start > 10L * STUCK_MS);
    }

    /** Waits until no rollout moves, and the agents have reported the result. */
    void settle() {
        awaitPhase("");
        if (!traits.contains(Trait.LONG_WAITS) && !await(3L * STUCK_MS, () -> !atHealthGate())) {
            throw new Breach(
                    "a health gate outlasts its limit", active().orElseThrow().id());
        }
        agents().forEach(Agent::report);
        sleep(300);
    }

    /** Waits until a health gate begins, or until no rollout moves. */
    void awaitHealthGate() {
        await(STUCK_MS, () -> atHealthGate() || !moving());
    }

    private boolean atHealthGate() {
        return active().filter(r -> r.status() instanceof RolloutStatus.Running).stream()
                .flatMap(r -> r.nodes().values().stream())
                .anyMatch(node -> node instanceof NodeState.Gating g && g.purpose() == GatePurpose.VERIFY);
    }

    boolean moving() {
        return Stream.concat(newest.stream(), committed().active(Depot.NAME).stream())
                .anyMatch(r ->
                        r.status() instanceof RolloutStatus.Running || r.status() instanceof RolloutStatus.Stopping);
    }

    void begun(StepId step) {
        begun.merge(step.getPhase(), 1, Integer::sum);
        working = step.getNode();
    }

    /** The node whose step began last. */
    String working() {
        return working;
    }

    /** Edits the configuration and reloads every running coordinator. The setting is approval, review, rehearsal or recipe. */
    void reconfigure(String setting, boolean on) {
        switch (setting) {
            case Requirements.APPROVAL -> approval = on;
            case Requirements.REVIEW -> review = on;
            case Requirements.ALWAYS_REVIEW -> alwaysReview = on;
            case Requirements.REHEARSAL -> rehearsal = on;
            case Requirements.NO_POLICY -> policy = !on;
            case "recipe", "corrected-recipe" -> {
                revision = setting.equals("recipe") ? 1 : ShopRecipe.CORRECTED;
                agents().forEach(a -> a.crash(500));
            }
            case "hazard" -> {
                revision = ShopRecipe.WITH_HAZARD;
                agents().forEach(a -> a.crash(500));
            }
            default -> throw new IllegalArgumentException("no setting " + setting);
        }
        requirements.lift(on ? "nothing" : setting);
        for (Coordinator c : coordinators()) {
            CompletableFuture<List<String>> done = c.configurationChanges().apply(settings(Runnable::run));
            await(Integer.MAX_VALUE, () -> done.isDone() || !coordinators().contains(c));
        }
        if (on) {
            requirements.impose(setting);
        }
    }

    /** What the agents can run: the current recipe, the earlier one, and that of the operating system. */
    List<String> recipeDigests() {
        Recipes now = ShopRecipe.of(traits, revision);
        return Stream.of(now.find(product()), ShopRecipe.of(traits, 0).find(product()), now.find(Recipes.SYSTEM))
                .map(recipe -> recipe.orElseThrow().digest())
                .distinct()
                .toList();
    }

    /** Sets up a machine like a running node, with an agent of its own. */
    void provision(String node, Server like) {
        shop.server(node).ifPresent(old -> agent(node).powerOff());
        Agent agent = addAgent(node, new ShopNode(this, shop.provision(node, like)));
        agent.crash(500);
    }

    /** The rollout that has not ended. */
    Optional<RolloutState> active() {
        return newest.filter(r -> !r.status().ended());
    }

    /** The id of the newest rollout of one of these kinds, or an id that does not exist. */
    String newest(OperationKind... kinds) {
        return committed().inOrder().stream()
                .filter(r -> List.of(kinds).contains(r.plan().operation().kind()))
                .reduce((a, b) -> b)
                .map(RolloutState::id)
                .orElse(ShopRecipe.NAME + "-0");
    }

    /** Backs the coordinators up. The result restores them. */
    Runnable backUp() {
        Runnable journal = backUpJournal();
        Optional<RolloutState> known = newest;
        return () -> {
            journal.run();
            newest = known;
            oracle.journalRestored();
        };
    }

    /** Releases, data or the journal were changed without Rota, so it has reason to ask about them. */
    void changedOutside() {
        changedOutside = true;
        steps.changedOutside();
    }

    boolean wasChangedOutside() {
        return changedOutside;
    }

    void acceptLoss(String planId) {
        plansWithLoss.add(planId);
    }

    /** How rehearsals end from now on: fail, or one of {@link ShopNode#ANSWERS}. */
    void rehearsals(String outcome) {
        rehearsals = outcome;
    }

    String rehearsals() {
        return rehearsals;
    }

    Services services(Coordinator coordinator) {
        return Objects.requireNonNull(services.get(coordinator));
    }

    String product() {
        return ShopRecipe.name(traits);
    }

    Shop shop() {
        return shop;
    }

    Depot depot() {
        return depot;
    }

    ShopSteps steps() {
        return steps;
    }

    Requirements requirements() {
        return requirements;
    }

    RolloutOracle oracle() {
        return oracle;
    }

    ShopCommands commands() {
        return commands;
    }

    ShopEdits edits() {
        return edits;
    }

    ShopCensus census() {
        return census;
    }

    ShopSource source() {
        return source;
    }

    boolean hasPolicy() {
        return policy;
    }

    private CopyPolicy.Table copies() {
        return new CopyPolicy.Table(
                traits.contains(Trait.COPIES)
                        ? new CopyPolicy("/repository", true, 1, Duration.ofDays(7))
                        : CopyPolicy.NONE,
                Map.of());
    }
}
