package dev.rota.coordinator.sim.operator;

import static dev.rota.coordinator.sim.operator.Client.ADMIN;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.sim.Breach;
import dev.rota.wire.agent.v1.ReturnAnswer;
import dev.rota.wire.agent.v1.ReturnRequest;
import dev.rota.wire.inventory.v1.AddNodeRequest;
import dev.rota.wire.inventory.v1.ChangeTestAccountsRequest;
import dev.rota.wire.inventory.v1.RemoveNodeRequest;
import dev.rota.wire.inventory.v1.ReplaceNodeRequest;
import dev.rota.wire.operator.v1.AcceptDataRequest;
import dev.rota.wire.operator.v1.AcceptNodesRequest;
import dev.rota.wire.operator.v1.AdoptRecipeRequest;
import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.ControlRolloutRequest;
import dev.rota.wire.operator.v1.DiagnoseRequest;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.FinalizeRolloutRequest;
import dev.rota.wire.operator.v1.Problem;
import dev.rota.wire.operator.v1.RepairRequest;
import dev.rota.wire.operator.v1.ReplacedDataRequest;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.RolloutControl;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs {@code rota} command lines, both the generated ones and those in Rota's advice. {@code PLAN} stands for the operator's last plan, {@code NEWEST} for anyone's,
 * {@code UPGRADE} for the newest upgrade, and {@code ROLLOUT} for the newest upgrade or rollback.
 */
final class Commands {

    private static final Map<String, RolloutControl> CONTROLS = Map.of(
            "pause", RolloutControl.ROLLOUT_CONTROL_PAUSE,
            "resume", RolloutControl.ROLLOUT_CONTROL_RESUME,
            "abort", RolloutControl.ROLLOUT_CONTROL_ABORT,
            "abort --force", RolloutControl.ROLLOUT_CONTROL_FORCE_ABORT,
            "retry", RolloutControl.ROLLOUT_CONTROL_RETRY,
            "confirm", RolloutControl.ROLLOUT_CONTROL_CONFIRM,
            "rollback", RolloutControl.ROLLOUT_CONTROL_ROLLBACK,
            "rollback --all", RolloutControl.ROLLOUT_CONTROL_ROLLBACK_ALL,
            "skip", RolloutControl.ROLLOUT_CONTROL_SKIP,
            "accept-migration", RolloutControl.ROLLOUT_CONTROL_ACCEPT_MIGRATION);

    /** Part of every question about unknown data. */
    static final String QUESTION = "otherwise give --data";

    private final OperatorWorld world;
    private final Client client;
    private final PlanCommands plans;
    private final GuardCommands guards;

    /** What a command printed. */
    record Output(boolean refused, String text) {}

    Commands(OperatorWorld world, Client client) {
        this.world = world;
        this.client = client;
        this.plans = new PlanCommands(world, client);
        this.guards = new GuardCommands(world, client);
    }

    static Refusal unknown(Arguments a) {
        return new Refusal(
                Refusal.Kind.USAGE,
                "the simulation has no command "
                        + a.words().subList(1, a.words().size()));
    }

    Output run(String line) {
        if (line.contains("--no-backup")) {
            world.steps().waiveBackups();
        }
        Arguments a = Arguments.of(line.replace(" PLAN", " " + plans.last())
                .replace(" NEWEST", " " + world.committed().planOrder().stream().reduce("0000", (x, y) -> y))
                .replace(" UPGRADE", " " + world.newest(OperationKind.UPGRADE))
                .replace(" ROLLOUT", " " + world.newest(OperationKind.UPGRADE, OperationKind.ROLLBACK)));
        world.trace(() -> "$ " + String.join(" ", a.words()));
        Output output;
        try {
            output = new Output(false, dispatch(a));
        } catch (Refusal no) {
            output = new Output(true, no.getMessage() + " [" + no.code() + "]");
        }
        String text = output.text();
        if (!text.isEmpty()) {
            world.trace(() -> "> " + text);
        }
        if (!world.wasChangedOutside() && (text.contains(QUESTION) || text.contains("was reverted to a time"))) {
            throw new Breach("Rota asks about data that nothing has disturbed", text);
        }
        return output;
    }

