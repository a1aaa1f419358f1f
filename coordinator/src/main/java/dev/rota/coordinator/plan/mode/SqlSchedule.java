package dev.rota.coordinator.plan.mode;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.notes.Finding;
import dev.rota.coordinator.notes.sql.Database;
import dev.rota.coordinator.notes.sql.SqlDependencies;
import dev.rota.coordinator.notes.sql.SqlStatement;
import dev.rota.coordinator.notes.sql.SqlStatement.Effect;
import dev.rota.coordinator.plan.FactValues;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.path.Hop;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides which SQL statements of a hop's notes Rota runs, and when each statement is due. Dependent statements keep their order. */
public final class SqlSchedule {
    /** Bounded because all statements go into one journal entry and one message to an agent. */
    private static final int MAX_STATEMENTS = 400;

    private static final int MAX_CHARACTERS = 200_000;

    private final List<Item> items = new ArrayList<>();
    private Optional<String> shortfall = Optional.empty();

    private SqlSchedule() {}

    /** When a statement is due. */
    public enum Slot {
        /** Before the first node is drained. */
        BEFORE,
        /** When no node of the old release runs any more. */
        WITHOUT_OLD_NODES,
        /** After the last node, because the notes say so. */
        AFTER
    }

    /** A scheduled statement. {@code manual} is the reason why an operator must run it, or empty if Rota runs it. */
    public record Item(Finding finding, SqlStatement statement, Slot slot, Optional<String> manual) {}

    /** The schedule of a hop. It has no items where all statements are left to {@code ManualSteps}. */
    public static SqlSchedule of(PlanInputs in, Hop hop, HopNotes hopNotes, ProductNotes notes) {
        SqlSchedule schedule = new SqlSchedule();
        if (!permitted(in, hopNotes)) {
            return schedule;
        }
        List<Finding> findings = hopNotes.findings().stream()
                .filter(f -> !f.optional() && f.sql().filter(hopNotes::concerns).isPresent())
                .sorted(Comparator.comparing(f -> notes.releaseOf(f).orElse(hop.to())))
                .toList();
        schedule.shortfall = obstacle(hopNotes, findings);
        if (schedule.shortfall.isEmpty()) {
            findings.forEach(f -> schedule.add(f, hop, notes));
            if (!hopNotes.missing().isEmpty()) {
                schedule.shortfall = Optional.of(
                        "the release notes for " + hopNotes.missing().get(0) + " are missing");
            } else if (schedule.items.stream().anyMatch(i -> i.manual().isPresent())) {
                schedule.shortfall = Optional.of("Rota cannot run all SQL statements in the notes");
            } else if (hopNotes.findings().stream()
                    .anyMatch(f ->
                            f.optional() && f.sql().filter(hopNotes::concerns).isPresent())) {
                schedule.shortfall = Optional.of("the notes also have optional statements, which Rota does not run");
            }
        }
        return schedule;
    }

    public List<Item> items() {
        return List.copyOf(items);
    }

    /** Whether the notes have statements, and Rota runs all of them. */
    boolean complete() {
        return !items.isEmpty() && shortfall.isEmpty();
    }

    /** Why the schedule is incomplete although the agents permit SQL steps. */
    Optional<String> shortfall() {
        return shortfall;
    }

    /** Finds a statement that is unsafe while old nodes run, but that new nodes may need. */
    Optional<Reason> hazard() {
        return items.stream()
                .filter(i -> i.slot() == Slot.WITHOUT_OLD_NODES && SqlDependencies.neededByNewRelease(i.statement()))
                .findFirst()
                .map(i -> new Reason(
                        Reason.Code.SCHEMA_HAZARD,
                        "new nodes may need SQL that is unsafe while old nodes run (notes, line "
                                + i.statement().firstLine() + ")",
                        true,
                        Optional.of(HopNotes.citation(i.finding()))));
    }

    /** An assumption can decline SQL steps, but only the agents can permit them. */
    private static boolean permitted(PlanInputs in, HopNotes hopNotes) {
        Recipe recipe = in.recipe();
        return recipe.installation().sql().isPresent()
                && recipe.phases().containsKey(Phase.BACKUP)
                && !recipe.notes().sqlRunByProduct()
                && in.survey().detected().containsKey(FactValues.APPLY_SQL)
                && FactValues.matches(
                        FactValues.APPLY_SQL, "yes", hopNotes.assumed().getOrDefault(FactValues.APPLY_SQL, ""));
    }

