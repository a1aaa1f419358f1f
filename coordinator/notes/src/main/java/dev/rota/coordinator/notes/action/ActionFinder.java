package dev.rota.coordinator.notes.action;

import dev.rota.coordinator.notes.action.OperatorAction.Due;
import dev.rota.coordinator.notes.action.OperatorAction.Topic;
import dev.rota.coordinator.notes.language.Assumptions;
import dev.rota.coordinator.notes.language.Condition;
import dev.rota.coordinator.notes.language.ReleaseRange;
import dev.rota.coordinator.notes.language.SentenceReader;
import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.phrase.Token;
import dev.rota.coordinator.notes.phrase.Tokenizer;
import dev.rota.coordinator.notes.text.Block;
import dev.rota.coordinator.notes.text.BlockKind;
import dev.rota.coordinator.notes.text.Document;
import dev.rota.coordinator.notes.text.Sentence;
import dev.rota.coordinator.notes.text.Whitespace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Walks through one note and groups the sentences that call for an action. */
public final class ActionFinder {
    /** For actions and for advice each; several times what a plan lists. */
    private static final int MAX_FOUND = 200;

    private static final int MAX_CONDITIONS = 8;

    private final Document document;
    private final VersionHop hop;
    private final Set<String> names;
    private final SentenceReader sentences;
    private final ClusterFacts facts;
    private final CueReader cues;
    private final Procedure procedure;
    private final Map<String, Wording> headings = new TreeMap<>();
    private final Set<String> titles = new TreeSet<>();
    private final List<ActionDraft> actions = new ArrayList<>();
    private final List<ActionDraft> advice = new ArrayList<>();

    private Section section = Section.NONE;
    private int unit = -1;
    private boolean hasSql;
    /** Whether no list or code has followed the last paragraph. */
    private boolean awaited;
    /** The action that further sentences join. */
    private @Nullable ActionDraft open;
    /** The action that the next code block belongs to. */
    private @Nullable ActionDraft illustrated;
    /** The names in the previous block, if that called for an action. */
    private Set<String> previous = Set.of();
    /** The sentence that introduces the list being read. */
    private @Nullable Lead lead;
    /** A heading in the imperative, which counts if only code follows it. */
    private @Nullable Wording order;

    /** A sentence that ends with a colon, and the action that it calls for. */
    private record Lead(
            Wording wording,
            List<Condition> conditions,
            @Nullable ActionDraft draft) {}

    /**
     * A finder for one note.
     *
     * @param names the product's names, in lower case
     * @param sentences reads the conditions of a sentence
     */
    public ActionFinder(
            Document document, VersionHop hop, Set<String> names, SentenceReader sentences, Assumptions assumptions) {
        this.document = document;
        this.hop = hop;
        this.names = names;
        this.sentences = sentences;
        this.facts = new ClusterFacts(assumptions);
        this.cues = new CueReader(names);
        this.procedure = new Procedure(names);
    }

    /**
     * The actions and the advice, in the order of the note.
     *
     * @param sql whether a code block is SQL, which has steps of its own
     */
    public List<FoundAction> find(Function<Block, Scope> scopes, Predicate<Block> sql) {
        List<Block> blocks = document.blocks();
        hasSql = blocks.stream().anyMatch(sql);
        blocks.stream().filter(b -> b.kind() == BlockKind.HEADING).forEach(b -> titles.add(words(b)));
        for (int i = 0; i < blocks.size() && actions.size() < MAX_FOUND; i++) {
            Block block = blocks.get(i);
            Scope scope = scopes.apply(block);
            if (scope == Scope.OTHER) {
                continue;
            }
            if (block.kind() == BlockKind.HEADING) {
                heading(block, scope);
                continue;
            }
            enter(block);
            if (block.kind() == BlockKind.LIST_ITEM && titles.contains(words(block))) {
                continue; // a table of contents
            }
            if (block.kind() != BlockKind.CODE) {
                prose(block, scope, i + 1 < blocks.size() && sql.test(blocks.get(i + 1)));
            } else if (!sql.test(block)) {
                code(block, scope);
            }
        }
        return Stream.concat(actions.stream(), advice.stream())
                .map(ActionDraft::finish)
                .sorted(Comparator.comparingInt(FoundAction::firstLine))
                .toList();
    }

    private static String words(Block block) {
        return Tokenizer.of(block.text()).stream().map(Token::word).collect(Collectors.joining(" "));
    }

