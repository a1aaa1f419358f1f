package dev.rota.coordinator.service.rights;

import com.google.common.collect.Maps;
import dev.rota.contract.loader.Recipes;
import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.text.Text;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.runtime.calendar.CalendarChanges;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.rehearsal.RehearsalLookup;
import dev.rota.coordinator.script.CheckTarget;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.Runs;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.StandingScript;
import dev.rota.coordinator.script.Task;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.service.request.CalendarRequests;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.RemoveFromCalendarRequest;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides what lies within one operator's clusters. A reference that matches nothing is denied like one to another cluster, so that the answer reveals nothing.
 *
 * <p>The methods that return nothing are for a {@link Requirement}. The others filter lists, and pass everything for an operator without a limit.
 */
public final class ClusterRights {
    private final Identity.Operator operator;
    private final StateReader state;
    private final Inventory inventory;

    /** What a request needs of a limited operator. */
    public interface Requirement {
        /** Nothing: the response is about no cluster, or the service filters it. */
        Requirement NONE = rights -> {};

        void check(ClusterRights rights) throws Refusal;
    }

    public ClusterRights(Identity.Operator operator, StateReader state, Inventory inventory) {
        this.operator = operator;
        this.state = state;
        this.inventory = inventory;
    }

    /** The refusal for an operator whose limit excludes a request. */
    public static Refusal denied(Identity.Operator operator, String why) {
        return new Refusal(
                Refusal.Kind.DENIED,
                operator.name() + " has rights only on "
                        + String.join(", ", operator.grant().clusters()) + ", and " + why);
    }

    public boolean limited() {
        return operator.grant().limited();
    }

    public boolean has(String cluster) {
        return !limited() || operator.grant().clusters().contains(cluster);
    }

    /** No clusters stand for the whole installation. */
    public boolean hasAll(Collection<String> clusters) {
        return !limited() || (!clusters.isEmpty() && clusters.stream().allMatch(this::has));
    }

    /** Whether a window or freeze for these clusters applies to any of the operator's. */
    public boolean isAffected(Collection<String> clusters) {
        return clusters.isEmpty() || clusters.stream().anyMatch(this::has);
    }

    public boolean sees(Plan plan) {
        return !limited() || (has(plan.cluster()) && !plan.operation().spansAllClusters());
    }

    public boolean sees(Script script) {
        return !limited() || (hasAll(affected(script)) && !runsOnCoordinator(script));
    }

    public boolean seesRollout(String id) {
        return !limited() || state.get().rollout(id).filter(r -> sees(r.plan())).isPresent();
    }

    /** Whether the operator sees the run or standing script with this id or name. */
    public boolean seesRun(String reference) {
        Runs runs = state.get().runs();
        Optional<Script> script = runs.find(reference)
                .map(Run::script)
                .or(() -> Optional.ofNullable(runs.standing().get(reference)).map(StandingScript::script))
                .or(() -> runs.named(reference).map(Run::script));
        return !limited() || script.filter(this::sees).isPresent();
    }

    public boolean seesProduct(String product) {
        return !limited() || users(product).stream().anyMatch(this::has);
    }

    /** All clusters of a product share its catalogue. Rota's own releases reach every host. */
    public boolean changesProduct(String product) {
        return !limited() || (hasAll(users(product)) && !product.equals(Recipes.ROTA));
    }

    public void cluster(String name) throws Refusal {
        requireKnown(has(name), name);
    }

    /** An empty name asks for all clusters, which the service then filters. */
    public void clusterIfNamed(String name) throws Refusal {
        if (!name.isEmpty()) {
            cluster(name);
        }
    }

    public void node(String name) throws Refusal {
        requireKnown(inventory.clusterOf(name).filter(c -> has(c.name())).isPresent(), name);
    }

    /** If a node and a cluster have this name, both must be permitted. */
    public void nodeOrCluster(String name) throws Refusal {
        requireKnown(
                hasAll(Stream.concat(inventory.clusterOf(name).stream(), inventory.cluster(name).stream())
                        .map(Inventory.Cluster::name)
                        .toList()),
                name);
    }

    public void readPlan(String reference) throws Refusal {
        var unused = visible(reference, () -> state.plan(reference));
    }

    public void changePlan(String reference) throws Refusal {
        hosts(visible(reference, () -> state.plan(reference)));
    }

    public void readRollout(String reference) throws Refusal {
        var unused = rollout(reference);
    }

    /** Also needed for its logs, which have the output of every node that it touches. */
    public void changeRollout(String reference) throws Refusal {
        hosts(rollout(reference));
    }

