package dev.rota.coordinator.notes.action;

import dev.rota.coordinator.notes.action.OperatorAction.Due;
import dev.rota.coordinator.notes.action.OperatorAction.Topic;
import dev.rota.coordinator.notes.text.Block;
import dev.rota.coordinator.notes.text.BlockKind;
import dev.rota.coordinator.notes.text.Sentence;
import dev.rota.coordinator.notes.text.Whitespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Collects the sentences, list items and code that describe one action. */
final class ActionDraft {
    private static final int MAX_CODE_LINES = 20;
    private static final Set<String> SEQUELS = Lexicon.set("and|also");

    private final Due due;
    private final boolean binding;
    private final int firstLine;
    private final List<String> conditions;
    private final List<String> lines = new ArrayList<>();
    private final List<String> commands = new ArrayList<>();
    private Sentence title;
    private Topic topic;
    private int lastLine;
    private boolean onlyCommands = true;

    ActionDraft(Wording first, Cue cue, Due due, List<String> conditions) {
        this.title = first.sentence();
        this.topic = cue.topic();
        this.due = due;
        this.binding = cue.binding();
        this.firstLine = line(title, title.start());
        this.conditions = new ArrayList<>(conditions);
    }

    Due due() {
        return due;
    }

    /** Adds a sentence that calls for the action. */
    void add(Wording w, Cue cue, List<String> ownConditions) {
        conditions.retainAll(ownConditions);
        // A heading or a vague sentence gives way to one that says what the action is about.
        if (title.block().kind() == BlockKind.HEADING || (topic == Topic.OTHER && cue.topic() != Topic.OTHER)) {
            title = w.sentence();
            topic = cue.topic();
        }
        if (w.sentence().block().kind() != BlockKind.HEADING) {
            onlyCommands &= cue.topic() == Topic.COMMAND && !w.mentions(SEQUELS);
            commands.addAll(w.code());
        }
        add(w.sentence());
    }

    /** Adds a sentence that explains it. */
    void add(Sentence sentence) {
        lines.add(Whitespace.fold(sentence.text()));
        lastLine = line(sentence, sentence.end() - 1);
    }

    void addCode(Block code) {
        List<String> all = code.text().stripIndent().strip().lines().toList();
        all.stream().limit(MAX_CODE_LINES).forEach(line -> lines.add("  " + line));
        if (all.size() > MAX_CODE_LINES) {
            lines.add("  (incomplete: copy lines " + code.firstLine() + "-" + code.lastLine() + " from the notes)");
        }
        all.stream().filter(line -> !line.isBlank()).forEach(commands::add);
        lastLine = code.lastLine();
    }

    FoundAction finish() {
        OperatorAction action = new OperatorAction(topic, due, lines, onlyCommands ? commands : List.of());
        return new FoundAction(action, title, firstLine, lastLine, conditions, binding);
    }

    private static int line(Sentence sentence, int position) {
        Block block = sentence.block();
        return block.pieces().get(block.pieceAt(position)).line();
    }
}