    private void heading(Block block, Scope scope) {
        order = null;
        Sentence.of(block).stream()
                .reduce((first, last) -> last)
                .map(Wording::new)
                .ifPresent(w -> {
                    headings.put(Whitespace.fold(block.text()), w);
                    procedure.read(w);
                    order = scope == Scope.HOP && !block.headings().isEmpty() ? w : null;
                });
    }

    private void enter(Block block) {
        if (block.unit() == unit) {
            return;
        }
        Section next = section(block.headings());
        boolean sameSubject = !next.subject().isEmpty() && next.subject().equals(section.subject());
        boolean announced =
                lead != null && lead.draft() != null && section.subject().isEmpty() && awaited;
        // Neighbouring sections for programmers are one task: to adapt the code that uses the product.
        boolean sameTask = section.programming() && next.programming() && !facts.excludes(block);
        open = sameSubject || announced || sameTask ? open : null;
        if (open != null && !sameSubject && !announced) {
            open.spanSections();
        }
        section = next;
        unit = block.unit();
        lead = null;
        illustrated = null;
        previous = Set.of();
    }

    private Section section(List<String> path) {
        List<Wording> above =
                path.stream().filter(headings::containsKey).map(headings::get).toList();
        return new Section(
                Genre.of(document.source().path(), path),
                Genre.subject(path),
                above.stream()
                        .flatMap(w -> sentences.conditions(w.sentence()).stream())
                        .toList(),
                above.stream().flatMap(w -> Procedure.named(w).stream()).reduce((outer, inner) -> inner),
                above.stream()
                        .map(CueReader::topic)
                        .filter(topic -> topic != Topic.OTHER && topic != Topic.COMMAND)
                        .reduce(Topic.OTHER, (outer, inner) -> inner),
                above.stream()
                        .anyMatch(w ->
                                facts.spare(w.tokens().stream().map(Token::word).toList())),
                above.stream().anyMatch(procedure::stopsOrStarts),
                above.stream().anyMatch(w -> w.has(Signal.INTERFACE)));
    }

    private void code(Block block, Scope scope) {
        Wording heading = order;
        if (illustrated == null && heading != null && section.genre() == Genre.INSTRUCTIONS) {
            cues.read(heading, false)
                    .ifPresent(cue -> illustrated = take(heading, cue, scope, section.conditions(), section.due()));
        }
        ActionDraft draft = illustrated == null ? subject() : illustrated;
        if (draft != null) {
            draft.addCode(block);
        }
        order = null;
        awaited = false;
    }

    /** The action of a section with a subject, which the rest of the section explains. */
    private @Nullable ActionDraft subject() {
        boolean apart = section.subject().isEmpty() || section.genre() == Genre.CHANGELOG || section.spared();
        return apart ? null : open;
    }

    private void prose(Block block, Scope scope, boolean beforeSql) {
        boolean item = block.kind() == BlockKind.LIST_ITEM;
        Lead intro = item ? lead : null;
        List<Wording> all = Sentence.of(block).stream().map(Wording::new).toList();
        Set<String> named = all.stream()
                .flatMap(w -> (item ? w.code() : w.names()).stream())
                .filter(name -> !names.contains(name))
                .collect(Collectors.toSet());
        boolean changelog = isChangelog(all, item, intro);
        ActionDraft current = intro == null ? null : intro.draft();
        boolean continues = named.stream().anyMatch(previous::contains)
                || (illustrated != null && !all.isEmpty() && all.get(0).isSequel());
        if (current != null) {
            open = current;
        } else if (!continues && (section.subject().isEmpty() || changelog)) {
            open = null;
        }
        List<Condition> inherited = intro == null ? section.conditions() : intro.conditions();
        List<Condition> conditions = inherited;
        Optional<Due> listTime = Optional.ofNullable(intro)
                .flatMap(l -> Procedure.named(l.wording()))
                .or(section::due);
        Optional<Due> time = listTime;
        boolean free = intro != null && current == null && intro.wording().has(Signal.OPTIONAL, Signal.REMEDY);
        boolean automatic = all.stream().anyMatch(w -> w.has(Signal.AUTOMATIC));
        boolean remedy = false;
        for (int i = 0; i < all.size(); i++) {
            Wording w = all.get(i);
            procedure.read(w);
            boolean sequel = w.isSequel();
            boolean waived = free || (remedy && sequel);
            Optional<Cue> cue = cues.read(w, changelog && !(sequel && current != null))
                    .filter(c -> !isSqlStep(w, c, beforeSql))
                    .map(c -> waived || (automatic && c.topic() == Topic.RENAME) ? c.asAdvice() : c);
            conditions = with(sequel ? conditions : inherited, w);
            remedy = w.has(Signal.REMEDY) || (remedy && sequel);
            ActionDraft taken = cue.isPresent() ? take(w, cue.get(), scope, conditions, time) : null;
            ActionDraft explained = current == null ? subject() : current;
            if (taken != null) {
                if (current == null && i > 0 && w.refersBack()) {
                    taken.precede(all.get(i - 1).sentence());
                }
                current = taken;
                time = cue.get().request() ? Procedure.named(w).or(() -> listTime) : time;
            } else if (explained != null && conditions.stream().noneMatch(facts::refute)) {
                explained.add(w.sentence());
            }
            order = cue.isPresent() ? null : order;
        }
        if (!item && !all.isEmpty()) {
            Wording last = all.get(all.size() - 1);
            lead = last.introduces() ? new Lead(last, conditions, current) : null;
        }
        awaited = !item;
        illustrated = current;
        previous = current == null ? Set.of() : named;
    }

