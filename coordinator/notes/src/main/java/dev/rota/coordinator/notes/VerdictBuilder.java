package dev.rota.coordinator.notes;

import dev.rota.coordinator.notes.NotesVerdict.Outcome;
import dev.rota.coordinator.notes.NotesVerdict.Reason;
import dev.rota.coordinator.notes.Sections.Relation;
import dev.rota.coordinator.notes.language.Assumptions;
import dev.rota.coordinator.notes.language.Assumptions.Truth;
import dev.rota.coordinator.notes.language.Certainty;
import dev.rota.coordinator.notes.language.Condition;
import dev.rota.coordinator.notes.language.HopStatements;
import dev.rota.coordinator.notes.language.Statement;
import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.phrase.StatementKind;
import dev.rota.coordinator.notes.phrase.Tokenizer;
import dev.rota.coordinator.notes.phrase.WordClass;
import dev.rota.coordinator.notes.phrase.Words;
import dev.rota.coordinator.notes.review.Legibility;
import dev.rota.coordinator.notes.sql.SqlStatement;
import dev.rota.coordinator.notes.text.Block;
import dev.rota.coordinator.notes.text.Sentence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Combines statements into a verdict. Bans take precedence over unclear statements, and those over permissions. */
final class VerdictBuilder {
    private static final Set<String> NOTED = Set.of("noted", "mentioned", "stated", "indicated");

    private final VersionHop hop;
    private final Assumptions assumptions;
    private final boolean schemaNeedsPermission;
    private final List<Reason> bans = new ArrayList<>();
    private final List<Reason> unclear = new ArrayList<>();
    private final List<Reason> generalBans = new ArrayList<>();
    private final List<Reason> generalUnclear = new ArrayList<>();
    private final List<Reason> caveats = new ArrayList<>();
    private final List<Reason> generalCaveats = new ArrayList<>();
    private final List<Reason> permissions = new ArrayList<>();
    private final List<Reason> compatible = new ArrayList<>();
    private final List<Reason> passed = new ArrayList<>();
    private final List<Reason> others = new ArrayList<>();
    private final Map<Integer, Unit> units = new TreeMap<>();
    /** Whether a permission names this specific kind of hop. */
    private boolean meant;

    private boolean permittedForHop;
    /** A permission names the release that the hop starts from, and no other target. */
    private boolean permittedExactly;
    /** The bans that such a permission outranks. */
    private final Set<Finding> vague = new TreeSet<>(
            Comparator.comparing(Finding::place).thenComparing(Finding::quote).thenComparing(Finding::rule));

    /** What one section or table cell says about the schema. */
    private static final class Unit {
        private final Map<StatementKind, Finding> said = new EnumMap<>(StatementKind.class);
        private boolean optional;
    }

    VerdictBuilder(VersionHop hop, Assumptions assumptions, boolean schemaNeedsPermission) {
        this.hop = hop;
        this.assumptions = assumptions;
        this.schemaNeedsPermission = schemaNeedsPermission;
    }

    /** Weighs a statement. Returns false for a ban that was set aside, is not understood or depends on something unknown. */
    boolean statement(Finding finding, Statement statement, List<Condition> conditions, Relation relation) {
        if (statement.forbids()) {
            return ban(finding, statement, conditions, relation);
        }
        switch (statement.says()) {
            case ALLOWS, COMPATIBLE, NON_LOCKING -> permission(finding, statement, conditions, relation);
            case CHANGES_SCHEMA, LOCKS, TAKES_LONG -> schema(finding, statement, relation);
            case NO_CHANGE ->
                others.add(new Reason("the note reports no significant change", false, Optional.of(finding)));
            case STOPS, ALLOWS_STEP -> others.add(new Reason("a step of the procedure", false, Optional.of(finding)));
            default -> {}
        }
        return true;
    }