    /** A rollout's evidence counts for every cluster of its product. */
    public void changeEvidence(String rollout) throws Refusal {
        changeProduct(rollout(rollout).product());
    }

    public void newPlan(CreatePlanRequest q) throws Refusal {
        List<String> nodes = Stream.concat(q.getRejoinList().stream(), Stream.of(q.getRestoreNode()))
                .filter(node -> !node.isEmpty())
                .toList();
        for (String node : nodes) {
            node(node);
        }
        // The cluster of a restore follows from its node.
        if (nodes.isEmpty()) {
            cluster(q.getCluster());
        }
        for (String rollout : List.of(q.getRollbackOf(), q.getReload().getRollout())) {
            if (!rollout.isEmpty()) {
                readRollout(rollout);
            }
        }
        usedWindow(q.getInWindow());
        if (q.hasPatch()) {
            require(hasAll(onHostsOf(q.getCluster())), "other clusters share these hosts");
        }
    }

    public void rehearsal(String subject) throws Refusal {
        if (inventory.cluster(subject).isPresent()) {
            cluster(subject);
        } else {
            requireKnown(
                    Futures.found(() -> RehearsalLookup.newest(state, subject))
                                    .filter(r -> has(r.cluster()))
                                    .isPresent()
                            || Futures.found(() -> state.plan(subject))
                                    .filter(this::sees)
                                    .isPresent(),
                    subject);
        }
    }

    public void run(String reference) throws Refusal {
        requireKnown(
                Futures.found(() -> state.run(reference))
                        .filter(run -> sees(run.script()))
                        .isPresent(),
                reference);
    }

    public void standingScript(String name) throws Refusal {
        requireKnown(
                Optional.ofNullable(state.get().runs().standing().get(name))
                        .filter(s -> sees(s.script()))
                        .isPresent(),
                name);
    }

    /** A script that is not {@code complete} lacks its invalid steps, and is only checked. */
    public void script(Script script, boolean complete) throws Refusal {
        require(!runsOnCoordinator(script), "the script runs a command on the coordinator");
        for (String cluster : script.clusters()) {
            cluster(cluster);
        }
        require(affected(script).stream().allMatch(this::has), "the script patches hosts that other clusters share");
        require(!complete || !script.clusters().isEmpty(), "the script works on none of them");
        usedWindow(script.window());
        for (Script.Step step : script.allSteps()) {
            Optional<Inventory.Cluster> fetching =
                    step.operation().filter(Task.Operation::toLatest).flatMap(o -> inventory.cluster(o.cluster()));
            if (fetching.isPresent()) {
                changeProduct(fetching.get().recipe());
            }
        }
        // A script replaces the standing one of its name, and resumes or reports the runs of that name.
        Runs runs = state.get().runs();
        require(
                Stream.concat(
                                runs.all().stream().map(Run::script),
                                runs.standing().values().stream().map(StandingScript::script))
                        .filter(other -> other.name().equals(script.name()))
                        .allMatch(this::sees),
                "another script already has the name '" + script.name() + "'");
    }

    /** Resolves the subject of an explanation in the same order as the explanation does. */
    public void subject(String name) throws Refusal {
        boolean script = state.get().runs().standing().containsKey(name)
                || state.get().runs().named(name).isPresent();
        if (inventory.clusterOf(name).isPresent() || inventory.cluster(name).isPresent()) {
            nodeOrCluster(name);
        } else if (Futures.found(() -> state.rollout(name)).isPresent() && !script) {
            readRollout(name);
        } else if (!script) {
            readPlan(name);
        }
        if (script) {
            // The name may also be that of a cluster or rollout, and any of them may be explained.
            requireKnown(
                    seesRun(name)
                            && state.get()
                                    .runs()
                                    .named(name)
                                    .filter(run -> !sees(run.script()))
                                    .isEmpty()
                            && state.get()
                                    .rollout(name)
                                    .filter(r -> !sees(r.plan()))
                                    .isEmpty(),
                    name);
        }
    }

    public void readProduct(String product) throws Refusal {
        requireKnown(seesProduct(product), product);
    }

    public void changeProduct(String product) throws Refusal {
        readProduct(product);
        require(changesProduct(product), "other clusters share the releases and notes of " + product);
    }

    public void calendarEntry(Collection<String> clusters) throws Refusal {
        require(hasAll(clusters), "must limit a window or freeze to those with --cluster");
    }

    /** Another cluster's window is refused like one that does not exist. */
    private void usedWindow(String name) throws Refusal {
        Calendar calendar = visible(state.get().calendar());
        boolean named = !name.isEmpty() && !name.equals(Script.ANY_WINDOW);
        if (named && !calendar.windows().containsKey(name)) {
            throw CalendarChanges.noWindow(CalendarRequests.name("window", name), calendar);
        }
    }