    RemedyCommands remedies() {
        return new RemedyCommands(world, client, this);
    }

    private String dispatch(Arguments a) throws Refusal {
        switch (a.at(1)) {
            case "why" -> {
                return why(a.at(2));
            }
            case "doctor" -> {
                return doctor(a);
            }
            case "plan", "upgrade", "restart", "backup", "patch", "reload", "reconfigure" -> {
                if (a.at(2).equals("approve")) {
                    guards.approve(a.at(3));
                } else if (a.at(2).equals("reject")) {
                    guards.reject(a.at(3));
                } else {
                    plans.plan(a);
                }
            }
            case "recover" -> {
                return remedies().recover(a);
            }
            case "rollback" -> remedies().rollback(a);
            case "apply" -> plans.apply(a.at(2));
            case "rollouts" -> rollouts(a);
            case "restore-host" -> {
                return restoreHost(a.at(2));
            }
            case "nodes" -> nodes(a);
            case "data" -> data(a);
            case "run" -> new ScriptCommands(world, client).run(a);
            default -> guards.run(a);
        }
        return "";
    }

    /** The last part of {@code rota-agent restore-host}. It does not wait for the rollout. */
    private String restoreHost(String node) throws Refusal {
        ReturnAnswer answer = client.call("BringBack", (s, id) -> {
            var q = ReturnRequest.newBuilder()
                    .setInstance(s.instances().apply(node).orElse(""));
            return s.returns().bringBack(new Identity.Agent(node), q.build());
        });
        world.committed()
                .rollout(answer.getRollout())
                .ifPresent(r -> world.acceptLoss(r.plan().id()));
        return answer.getSentence();
    }

    private String why(String subject) throws Refusal {
        Explanation e = client.call(
                "Explain",
                (s, id) -> s.api()
                        .status()
                        .explain(
                                ADMIN,
                                ExplainRequest.newBuilder().setSubject(subject).build()));
        return Stream.of(
                        e.getAnswersList().stream().map(Answer::getCommand),
                        Stream.of(e.getWaitingFor(), e.getCode()),
                        e.getEvidenceList().stream())
                .flatMap(lines -> lines)
                .collect(Collectors.joining("\n"));
    }

    private String doctor(Arguments a) throws Refusal {
        RepairRequest.Builder repair = RepairRequest.newBuilder()
                .setCluster(a.has(Depot.NAME) ? Depot.NAME : ShopRecipe.NAME)
                .setByHand(a.value("--by-hand"));
        if (a.has("--by-hand")) {
            repair.addIds(a.at(3));
        }
        List<Problem> problems = a.has("--fix") || a.has("--by-hand")
                ? client.call(
                                "Repair",
                                (s, id) -> s.api()
                                        .doctor()
                                        .repair(ADMIN, repair.setRequestId(id).build(), Duration.ZERO))
                        .getLeftList()
                : client.call(
                                "Diagnose",
                                (s, id) -> s.api()
                                        .doctor()
                                        .diagnose(ADMIN, DiagnoseRequest.getDefaultInstance(), Duration.ZERO))
                        .getProblemsList();
        return problems.stream()
                .map(p -> p.getSentence() + "\n" + p.getAdvice())
                .collect(Collectors.joining("\n"));
    }

    private void rollouts(Arguments a) throws Refusal {
        String rollout = a.at(3);
        RolloutControl control = CONTROLS.get(
                a.at(2) + (a.has("--force") ? " --force" : a.has("--all") && a.has("rollback") ? " --all" : ""));
        if (control != null) {
            control(rollout, control, a);
        } else if (a.at(2).equals("dismiss-evidence")) {
            control(
                    rollout,
                    a.has("--rollback-only")
                            ? RolloutControl.ROLLOUT_CONTROL_WAIVE_EVIDENCE
                            : RolloutControl.ROLLOUT_CONTROL_DISMISS_EVIDENCE,
                    a);
        } else if (a.at(2).equals("finalize")) {
            var q = FinalizeRolloutRequest.newBuilder().setRollout(rollout);
            client.call(
                    "FinalizeRollout",
                    (s, id) -> s.api()
                            .rollouts()
                            .finalizeUpgrade(ADMIN, q.setRequestId(id).build()));
        } else if (a.at(2).equals("adopt-recipe")) {
            var q = AdoptRecipeRequest.newBuilder().setRollout(rollout).setReason("corrected");
            world.active().ifPresent(world.oracle()::doubtUnconfirmedMigrations);
            client.call(
                    "AdoptRecipe",
                    (s, id) -> s.api()
                            .rollouts()
                            .adoptRecipe(ADMIN, q.setRequestId(id).build()));
        } else {
            throw unknown(a);
        }
    }

