package dev.rota.coordinator.runtime.doctor;

import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.script.AdvanceChecks;
import dev.rota.coordinator.runtime.script.StandingScripts;
import dev.rota.coordinator.script.CommandRun;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.coordinator.script.Runs;
import dev.rota.coordinator.script.Script;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the runs and the standing scripts that need an operator. Held rollouts are diagnosed separately. */
public record RunDoctor(StateReader state, StandingScripts standing, AdvanceChecks checks) {

    /** The findings about the scripts that work on that cluster, or about all if it is empty. */
    public List<Finding> findings(String cluster) {
        Predicate<Script> wanted =
                script -> cluster.isEmpty() || script.clusters().contains(cluster);
        Runs runs = state.get().runs();
        List<Finding> all = new ArrayList<>();
        runs.all().stream().filter(run -> wanted.test(run.script())).forEach(run -> {
            finding(run).ifPresent(all::add);
            all.addAll(cleanUp(run));
            run.commands()
                    .executing()
                    .filter(CommandRun::outOfReach)
                    .ifPresent(command -> all.add(finding(
                                    run.script(),
                                    DiagnosticCode.COMMAND_UNKNOWN,
                                    "run " + run.id() + " waits for " + command.awaited(),
                                    "rota why " + run.id())
                            .withSince(command.since())));
        });
        // A run that blocks its script has a finding of its own.
        runs.standing().values().stream()
                .filter(s -> wanted.test(s.script())
                        && !s.paused()
                        && runs.blocking(s.name()).filter(Run::awaitsAnswer).isEmpty())
                .forEach(s -> standing.obstacle(s)
                        .ifPresent(why -> all.add(finding(
                                s.script(),
                                DiagnosticCode.SCRIPT_BLOCKED,
                                "script " + s.name() + " cannot run: " + why,
                                "rota why " + s.name()))));
        checks.findings().stream()
                .filter(found -> wanted.test(found.script()))
                .forEach(found -> all.add(finding(
                        found.script(),
                        DiagnosticCode.SCRIPT_WOULD_STOP,
                        found.sentence() + " (checked at " + found.checkedAt().truncatedTo(ChronoUnit.SECONDS) + ")",
                        "fix the cause before the window opens; to check again: rota run FILE --check")));
        return all;
    }

    private List<Finding> cleanUp(Run r) {
        if (r.hasFailedUndo()) {
            return r.commands().in(CommandRun.State.UNDO_FAILED).stream()
                    .map(undo -> finding(
                                    r.script(),
                                    DiagnosticCode.UNDO_FAILED,
                                    "run " + r.id() + " could not undo command "
                                            + undo.task().command() + ": " + undo.failure(),
                                    "run the undo again: rota run retry " + r.id()
                                            + "; if you have undone it manually: rota run confirm " + r.id())
                            .withSince(undo.since()))
                    .toList();
        }
        boolean unanswered = r.ended()
                && r.awaitsAnswer()
                && state.get().runs().standing().containsKey(r.script().name());
        return unanswered
                ? List.of(finding(
                                r.script(),
                                DiagnosticCode.RUN_FAILED,
                                "run " + r.id() + " of script " + r.script().name() + " has failed: "
                                        + String.join("; ", r.failures()),
                                "when you have dealt with it: rota run confirm " + r.id())
                        .withSince(r.status().endedAt().orElseThrow()))
                : List.of();
    }

    private static Optional<Finding> finding(Run r) {
        String at = "run " + r.id() + " of script " + r.script().name() + " has stopped at step " + r.number()
                + r.step().map(Script.Step::name).map(n -> " (" + n + ")").orElse("") + ": ";
        if (r.status() instanceof RunStatus.Stopped s) {
            return Optional.of(finding(
                            r.script(),
                            DiagnosticCode.RUN_STOPPED,
                            at + s.end().said(),
                            r.unknownCommand().isPresent()
                                    ? "find out whether the command has run, then see: rota why " + r.id()
                                    : "fix the cause and run "
                                            + (r.script().repeats()
                                                    ? "'rota run retry "
                                                            + r.script().name() + "'"
                                                    : "the script again")
                                            + ", or abort the run: rota run abort "
                                            + r.script().name())
                    .withSince(s.end().to()));
        }
        return r.manualTask()
                .map(m -> finding(
                                r.script(),
                                DiagnosticCode.MANUAL_STEP,
                                at + m.text(),
                                "when it is done: rota run confirm "
                                        + r.script().name())
                        .withSince(r.work().orElseThrow().since()));
    }

    private static Finding finding(Script script, DiagnosticCode code, String sentence, String advice) {
        return new Finding(script.clusters().size() == 1 ? script.clusters().first() : "", code, sentence, advice);
    }
}
