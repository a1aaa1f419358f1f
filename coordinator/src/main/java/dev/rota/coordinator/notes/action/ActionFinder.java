package dev.rota.coordinator.notes.action;

import dev.rota.coordinator.notes.action.OperatorAction.Due;
import dev.rota.coordinator.notes.action.OperatorAction.Topic;
import dev.rota.coordinator.notes.language.Assumptions;
import dev.rota.coordinator.notes.language.Condition;
import dev.rota.coordinator.notes.language.ReleaseRange;
import dev.rota.coordinator.notes.language.SentenceReader;
import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.phrase.Token;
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
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Walks through one note and groups the sentences that call for an action. */
public final class ActionFinder {
    /** For actions and for advice each; several times what a plan lists. */
    private static final int MAX_FOUND = 200;

    private static final int MAX_CONDITIONS = 8;
    private static final Set<String> SEQUELS = Lexicon.set("then|afterwards|next|finally");

    private final Document document;
    private final VersionHop hop;
    private final SentenceReader sentences;
    private final ClusterFacts facts;
    private final CueReader cues;
    private final Procedure procedure;
    private final Map<String, Wording> headings = new TreeMap<>();
    private final List<ActionDraft> actions = new ArrayList<>();
    private final List<ActionDraft> advice = new ArrayList<>();

    private Section section = new Section(Genre.UNKNOWN, List.of(), List.of(), Optional.empty(), false);
    private int unit = -1;
    private boolean hasSql;
    /** The action that further sentences join. */
    private @Nullable ActionDraft open;
    /** The action that the next code block belongs to. */
    private @Nullable ActionDraft illustrated;
    /** The sentence that introduces the list being read. */
    private @Nullable Lead lead;
    /** A heading in the imperative, which counts if only code follows it. */
    private @Nullable Wording order;

    /** A sentence that ends with a colon, and the action that it calls for. */
    private record Lead(Wording wording, List<Condition> conditions, @Nullable ActionDraft draft) {}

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

    private void heading(Block block, Scope scope) {
        order = null;
        Sentence.of(block).stream().reduce((first, last) -> last).map(Wording::new).ifPresent(w -> {
            headings.put(Whitespace.fold(block.text()), w);
            procedure.read(w);
            order = scope == Scope.HOP && !block.headings().isEmpty() ? w : null;
        });
    }

    private void enter(Block block) {
        if (block.unit() == unit) {
            return;
        }
        List<Condition> conditions = new ArrayList<>();
        Optional<Due> due = Optional.empty();
        boolean spared = false;
        for (String title : block.headings()) {
            Wording w = headings.get(title);
            if (w != null) {
                conditions.addAll(sentences.conditions(w.sentence()));
                due = Procedure.named(w).isPresent() ? Procedure.named(w) : due;
                spared |= facts.spare(w.tokens().stream().map(Token::word).toList());
            }
        }
        List<String> subject = Genre.subject(block.headings());
        if (subject.isEmpty() || !subject.equals(section.subject())) {
            open = null;
        }
        section = new Section(Genre.of(document.source().path(), block.headings()), subject, conditions, due, spared);
        unit = block.unit();
        lead = null;
        illustrated = null;
    }

    private void code(Block block, Scope scope) {
        Wording heading = order;
        if (illustrated == null && heading != null && section.genre() == Genre.INSTRUCTIONS) {
            cues.read(heading, false)
                    .ifPresent(cue -> illustrated = take(heading, cue, scope, section.conditions(), section.due()));
        }
        order = null;
        if (illustrated != null) {
            illustrated.addCode(block);
        }
    }

