package dev.rota.coordinator.plan.upgrade;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.recipe.UpgradeRules;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.notes.Finding;
import dev.rota.coordinator.notes.Finding.Timing;
import dev.rota.coordinator.notes.action.OperatorAction;
import dev.rota.coordinator.notes.sql.Database;
import dev.rota.coordinator.notes.sql.Schema;
import dev.rota.coordinator.notes.sql.SqlBlock;
import dev.rota.coordinator.notes.sql.SqlStatement;
import dev.rota.coordinator.notes.sql.SqlStatement.Effect;
import dev.rota.coordinator.notes.text.Whitespace;
import dev.rota.coordinator.plan.mode.HopNotes;
import dev.rota.coordinator.plan.mode.SchemaHazards;
import dev.rota.coordinator.plan.mode.SqlSchedule;
import dev.rota.coordinator.plan.path.Hop;
import dev.rota.internal.Markup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts instructions in release notes to manual steps before the batches that depend on them. */
public final class ManualSteps {
    /** An operator would confirm more steps without reading them. If the limit is reached, the last step says so. */
    private static final int MAX_STEPS = 50;

    private static final int MAX_LINES = 400;
    private static final Set<Phase> HARMLESS = Set.of(Phase.STAGE, Phase.CHECK);

    private final Mode mode;
    private final HopNotes notes;
    private final int number;
    private final int start;
    private final int stopped;
    private final int installed;
    private final int end;
    private final List<ManualStep> steps = new ArrayList<>();
    private final Set<String> seen = new TreeSet<>();

    private ManualSteps(Mode mode, HopNotes notes, int number, int start, int stopped, int installed, int end) {
        this.mode = mode;
        this.notes = notes;
        this.number = number;
        this.start = start;
        this.stopped = stopped;
        this.installed = installed;
        this.end = end;
    }

    /**
     * The steps for a hop.
     *
     * @param before the number of manual steps in the preceding hops
     * @param first index of the hop's first batch in the plan
     * @param layout the hop's batches and SQL statements
     */
    static List<ManualStep> of(
            Recipe recipe, Hop hop, HopNotes notes, Mode mode, int before, int first, SqlLayout layout) {
        List<Plan.Batch> batches = layout.batches();
        boolean statements = !recipe.notes().sqlRunByProduct() && !layout.placesStatements();
        int start = firstEffect(batches);
        int stopped = mode == Mode.SOFT ? start : Math.max(start, onceStopped(batches));
        int installed = mode == Mode.SOFT ? start : Math.max(stopped, first(batches, Phase.START::equals));
        ManualSteps steps = new ManualSteps(
                mode, notes, before, first + start, first + stopped, first + installed, first + batches.size());
        recipe.upgrades().manual().stream()
                .filter(m -> hop.from().compareTo(hop.to()) < 0)
                .filter(m -> m.release().map(r -> SchemaHazards.between(r, hop)).orElse(true))
                .filter(m -> m.to().map(range -> range.contains(hop.to())).orElse(true))
                .filter(m -> m.change().map(hop.change()::equals).orElse(true))
                .filter(m -> SchemaHazards.mayHold(m.when(), notes.assumed()))
                .forEach(steps::own);
        layout.manual().forEach((batch, items) -> steps.leftToOperator(items, first + batch));
        RecipeCommands automated = new RecipeCommands(recipe, hop, batches);
        List<String> files =
                notes.findings().stream().map(Finding::file).distinct().toList();
        notes.findings().stream()
                .filter(f -> !f.optional())
                .filter(f -> statements || f.kind() != Finding.Kind.DATABASE_CHANGE)
                .filter(f ->
                        f.action().filter(a -> automated.include(a.commands())).isEmpty())
                .filter(f -> f.action()
                        .filter(a -> NeedlessSteps.include(recipe, a, notes.assumed()))
                        .isEmpty())
                .sorted(Comparator.comparingInt((Finding f) -> files.indexOf(f.file()))
                        .thenComparingInt(Finding::firstLine))
                .forEach(steps::take);
        return List.copyOf(steps.steps);
    }

    /** Index of the first batch that changes anything; their number when none does. */
    public static int firstEffect(List<Plan.Batch> batches) {
        return first(batches, phase -> !HARMLESS.contains(phase));
    }

    private static int first(List<Plan.Batch> batches, Predicate<Phase> wanted) {
        for (int i = 0; i < batches.size(); i++) {
            if (batches.get(i).steps().anyMatch(s -> wanted.test(s.phase()))) {
                return i;
            }
        }
        return batches.size();
    }

    /** Index of the first batch before which all nodes are stopped and backed up, in a full stop. */
    private static int onceStopped(List<Plan.Batch> batches) {
        int after = 0;
        for (int i = 0; i < batches.size(); i++) {
            boolean stops = batches.get(i).steps().anyMatch(s -> s.phase() == Phase.STOP || s.phase() == Phase.BACKUP);
            after = stops ? i + 1 : after;
        }
        return after;
    }

    private void own(UpgradeRules.Manual m) {
        String only = m.when().isEmpty()
                ? ""
                : m.when().entrySet().stream()
                        .map(w -> w.getKey() + "=" + w.getValue())
                        .collect(Collectors.joining("; ", " [only ", "]"));
        steps.add(new ManualStep(
                "m" + (number + steps.size() + 1),
                switch (m.due()) {
                    case START -> start;
                    case STOPPED -> stopped;
                    case INSTALLED -> installed;
                    case END -> end;
                },
                m.what() + only,
                List.of(),
                Optional.empty(),
                new TreeMap<>(m.when()),
                Optional.empty()));
    }

