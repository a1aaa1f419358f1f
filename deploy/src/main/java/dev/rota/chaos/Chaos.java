package dev.rota.chaos;

import dev.rota.demo.Harness;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs every hazard against a real cluster. Arguments: the repository's directory, then the options of {@code deploy/chaos.sh}. Exit codes:
 * 0 no violation, 1 a violation or a failed run, 2 usage, 77 the product is unavailable on this machine.
 */
public final class Chaos {
    private final Harness harness;
    private final ChaosOptions options;
    private final List<Result> results = new ArrayList<>();
    private Optional<ChaosStage> rig = Optional.empty();
    private int rigs;

    private Chaos(Harness harness, ChaosOptions options) {
        this.harness = harness;
        this.options = options;
    }

    public static void main(String[] args) throws InterruptedException {
        System.exit(Harness.run("chaos", args, (harness, words) -> {
            ChaosOptions options = Harness.parse(new ChaosOptions(), words);
            options.checkReport();
            return options.conclude(harness, new Chaos(harness, options).run(options.hazards()));
        }));
    }

    private boolean run(List<Hazard> hazards) throws IOException, InterruptedException, Unavailable {
        long begin = System.nanoTime();
        harness.say("%d cases, in %s".formatted(hazards.size(), harness.directory()));
        List<Hazard> possible = new ArrayList<>();
        for (Hazard hazard : hazards) {
            if (hazard.needsDisks() && !Disks.available()) {
                String why = "a small disk for each node needs a mount namespace, which only root can create";
                record(Result.skipped(hazard, why), hazards.size());
            } else {
                possible.add(hazard);
            }
        }
        for (List<Hazard> group : Hazards.byUpgrade(possible)) {
            attempt(group).forEach(result -> record(result, hazards.size()));
        }
        Duration wall = Duration.ofNanos(System.nanoTime() - begin);
        ChaosReport report = new ChaosReport(results);
        System.out.println();
        report.table().forEach(System.out::println);
        System.out.println();
        report.wrong().forEach(System.out::println);
        harness.say(report.totals(wall));
        if (options.report().isPresent()) {
            report.write(options.report().get(), options.seed(), wall);
            harness.say("the report is in " + options.report().get());
        }
        return report.wrong().isEmpty();
    }

    private void record(Result result, int total) {
        results.add(result);
        harness.say("%d/%d %s: %s %s (%.1f s)"
                .formatted(
                        results.size(),
                        total,
                        result.hazard().name(),
                        result.outcome(),
                        result.code(),
                        result.millis() / 1000.0));
        if (!result.sentence().isEmpty()) {
            harness.say("  " + result.sentence());
        }
        result.answer().forEach(line -> harness.say("  answer: " + line));
        result.wrong().forEach(line -> harness.say("  WRONG: " + line));
    }

    /** After a violation, the next upgrade gets a new stage. */
    private List<Result> attempt(List<Hazard> group) throws IOException, InterruptedException, Unavailable {
        List<Result> outcomes = new Trial(running(), group).run();
        if (outcomes.stream().anyMatch(result -> !result.wrong().isEmpty())) {
            rig = Optional.empty();
        }
        return outcomes;
    }

    private ChaosStage running() throws IOException, InterruptedException, Unavailable {
        if (rig.isEmpty()) {
            rigs++;
            ChaosStage stage = harness.use(
                    new ChaosStage(harness.repository(), harness.directory().resolve("rig-" + rigs)));
            stage.bringUp();
            rig = Optional.of(stage);
        }
        return rig.orElseThrow();
    }
}
