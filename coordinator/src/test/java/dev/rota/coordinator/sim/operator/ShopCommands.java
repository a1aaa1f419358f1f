package dev.rota.coordinator.sim.operator;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.port.check.Check;
import dev.rota.coordinator.port.check.CheckResult;
import dev.rota.coordinator.port.check.CommandProcess;
import dev.rota.coordinator.port.check.ExternalChecks;
import dev.rota.coordinator.port.check.NamedCommand;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.script.CommandRun;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.coordinator.script.ScriptStepResult;
import dev.rota.coordinator.sim.Breach;
import dev.rota.wire.agent.v1.HostCommand;
import dev.rota.wire.agent.v1.RunStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands that the hosts' configurations offer to scripts, what they have switched on, and the rules about them. */
final class ShopCommands {
    private static final String LEADER = "";
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Map<String, String> UNDOES = Map.of("unsilence", "silence", "unbanner", "banner");
    private static final Set<String> REPEATABLE = Set.of("unsilence");

    /** Longer than the waits for silent agents and lost commands. */
    private static final int UNDO_WITHIN_MS = 20 * 60_000;

    private record Use(String run, String host, String command) {}

    private final OperatorWorld world;
    private final Set<Use> started = new HashSet<>();
    private final Set<Use> inEffect = new HashSet<>();
    private final Set<String> failing = new HashSet<>();
    private final Set<String> hanging = new HashSet<>();
    private final List<LeaderProcess> processes = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private String input = "";

    ShopCommands(OperatorWorld world) {
        this.world = world;
    }

    static Map<String, NamedCommand> ofCoordinators() {
        return Stream.of("silence", "unsilence", "report")
                .collect(Collectors.toMap(
                        name -> name,
                        name -> new NamedCommand(new Check.Run(List.of(name)), LIMIT, REPEATABLE.contains(name))));
    }

    static List<HostCommand> ofAgents() {
        return Stream.of("banner", "unbanner", "vacuum", "flush", "compact", "warm")
                .map(name -> HostCommand.newBuilder()
                        .setName(name)
                        .setTimeoutMs((int) LIMIT.toMillis())
                        .build())
                .toList();
    }

    /** A leader's command outlives its process, which then never learns the result. */
    ExternalChecks onLeader(Executor process) {
        Map<String, CommandProcess> own = new HashMap<>();
        return new ExternalChecks() {
            @Override
            public void ask(Check check, Duration timeout, Consumer<CheckResult> answer) {
                Check.Run command = (Check.Run) check;
                LeaderProcess child =
                        new LeaderProcess(command, result -> process.execute(() -> answer.accept(result)));
                own.put(command.job(), child);
                processes.add(child);
                begins(child.use);
                long takes = hanging.remove(child.use.command())
                        ? Long.MAX_VALUE
                        : 200 + world.schedule().random(2_000);
                world.schedule().in(Math.min(timeout.toMillis(), takes), child::complete);
            }

            @Override
            public Optional<CommandProcess> process(String job) {
                return Optional.ofNullable(own.get(job));
            }
        };
    }

    private final class LeaderProcess implements CommandProcess {
        private final Check.Run command;
        private final Use use;
        private final Consumer<CheckResult> answer;

        LeaderProcess(Check.Run command, Consumer<CheckResult> answer) {
            this.command = command;
            this.answer = answer;
            use = new Use(
                    command.environment().getOrDefault("ROTA_RUN", ""),
                    LEADER,
                    command.command().get(0));
        }

        void complete() {
            if (processes.remove(this)) {
                input = command.input();
                String error = perform(use, command.environment().getOrDefault("ROTA_OUTCOME", ""));
                answer.accept(new CheckResult(error.isEmpty(), error));
            }
        }

        @Override
        public boolean runs() {
            return processes.contains(this);
        }

        @Override
        public void end() {
            if (processes.remove(this)) {
                answer.accept(new CheckResult(false, "exit status 143"));
            }
        }
    }

    /** The next execution of the leader's command takes its whole time limit. */
    void hang(String command) {
        hanging.add(command);
    }

    boolean runOnLeaders() {
        return !processes.isEmpty();
    }

    /** The standard input of the last command that a leader has completed. */
    String input() {
        return input;
    }

    void begins(RunStep order) {
        if (order.getId().getPhase().equals(Phase.RUN.label())) {
            begins(use(order));
        }
    }

    String perform(RunStep order, Server server) {
        if (order.getId().getPhase().equals(Phase.WHILE_STOPPED.label()) && server.runs()) {
            return "the product is not stopped";
        }
        return perform(use(order), "");
    }

    private static Use use(RunStep order) {
        return new Use(
                order.getCommand().getRun(),
                order.getId().getNode(),
                order.getCommand().getName());
    }

