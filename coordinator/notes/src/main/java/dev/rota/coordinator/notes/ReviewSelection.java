package dev.rota.coordinator.notes;

import dev.rota.contract.text.Digest;
import dev.rota.coordinator.notes.action.ClusterFacts;
import dev.rota.coordinator.notes.language.Assumptions;
import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.text.Block;
import dev.rota.coordinator.notes.text.BlockKind;
import dev.rota.coordinator.notes.text.Document;
import dev.rota.coordinator.notes.text.SourceText;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The text that a reviewer reads for one kind of cluster.
 *
 * @param reading without facts
 * @param sources the path and the digest of each note that was read
 * @param passages most suspicious first
 * @param others notes of the hop without a passage; the quote of a short one is its text
 * @param hidden how many passages the facts have removed
 */
public record ReviewSelection(
        NotesReading reading, List<String> sources, List<Shown> passages, List<Citation> others, int hidden) {
    /** A short note fits on a screen. */
    private static final int SHORT_LINES = 40;

    private static final int SHORT_CHARS = 3_000;
    private static final int MAX_PASSAGE_CHARS = 8_000;

    /** The limit for all texts together, so that they fit in a response. */
    private static final int MAX_CHARS = 500_000;

    private static final Set<Finding.Kind> NEVER_HIDDEN =
            Set.of(Finding.Kind.BAN, Finding.Kind.CONDITIONAL_BAN, Finding.Kind.PATH_BAN, Finding.Kind.ONE_WAY);

    /**
     * A passage.
     *
     * @param text its whole paragraphs, or all of a short note; empty if there is none or it is too long
     * @param excerpt of a short note, only the paragraphs of its passages; otherwise empty
     */
    public record Shown(Citation cited, String text, String excerpt) {
        public Shown(Citation cited, String text) {
            this(cited, text, "");
        }
    }

    /** Reads the notes that concern a hop. */
    public static ReviewSelection of(RecipePhrases phrases, ParsedNotes notes, VersionHop hop, Assumptions facts) {
        NotesReading reading = new NotesReader(phrases).read(notes, hop, Assumptions.none());
        Map<String, Page> pages = new TreeMap<>();
        notes.documents()
                .forEach(
                        note -> pages.put(note.source().path(), new Page(note, hop, new ClusterFacts(facts), reading)));
        List<Shown> shown = new ArrayList<>();
        Set<String> listed = new TreeSet<>();
        int hidden = 0;
        int room = MAX_CHARS;
        for (ReviewPassage p : reading.review()) {
            Page page = pages.get(p.file());
            if (p.unread() || page == null) {
                shown.add(new Shown(p.citation(), ""));
            } else if (page.hides(p)) {
                hidden++;
            } else if (listed.add(p.file()) || !page.whole) {
                Shown passage = page.show(p, Math.min(room, MAX_PASSAGE_CHARS));
                room -= passage.text().length() + passage.excerpt().length();
                shown.add(passage);
            }
        }
        List<Citation> others = new ArrayList<>();
        for (Page page : pages.values()) {
            if (!listed.contains(page.source.path()) && !page.own.isEmpty()) {
                Citation note = page.note(room);
                room -= note.quote().length();
                others.add(note);
            }
        }
        List<String> sources = pages.values().stream()
                .map(page -> page.source.path() + "\n" + Digest.sha256(page.source.text()))
                .sorted()
                .toList();
        return new ReviewSelection(reading, sources, List.copyOf(shown), List.copyOf(others), hidden);
    }

    /** One note, as far as it concerns the hop and the cluster. */
    private static final class Page {
        private final SourceText source;
        private final ClusterFacts facts;
        private final NavigableMap<Integer, List<Block>> byLine = new TreeMap<>();
        private final BitSet neverHidden = new BitSet();
        private final List<Block> own;
        private final List<ReviewPassage> passages;

        /** Whether it is short, and all of it is relevant. */
        private final boolean whole;

        Page(Document note, VersionHop hop, ClusterFacts facts, NotesReading reading) {
            this.source = note.source();
            this.facts = facts;
            this.passages = reading.review().stream()
                    .filter(p -> p.file().equals(source.path()) && !p.unread())
                    .toList();
            Sections sections = new Sections(note, hop);
            List<Block> blocks = note.blocks();
            blocks.forEach(block -> byLine.computeIfAbsent(block.firstLine(), line -> new ArrayList<>(1))
                    .add(block));
            reading.findings().stream()
                    .filter(f -> NEVER_HIDDEN.contains(f.kind()) && f.file().equals(source.path()))
                    .forEach(f -> neverHidden.set(f.firstLine(), f.lastLine() + 1));
            this.whole = isShort(1, source.lines())
                    && blocks.stream().noneMatch(b -> sections.of(b) == Sections.Relation.OTHER || facts.excludes(b));
            this.own = blocks.stream()
                    .filter(b -> whole || sections.of(b) == Sections.Relation.HOP)
                    .toList();
        }

        boolean hides(ReviewPassage p) {
            List<Block> prose =
                    blocks(p).stream().filter(b -> b.kind() != BlockKind.CODE).toList();
            return !prose.isEmpty()
                    && prose.stream().allMatch(facts::excludes)
                    && neverHidden.get(p.firstLine(), p.lastLine() + 1).isEmpty();
        }

        Shown show(ReviewPassage p, int room) {
            int first = p.firstLine();
            int last = p.lastLine();
            for (Block block : whole ? own : blocks(p)) {
                first = Math.min(first, block.firstLine());
                last = Math.max(last, block.lastLine());
            }
            if (source.end(last) - source.start(first) > room) {
                return new Shown(p.citation(), "");
            }
            return new Shown(
                    new Citation(p.topic(), p.file(), first, last, p.quote()),
                    whole ? source.text().strip() : source.lines(first, last),
                    whole ? excerpt() : "");
        }

        private String excerpt() {
            BitSet lines = (BitSet) neverHidden.clone();
            passages.forEach(p -> lines.set(p.firstLine(), p.lastLine() + 1));
            BitSet kept = new BitSet();
            own.stream()
                    .filter(b -> !lines.get(b.firstLine(), b.lastLine() + 1).isEmpty())
                    .forEach(b -> kept.set(b.firstLine(), b.lastLine() + 1));
            kept.or(lines);
            List<String> parts = new ArrayList<>();
            for (int first = kept.nextSetBit(0); first > 0; first = kept.nextSetBit(kept.nextClearBit(first))) {
                parts.add(source.lines(first, kept.nextClearBit(first) - 1));
            }
            return String.join("\n\n", parts);
        }

        Citation note(int room) {
            int first = own.get(0).firstLine();
            int last = Math.max(first, own.get(own.size() - 1).lastLine());
            return new Citation(
                    "note",
                    source.path(),
                    first,
                    last,
                    room > 0 && isShort(first, last) ? source.lines(first, last) : "");
        }

        private boolean isShort(int first, int last) {
            return last - first < SHORT_LINES && source.end(last) - source.start(first) <= SHORT_CHARS;
        }

        private List<Block> blocks(ReviewPassage p) {
            int from = Objects.requireNonNullElse(byLine.floorKey(p.firstLine()), 0);
            return byLine.subMap(from, p.lastLine() + 1).values().stream()
                    .flatMap(List::stream)
                    .filter(b -> b.lastLine() >= p.firstLine())
                    .toList();
        }
    }
}
