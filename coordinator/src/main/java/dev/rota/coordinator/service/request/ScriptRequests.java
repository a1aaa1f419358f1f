package dev.rota.coordinator.service.request;

import static dev.rota.coordinator.service.request.Requests.usage;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.yaml.Units;
import dev.rota.coordinator.domain.plan.NodeSelection;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.port.check.Check;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.request.InheritedDefaults;
import dev.rota.coordinator.runtime.request.RequestOptions;
import dev.rota.coordinator.runtime.script.ScriptControl.Problem;
import dev.rota.coordinator.script.CheckTarget;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.Task;
import dev.rota.coordinator.security.Names;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.HttpCheck;
import dev.rota.wire.operator.v1.ModuleChoice;
import dev.rota.wire.operator.v1.ScriptCheck;
import dev.rota.wire.operator.v1.ScriptCommand;
import dev.rota.wire.operator.v1.ScriptStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Validates a submitted script and converts it to domain values.
 *
 * @param sent the script as submitted
 * @param steps the valid steps, by number
 * @param problems the validation errors; empty if there are none
 */
public record ScriptRequests(
        dev.rota.wire.operator.v1.Script sent, SortedMap<Integer, Script.Step> steps, List<Problem> problems) {
    private static final int MAX_TITLE = 200;

    /** Stands in the request of an upgrade to the latest release until its step starts. */
    private static final String UNCHOSEN_VERSION = "0.0";

    /** The size limit of a script, because every coordinator stores it for each retained run. */
    private static final int MAX_BYTES = 64 * 1024;

    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofHours(24);

    /** Converts the valid steps and collects the problems of the rest. */
    public static ScriptRequests read(dev.rota.wire.operator.v1.Script sent) {
        ScriptRequests read = new ScriptRequests(sent, new TreeMap<>(), new ArrayList<>());
        List<ScriptStep> all = Stream.concat(sent.getStepsList().stream(), sent.getFinallyStepsList().stream())
                .toList();
        read.part(0, "name", () -> {
            if (!Names.valid(sent.getName())) {
                throw usage("'" + sent.getName() + "' is not a valid script name: " + Names.RULE);
            }
        });
        read.part(0, "steps", () -> {
            if (sent.getStepsCount() < 1 || all.size() > Script.MAX_STEPS) {
                throw usage("expected 1 to " + Script.MAX_STEPS + " steps in the script, found "
                        + (sent.getStepsCount() < 1 ? 0 : all.size()));
            }
        });
        read.part(0, "repeat", () -> {
            boolean namesWindow =
                    !sent.getInWindow().isEmpty() && !sent.getInWindow().equals(Script.ANY_WINDOW);
            if (sent.getRepeat() && !namesWindow) {
                throw usage("a script that repeats runs in each opening of one window; name it with 'in-window: NAME'");
            }
        });
        read.part(0, "", () -> {
            if (sent.getSerializedSize() > MAX_BYTES) {
                throw usage("the script is too large: expected at most " + Units.formatSize(MAX_BYTES) + ", found "
                        + Units.formatSize(sent.getSerializedSize()));
            }
        });
        CreatePlanRequest window =
                CreatePlanRequest.newBuilder().setInWindow(sent.getInWindow()).build();
        CreatePlanRequest binding =
                window.toBuilder().setAtClose(sent.getAtClose()).build();
        boolean bound = read.part(0, "in-window", () -> OptionRequests.validate(window))
                && read.part(0, "at-close", () -> OptionRequests.validate(binding));
        for (int i = 0; i < Math.min(all.size(), Script.MAX_STEPS); i++) {
            read.step(i + 1, bound ? binding : CreatePlanRequest.getDefaultInstance(), all.get(i));
        }
        return read;
    }

    /** The script with its valid steps. */
    public Script script() {
        int firstFinally = sent.getStepsCount() + 1;
        return new Script(
                sent.getName(),
                "",
                "",
                sent.getInWindow(),
                List.copyOf(steps.headMap(firstFinally).values()),
                List.copyOf(steps.tailMap(firstFinally).values()),
                sent.getRepeat());
    }

    /** A copy with the defaults of each step's cluster filled in. */
    public ScriptRequests withDefaults(Function<String, PlanDefaults> byCluster) {
        SortedMap<Integer, Script.Step> filled = new TreeMap<>(steps);
        steps.forEach((number, step) -> step.operation().ifPresent(o -> {
            CreatePlanRequest q = sent.getSteps(number - 1).getOperation();
            RolloutOptions options = RequestOptions.read(q, InheritedDefaults.of(q, byCluster.apply(o.cluster())))
                    .withBinding(o.request().options().binding());
            Task task = new Task.Operation(o.request().with(options), o.toLatest());
            filled.put(number, new Script.Step(step.title(), task, step.continues(), step.onlyIf()));
        }));
        return new ScriptRequests(sent, filled, problems);
    }

    private interface Part {
        void read() throws Refusal;
    }

    private boolean part(int step, String key, Part part) {
        try {
            part.read();
            return true;
        } catch (Refusal no) {
            problems.add(Problem.of(step, key, no));
            return false;
        }
    }

    /** The script key that names a step's task. */
    private static String key(ScriptStep s) {
        return switch (s.getTaskCase()) {
            case OPERATION -> PlanRequests.kinds(s.getOperation()).get(0).label();
            case RUN -> "run";
            case MANUAL -> "manual";
            case CHECK -> "check";
            case ANNOUNCE -> "announce";
            case WAIT_MS -> "wait";
            case TASK_NOT_SET -> "";
        };
    }

    private void step(int number, CreatePlanRequest binding, ScriptStep s) {
        int before = problems.size();
        part(number, "title", () -> Requests.text("a title", s.getTitle(), MAX_TITLE));
        List<CheckTarget> onlyIf = new ArrayList<>();
        part(number, "only-if", () -> {
            if (s.hasOnlyIf()) {
                onlyIf.add(question(s.getOnlyIf()));
            }
        });
        List<Task> task = new ArrayList<>();
        part(number, key(s), () -> {
            if (number > sent.getStepsCount()) {
                fitsFinally(s);
            }
            task.add(task(binding, s));
        });
        if (problems.size() == before) {
            steps.put(
                    number,
                    new Script.Step(
                            s.getTitle(),
                            task.get(0),
                            s.getGoOn(),
                            onlyIf.stream().findFirst()));
        }
    }

    /** These steps also run after an abort and outside the window, and nothing follows them. */
    private static void fitsFinally(ScriptStep s) throws Refusal {
        if (s.hasOperation() || s.hasManual()) {
            throw usage("only run, check, announce and wait can be used under 'finally'");
        } else if (!s.getRun().getUndo().isEmpty()) {
            throw usage("a command under 'finally' cannot have an undo");
        }
    }

    private static Task command(ScriptCommand q) throws Refusal {
        NodeSelection selection = new NodeSelection(
                OptionRequests.nodes("nodes", q.getNodesList()), OptionRequests.nodes("exclude", q.getExcludeList()));
        if (q.getCluster().isEmpty() && q.getNodesCount() + q.getExcludeCount() > 0) {
            throw usage("nodes and exclude need a cluster; without one, the leader runs the command");
        } else if (!q.getCluster().isEmpty() && !Names.valid(q.getCluster())) {
            throw usage("'" + q.getCluster() + "' is not a valid cluster name: " + Names.RULE);
        }
        return new Task.Command(
                commandName(q.getCommand()),
                q.getUndo().isEmpty() ? "" : commandName(q.getUndo()),
                q.getCluster(),
                selection);
    }

    private static String commandName(String name) throws Refusal {
        if (!Names.valid(name)) {
            throw usage("'" + name + "' is not a valid command name: " + Names.RULE
                    + "; a script names a command under 'commands' in the configuration");
        }
        return name;
    }

    private static Task task(CreatePlanRequest binding, ScriptStep s) throws Refusal {
        return switch (s.getTaskCase()) {
            case OPERATION -> operation(binding, s.getOperation());
            case RUN -> command(s.getRun());
            case MANUAL -> new Task.Manual(text("the text of a manual step", s.getManual()));
            case CHECK -> new Task.Check(question(s.getCheck()));
            case ANNOUNCE -> new Task.Announcement(text("an announcement", s.getAnnounce()));
            case WAIT_MS -> pause(s.getWaitMs());
            case TASK_NOT_SET -> throw usage("the step's task is missing or unknown to this coordinator");
        };
    }

    private static Task operation(CreatePlanRequest binding, CreatePlanRequest q) throws Refusal {
        if (q.getDryRun()
                || !q.getRequestId().isEmpty()
                || !q.getOverrideNotes().isEmpty()
                || !PlanRequests.kinds(q).stream().allMatch(OperationKind::scriptable)
                || !q.getInWindow().isEmpty()
                || !q.getAtClose().isEmpty()) {
            throw usage(
                    "a script can only upgrade, restart, reload and patch; it does not support dry runs, overriding the"
                            + " notes, rollbacks, restores or a window per step");
        }
        boolean toLatest = q.getTo().equals(Task.Operation.LATEST);
        if (toLatest && q.getAllowDowngrade()) {
            throw usage("'to: latest' never downgrades, so it cannot have allow-downgrade");
        }
        PlanRequest request = PlanRequests.read(q.toBuilder()
                .setTo(toLatest ? UNCHOSEN_VERSION : q.getTo())
                .setInWindow(binding.getInWindow())
                .setAtClose(binding.getAtClose())
                .build());
        ModuleChoice modules = q.getReload();
        if (!modules.getArtifact().isEmpty() || !modules.getRollout().isEmpty()) {
            throw usage(
                    "a script can only reload the installed modules or those of a release in the catalogue; uploaded"
                            + " files are not kept for it");
        }
        return new Task.Operation(request, toLatest);
    }

    private static CheckTarget question(ScriptCheck q) throws Refusal {
        Duration within = time(q.getWithinMs());
        if (q.hasHttp()) {
            HttpCheck http = q.getHttp();
            Optional<String> problem = Check.Http.problem(http.getUrl());
            if (problem.isPresent()) {
                throw usage(problem.get());
            }
            for (String status : http.getStatusList()) {
                if (Check.Status.of(status).isEmpty()) {
                    throw usage(Check.Status.none(status));
                }
            }
            Requests.text("the expected response text", http.getContains(), Requests.MAX_TEXT);
            return new CheckTarget.Http(http.getUrl(), http.getStatusList(), http.getContains(), within);
        }
        return new CheckTarget.Command(commandName(q.getCommand()), within);
    }

    private static Task pause(long ms) throws Refusal {
        Duration time = time(ms);
        if (time.compareTo(SHORTEST_PAUSE) < 0) {
            throw usage("a pause must be at least 1 second");
        }
        return new Task.Pause(time);
    }

    private static Duration time(long ms) throws Refusal {
        if (ms < 0 || ms > LONGEST.toMillis()) {
            throw usage("a step may wait at most 24 hours");
        }
        return Duration.ofMillis(ms);
    }

    private static String text(String what, String value) throws Refusal {
        Requests.text(what, value, Requests.MAX_TEXT);
        if (value.isBlank()) {
            throw usage(what + " is empty");
        }
        return value.strip();
    }
}