    /** Detects a sentence that makes its section's change optional. */
    void sentence(Sentence sentence) {
        String text = sentence.text().toLowerCase(Locale.ROOT);
        if (text.contains("optional") && (text.contains("entirely optional") || text.contains("is optional"))) {
            unit(sentence.block().unit()).optional = true;
        }
    }

    /** SQL statements also count as a schema change. */
    void statements(Finding finding, Block block, Relation relation) {
        boolean shown = finding.sql()
                .map(sql -> sql.statements().stream().anyMatch(s -> s.effect() != SqlStatement.Effect.READ))
                .orElse(false);
        if (relation != Relation.GENERAL && shown) {
            unit(block.unit()).said.putIfAbsent(StatementKind.CHANGES_SCHEMA, finding);
        }
    }

    private Unit unit(int number) {
        return units.computeIfAbsent(number, n -> new Unit());
    }

    private boolean ban(Finding finding, Statement statement, List<Condition> conditions, Relation relation) {
        Words words = Words.of(Tokenizer.of(statement.sentence()));
        boolean otherKind = HopKindMatcher.named(words, hop).equals(Optional.of(HopKindMatcher.excludes(words)));
        boolean setting = statement.sentence().text().toLowerCase(Locale.ROOT).contains("take effect")
                && !words.has(WordClass.UPGRADE);
        boolean otherGuide = relation == Relation.GENERAL
                && statement.releases().isEmpty()
                && !words.has(Set.of("patch", "minor"))
                && finding.headings().stream().anyMatch(heading -> HopKindMatcher.isForLargerHops(heading, hop));
        if (otherKind || otherGuide || setting) {
            passed.add(new Reason("the statement is not about this upgrade", false, Optional.of(finding)));
            return false;
        }
        Optional<Condition> failing = conditions.stream()
                .filter(c -> assumptions.of(c) == Truth.FAILS)
                .findFirst();
        Optional<Condition> unknown = conditions.stream()
                .filter(c -> assumptions.of(c) == Truth.UNKNOWN)
                .findFirst();
        if (conditions.isEmpty() && isVague(statement, words, relation)) {
            vague.add(finding);
        }
        if (failing.isPresent()) {
            passed.add(new Reason(
                    "a ban whose condition is false for this cluster: '"
                            + failing.get().text() + "'",
                    false,
                    Optional.of(finding)));
        } else if (statement.certainty() == Certainty.CAVEAT) {
            (relation == Relation.GENERAL ? generalCaveats : caveats)
                    .add(new Reason(
                            "the note says that a soft upgrade may not be possible", true, Optional.of(finding)));
        } else if (statement.rule().equals(HopStatements.FLOOR)) {
            unclear.add(new Reason(
                    "the note expects the upgrade to start from a release newer than " + hop.from(),
                    true,
                    Optional.of(finding)));
        } else if (unknown.isPresent()) {
            String why =
                    "a ban that depends on something unknown: '" + unknown.get().text() + "'";
            (relation == Relation.GENERAL ? generalUnclear : unclear).add(new Reason(why, true, Optional.of(finding)));
        } else if (statement.tentative()) {
            (relation == Relation.GENERAL ? generalUnclear : unclear)
                    .add(new Reason(
                            "the note says that a soft upgrade may not be possible", true, Optional.of(finding)));
        } else {
            (relation == Relation.GENERAL ? generalBans : bans)
                    .add(new Reason("the note forbids a soft upgrade", true, Optional.of(finding)));
        }
        return !statement.tentative()
                && !(relation == Relation.GENERAL && vague.contains(finding))
                && (failing.isPresent() || unknown.isEmpty());
    }

    /** A ban that names no release, and is either a general description of a stop or a guess that names no nodes. */
    private static boolean isVague(Statement statement, Words words, Relation relation) {
        if (!statement.releases().isEmpty() || words.has(WordClass.LIMIT, WordClass.NEED)) {
            return false;
        }
        boolean guess = statement.rule().equals("suspect");
        if (relation == Relation.GENERAL) {
            return !words.has(WordClass.DENIAL)
                    && (guess
                            || statement.says() == StatementKind.DEMANDS_STOP
                            || statement.rule().equals("offline-only"));
        }
        return guess
                && words.has(WordClass.COMPATIBILITY)
                && !words.has(
                        WordClass.NODE,
                        WordClass.ROLE,
                        WordClass.CLUSTER,
                        WordClass.UPGRADE,
                        WordClass.UPDATE,
                        WordClass.OUTAGE,
                        WordClass.FORMAT);
    }

