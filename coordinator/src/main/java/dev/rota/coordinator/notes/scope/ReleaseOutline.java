package dev.rota.coordinator.notes.scope;

import dev.rota.contract.Version;
import dev.rota.coordinator.notes.scope.Heading.Certainty;
import dev.rota.coordinator.notes.text.Block;
import dev.rota.coordinator.notes.text.BlockKind;
import dev.rota.coordinator.notes.text.Document;
import dev.rota.coordinator.notes.text.Document.Format;
import dev.rota.coordinator.notes.text.LineSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The release headings above each block of a note, independent of any hop. */
public final class ReleaseOutline {
    private static final int MAX_LINE = 120;
    private static final int MAX_LINE_WORDS = 16;
    private static final Set<String> SOURCE_COLUMNS = Set.of("from", "source", "current", "installed", "old");
    private static final Set<String> BOUNDS = Set.of("earlier", "before", "prior", "older", "below");
    private static final Set<String> ALL_RELEASES = Set.of("all", "any", "every", "general", "unreleased");

    /** Where a release is named. */
    enum Place {
        HEADING,
        TABLE_ROW,
        /** A line of its own that is not marked up as a heading: bold, a list item, or plain. */
        LINE
    }

    /** A heading, row label or line that names releases. */
    record Label(Heading heading, Place place) {}

    private final Document document;
    private final Map<String, Optional<Heading>> parsed = new TreeMap<>();
    private final List<List<Label>> above = new ArrayList<>();
    private final List<Label> labels;
    private final boolean severalLines;
    private final boolean newestFirst;

    private Optional<Label> line = Optional.empty();
    private int lineDepth;
    /** The column of the open line if it is a list item, otherwise -1. */
    private int itemColumn = -1;
    /** The number of headings above the open table, or -1. */
    private int tableDepth = -1;

    private boolean sourceTable;
    private boolean foreignTable;

    /** Finds the labels of a note. */
    public ReleaseOutline(Document document) {
        this.document = document;
        List<Label> previous = List.of();
        for (Block block : document.blocks()) {
            followTable(block);
            followLine(block);
            List<Label> found = find(block);
            previous = found.equals(previous) ? previous : found;
            above.add(previous);
        }
        this.labels = above.stream().flatMap(List::stream).distinct().toList();
        this.severalLines = labels.stream().filter(label -> label.place() == Place.LINE).count() > 1;
        this.newestFirst = descend(labels.stream()
                .map(Label::heading)
                .filter(heading -> heading.certainty() == Certainty.NUMBERED || heading.dated())
                .map(heading -> heading.to().low())
                .toList());
    }

    /** The innermost label above the block with this index that may be a release of the product. */
    public Optional<Heading> release(int block) {
        return above.get(block).stream()
                .filter(this::plausible)
                .map(Label::heading)
                .reduce((outer, inner) -> inner.certainty() == Certainty.NAMED && !inner.name().equals(outer.name()) ? outer : inner);
    }

    /** Whether a label is more than a mention, a chapter number or a single stray line. */
    boolean plausible(Label label) {
        Certainty certainty = label.heading().certainty();
        return certainty != Certainty.MENTIONED
                && (certainty != Certainty.NUMBERED || newestFirst)
                && (label.place() != Place.LINE || severalLines);
    }

    /** Chapter numbers ascend; the numbers of a changelog mostly descend. */
    private static boolean descend(List<Version> numbers) {
        long descents = IntStream.range(1, numbers.size())
                .filter(i -> numbers.get(i).compareTo(numbers.get(i - 1)) < 0)
                .count();
        return descents > 0 && 2 * descents >= numbers.size();
    }

    /** The labels above the block with this index, outermost first. A heading is above itself. */
    List<Label> above(int block) {
        return above.get(block);
    }

    /** The distinct labels, in the order of the text. */
    List<Label> labels() {
        return labels;
    }

    private List<Label> find(Block block) {
        List<Label> found = new ArrayList<>();
        List<String> titles = block.headings();
        for (int i = 0; i <= titles.size(); i++) {
            if (i == lineDepth) {
                line.ifPresent(found::add);
            }
            Optional<Heading> heading = parse(i < titles.size() ? titles.get(i) : block.title());
            if (tableDepth < 0 || i < tableDepth) {
                heading.ifPresent(h -> found.add(new Label(h, Place.HEADING)));
            } else if (!foreignTable) {
                heading.ifPresent(h -> found.add(new Label(sourceTable ? h.asSource() : h, Place.TABLE_ROW)));
            }
        }
        return found;
    }

