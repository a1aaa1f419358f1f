package dev.rota.coordinator.runtime.agents;

import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.port.AgentLinks;
import dev.rota.internal.ReplacedFacts;
import dev.rota.wire.agent.v1.Artifact;
import dev.rota.wire.agent.v1.BackupList;
import dev.rota.wire.agent.v1.ChangeTestAccount;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.ListBackups;
import dev.rota.wire.agent.v1.ListModules;
import dev.rota.wire.agent.v1.ModuleList;
import dev.rota.wire.agent.v1.ReplacedDataResult;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.TestAccountResult;
import dev.rota.wire.agent.v1.UseReplacedData;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Queries agents for their backups, modules and packages, and has them change their test accounts and replaced data. Thread-safe. */
public final class AgentQueries {
    /** The timeout for listing backups. An agent of an older version may never respond. */
    private static final Duration FOR_BACKUPS = Duration.ofSeconds(5);

    /** The agent measures for 10 seconds. */
    private static final Duration FOR_ROOM = Duration.ofSeconds(13);

    /** The agent gives a repository 20 seconds. */
    private static final Duration FOR_COPIES = Duration.ofSeconds(25);
    /** Allows for fetching the offered modules and comparing them with the product's tools. Shorter than the command line's timeout. */
    private static final Duration FOR_MODULES = Duration.ofSeconds(25);
    /** Includes refreshing the package lists. The command line waits 50 seconds for a plan. */
    private static final Duration FOR_PACKAGES = Duration.ofSeconds(45);

    /** The agent changes the account and logs in with it. An agent of an older version never responds. */
    public static final Duration FOR_TEST_ACCOUNTS = Duration.ofSeconds(40);

    private final QueryRound.Table<BackupList> backups;
    private final QueryRound.Table<ModuleList> modules;
    private final QueryRound.Table<TestAccountResult> testAccounts;
    private final QueryRound.Table<ReplacedDataResult> replacedData;
    private final LongSupplier term;

    /** {@code timers} ends the rounds in which an agent does not respond. {@code term} supplies the leader's term. */
    public AgentQueries(AgentLinks links, ScheduledExecutorService timers, LongSupplier term) {
        this.backups = new QueryRound.Table<>(links, timers, FOR_BACKUPS);
        this.modules = new QueryRound.Table<>(links, timers, FOR_MODULES);
        this.testAccounts = new QueryRound.Table<>(links, timers, FOR_TEST_ACCOUNTS);
        this.replacedData = new QueryRound.Table<>(links, timers, ReplacedFacts.MERGE_LIMIT.plusMinutes(1));
        this.term = term;
    }

    /** Lists the backups by node, and the copies in a repository unless that is empty. Omits agents that do not respond in time. */
    public CompletableFuture<SortedMap<String, BackupList>> backups(Collection<String> nodes, ListBackups request) {
        return backups.ask(
                nodes,
                request.getRepository().isEmpty() ? FOR_BACKUPS : FOR_COPIES,
                id -> CoordinatorMessage.newBuilder()
                        .setListBackups(request.toBuilder().setRequestId(id))
                        .build());
    }

    /** Asks each node what the backup of its step's hop needs. Omits agents that do not respond in time. */
    public CompletableFuture<SortedMap<String, BackupList>> room(
            Collection<String> nodes, Function<String, RunStep> steps) {
        SortedMap<String, BackupList> answers = new ConcurrentSkipListMap<>();
        CompletableFuture<?>[] rounds = nodes.stream()
                .map(node -> backups.ask(
                                List.of(node),
                                FOR_ROOM,
                                id -> CoordinatorMessage.newBuilder()
                                        .setListBackups(ListBackups.newBuilder()
                                                .setRequestId(id)
                                                .setRoomFor(steps.apply(node)))
                                        .build())
                        .thenAccept(answers::putAll))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(rounds).thenApply(done -> answers);
    }

    /**
     * Lists the product's modules by node, omitting agents that do not respond in time.
     *
     * @param names the modules to list; empty for all
     * @param offered an archive to compare with instead of the installed files
     */
    public CompletableFuture<SortedMap<String, ModuleList>> modules(
            Collection<String> nodes, List<String> names, Optional<Artifact> offered) {
        return modules.ask(nodes, id -> {
            ListModules.Builder q = ListModules.newBuilder()
                    .setRequestId(id)
                    .setTerm(term.getAsLong())
                    .addAllNames(names);
            offered.ifPresent(q::setOffered);
            return CoordinatorMessage.newBuilder().setListModules(q).build();
        });
    }

    /** Lists the available operating system updates by node, using the recipe {@code system}. */
    public CompletableFuture<SortedMap<String, ModuleList>> packages(Collection<String> nodes, Recipe system) {
        return askPackageManagers(nodes, system, false);
    }

    /** Where the nodes get their releases, according to this revision of their recipe. */
    public CompletableFuture<SortedMap<String, ModuleList>> origins(Collection<String> nodes, Recipe recipe) {
        return askPackageManagers(nodes, recipe, true);
    }

    private CompletableFuture<SortedMap<String, ModuleList>> askPackageManagers(
            Collection<String> nodes, Recipe recipe, boolean origin) {
        return modules.ask(
                nodes,
                FOR_PACKAGES,
                id -> CoordinatorMessage.newBuilder()
                        .setListModules(ListModules.newBuilder()
                                .setRequestId(id)
                                .setTerm(term.getAsLong())
                                .setRecipe(recipe.name())
                                .setRecipeDigest(recipe.digest())
                                .setOrigin(origin))
                        .build());
    }

    /**
     * Lets an agent create its test account, or remove that of a node. The result is empty if it does not respond within the limit.
     *
     * @param remove that node; empty to create
     */
    public CompletableFuture<Optional<TestAccountResult>> changeTestAccount(
            String agent, String remove, Duration limit) {
        return testAccounts
                .ask(
                        List.of(agent),
                        limit,
                        id -> CoordinatorMessage.newBuilder()
                                .setChangeTestAccount(ChangeTestAccount.newBuilder()
                                        .setRequestId(id)
                                        .setTerm(term.getAsLong())
                                        .setRemove(remove))
                                .build())
                .thenApply(answers -> Optional.ofNullable(answers.get(agent)));
    }

    /** Lets an agent merge or discard the data that a hop has replaced. The result is empty if it does not respond in time. */
    public CompletableFuture<Optional<ReplacedDataResult>> useReplacedData(String node, String hop, boolean merge) {
        return replacedData
                .ask(
                        List.of(node),
                        id -> CoordinatorMessage.newBuilder()
                                .setUseReplacedData(UseReplacedData.newBuilder()
                                        .setRequestId(id)
                                        .setTerm(term.getAsLong())
                                        .setHop(hop)
                                        .setMerge(merge))
                                .build())
                .thenApply(answers -> Optional.ofNullable(answers.get(node)));
    }

    public void answered(String node, ReplacedDataResult result) {
        replacedData.answered(node, result.getRequestId(), result);
    }

    public void answered(String node, TestAccountResult result) {
        testAccounts.answered(node, result.getRequestId(), result);
    }

    public void answered(String node, BackupList list) {
        backups.answered(node, list.getRequestId(), list);
    }

    public void answered(String node, ModuleList list) {
        modules.answered(node, list.getRequestId(), list);
    }

    /** Stops waiting for an agent that has disconnected. */
    public void gone(String node) {
        backups.gone(node);
        modules.gone(node);
        testAccounts.gone(node);
        replacedData.gone(node);
    }
}
