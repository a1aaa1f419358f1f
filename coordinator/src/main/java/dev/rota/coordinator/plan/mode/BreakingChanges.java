package dev.rota.coordinator.plan.mode;

import dev.rota.contract.text.Text;
import dev.rota.coordinator.notes.Citation;
import dev.rota.coordinator.notes.ReviewSelection.Shown;
import dev.rota.coordinator.notes.text.Block;
import dev.rota.coordinator.notes.text.BlockKind;
import dev.rota.coordinator.notes.text.Document;
import dev.rota.coordinator.notes.text.Whitespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what a vendor marks as breaking in the text of one release. The notes reader lists mainly what speaks against a soft upgrade. */
final class BreakingChanges {
    private static final int MAX_QUOTE = 200;
    private static final int MAX_TEXT = 4_000;
    private static final int MAX_PASSAGES = 20;

    private static final Set<String> DENIALS = Set.of("no", "non", "not", "none", "without", "any");

    private BreakingChanges() {}

    static List<Shown> in(Document note) {
        List<Shown> found = new ArrayList<>();
        List<Block> blocks = note.blocks();
        int end;
        for (int at = 0; at < blocks.size() && found.size() < MAX_PASSAGES; at = end) {
            Block first = blocks.get(at);
            end = at + 1;
            if (first.kind() == BlockKind.CODE || !isMarked(first)) {
                continue;
            }
            while (end < blocks.size() && introduces(first, blocks.get(end))) {
                end++;
            }
            String text = blocks.subList(at, end).stream().map(Block::text).collect(Collectors.joining(" "));
            int last = blocks.get(end - 1).lastLine();
            if (end == at + 1 ? first.kind() != BlockKind.HEADING : !isNone(blocks.subList(at + 1, end))) {
                found.add(new Shown(
                        new Citation(
                                "breaking-change",
                                note.source().path(),
                                first.firstLine(),
                                last,
                                Text.excerpt(Whitespace.fold(text), MAX_QUOTE)),
                        Text.excerpt(note.source().lines(first.firstLine(), last), MAX_TEXT)));
            }
        }
        return found;
    }

    /** The word as a label or in "breaking change", or the exclamation mark of a conventional commit. */
    private static boolean isMarked(Block block) {
        String text = block.text();
        int colon = text.indexOf(':');
        if (colon > 0
                && text.startsWith("!", colon - 1)
                && text.lastIndexOf(' ', colon) < 0
                && block.kind() == BlockKind.LIST_ITEM) {
            return true;
        }
        List<String> words = words(text);
        int at = words.indexOf("breaking");
        if (at < 0 || words.subList(Math.max(0, at - 2), at).stream().anyMatch(DENIALS::contains)) {
            return false;
        }
        List<String> rest = words.subList(at + 1, words.size());
        boolean changes = !rest.isEmpty() && rest.get(0).startsWith("change");
        return (at == 0 || changes || block.kind() == BlockKind.HEADING)
                && !saysNone(rest.subList(changes ? 1 : 0, rest.size()));
    }

    /** Whether a sentence says only that nothing breaks. */
    static boolean isDenial(String sentence) {
        String text = String.join(" ", words(sentence));
        return Stream.of("", "there are ", "this release has ", "this release contains ")
                .anyMatch(start -> text.equals(start + "no breaking changes")
                        || text.equals(start + "no breaking changes in this release"));
    }

    private static boolean isNone(List<Block> section) {
        return section.size() == 1 && saysNone(words(section.get(0).text()));
    }

    private static boolean saysNone(List<String> words) {
        String text = String.join(" ", words);
        return Set.of("no", "none", "n a").contains(text) || text.startsWith("no breaking");
    }

    private static List<String> words(String text) {
        StringBuilder letters = new StringBuilder();
        text.toLowerCase(Locale.ROOT).chars().forEach(c -> letters.append(Character.isLetter(c) ? (char) c : '\n'));
        return letters.toString().lines().filter(word -> !word.isEmpty()).toList();
    }

    private static boolean introduces(Block first, Block next) {
        return first.kind() == BlockKind.HEADING
                ? next.headings().contains(first.title())
                : first.kind() == BlockKind.PARAGRAPH && next.kind() == BlockKind.LIST_ITEM;
    }
}