    /** The header of a table's first column says whether its versions are sources, or those of other software. */
    private void followTable(Block block) {
        List<String> titles = block.headings();
        if (block.kind() == BlockKind.HEADING || titles.size() <= tableDepth) {
            tableDepth = -1;
        }
        if (tableDepth < 0 && block.kind() == BlockKind.TABLE_ROW && titles.size() > lineDepth) {
            tableDepth = titles.size() - 1;
            String header = titles.get(tableDepth);
            List<String> words = words(header);
            boolean isHeader = parse(header).isEmpty();
            sourceTable = isHeader
                    && words.stream().anyMatch(SOURCE_COLUMNS::contains)
                    && words.stream().noneMatch(BOUNDS::contains);
            foreignTable = isHeader && HeadingParser.namesOtherSoftware(header);
        }
    }

    /** A line lasts until the next one or the next heading; a list item only as long as the text is nested in it. */
    private void followLine(Block block) {
        if (block.kind() == BlockKind.HEADING) {
            line = Optional.empty();
            lineDepth = block.headings().size() + 1;
            return;
        }
        LineSpan first = block.pieces().get(0);
        boolean item = block.kind() == BlockKind.LIST_ITEM;
        if (itemColumn >= 0 && endsItem(block, column(first))) {
            line = Optional.empty();
        }
        if (block.kind() != BlockKind.PARAGRAPH && !(item && document.format() != Format.HTML)) {
            return;
        }
        boolean alone = block.pieces().size() == 1 || (!item && column(block.pieces().get(1)) > column(first));
        if (!alone || first.length() > MAX_LINE) {
            return;
        }
        String text = block.text().substring(0, first.length()).strip();
        Optional<Heading> heading = releaseLine(text, item);
        if (heading.isPresent() && (!item || line.isEmpty())) {
            line = Optional.of(new Label(heading.get(), Place.LINE));
            itemColumn = item ? column(first) : -1;
        } else if (!item && words(text).size() <= 6 && words(text).stream().anyMatch(ALL_RELEASES::contains)) {
            line = text.endsWith(".") ? line : Optional.empty();
        }
    }

    /** GNU NEWS files write the text of a release at the margin, below an outline item. */
    private boolean endsItem(Block block, int column) {
        if (block.kind() == BlockKind.LIST_ITEM) {
            return column <= itemColumn;
        }
        return column < itemColumn && !(document.format() == Format.PLAIN && block.text().startsWith("**"));
    }

    /** A line that is a title rather than a sentence, and that is about a release rather than a source of upgrades. */
    private Optional<Heading> releaseLine(String text, boolean item) {
        List<String> words = words(text);
        boolean sentence = text.endsWith(".") || text.endsWith(",") || text.endsWith(";");
        if (words.size() > MAX_LINE_WORDS || sentence || text.contains("](")) {
            return Optional.empty();
        }
        return parse(text)
                .filter(h -> h.certainty() == Certainty.CERTAIN
                        || (h.certainty() == Certainty.NAMED && !item)
                        || (h.certainty() == Certainty.NUMBERED && text.startsWith("**")))
                .filter(h -> h.dated() || text.startsWith("**") || HeadingParser.isBare(text))
                .filter(h -> h.form() != Heading.Form.SOURCE)
                .filter(h -> !item || h.form() == Heading.Form.RELEASE);
    }

    private int column(LineSpan piece) {
        return piece.start() - document.source().start(piece.line());
    }

    private Optional<Heading> parse(String title) {
        return title.chars().noneMatch(Character::isDigit)
                ? Optional.empty()
                : parsed.computeIfAbsent(title, Heading::of);
    }

    static List<String> words(String text) {
        return HeadingWord.split(text).stream().map(HeadingWord::text).toList();
    }

    /** The words of the title: that of the front matter, and a first heading that is above all other text. */
    List<String> titleWords() {
        List<Block> blocks = document.blocks();
        List<String> last = blocks.isEmpty() ? List.of() : blocks.get(blocks.size() - 1).headings();
        Stream<String> top = blocks.stream()
                .filter(block -> block.kind() == BlockKind.HEADING)
                .limit(1)
                .map(Block::title)
                .filter(title -> last.isEmpty() || last.get(0).equals(title));
        return Stream.concat(Stream.of(document.title()), top)
                .flatMap(title -> words(title).stream())
                .toList();
    }
}