    /** An entry marked as breaking, and a list under an instruction, count as instructions in any section. */
    private boolean isChangelog(List<Wording> block, boolean item, @Nullable Lead intro) {
        boolean marked = block.stream().anyMatch(w -> w.has(Signal.ALERT) && w.at(Signal.ALERT) <= 1);
        boolean instructed = intro != null
                && (intro.draft() != null
                        || intro.wording().has(Signal.ALERT)
                        || Procedure.named(intro.wording()).isPresent());
        return !marked
                && !instructed
                && (section.genre() == Genre.CHANGELOG || (section.genre() == Genre.UNKNOWN && item));
    }

    private List<Condition> with(List<Condition> inherited, Wording w) {
        return Stream.concat(
                        inherited.stream(),
                        sentences.conditions(w.sentence()).stream().filter(w::dependsOn))
                .limit(MAX_CONDITIONS)
                .toList();
    }

    /** A sentence that only asks for the note's SQL to be run. */
    private boolean isSqlStep(Wording w, Cue cue, boolean beforeSql) {
        boolean vague = cue.topic() == Topic.OTHER || cue.topic() == Topic.COMMAND;
        return cue.request() && ((beforeSql && w.introduces()) || (hasSql && vague && w.has(Signal.SCHEMA)));
    }

    /** Records a cue. Returns the action that it joined, or null if it is not binding. */
    private @Nullable ActionDraft take(
            Wording w, Cue cue, Scope scope, List<Condition> conditions, Optional<Due> time) {
        if (scope == Scope.PARTLY && !namesRelease(w)) {
            return null;
        }
        Due due = procedure.due(w, cue, time);
        List<String> texts = conditions.stream().map(Condition::text).distinct().toList();
        if (!binds(w, cue, scope, conditions)) {
            if (advice.size() < MAX_FOUND) {
                ActionDraft draft = new ActionDraft(w, cue.asAdvice(), due, texts);
                draft.add(w, cue, texts);
                advice.add(draft);
            }
            return null;
        }
        ActionDraft draft = open;
        boolean undated =
                due == Due.BEFORE && cue.request() && Procedure.named(w).isEmpty();
        if (draft == null || (draft.due() != due && !(undated && draft.due() == Due.BETWEEN))) {
            boolean vague = cue.topic() == Topic.OTHER;
            draft = new ActionDraft(w, vague ? new Cue(section.topic(), true, true) : cue, due, texts);
            actions.add(draft);
            open = draft;
        }
        draft.add(w, cue, texts);
        return draft;
    }

    private boolean binds(Wording w, Cue cue, Scope scope, List<Condition> conditions) {
        boolean routine = scope == Scope.GUIDE || (scope == Scope.UNDATED && procedure.begun());
        boolean pressing = scope == Scope.UNDATED && w.has(Signal.OBLIGATION, Signal.NECESSITY);
        return cue.binding()
                && section.genre() != Genre.ASIDE
                && (!routine || namesRelease(w) || pressing || cue.topic() == Topic.REQUIREMENT)
                && !section.spared()
                && !facts.excludes(w.sentence().block())
                && !(section.automated() && cue.topic() == Topic.COMMAND)
                && !(section.programming()
                        && !cue.request()
                        && !w.has(Signal.SETTING)
                        && cue.topic() != Topic.REQUIREMENT)
                && conditions.stream().noneMatch(facts::refute)
                && (cue.request() || !facts.spare(w));
    }

    /** Whether a sentence names a release within the hop. */
    private boolean namesRelease(Wording w) {
        return w.tokens().stream()
                .filter(t -> t.word().contains("."))
                .flatMap(t -> ReleaseRange.of(t.word()).stream())
                .anyMatch(hop::reaches);
    }
}