    private void control(String rollout, RolloutControl control, Arguments a) throws Refusal {
        var q = ControlRolloutRequest.newBuilder()
                .setRollout(rollout)
                .setControl(control)
                .setNoBackup(a.has("--no-backup"))
                .setReason(a.value("--reason"));
        if (control == RolloutControl.ROLLOUT_CONTROL_RETRY) {
            world.active()
                    .filter(r -> r.status() instanceof RolloutStatus.Held)
                    .ifPresent(world.oracle()::doubtUnconfirmedMigrations);
        }
        if (control == RolloutControl.ROLLOUT_CONTROL_ACCEPT_MIGRATION
                && !world.active().map(this::migrateManually).orElse(true)) {
            throw new Refusal(Refusal.Kind.USAGE, "the operator accepts only a migration that they can complete");
        }
        boolean atFinalize = world.active()
                .filter(r -> r.currentBatch().filter(b -> b.has(Phase.FINALIZE)).isPresent()
                        && (!r.hop().to().equals(r.plan().to())
                                || r.plan().operation().kind() == OperationKind.FINALIZE))
                .isPresent();
        world.oracle().controlled(control == RolloutControl.ROLLOUT_CONTROL_FORCE_ABORT);
        Rollout answer = client.call(
                control.name(),
                (s, id) -> s.api().rollouts().control(ADMIN, q.setRequestId(id).build()));
        if (a.at(2).equals("abort")) {
            world.committed().rollout(answer.getId()).ifPresent(world.oracle()::abortAccepted);
        } else if (a.at(2).equals("skip") && atFinalize) {
            world.steps().finalizeManually();
        }
    }

    private boolean migrateManually(RolloutState r) {
        return r.nodes().keySet().stream()
                .filter(node -> r.node(node) instanceof NodeState.Stuck stuck && stuck.phase() == Phase.MIGRATE)
                .allMatch(node -> world.steps()
                        .migrateManually(new StepKey(r.id(), node, Phase.MIGRATE, r.attempts(node, Phase.MIGRATE))));
    }

    private void data(Arguments a) throws Refusal {
        var q = AcceptDataRequest.newBuilder()
                .setCluster(a.at(3))
                .addNames(String.join(" ", a.words().subList(4, a.words().size())))
                .setRevoke(a.at(2).equals("revoke"));
        client.call(
                "AcceptData",
                (s, id) -> s.api().data().accept(ADMIN, q.setRequestId(id).build()));
    }

    private static ReplacedDataRequest copy(Arguments a) {
        return ReplacedDataRequest.newBuilder()
                .setNode(a.at(3))
                .setCopy(a.at(4))
                .build();
    }