    private void permission(Finding finding, Statement statement, List<Condition> stated, Relation relation) {
        // "Unless noted otherwise" refers to bans that are read on their own.
        List<Condition> conditions = stated.stream()
                .filter(c -> !c.unless() || c.words().stream().noneMatch(NOTED::contains))
                .toList();
        Words words = Words.of(Tokenizer.of(statement.sentence()));
        boolean neighbours = HopKindMatcher.aboutNeighbours(words);
        Optional<Boolean> kind =
                neighbours ? Optional.of(!HopKindMatcher.skips(words, hop)) : HopKindMatcher.named(words, hop);
        boolean limited = neighbours || words.has(Set.of("only"));
        if (limited && statement.says() == StatementKind.ALLOWS && kind.equals(Optional.of(false))) {
            unclear.add(new Reason(
                    "the note allows a soft upgrade only for another kind of release", true, Optional.of(finding)));
            return;
        }
        boolean conditional = conditions.stream().anyMatch(c -> assumptions.of(c) != Truth.HOLDS);
        boolean only = conditional && limited;
        boolean unless = conditions.stream()
                .anyMatch(c -> c.unless() && !c.words().contains("either") && assumptions.of(c) != Truth.HOLDS);
        if ((only || unless) && statement.says() == StatementKind.ALLOWS) {
            unclear.add(new Reason(
                    "the note allows a soft upgrade only under a condition: "
                            + conditions.get(0).text(),
                    true,
                    Optional.of(finding)));
            return;
        }
        boolean provided = conditions.stream()
                .anyMatch(c -> assumptions.of(c) == Truth.UNKNOWN
                        && c.words().stream().limit(1).anyMatch(Set.of("if", "provided", "assuming")::contains));
        if (provided
                && statement.rule().equals("rolling-possible")
                && words.has(Set.of("can", "possible", "supported"))) {
            (relation == Relation.GENERAL ? generalCaveats : caveats)
                    .add(new Reason(
                            "the note allows a soft upgrade under a condition: "
                                    + conditions.get(0).text(),
                            true,
                            Optional.of(finding)));
            return;
        }
        if (conditional || kind.equals(Optional.of(false))) {
            passed.add(new Reason("a permission that does not apply here", false, Optional.of(finding)));
            return;
        }
        if (!Legibility.literal(statement.sentence(), words)) {
            return;
        }
        permittedForHop |= relation != Relation.GENERAL && statement.says() == StatementKind.ALLOWS;
        permittedExactly |= statement.says() == StatementKind.ALLOWS
                && ((statement.rule().equals(HopStatements.FLOOR) && relation != Relation.GENERAL)
                        || statement.spans(hop));
        meant |= kind.isPresent() && statement.says() == StatementKind.ALLOWS;
        unit(statement.sentence().block().unit()).said.putIfAbsent(statement.says(), finding);
        Reason reason = new Reason("the note allows a soft upgrade", true, Optional.of(finding));
        (statement.says() == StatementKind.ALLOWS ? permissions : compatible).add(reason);
    }

    private void schema(Finding finding, Statement statement, Relation relation) {
        Unit unit = unit(statement.sentence().block().unit());
        String text = statement.sentence().text().toLowerCase(Locale.ROOT);
        boolean offered = text.startsWith("you can ") || text.startsWith("you may ") || text.contains("search index");
        if (relation != Relation.GENERAL && !offered) {
            unit.said.putIfAbsent(statement.says(), finding);
        }
    }

