package dev.rota.coordinator.plan.mode;

import com.google.common.base.Ascii;
import dev.rota.coordinator.notes.Citation;
import dev.rota.coordinator.notes.ReviewSelection.Shown;
import dev.rota.coordinator.notes.text.Block;
import dev.rota.coordinator.notes.text.BlockKind;
import dev.rota.coordinator.notes.text.Document;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds what a vendor marks as breaking in the text of one release. The notes reader lists mainly what speaks against a soft upgrade. */
final class BreakingChanges {
    private static final int MAX_QUOTE = 200;
    private static final int MAX_TEXT = 4_000;
    private static final int MAX_PASSAGES = 20;

    /** The word as a label, or the exclamation mark of a conventional commit. */
    private static final Pattern MARK = Pattern.compile(
            "(?i)^\\W*(:\\w+:\\W*)?breaking\\b|\\bbreaking[ -]changes?\\b|[\\[(]breaking[])]|^\\W*\\w+(\\([^)]*\\))?!:");

    private static final Pattern DENIAL = Pattern.compile(
            "(?i)\\b(no|non|not|without|any)[ -](\\w+ )?breaking|breaking( changes?)?\\W*(none|n/a|no)\\W*$");

    private BreakingChanges() {}

    static List<Shown> in(Document note) {
        List<Shown> found = new ArrayList<>();
        List<Block> blocks = note.blocks();
        int end;
        for (int at = 0; at < blocks.size() && found.size() < MAX_PASSAGES; at = end) {
            Block first = blocks.get(at);
            end = at + 1;
            if (first.kind() == BlockKind.CODE || !MARK.matcher(first.text()).find()) {
                continue;
            }
            while (end < blocks.size() && introduces(first, blocks.get(end))) {
                end++;
            }
            String text = blocks.subList(at, end).stream().map(Block::text).collect(Collectors.joining(" "));
            int last = blocks.get(end - 1).lastLine();
            if (!DENIAL.matcher(end - at > 2 ? first.text() : text).find()
                    && (first.kind() != BlockKind.HEADING || end > at + 1)) {
                found.add(new Shown(
                        new Citation(
                                "breaking-change",
                                note.source().path(),
                                first.firstLine(),
                                last,
                                Ascii.truncate(text.replaceAll("\\s+", " ").strip(), MAX_QUOTE, "...")),
                        Ascii.truncate(note.source().lines(first.firstLine(), last), MAX_TEXT, "...")));
            }
        }
        return found;
    }

    private static boolean introduces(Block first, Block next) {
        return first.kind() == BlockKind.HEADING
                ? next.headings().contains(first.title())
                : first.kind() == BlockKind.PARAGRAPH && next.kind() == BlockKind.LIST_ITEM;
    }
}