    public void removeWindow(RemoveFromCalendarRequest q) throws Refusal {
        requireKnown(visible(state.get().calendar()).windows().containsKey(q.getName()) || isRepeated(q), q.getName());
        windowName(q.getName());
    }

    public void removeFreeze(RemoveFromCalendarRequest q) throws Refusal {
        requireKnown(visible(state.get().calendar()).freezes().containsKey(q.getName()) || isRepeated(q), q.getName());
        freezeName(q.getName());
    }

    /** A client repeats a removal whose answer was lost. */
    private boolean isRepeated(RemoveFromCalendarRequest q) {
        return q.getName().equals(state.get().requests().get(q.getRequestId()));
    }

    /** For replacing or removing the window of that name, if there is one. */
    public void windowName(String name) throws Refusal {
        var window = state.get().calendar().windows().get(name);
        if (window != null) {
            require(hasAll(window.scope().clusters()), "the existing window " + name + " is for other clusters");
        }
    }

    /** For replacing or removing the freeze of that name, if there is one. */
    public void freezeName(String name) throws Refusal {
        var freeze = state.get().calendar().freezes().get(name);
        if (freeze != null) {
            require(hasAll(freeze.scope().clusters()), "the existing freeze " + name + " is for other clusters");
        }
    }

    /** The calendar without the windows and freezes that apply only to other clusters. */
    public Calendar visible(Calendar calendar) {
        return calendar.withWindows(new TreeMap<>(Maps.filterValues(
                        calendar.windows(), w -> isAffected(w.scope().clusters()))))
                .withFreezes(new TreeMap<>(Maps.filterValues(
                        calendar.freezes(), f -> isAffected(f.scope().clusters()))));
    }

    private Plan visible(String reference, Futures.Refusable<Plan> lookup) throws Refusal {
        Optional<Plan> plan = Futures.found(lookup).filter(this::sees);
        requireKnown(plan.isPresent(), reference);
        return plan.orElseThrow();
    }

    private void hosts(Plan plan) throws Refusal {
        require(hasAll(plan.clusters()), "other clusters share these hosts");
    }

    private List<String> users(String product) {
        return inventory.clusters().stream()
                .filter(c -> c.recipe().equals(product))
                .map(Inventory.Cluster::name)
                .toList();
    }

    private List<String> affected(Script script) {
        Stream<String> patched = script.allSteps().stream()
                .flatMap(step -> step.operation().stream())
                .filter(o -> o.kind() == OperationKind.PATCH)
                .flatMap(o -> onHostsOf(o.cluster()).stream());
        return Stream.concat(script.clusters().stream(), patched).toList();
    }

    private List<String> onHostsOf(String cluster) {
        Map<String, List<String>> neighbours = inventory.neighbours();
        Stream<String> others = inventory.cluster(cluster).stream()
                .flatMap(c -> c.nodeNames().stream())
                .flatMap(node -> neighbours.getOrDefault(node, List.of()).stream())
                .flatMap(node -> inventory.clusterOf(node).stream())
                .map(Inventory.Cluster::name);
        return Stream.concat(Stream.of(cluster), others).toList();
    }

    private static boolean runsOnCoordinator(Script script) {
        return script.allSteps().stream()
                .anyMatch(step ->
                        step.command().filter(command -> !command.onNodes()).isPresent()
                                || step.onlyIf()
                                        .filter(CheckTarget.Command.class::isInstance)
                                        .isPresent()
                                || (step.task() instanceof Task.Check check
                                        && check.question() instanceof CheckTarget.Command));
    }

    private void requireKnown(boolean permitted, String reference) throws Refusal {
        require(permitted, "'" + Text.shorten(reference.replaceAll("[^ -~]", "?"), 80) + "' is unknown there");
    }

    private void require(boolean permitted, String otherwise) throws Refusal {
        if (limited() && !permitted) {
            throw denied(operator, otherwise);
        }
    }

    /** The clusters of the inventory on which the operator has rights. */
    public List<Inventory.Cluster> clusters() {
        return inventory.clusters().stream().filter(c -> has(c.name())).toList();
    }

    private Plan rollout(String reference) throws Refusal {
        boolean withoutRollouts = has(reference)
                && state.get().rollouts().values().stream()
                        .noneMatch(r -> r.plan().cluster().equals(reference));
        if (limited() && withoutRollouts) {
            throw new Refusal(
                    Refusal.Kind.NOT_FOUND, RefusalCode.NO_ROLLOUT, "cluster " + reference + " has no rollout");
        }
        return visible(reference, () -> state.rollout(reference).plan());
    }
}