    /** Units are numbered per note. */
    void endOfNote() {
        if (schemaNeedsPermission) {
            units.values().forEach(this::weigh);
        }
        units.clear();
    }

    private void weigh(Unit unit) {
        Optional<Finding> change =
                first(unit, StatementKind.CHANGES_SCHEMA, StatementKind.LOCKS, StatementKind.TAKES_LONG);
        Optional<Finding> lock = first(unit, StatementKind.LOCKS);
        boolean noDowntime = unit.said.containsKey(StatementKind.ALLOWS);
        boolean compatible =
                unit.said.containsKey(StatementKind.COMPATIBLE) || unit.said.containsKey(StatementKind.NON_LOCKING);
        if (change.isEmpty() || unit.optional || noDowntime) {
            return;
        }
        if (!compatible) {
            unclear.add(new Reason(
                    "the database changes, and the notes do not say that old nodes are compatible with it",
                    true,
                    change));
        } else if (lock.isPresent()) {
            unclear.add(
                    new Reason("old nodes are compatible with the database change, but it locks tables", true, lock));
        }
    }

    private static Optional<Finding> first(Unit unit, StatementKind... says) {
        for (StatementKind one : says) {
            if (unit.said.containsKey(one)) {
                return Optional.ofNullable(unit.said.get(one));
            }
        }
        return Optional.empty();
    }

    NotesVerdict verdict(List<String> problems) {
        // A statement about this specific kind of hop overrides a general one.
        if (!meant) {
            bans.addAll(generalBans);
            unclear.addAll(generalUnclear);
        }
        if (permittedExactly) {
            outrank(bans);
            outrank(unclear);
        }
        // A caveat yields to a permission that is at least as specific.
        (permittedForHop ? passed : unclear).addAll(decided(caveats, false));
        (permissions.isEmpty() ? unclear : passed).addAll(decided(generalCaveats, false));
        List<Reason> allowing = new ArrayList<>(permissions);
        allowing.addAll(compatible);
        Outcome outcome = outcome(problems, allowing);
        List<Reason> reasons = new ArrayList<>();
        problems.forEach(p -> reasons.add(new Reason(p, outcome == Outcome.UNCLEAR, Optional.empty())));
        reasons.addAll(decided(bans, outcome == Outcome.FULL_STOP));
        reasons.addAll(decided(unclear, outcome == Outcome.UNCLEAR));
        reasons.addAll(decided(allowing, outcome == Outcome.SOFT));
        reasons.addAll(others);
        reasons.addAll(passed);
        return new NotesVerdict(outcome, once(reasons));
    }

    private void outrank(List<Reason> reasons) {
        Predicate<Reason> outranked =
                reason -> reason.finding().filter(vague::contains).isPresent();
        reasons.stream()
                .filter(outranked)
                .forEach(reason -> passed.add(new Reason(
                        "the note allows a soft upgrade for exactly these releases", false, reason.finding())));
        reasons.removeIf(outranked);
    }

    private Outcome outcome(List<String> problems, List<Reason> allowing) {
        if (!bans.isEmpty()) {
            return Outcome.FULL_STOP;
        }
        if (!unclear.isEmpty() || !problems.isEmpty()) {
            return Outcome.UNCLEAR;
        }
        return allowing.isEmpty() ? Outcome.SILENT : Outcome.SOFT;
    }

    private static List<Reason> decided(List<Reason> reasons, boolean decided) {
        return reasons.stream()
                .map(r -> new Reason(r.sentence(), decided, r.finding()))
                .toList();
    }

    /** Removes duplicates, because two rules may match the same words. */
    private static List<Reason> once(List<Reason> reasons) {
        List<Reason> kept = new ArrayList<>();
        Set<String> seen = new TreeSet<>();
        for (Reason reason : reasons) {
            String words =
                    reason.finding().map(f -> f.kind() + f.place() + f.quote()).orElse("");
            if (seen.add(reason.sentence() + words)) {
                kept.add(reason);
            }
        }
        return kept;
    }
}
