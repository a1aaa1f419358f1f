package dev.rota.agent.action.observe;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.packages.PackageLocks;
import dev.rota.agent.exec.HostBoot;
import dev.rota.contract.action.ActionSpec;
import dev.rota.contract.action.Condition;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.text.Text;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks around a stop: which members vote, whether the product can spare this node, and whether it has stopped. */
public final class StopChecks {
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final int MAX_OBJECTION = 2_000;
    private static final int MAX_PROBLEM = 500;

    private static final int UNIT_NOT_ACTIVE = 3;
    private static final int MAX_CAUSES = 20;
    private static final Pattern CAUSE = Pattern.compile("^cause: (\\S{1,255})$", Pattern.MULTILINE);

    private StopChecks() {}

    /** The answer of the query {@code voters}: either the names, or why there are none. Both are empty without such a query. */
    public record Voters(Optional<SortedSet<String>> names, Optional<String> problem) {}

    /** Runs the recipe's query {@code voters}. */
    public static Voters voters(StepContext context) throws InterruptedException {
        if (context.recipe().availability().voters().isEmpty()) {
            return new Voters(Optional.empty(), Optional.empty());
        }
        try {
            return new Voters(
                    Optional.of(new ProductQueries(context).voters(Deadline.in(LIMIT, context.clock()))),
                    Optional.empty());
        } catch (ActionFailure e) {
            return new Voters(Optional.empty(), Optional.of(Text.shorten("voters: " + e.message(), MAX_PROBLEM)));
        }
    }

    /**
     * The {@code ok_to_stop} conditions that fail.
     *
     * @param text empty if all pass
     * @param causes the members that their output names in lines {@code cause: MEMBER}
     */
    public record Objection(String text, List<String> causes) {}

    /** Evaluates the recipe's {@code ok_to_stop}. */
    public static Objection objection(StepContext context) throws InterruptedException {
        List<ConditionEvaluator.Answer> failed = new ArrayList<>();
        Deadline deadline = Deadline.in(LIMIT, context.clock());
        for (Condition condition : context.recipe().availability().okToStop()) {
            new ConditionEvaluator(context)
                    .missing(List.of(condition), deadline)
                    .ifPresent(failed::add);
        }
        return new Objection(
                Text.shorten(
                        failed.stream().map(ConditionEvaluator.Answer::found).collect(Collectors.joining("; ")),
                        MAX_OBJECTION),
                failed.stream()
                        .flatMap(answer -> CAUSE.matcher(answer.output()).results())
                        .map(line -> line.group(1))
                        .distinct()
                        .limit(MAX_CAUSES)
                        .toList());
    }

    /** Whether the phase {@code install} uses the package manager on this node. */
    public static boolean installsPackages(StepContext context) {
        return context.recipe().phase(Phase.INSTALL, false).stream()
                .flatMap(install -> install.actions().stream())
                .filter(action -> action.work() instanceof Work.Packages)
                .anyMatch(context.values()::applies);
    }

    /** Names the process for which an installation would have to wait, with the node out of service. */
    public static Optional<String> packageLock() {
        return PackageLocks.holder(PackageLocks.FILES);
    }

    /** Evaluates the conditions of {@code stop} within the usual time limit. */
    public static Optional<String> notStopped(StepContext context) throws InterruptedException {
        return notStopped(context, Deadline.in(LIMIT, context.clock()));
    }