    private void begins(Use use) {
        if (!started.add(use) && !REPEATABLE.contains(use.command())) {
            world.breaks(new Breach("a command runs twice", use.toString()));
        }
        // A command and its undo take turns.
        UNDOES.forEach((undo, command) -> {
            if (use.command().equals(undo) || use.command().equals(command)) {
                started.remove(new Use(use.run(), use.host(), use.command().equals(undo) ? command : undo));
            }
        });
    }

    private String perform(Use use, String outcome) {
        world.trace(() -> "command " + use);
        log.add((use.command() + " " + use.host() + outcome).strip());
        if (failing.remove(use.command())) {
            return "exit 1";
        } else if (UNDOES.containsKey(use.command())) {
            inEffect.remove(new Use(use.run(), use.host(), UNDOES.get(use.command())));
        } else if (UNDOES.containsValue(use.command())) {
            inEffect.add(use);
        }
        return "";
    }

    /** The next execution of the command fails. */
    void fail(String command) {
        failing.add(command);
    }

    void heal() {
        failing.clear();
        hanging.clear();
    }

    /** The operator has manually undone what Rota reported for this run. */
    void undoneManually(Run run) {
        inEffect.removeIf(use -> reported(run, use));
        started.removeIf(use -> reported(run, use));
    }

    /** The commands that ran since the last call, each with its node or the outcome that it was told. */
    List<String> takeLog() {
        List<String> taken = List.copyOf(log);
        log.clear();
        return taken;
    }

    void committed(CoordinatorState state) {
        for (Run run : state.runs().all()) {
            run.commands().all().stream()
                    .filter(c -> c.detail().endsWith("has confirmed that it no longer runs"))
                    .forEach(c -> endManually(new Use(run.id(), c.node(), c.command())));
            // The operator may repeat what Rota has reported as failed or unknown.
            run.commands().all().stream()
                    .filter(c -> c.broke() || c.state() == CommandRun.State.UNDO_FAILED)
                    .forEach(c -> started.remove(new Use(run.id(), c.node(), c.command())));
            if (!run.cleansUp()) {
                started.remove(new Use(run.id(), LEADER, "report"));
            }
            boolean rests = (run.ended() || run.status() instanceof RunStatus.Stopped)
                    && run.commands().settled();
            inEffect.stream()
                    .filter(use -> rests && use.run().equals(run.id()) && !reported(run, use))
                    .findFirst()
                    .ifPresent(use -> {
                        throw new Breach("an undo is neither run nor reported", use.toString());
                    });
        }
    }

    /** An operator confirms only what is true. */
    private void endManually(Use use) {
        if (use.host().equals(LEADER)) {
            List.copyOf(processes).stream().filter(p -> p.use.equals(use)).forEach(LeaderProcess::end);
        } else {
            world.agent(use.host()).endCommands(order -> use(order).equals(use));
        }
    }

    private static boolean reported(Run run, Use use) {
        return use.run().equals(run.id())
                && run.commands().in(CommandRun.State.UNDO_FAILED).stream()
                        .anyMatch(c -> c.node().equals(use.host())
                                && c.task().command().equals(use.command()));
    }

    /** Every run ends or waits at some time. By then each of its commands must be undone, or be in the diagnosis. */
    void awaitUndo(Supplier<String> diagnosis) {
        BooleanSupplier accounted = () -> inEffect.stream()
                .allMatch(use -> world.committed()
                        .runs()
                        .find(use.run())
                        .filter(run -> reported(run, use))
                        .isPresent());
        if (!world.await(UNDO_WITHIN_MS, accounted)) {
            throw new Breach("an undo is neither run nor reported", inEffect.toString());
        }
        List<Use> left = List.copyOf(inEffect);
        String said = left.isEmpty() ? "" : diagnosis.get();
        for (Use use : left) {
            if (accounted.getAsBoolean()
                    && inEffect.contains(use)
                    && !said.contains("run " + use.run() + " could not undo command " + use.command())) {
                throw new Breach("a failed undo is not in the diagnosis", use + ": " + said);
            }
        }
    }

    /** A script's rollout is about to drain a node. */
    void drains(RunStep order) {
        CoordinatorState state = world.committed();
        String rollout = order.getId().getRolloutId();
        boolean works = state.rollout(rollout)
                .filter(r -> r.status() instanceof RolloutStatus.Running
                        && r.rollbacks().isEmpty())
                .isPresent();
        state.runOf(rollout)
                .filter(run -> works
                        && run.failedRedo().isEmpty()
                        && !run.ends().isEmpty()
                        && run.ends().get(0).outcome() == ScriptStepResult.Outcome.DONE)
                .filter(run -> run.script()
                        .steps()
                        .get(0)
                        .command()
                        .filter(c -> c.command().equals("silence"))
                        .isPresent())
                .filter(run -> !inEffect.contains(new Use(run.id(), LEADER, "silence")))
                .ifPresent(run -> world.breaks(new Breach(
                        "a turn begins without the silence", order.getId().toString())));
    }
}
