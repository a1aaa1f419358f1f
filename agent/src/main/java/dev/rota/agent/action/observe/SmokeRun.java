package dev.rota.agent.action.observe;

import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.contract.action.SmokeTest;
import dev.rota.contract.text.Text;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One run of a node's smoke tests, within the limits of {@code agent.proto}.
 *
 * @param failures the causes, by {@code TEST} or {@code TEST/ITEM}
 */
public record SmokeRun(List<String> tests, SortedMap<String, String> failures) {
    private static final String UNITS = "systemd units";
    private static final Duration LIMIT = Duration.ofSeconds(10);
    /** A test that checks several things names each one that fails, so that an old failure does not hide a new one. */
    private static final Pattern ITEM = Pattern.compile("^failed: (.{1,150}?): (.+)$", Pattern.MULTILINE);

    /** The item by which coordinators know that a test has no result. */
    private static final String TIME_LIMIT = "/time limit";

    /** A command's or request's own timer can fire just before the deadline. */
    private static final Duration TIMER_SLACK = Duration.ofMillis(20);

    private static final int MAX_FAILURES = 200;
    private static final int MAX_NAME = 255;
    private static final int MAX_CAUSE = 500;

    /** Runs the tests in parallel. Unless the product {@code answers}, it only lists them. */
    public static SmokeRun of(StepContext context, ExecutorService pool, boolean answers) throws InterruptedException {
        List<String> names = new ArrayList<>();
        List<Callable<Map<String, String>>> tasks = new ArrayList<>();
        for (SmokeTest test : context.recipe().monitoring().smoke()) {
            if (test.appliesTo(context.values().asMap())) {
                names.add(test.name());
                tasks.add(() -> run(test, context));
            }
        }
        SystemdUnits units = new SystemdUnits(context.places());
        if (units.present()) {
            names.add(UNITS);
            tasks.add(() -> run(units));
        }
        SortedMap<String, String> failures = new TreeMap<>();
        List<Future<Map<String, String>>> results = answers ? pool.invokeAll(tasks) : List.of();
        for (int i = 0; i < results.size(); i++) {
            try {
                failures.putAll(results.get(i).get());
            } catch (ExecutionException e) {
                failures.put(
                        names.get(i) + (e.getCause() instanceof InterruptedIOException ? TIME_LIMIT : "/error"),
                        "it could not run: " + e.getMessage());
            }
        }
        return new SmokeRun(List.copyOf(names), bounded(failures));
    }

    private static Map<String, String> run(SmokeTest test, StepContext context) throws InterruptedException {
        Deadline deadline = Deadline.in(LIMIT, context.clock());
        Optional<ConditionEvaluator.Answer> failure =
                new ConditionEvaluator(context).missing(List.of(test.condition()), deadline);
        Map<String, String> found = new TreeMap<>();
        failure.ifPresent(answer -> {
            ITEM.matcher(answer.output()).results().forEach(m -> found.put(test.name() + "/" + m.group(1), m.group(2)));
            if (deadline.remaining().compareTo(TIMER_SLACK) <= 0) {
                found.put(test.name() + TIME_LIMIT, answer.found());
            } else if (found.isEmpty()) {
                found.put(test.name(), answer.found());
            }
        });
        return found;
    }

    /** Runs one test. */
    public static SmokeRun of(SmokeTest test, StepContext context) throws InterruptedException {
        return new SmokeRun(List.of(test.name()), new TreeMap<>(run(test, context)));
    }

    /** Why a test failed or has no result; empty if it passed, or only some of its items failed. */
    public Optional<String> failureOfWhole() {
        return tests.stream()
                .flatMap(test -> Stream.of(test, test + TIME_LIMIT))
                .map(failures::get)
                .filter(Objects::nonNull)
                .findFirst();
    }

    private static Map<String, String> run(SystemdUnits units) throws IOException, InterruptedException {
        Map<String, String> found = new TreeMap<>();
        units.failed()
                .forEach(unit -> found.put(
                        UNITS + "/" + unit,
                        "it ran before this node's last turn and has failed; see 'systemctl status " + unit + "'"));
        return found;
    }

    /** The name of the last entry has the count, so that one more failure is a new one. */
    private static SortedMap<String, String> bounded(SortedMap<String, String> all) {
        SortedMap<String, String> kept = new TreeMap<>();
        all.entrySet().stream()
                .limit(MAX_FAILURES - 1L)
                .forEach(e -> kept.put(Text.shorten(e.getKey(), MAX_NAME), Text.shorten(e.getValue(), MAX_CAUSE)));
        if (all.size() >= MAX_FAILURES) {
            kept.put(all.size() + " failures", "there are too many to list");
        }
        return kept;
    }
}
