package dev.rota.agent.job.rehearsal;

import dev.rota.contract.recipe.RehearsalSpec.Stage;
import dev.rota.wire.agent.v1.RehearsalAnswer;
import dev.rota.wire.agent.v1.RehearsedHop;
import dev.rota.wire.agent.v1.SchemaChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds out whether the releases of a hop work together, whether the old one works on what the new one left, and whether anything goes
 * missing or logs new errors. A control run of the old release comes first: what fails without the upgrade says nothing about it. Only
 * {@linkplain #loss lost data} fails the rehearsal.
 */
final class CompatibilityTrial {
    /** The fact with which a stage says that it cannot run its test. */
    private static final String UNANSWERED = "rehearsal.unanswered";

    private static final String NO_CONTROL = "the control run without the upgrade failed: ";
    private static final int NAMED_ITEMS = 8;
    private static final int NAMED_ERRORS = 3;

    private static final RehearsalAnswer YES =
            RehearsalAnswer.newBuilder().setVerdict("yes").build();

    /** The stages of one hop in the sandbox. */
    interface Stages {
        /** Whether any action of the stage applies to the hop. */
        boolean has(Stage stage);

        /** Returns the stage's facts. */
        Map<String, String> run(Stage stage) throws RehearsalFailure, InterruptedException;
    }

    private final Stages stages;
    private final boolean sharedData;
    private final ControlComparison comparison = new ControlComparison();
    private final List<String> findings = new ArrayList<>();
    private List<String> lostData = List.of();
    private Optional<String> notCompared = Optional.empty();
    private Optional<String> noControl = Optional.empty();
    private Optional<String> noRows = Optional.empty();

    /** With {@code sharedData}, old nodes use what a new one has written, because they share a store or copy it when they join. */
    CompatibilityTrial(Stages stages, boolean sharedData) {
        this.stages = stages;
        this.sharedData = sharedData;
    }

    static RehearsalAnswer unanswered(String cause) {
        return RehearsalAnswer.newBuilder()
                .setVerdict("unanswered")
                .setCause(cause)
                .build();
    }

    private static RehearsalAnswer no(String cause) {
        return RehearsalAnswer.newBuilder().setVerdict("no").setCause(cause).build();
    }

    /** Runs the old release twice before the hop, and leaves it stopped. Without that stage, the census is taken of the stopped copy. */
    void control() throws InterruptedException {
        if (!stages.has(Stage.PREVIOUS)) {
            listing(Stage.CENSUS).ifPresent(comparison::addControl);
        }
        for (int run = 0; run < 2 && noControl.isEmpty() && stages.has(Stage.PREVIOUS); run++) {
            noControl = obstacle(Stage.PREVIOUS);
            if (noControl.isEmpty()) {
                var unused = rewrittenRows();
                listing(Stage.CENSUS).ifPresent(comparison::addControl);
                var unusedErrors = newErrors();
            }
            Optional<String> running = obstacle(Stage.STOP);
            noControl = noControl.or(() -> running);
        }
    }

    /** Adds the answers to the report. The new release must be running, and the copy is unusable afterwards. */
    void answer(RehearsedHop.Builder report) throws InterruptedException {
        if (noControl.isEmpty()) {
            listing(Stage.CENSUS).ifPresent(this::compareCensus);
            newErrors().ifPresent(errors -> findings.add("the new release logs: " + errors));
        }
        tryOldRelease(report);
        report.setIntact(
                findings.isEmpty()
                        ? noControl
                                .map(cause -> NO_CONTROL + cause)
                                .or(() -> notCompared)
                                .map(CompatibilityTrial::unanswered)
                                .orElseGet(this::compared)
                        : no(String.join("; ", findings)));
    }

    private void compareCensus(String listing) {
        lostData = comparison.lostData(listing);
        named("the new release lacks ", comparison.missing(listing)).ifPresent(findings::add);
        named("counts fell: ", comparison.declines(listing)).ifPresent(findings::add);
    }

    /** The data that the upgrade has lost on the copy, once the trial has {@linkplain #answer answered}. */
    Optional<String> loss() {
        return named("the upgrade loses data: ", lostData);
    }

    private static Optional<String> named(String lead, List<String> items) {
        return items.isEmpty()
                ? Optional.empty()
                : Optional.of(lead + ControlComparison.some(items, NAMED_ITEMS, ", "));
    }

    /** A yes that rests on less than both comparisons says so. */
    private RehearsalAnswer compared() {
        if (!comparison.hasControl()) {
            return unanswered(stages.has(Stage.CENSUS) ? "the census is empty" : missing(Stage.CENSUS));
        }
        return comparesErrors()
                ? YES
                : YES.toBuilder().setCause("the log was not compared").build();
    }

    private boolean comparesErrors() {
        return stages.has(Stage.PREVIOUS) && stages.has(Stage.ERRORS);
    }

    private Optional<String> newErrors() throws InterruptedException {
        // After a failed listing, old errors would look new.
        return comparesErrors() && notCompared.isEmpty()
                ? listing(Stage.ERRORS)
                        .map(comparison::newErrors)
                        .filter(errors -> !errors.isEmpty())
                        .map(errors -> ControlComparison.some(errors, NAMED_ERRORS, "; "))
                : Optional.empty();
    }

    /** An error in the log does not prove that the releases are incompatible, but it rules out a yes. */
    private RehearsalAnswer unlessLogged(RehearsalAnswer answer, String who) throws InterruptedException {
        Optional<String> errors = answer.equals(YES) ? newErrors() : Optional.empty();
        errors.ifPresent(text -> findings.add(who + ": " + text));
        return errors.isEmpty() ? answer : unanswered("the tests passed, but the log has new errors");
    }

    private Optional<String> listing(Stage stage) throws InterruptedException {
        try {
            return stages.has(stage)
                    ? Optional.of(stages.run(stage).getOrDefault(StageWorker.LISTING, ""))
                    : Optional.empty();
        } catch (RehearsalFailure e) {
            notCompared = Optional.of(cause(e));
            return Optional.empty();
        }
    }

    private void tryOldRelease(RehearsedHop.Builder report) throws InterruptedException {
        Optional<RehearsalAnswer> known = withoutTrial(report);
        if (known.isPresent()) {
            report.setTogether(known.get()).setRollback(known.get());
            return;
        }
        String rewritten = rewrittenRows();
        Optional<String> running = obstacle(Stage.STOP);
        RehearsalAnswer old = running.isPresent()
                ? unanswered("the new release did not stop: " + running.get())
                : ask(Stage.PREVIOUS);
        if (old.equals(YES)) {
            // The new release may change rows when it stops, and the old one when it meets them.
            rewritten = rewritten.isEmpty() ? rewrittenRows() : rewritten;
            RehearsalAnswer alone = unlessLogged(old, "the old release then logs");
            report.setTogether(unlessLogged(ask(Stage.MIXED), "both together log"))
                    .setRollback(noRows.map(cause ->
                                    unanswered("the old release works, but the rows were not compared: " + cause))
                            .orElse(alone));
        } else {
            report.setTogether(sharedData ? old : unanswered("the old release does not run on the copy"))
                    .setRollback(old);
        }
        if (!rewritten.isEmpty()) {
            report.setRollback(no("rows were rewritten or removed: " + rewritten));
        }
    }

    private Optional<RehearsalAnswer> withoutTrial(RehearsedHop.Builder report) {
        if (report.getSchemaChangesList().stream().anyMatch(SchemaChange::getBreaksOldNodes)) {
            return Optional.of(no("the new schema breaks old nodes"));
        }
        return stages.has(Stage.PREVIOUS)
                ? noControl.map(cause -> unanswered(NO_CONTROL + cause))
                : Optional.of(unanswered(missing(Stage.PREVIOUS)));
    }

    private String rewrittenRows() throws InterruptedException {
        if (!stages.has(Stage.ROWS)) {
            noRows = Optional.of(missing(Stage.ROWS));
        }
        try {
            return noRows.isPresent() ? "" : stages.run(Stage.ROWS).getOrDefault(StageWorker.LISTING, "");
        } catch (RehearsalFailure e) {
            noRows = Optional.of(String.valueOf(e.getMessage()));
            return "";
        }
    }

    private Optional<String> obstacle(Stage stage) throws InterruptedException {
        return Optional.of(ask(stage)).filter(answer -> !answer.equals(YES)).map(RehearsalAnswer::getCause);
    }

    private RehearsalAnswer ask(Stage stage) throws InterruptedException {
        if (!stages.has(stage)) {
            return unanswered(missing(stage));
        }
        try {
            return Optional.ofNullable(stages.run(stage).get(UNANSWERED))
                    .map(CompatibilityTrial::unanswered)
                    .orElse(YES);
        } catch (RehearsalFailure e) {
            return no(cause(e));
        }
    }

    /** Plans repeat the cause, and the command's paths are gone with the copy. */
    private static String cause(RehearsalFailure e) {
        return String.valueOf(e.getMessage()).replaceFirst(" \\('[^']*' exited with code \\d+\\)$", "");
    }

    private static String missing(Stage stage) {
        return "the recipe has no stage '" + stage.label() + "' for this hop";
    }
}