    private static Optional<String> obstacle(HopNotes hopNotes, List<Finding> findings) {
        if (Database.named(hopNotes.assumed().getOrDefault(FactValues.STORAGE, ""))
                                .size()
                        != 1
                || hopNotes.assumed().getOrDefault(FactValues.SCHEMA, "").isEmpty()) {
            return Optional.of("Rota runs SQL only for a single known database and schema");
        }
        List<SqlStatement> all =
                findings.stream().flatMap(f -> statements(f).stream()).toList();
        if (all.size() > MAX_STATEMENTS
                || all.stream().mapToLong(s -> s.text().length()).sum() > MAX_CHARACTERS) {
            return Optional.of("the notes contain more SQL than Rota runs in one hop");
        }
        return all.isEmpty() ? Optional.of("the notes require no statements for this database") : Optional.empty();
    }

    private void add(Finding f, Hop hop, ProductNotes notes) {
        Optional<String> blockProblem = blockProblem(f, hop, notes);
        boolean repeated = items.stream()
                .map(Item::finding)
                .distinct()
                .anyMatch(other ->
                        texts(other).equals(texts(f)) && notes.releaseOf(other).equals(notes.releaseOf(f)));
        if (repeated) {
            return;
        }
        for (SqlStatement s : statements(f)) {
            List<Item> related = items.stream()
                    .filter(i -> SqlDependencies.related(i.statement(), s))
                    .toList();
            Optional<String> manual = problem(s)
                    .or(() -> blockProblem)
                    .or(() -> related.stream()
                            .filter(i -> i.manual().isPresent())
                            .findFirst()
                            .map(i -> "it depends on a manual statement"));
            Slot slot = slot(f, s, related);
            boolean tooLate = slot == Slot.AFTER && !postponed(f) && SqlDependencies.neededByNewRelease(s);
            items.add(
                    tooLate
                            ? new Item(
                                    f,
                                    s,
                                    Slot.WITHOUT_OLD_NODES,
                                    Optional.of(
                                            "new nodes may need it, but it may depend on a statement due after the upgrade"))
                            : new Item(f, s, slot, manual));
        }
    }

    private static Slot slot(Finding f, SqlStatement s, List<Item> related) {
        if (postponed(f)) {
            return Slot.AFTER;
        }
        boolean additive = s.effect() == Effect.EXPAND || s.effect() == Effect.READ;
        Stream<Slot> earlier = related.stream()
                .filter(i -> !(additive && SqlDependencies.dropsDefault(i.statement())))
                .map(Item::slot);
        return Stream.concat(Stream.of(additive ? Slot.BEFORE : Slot.WITHOUT_OLD_NODES), earlier)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private static boolean postponed(Finding f) {
        return f.timing().equals(Optional.of(Finding.Timing.AFTER));
    }

    private static Optional<String> problem(SqlStatement s) {
        return s.problem()
                .or(() -> s.text().contains("\\")
                        ? Optional.of("a client may read its backslash as a meta-command")
                        : Optional.empty());
    }

    /** Statements are sent one by one, so a block that sets up a session or a transaction must be run manually, as a whole. */
    private static Optional<String> blockProblem(Finding f, Hop hop, ProductNotes notes) {
        if (notes.releaseOf(f).filter(v -> SchemaHazards.between(v, hop)).isEmpty()) {
            return Optional.of("it is not in the notes of a release of this hop");
        }
        if (statements(f).stream().anyMatch(s -> s.effect() == Effect.OTHER)) {
            return Optional.of("its block contains a statement whose effect is unknown");
        }
        return notes.openCondition(f).map(c -> "the notes have a condition: " + c);
    }

    private static List<SqlStatement> statements(Finding f) {
        return f.sql().orElseThrow().statements();
    }

    private static List<String> texts(Finding f) {
        return statements(f).stream().map(SqlStatement::text).toList();
    }
}