    private void prose(Block block, Scope scope, boolean beforeSql) {
        boolean item = block.kind() == BlockKind.LIST_ITEM;
        Lead intro = item ? lead : null;
        List<Wording> all = Sentence.of(block).stream().map(Wording::new).toList();
        boolean changelog = (section.genre() == Genre.CHANGELOG || (section.genre() == Genre.UNKNOWN && item))
                && all.stream().noneMatch(w -> w.at(Signal.ALERT) <= 1 && w.has(Signal.ALERT))
                && (intro == null || (intro.draft() == null && Procedure.named(intro.wording()).isEmpty()));
        ActionDraft listed = intro == null ? null : intro.draft();
        if (listed != null) {
            open = listed;
        } else if (section.subject().isEmpty() || changelog) {
            open = null;
        }
        List<Condition> inherited = new ArrayList<>(section.conditions());
        inherited.addAll(intro == null ? List.of() : intro.conditions());
        Optional<Due> time = Optional.ofNullable(intro)
                .flatMap(l -> Procedure.named(l.wording()))
                .or(section::due);
        boolean free = intro != null && listed == null && intro.wording().has(Signal.OPTIONAL, Signal.REMEDY);
        ActionDraft current = listed;
        List<Condition> conditions = inherited;
        for (Wording w : all) {
            procedure.read(w);
            boolean sequel = SEQUELS.contains(w.word(0));
            Optional<Cue> cue = cues.read(w, changelog && !(sequel && current != null))
                    .filter(c -> !isSqlStep(w, c, beforeSql))
                    .map(c -> free ? c.asAdvice() : c);
            if (cue.isPresent() || introduces(w)) {
                conditions = with(sequel ? conditions : inherited, w);
            }
            ActionDraft taken = cue.isPresent() ? take(w, cue.get(), scope, conditions, time) : null;
            if (taken != null) {
                current = taken;
                time = cue.get().request() ? Procedure.named(w).or(section::due) : time;
            } else if (current != null && conditions.stream().noneMatch(facts::refute)) {
                current.add(w.sentence());
            }
            order = cue.isPresent() ? null : order;
        }
        if (!item && !all.isEmpty()) {
            Wording last = all.get(all.size() - 1);
            lead = introduces(last) ? new Lead(last, conditions, current) : null;
        }
        // A short label such as "On Debian:" stands between an instruction and its code.
        boolean label = all.size() == 1 && all.get(0).tokens().size() <= 8 && open != null && illustrated == open;
        if (current == null && label && illustrated != null && !changelog) {
            illustrated.add(all.get(0).sentence());
        } else {
            illustrated = current;
        }
    }

    private static boolean introduces(Wording w) {
        String text = w.sentence().text();
        return text.endsWith(":") || text.endsWith(":**");
    }

    private List<Condition> with(List<Condition> inherited, Wording w) {
        return Stream.concat(inherited.stream(), sentences.conditions(w.sentence()).stream())
                .filter(c -> !c.words().contains("either") && !c.words().contains("until"))
                .limit(MAX_CONDITIONS)
                .toList();
    }

    /** A sentence that only asks for the note's SQL to be run. */
    private boolean isSqlStep(Wording w, Cue cue, boolean beforeSql) {
        boolean vague = cue.topic() == Topic.OTHER || cue.topic() == Topic.COMMAND;
        return cue.request() && ((beforeSql && introduces(w)) || (hasSql && vague && w.has(Signal.SCHEMA)));
    }

    /** Files a cue, and returns the action that it became a part of, if it is binding. */
    private @Nullable ActionDraft take(Wording w, Cue cue, Scope scope, List<Condition> conditions, Optional<Due> time) {
        if (scope == Scope.PARTLY && !namesRelease(w)) {
            return null;
        }
        Due due = procedure.due(w, cue, time);
        List<String> texts = conditions.stream().map(Condition::text).distinct().toList();
        if (!binds(w, cue, scope, conditions)) {
            if (advice.size() < MAX_FOUND && scope != Scope.GUIDE) {
                ActionDraft draft = new ActionDraft(w, cue.asAdvice(), due, texts);
                draft.add(w, cue, texts);
                advice.add(draft);
            }
            return null;
        }
        ActionDraft draft = open;
        if (draft == null || draft.due() != due) {
            draft = new ActionDraft(w, cue, due, texts);
            actions.add(draft);
            open = draft;
        }
        draft.add(w, cue, texts);
        return draft;
    }

    private boolean binds(Wording w, Cue cue, Scope scope, List<Condition> conditions) {
        boolean routine = scope == Scope.GUIDE || (scope == Scope.UNDATED && procedure.begun());
        boolean pressing = w.has(Signal.OBLIGATION, Signal.NECESSITY) && Procedure.named(w).isPresent();
        return cue.binding()
                && section.genre() != Genre.ASIDE
                && (!routine || namesRelease(w) || pressing || cue.topic() == Topic.REQUIREMENT)
                && !section.spared()
                && conditions.stream().noneMatch(facts::refute)
                && !(cue.topic() == Topic.REMOVAL && facts.spare(w));
    }

    /** Whether a sentence names a release on the way. */
    private boolean namesRelease(Wording w) {
        return w.tokens().stream()
                .filter(t -> t.word().contains("."))
                .flatMap(t -> ReleaseRange.of(t.word()).stream())
                .anyMatch(hop::reaches);
    }
}
