package dev.rota.coordinator.notes;

import dev.rota.coordinator.notes.review.Suspicion;
import dev.rota.coordinator.notes.text.Block;
import dev.rota.coordinator.notes.text.BlockKind;
import dev.rota.coordinator.notes.text.Sentence;
import dev.rota.coordinator.notes.text.SourceText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects what an operator should read, and merges neighbouring sentences of a section into passages. */
final class ReviewList {
    /** Higher than any sentence's score, because an unread note may say anything. */
    private static final int UNREAD = 100;

    /** The maximum number of lines between two sentences of one passage. */
    private static final int MAX_GAP = 6;

    /** A passage fits on a screen. */
    private static final int MAX_LINES = 30;

    private static final int MAX_SENTENCES = 20_000;

    private final List<ReviewPassage> unread = new ArrayList<>();
    private final List<Entry> sentences = new ArrayList<>();

    /** A sentence to read, and the section or table cell that it is in. */
    private record Entry(ReviewPassage passage, int unit) {}

    /** Adds a sentence, with the rest of its paragraph if that is short. */
    void add(SourceText source, Sentence sentence, Suspicion suspicion) {
        Block block = sentence.block();
        boolean whole = block.lastLine() - block.firstLine() < MAX_GAP;
        ReviewPassage passage = new ReviewPassage(
                source.path(),
                whole ? opening(source, block) : line(block, sentence.start()),
                whole ? block.lastLine() : line(block, sentence.end() - 1),
                Quotes.of(source.text(), sentence, sentence.start(), sentence.end()),
                suspicion.topic(),
                suspicion.score());
        sentences.add(new Entry(passage, block.unit()));
    }

    /** Whether reading must stop to bound the memory. */
    boolean full() {
        return sentences.size() >= MAX_SENTENCES;
    }

    /** Adds a note that was not read, or not all of it; the line is that of an include, otherwise 0. */
    void skipped(String file, int line, String why) {
        unread.add(new ReviewPassage(file, line, line, why, ReviewPassage.SKIPPED_NOTE, UNREAD));
    }

    /** Records that no note covers the hop. */
    void missing(String why) {
        unread.add(new ReviewPassage("", 0, 0, why, ReviewPassage.MISSING_NOTES, UNREAD));
    }

    /** The passages, most suspicious first, and otherwise by file and line. */
    List<ReviewPassage> passages() {
        sentences.sort(Comparator.comparing(
                Entry::passage, Comparator.comparing(ReviewPassage::file).thenComparingInt(ReviewPassage::firstLine)));
        List<ReviewPassage> passages = new ArrayList<>(unread);
        int unit = -1;
        for (Entry next : sentences) {
            int last = passages.size() - 1;
            if (next.unit() == unit && adjacent(passages.get(last), next.passage())) {
                passages.set(last, merged(passages.get(last), next.passage()));
            } else {
                passages.add(next.passage());
            }
            unit = next.unit();
        }
        passages.sort(Comparator.comparingInt(ReviewPassage::suspicion).reversed());
        return passages;
    }

    /** The line that opens an admonition belongs to it. */
    private static int opening(SourceText source, Block block) {
        int first = block.firstLine();
        boolean opened = block.kind() == BlockKind.ADMONITION
                && first > 1
                && !source.line(first - 1).isBlank();
        return opened ? first - 1 : first;
    }

    private static int line(Block block, int position) {
        return block.pieces().get(block.pieceAt(position)).line();
    }

    private static boolean adjacent(ReviewPassage first, ReviewPassage second) {
        return first.file().equals(second.file())
                && second.firstLine() - first.lastLine() <= MAX_GAP
                && (second.lastLine() - first.firstLine() < MAX_LINES || second.firstLine() <= first.lastLine());
    }

    /** Merges two passages, keeping the quote of the more suspicious one. */
    private static ReviewPassage merged(ReviewPassage first, ReviewPassage second) {
        ReviewPassage top = second.suspicion() > first.suspicion() ? second : first;
        return new ReviewPassage(
                top.file(),
                Math.min(first.firstLine(), second.firstLine()),
                Math.max(first.lastLine(), second.lastLine()),
                top.quote(),
                top.topic(),
                top.suspicion());
    }
}