    /** The operator changes the product's members too: a new machine copies a running node, and a removed one is scrapped. */
    private void nodes(Arguments a) throws Refusal {
        Shop shop = world.shop();
        String node = a.at(a.at(2).equals("add") ? 4 : 3);
        Optional<Server> donor = shop.donor(node);
        if (a.at(2).equals("test-account")) {
            var q = ChangeTestAccountsRequest.newBuilder()
                    .setCluster(node)
                    .setRemove(a.has("--remove"))
                    .build();
            client.call("ChangeTestAccounts", (s, id) -> s.api().inventory().changeTestAccounts(ADMIN, q));
        } else if (a.at(2).equals("merge-data")) {
            client.call("MergeReplacedData", (s, id) -> s.api().replacedData().merge(ADMIN, copy(a)));
        } else if (a.at(2).equals("discard-data")) {
            client.call("DiscardReplacedData", (s, id) -> s.api().replacedData().discard(ADMIN, copy(a)));
        } else if (a.at(2).equals("restore") || a.at(2).equals("rejoin")) {
            plans.plan(a);
        } else if (a.at(2).equals("accept") && a.has("--data")) {
            declare(node, a.value("--data"), a.has("--finalized"));
        } else if (a.at(2).equals("accept")) {
            boolean restored = a.has("--restored");
            if (restored
                    && !shop.runsOnNewerData()
                    && shop.server(node)
                            .filter(s -> s.runs() && s.store.version > s.running)
                            .isEmpty()) {
                throw new Refusal(Refusal.Kind.USAGE, "the operator restores only data that is newer than the release");
            }
            var q = AcceptNodesRequest.newBuilder()
                    .setSubject(node)
                    .setReason("intended")
                    .setRestored(restored);
            client.call(
                    "AcceptNodes",
                    (s, id) -> s.api().doctor().accept(ADMIN, q.setRequestId(id).build()));
            if (restored) {
                shop.server(node).map(List::of).orElseGet(shop::servers).forEach(s -> s.store.revertTo(s.running));
            }
        } else if (a.at(2).equals("add") && (a.has("--role") || a.has("--host"))) {
            var q = AddNodeRequest.newBuilder()
                    .setCluster(a.at(3))
                    .setNode(node)
                    .setRole(a.value("--role"))
                    .setHost(a.value("--host"));
            client.call(
                    "AddNode",
                    (s, id) -> s.api().inventory().add(ADMIN, q.setRequestId(id).build()));
        } else if (a.at(2).equals("add")
                && donor.isPresent()
                && shop.server(node).isEmpty()) {
            var q = AddNodeRequest.newBuilder().setCluster(ShopRecipe.NAME).setNode(node);
            client.call(
                    "AddNode",
                    (s, id) -> s.api().inventory().add(ADMIN, q.setRequestId(id).build()));
            world.provision(node, donor.get());
        } else if (a.at(2).equals("replace")
                && donor.isPresent()
                && world.depot().member(node).isEmpty()) {
            var q = ReplaceNodeRequest.newBuilder().setNode(node);
            client.call(
                    "ReplaceNode",
                    (s, id) -> s.api()
                            .inventory()
                            .replace(ADMIN, q.setRequestId(id).build()));
            world.provision(node, donor.get());
            if (a.has("with-empty-disk")) {
                shop.empty(shop.server(node).orElseThrow());
            }
        } else if (a.at(2).equals("remove")
                && world.depot().member(node).isEmpty()
                && shop.servers().stream().anyMatch(s -> !s.name.equals(node) && !s.destroyed)) {
            var q = RemoveNodeRequest.newBuilder().setNode(node);
            client.call(
                    "RemoveNode",
                    (s, id) ->
                            s.api().inventory().remove(ADMIN, q.setRequestId(id).build()));
            world.agent(node).powerOff();
            shop.server(node).ifPresent(shop::remove);
        } else {
            throw unknown(a);
        }
    }

    private List<Server> named(String subject) {
        return List.of(Staging.NAME, Staging.NODE).contains(subject)
                ? List.of()
                : world.shop().server(subject).map(List::of).orElseGet(world.shop()::servers);
    }

    boolean isTrue(String subject, String data, boolean finalized) {
        return named(subject).stream()
                .map(s -> s.store)
                .allMatch(store -> data.equals("unchanged")
                        ? !store.changedOutside
                        : store.has(ShopSteps.release(data), finalized));
    }

    /** The operator checks the data, and says only what is true. */
    private void declare(String subject, String data, boolean finalized) throws Refusal {
        if (!isTrue(subject, data, finalized)) {
            throw new Refusal(Refusal.Kind.USAGE, "the operator finds other data");
        }
        var q = AcceptNodesRequest.newBuilder()
                .setSubject(subject)
                .setReason("checked")
                .setData(data)
                .setFinalized(finalized);
        client.call(
                "AcceptNodes",
                (s, id) -> s.api().doctor().accept(ADMIN, q.setRequestId(id).build()));
        named(subject).forEach(s -> s.store.changedOutside = false);
        named(subject).forEach(s -> s.unmigrated = 0);
    }
}
