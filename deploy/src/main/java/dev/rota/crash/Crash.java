package dev.rota.crash;

import dev.rota.demo.Harness;
import dev.rota.demo.Unavailable;
import dev.rota.demo.UsageException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Runs every cell of the matrix on real processes. Arguments: the repository's directory, then the options of {@code deploy/crash.sh}. Exit
 * codes: 0 no violation, 1 a violation or a failed run, 2 usage.
 */
public final class Crash {
    private final Harness harness;
    private final CrashOptions options;
    private final Map<Cell, Result> results = new LinkedHashMap<>();
    private final Set<String> asked = new TreeSet<>();
    private Optional<Namespaces> namespaces = Optional.empty();
    private Optional<String> noCut = Optional.empty();
    private Optional<CrashStage> rig = Optional.empty();
    private Optional<Acknowledged> acknowledged = Optional.empty();
    private int rigs;

    private Crash(Harness harness, CrashOptions options) {
        this.harness = harness;
        this.options = options;
    }

    public static void main(String[] args) throws InterruptedException {
        System.exit(Harness.run("crash", args, (harness, words) -> {
            CrashOptions options = Harness.parse(new CrashOptions(), words);
            options.checkReport();
            return options.conclude(harness, new Crash(harness, options).run());
        }));
    }

    private boolean run() throws IOException, InterruptedException, Unavailable, UsageException {
        long begin = System.nanoTime();
        makeNamespaces();
        List<Cell> cells = options.cells().stream()
                .filter(cell -> cell.deed() != Deed.CUT || namespaces.isPresent())
                .toList();
        harness.say("%d cells, seed %d, in %s".formatted(cells.size(), options.seed(), harness.directory()));
        for (List<Cell> together : Matrix.rollouts(cells)) {
            for (Result result : attempt(together)) {
                results.put(result.cell(), result);
                harness.say("%d/%d %s: %s (rollout %.1f s)"
                        .formatted(
                                results.size(),
                                cells.size(),
                                result.cell(),
                                result.outcome(),
                                result.millis() / 1000.0));
                result.wrong().forEach(line -> harness.say("  " + line));
            }
        }
        audit();
        Duration wall = Duration.ofNanos(System.nanoTime() - begin);
        MatrixView view = new MatrixView(results.values(), noCut);
        System.out.println();
        view.table().forEach(System.out::println);
        System.out.println();
        view.legend().forEach(System.out::println);
        System.out.println();
        view.wrong().forEach(System.out::println);
        harness.say(view.totals(wall));
        if (options.report().isPresent()) {
            view.write(options.report().get(), options.seed(), asked, wall);
            harness.say("the report is in " + options.report().get());
        }
        return view.wrong().isEmpty();
    }

    private void makeNamespaces() throws InterruptedException {
        if (!Boolean.getBoolean("rota.crash.namespaces")) {
            noCut = Optional.of("needs network namespaces, which require root, ip and unshare");
            return;
        }
        try {
            namespaces = Optional.of(Namespaces.make(IntStream.rangeClosed(1, CrashStage.COORDINATORS)
                    .mapToObj(i -> "c" + i)
                    .toList()));
        } catch (IOException e) {
            noCut = Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** An experiment that does not finish leaves the cluster unusable, so the next cells get a new one. */
    private List<Result> attempt(List<Cell> cells) throws IOException, InterruptedException, Unavailable {
        CrashStage running = running();
        long begin = System.nanoTime();
        Experiment experiment = new Experiment(running, acknowledged.orElseThrow(), cells, options.seed());
        try {
            return experiment.run();
        } catch (IOException | RuntimeException e) {
            rig = Optional.empty();
            return experiment.failed(
                    e.getMessage() + " (logs in " + running.directory() + ")",
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
        }
    }

    private CrashStage running() throws IOException, InterruptedException, Unavailable {
        if (rig.isEmpty()) {
            rigs++;
            CrashStage stage = harness.use(
                    new CrashStage(harness.repository(), harness.directory().resolve("rig-" + rigs), namespaces));
            stage.bringUp();
            stage.rota().addReleases();
            rig = Optional.of(stage);
            acknowledged = Optional.of(new Acknowledged(stage));
        }
        return rig.orElseThrow();
    }

    /** Checks that every coordinator has every acknowledged rollout, and marks the cells of a lost one as violated. */
    private void audit() throws InterruptedException {
        if (rig.isEmpty() || acknowledged.isEmpty() || results.isEmpty()) {
            return;
        }
        harness.say("querying every coordinator for all " + acknowledged.get().size() + " rollouts");
        try {
            acknowledged
                    .get()
                    .lost(asked)
                    .forEach((cell, what) -> results.replaceAll((key, result) ->
                            cell.isEmpty() || key.toString().equals(cell) ? withWrong(result, what) : result));
        } catch (IOException | RuntimeException e) {
            Cell last = new ArrayList<>(results.keySet()).get(results.size() - 1);
            results.computeIfPresent(
                    last, (key, result) -> withWrong(result, List.of("cannot query the coordinators: " + e)));
        }
    }

    private static Result withWrong(Result result, List<String> more) {
        List<String> wrong = new ArrayList<>(result.wrong());
        wrong.addAll(more);
        return new Result(
                result.cell(),
                result.point(),
                result.rollout(),
                result.holds(),
                List.copyOf(wrong),
                result.millis(),
                result.evidence());
    }
}