    private void take(Finding f) {
        switch (f.kind()) {
            case DATABASE_CHANGE -> f.sql().filter(notes::concerns).ifPresent(sql -> statements(f, sql));
            case ACTION -> f.action().ifPresent(action -> action(f, action));
            case ONE_WAY -> oneWay(f);
            default -> {}
        }
    }

    /**
     * In soft mode, contracting statements follow the last node. In a full stop, additive statements run beforehand to shorten the outage,
     * and all others run while every node is stopped.
     */
    private void statements(Finding f, SqlBlock sql) {
        boolean late = f.timing().equals(Optional.of(Timing.AFTER));
        List<SqlStatement> first = new ArrayList<>();
        List<SqlStatement> then = new ArrayList<>();
        for (SqlStatement s : sql.statements()) {
            boolean adds = s.effect() == Effect.EXPAND || s.effect() == Effect.READ;
            boolean early = mode == Mode.SOFT ? s.effect() != Effect.CONTRACT : adds;
            (early ? first : then).add(s);
        }
        add(f, sql, first, problems(first), late ? end : start);
        add(f, sql, then, problems(then), late || mode == Mode.SOFT ? end : stopped);
    }

    private static List<String> problems(List<SqlStatement> statements) {
        return statements.stream()
                .flatMap(
                        s -> s.problem().map(p -> "-- line " + s.firstLine() + " cannot run as written: " + p).stream())
                .toList();
    }

    private void leftToOperator(List<SqlSchedule.Item> items, int beforeBatch) {
        for (Finding f :
                items.stream().map(SqlSchedule.Item::finding).distinct().toList()) {
            List<SqlSchedule.Item> own =
                    items.stream().filter(i -> i.finding().equals(f)).toList();
            List<String> reasons = own.stream()
                    .map(i ->
                            "-- not run by Rota: " + Whitespace.fold(i.manual().orElseThrow()))
                    .distinct()
                    .toList();
            add(
                    f,
                    f.sql().orElseThrow(),
                    own.stream().map(SqlSchedule.Item::statement).toList(),
                    reasons,
                    beforeBatch);
        }
    }

    private void add(Finding f, SqlBlock sql, List<SqlStatement> statements, List<String> comments, int beforeBatch) {
        if (statements.isEmpty()) {
            return;
        }
        List<String> lines = new ArrayList<>(comments);
        statements.forEach(s -> (s.text() + ";").lines().forEach(lines::add));
        String database = sql.database() == Database.ANY ? "" : sql.database().label();
        String schema = database.isEmpty() || sql.schema() == Schema.ANY
                ? ""
                : sql.schema().label();
        String title = "run " + statements.size() + " SQL statement" + (statements.size() == 1 ? "" : "s")
                + (database.isEmpty()
                        ? ""
                        : " (" + database + (schema.isEmpty() ? "" : ", " + schema + " schema") + ")");
        // A client may read a backslash as a meta-command.
        boolean runnable = comments.isEmpty() && lines.stream().noneMatch(line -> line.contains("\\"));
        put(f, beforeBatch, title, lines, new ManualStep.Sql(runnable ? statements.size() : 0, database, schema));
    }

    private void action(Finding f, OperatorAction action) {
        String what = switch (action.topic()) {
            case REQUIREMENT -> "check the requirements";
            case REMOVAL -> "check what was removed";
            case RENAME -> "check what was renamed";
            case REINDEX -> "rebuild the index";
            case CONFIGURATION -> "check the configuration";
            case PROXY -> "check the proxy";
            case DNS -> "check DNS";
            case COMMAND -> "run a command";
            case OTHER -> "follow the notes";
        };
        int batch = switch (action.due()) {
            case BEFORE -> start;
            case BETWEEN -> installed;
            case AFTER -> end;
        };
        boolean quoted = action.lines().equals(List.of(action.summary()));
        put(f, batch, what + ": " + action.summary(), quoted ? List.of() : action.lines(), null);
    }

    /** The warning is due at the start, regardless of when the change happens. "Fixed an unrecoverable error" is not a warning. */
    private void oneWay(Finding f) {
        if (!f.quote().toLowerCase(Locale.ROOT).startsWith("fix")) {
            put(f, start, "a rollback needs a backup: " + Markup.plain(f.quote()), List.of(), null);
        }
    }

    private void put(Finding f, int beforeBatch, String title, List<String> lines, ManualStep.@Nullable Sql sql) {
        String only = f.conditions().isEmpty() ? "" : " [only " + Markup.plain(String.join("; ", f.conditions())) + "]";
        if (!seen.add(beforeBatch + title + only + lines) || steps.size() >= MAX_STEPS) {
            return;
        }
        boolean full = steps.size() == MAX_STEPS - 1;
        String cut = lines.size() <= MAX_LINES
                ? ""
                : " (incomplete: " + MAX_LINES + " of " + lines.size() + " lines; copy the text from the notes)";
        steps.add(new ManualStep(
                "m" + (number + steps.size() + 1),
                beforeBatch,
                full ? "read the notes: they contain more manual steps than are listed here" : title + cut + only,
                lines.size() <= MAX_LINES ? lines : lines.subList(0, MAX_LINES),
                Optional.of(HopNotes.citation(f)),
                new TreeMap<>(),
                Optional.ofNullable(full || !(cut + only).isEmpty() ? null : sql)));
    }
}