    /**
     * The first condition of the phase {@code stop} that fails, or "" if all hold. Empty if nothing proves the phase's last action, or a
     * condition needs the values of a step.
     */
    static Optional<String> notStopped(StepContext context, Deadline deadline) throws InterruptedException {
        List<Condition> proof = new ArrayList<>();
        List<Work> unproven = new ArrayList<>();
        for (ActionSpec action : actions(context, Phase.STOP).toList()) {
            if (!(action.work() instanceof Work.Wait)) {
                unproven.add(action.work());
            }
            // Only a running product can answer these.
            if (proof.addAll(action.until().stream()
                    .filter(c -> !(c instanceof Condition.MemberListed || c instanceof Condition.VersionRuns))
                    .toList())) {
                unproven.clear();
            }
        }
        unproven.forEach(work -> implied(work).ifPresent(proof::add));
        boolean complete = !proof.isEmpty()
                && (unproven.isEmpty()
                        || implied(unproven.get(unproven.size() - 1)).isPresent());
        try {
            return new ConditionEvaluator(context)
                    .missing(proof, deadline)
                    .map(answer -> Text.shorten(answer.found(), MAX_OBJECTION))
                    .or(() -> complete ? Optional.of("") : Optional.empty());
        } catch (IllegalArgumentException needsStepValue) {
            return Optional.empty();
        }
    }

    /**
     * Whether a started product has exited if the conditions of {@code stop} hold. A closed port or a missing file proves nothing, and a
     * product that nothing has waited for may be slow to appear.
     */
    public static boolean provesExit(StepContext context) throws InterruptedException {
        boolean managed = context.isComposeService()
                || (actions(context, Phase.START).anyMatch(a -> a.work() instanceof Work.Service)
                        && actions(context, Phase.STOP)
                                .anyMatch(a -> implied(a.work()).isPresent()
                                        && a.until().isEmpty()));
        boolean answered = actions(context, Phase.START, Phase.VERIFY)
                .flatMap(a -> a.until().stream())
                .anyMatch(c -> c instanceof Condition.VersionRuns
                        || c instanceof Condition.HttpAnswers
                        || c instanceof Condition.TcpPort);
        boolean asksProcess = actions(context, Phase.STOP)
                .flatMap(a -> a.until().isEmpty() ? implied(a.work()).stream() : a.until().stream())
                .anyMatch(c -> c instanceof Condition.ProcessRuns || c instanceof Condition.CommandAnswers);
        try {
            return asksProcess && (managed || answered) && !new HostBoot().inProgress();
        } catch (IOException bootUnknown) {
            return false;
        }
    }

    /**
     * Whether an {@code alive} condition of the phase {@code verify} fails. That shows an exit even if {@code stop}
     * demands more than the end of the process, such as a unit that is kept from starting.
     */
    public static boolean failsLiveness(StepContext context) throws InterruptedException {
        List<Condition> alive = actions(context, Phase.VERIFY)
                .flatMap(action -> action.alive().stream())
                .toList();
        try {
            Deadline deadline = Deadline.in(LIMIT, context.clock());
            boolean fails =
                    new ConditionEvaluator(context).missing(alive, deadline).isPresent();
            // A condition that runs out of time, as on an overloaded host, proves nothing.
            return fails && !deadline.passed() && !new HostBoot().inProgress();
        } catch (IOException | IllegalArgumentException unknown) {
            return false;
        }
    }

    /** The actions of these phases that apply to the node. */
    static Stream<ActionSpec> actions(StepContext context, Phase... phases) {
        return Stream.of(phases)
                .flatMap(phase -> context.recipe().phase(phase, false).stream())
                .flatMap(phase -> phase.actions().stream())
                .filter(context.values()::applies);
    }

    /** The condition implied by stopping a unit or a daemon. */
    private static Optional<Condition> implied(Work work) {
        if (!(work instanceof Work.Service service)
                || !String.valueOf(service.verb()).equals("STOP")) {
            return Optional.empty();
        }
        return Optional.of(
                service.unit().isEmpty()
                        ? new Condition.ProcessRuns(service.pidFile(), Optional.empty(), false)
                        : new Condition.CommandAnswers(new Work.Run(
                                List.of("systemctl", "is-active", "--", service.unit()),
                                Map.of(),
                                Optional.empty(),
                                Optional.empty(),
                                List.of(UNIT_NOT_ACTIVE),
                                List.of("^(inactive|failed)$"),
                                List.of(),
                                Optional.empty())));
    }

    /** Shows whether a reboot may have undone a stop or a drain. */
    public static Duration hostUptime() throws IOException {
        return new HostBoot().uptime();
    }
}
