package dev.rota.coordinator.notes.scope;

import dev.rota.contract.version.Version;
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
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The release headings above each block of a note, independent of any hop. */
public final class ReleaseOutline {
    private static final int MAX_LINE = 120;
    private static final int MAX_BARE_LINE = 40;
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
    private final Codenames codenames;
    private final Map<String, Optional<Heading>> parsed = new TreeMap<>();
    private final List<List<Label>> above = new ArrayList<>();
    private final List<Label> labels;
    private final boolean severalLines;
    private final boolean numbersAreReleases;
    private final Optional<String> title;
    private final List<String> titleWords;
    /** The titles that occur more than once as the sibling of a release heading. */
    private final Set<String> repeatedSiblings;

    /** The last release heading, while only its siblings and their subsections have followed. */
    private Optional<Heading> preceding = Optional.empty();

    private int precedingDepth;
    private Optional<Label> line = Optional.empty();
    private int lineDepth;
    private int lineColumn;
    private boolean inItem;
    /** The number of headings above the open table, or -1. */
    private int tableDepth = -1;

    private boolean sourceTable;
    private boolean foreignTable;

    public ReleaseOutline(Document document) {
        this.document = document;
        this.codenames = new Codenames(document.blocks());
        this.title = findTitle(document.blocks());
        this.titleWords = Stream.of(document.title(), title.orElse(""))
                .flatMap(text -> words(text).stream())
                .toList();
        this.repeatedSiblings = findRepeatedSiblings();
        preceding = Optional.empty();
        List<Label> previous = List.of();
        for (Block block : document.blocks()) {
            followSiblings(block);
            followTable(block);
            followLine(block);
            List<Label> found = find(block);
            previous = found.equals(previous) ? previous : found;
            above.add(previous);
        }
        this.labels = above.stream().flatMap(List::stream).distinct().toList();
        this.severalLines = labels.stream()
                        .filter(label -> label.place() == Place.LINE)
                        .filter(label -> label.heading().certainty() != Certainty.MENTIONED)
                        .count()
                > 1;
        this.numbersAreReleases = unlikeChapters(labels.stream()
                .map(Label::heading)
                .filter(heading -> heading.certainty() == Certainty.NUMBERED || heading.dated())
                .map(heading -> heading.to().low())
                .distinct()
                .toList());
    }

    /** The innermost label above the block with this index that may be a release of the product. */
    public Optional<Heading> release(int block) {
        return above.get(block).stream()
                .filter(this::plausible)
                .map(Label::heading)
                .reduce((outer, inner) ->
                        !inner.name().isEmpty() && !inner.name().equals(outer.name()) ? outer : inner);
    }

    /** Whether a label is more than a mention, a chapter number or a single stray line. */
    boolean plausible(Label label) {
        Certainty certainty = label.heading().certainty();
        return certainty != Certainty.MENTIONED
                && (certainty != Certainty.NUMBERED || numbersAreReleases)
                && (label.place() != Place.LINE || severalLines);
    }

    /** Chapter numbers count up without gaps; releases descend, skip numbers or end in zero. */
    private static boolean unlikeChapters(List<Version> numbers) {
        long irregular = IntStream.range(1, numbers.size())
                .filter(i -> !isNextChapter(numbers.get(i - 1), numbers.get(i)))
                .count();
        boolean enough = numbers.size() > 2
                || numbers.stream().allMatch(number -> number.parts().size() > 2);
        return enough && irregular > 0 && 2 * irregular >= numbers.size();
    }

    private static boolean isNextChapter(Version previous, Version next) {
        int last = next.parts().size() - 1;
        int counted = last < previous.parts().size() && next.sameSeries(previous, last)
                ? previous.parts().get(last) + 1
                : 1;
        return next.compareTo(previous) > 0 && next.parts().get(last) == counted;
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
            String text = i < titles.size() ? titles.get(i) : block.title();
            Optional<Heading> heading = parse(text);
            if (heading.isEmpty() && i == precedingDepth && preceding.isPresent()) {
                heading = repeatedSiblings.contains(text)
                        ? preceding
                        : preceding.filter(h -> !found.isEmpty()).map(h -> h.with(Certainty.MENTIONED));
            }
            if (tableDepth < 0 || i < tableDepth) {
                heading.ifPresent(h -> found.add(new Label(h, Place.HEADING)));
            } else if (!foreignTable) {
                heading.ifPresent(h -> found.add(new Label(sourceTable ? h.asSource() : h, Place.TABLE_ROW)));
            }
        }
        return found;
    }

    /**
     * Some notes put the sections of a release on the level of its heading. Such a section belongs to that release if
     * its title recurs; otherwise it may, and so is not excluded with an enclosing release.
     */
    private boolean followSiblings(Block block) {
        int depth = block.headings().size();
        if (block.kind() != BlockKind.HEADING
                || (preceding.isPresent() && depth > precedingDepth && !startsRelease(block))) {
            return false;
        }
        Optional<Heading> own = parse(block.title());
        if (own.isPresent() || depth != precedingDepth) {
            preceding = own.filter(heading -> !heading.open());
            precedingDepth = depth;
        }
        return own.isEmpty() && preceding.isPresent();
    }

    private boolean startsRelease(Block heading) {
        return parse(heading.title())
                .filter(h -> h.certainty() == Certainty.CERTAIN && !h.open())
                .isPresent();
    }

    private Set<String> findRepeatedSiblings() {
        Set<String> seen = new TreeSet<>();
        Set<String> repeated = new TreeSet<>();
        for (Block block : document.blocks()) {
            if (followSiblings(block) && !seen.add(block.title())) {
                repeated.add(block.title());
            }
        }
        return repeated;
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
        if (inItem && endsItem(block, column(first))) {
            line = Optional.empty();
            inItem = false;
        }
        if (block.kind() != BlockKind.PARAGRAPH
                && !(item && document.format() != Format.HTML && document.format() != Format.DOCBOOK)) {
            return;
        }
        if (IntStream.range(1, block.pieces().size()).anyMatch(i -> isBareRelease(lineOf(block, i)))) {
            line = Optional.empty(); // The block may run on into another release.
            return;
        }
        String text = lineOf(block, 0);
        boolean alone = block.pieces().size() == 1
                || (item && text.endsWith(":"))
                || (!item && (column(block.pieces().get(1)) > column(first) || startsSentence(lineOf(block, 1))));
        Optional<Heading> heading = alone ? releaseLine(text, item) : Optional.empty();
        if (heading.isPresent() && (!item || line.isEmpty())) {
            line = Optional.of(new Label(heading.get(), Place.LINE));
            lineColumn = column(first);
            inItem = item;
        } else if (line.isPresent() && !item && column(first) <= lineColumn && mayBeTitle(text)) {
            line = parse(text).map(h -> new Label(h.with(Certainty.MENTIONED), Place.LINE));
        }
    }

    /** One line of a block; empty if it is too long for a title. */
    private static String lineOf(Block block, int piece) {
        int length = block.pieces().get(piece).length();
        int start = block.textStart(piece);
        return length > MAX_LINE
                ? ""
                : block.text().substring(start, start + length).strip();
    }

    private static boolean startsSentence(String line) {
        return !line.isEmpty() && !Character.isLowerCase(line.charAt(0));
    }

    private boolean isBareRelease(String text) {
        return text.length() <= MAX_BARE_LINE && releaseLine(text, true).isPresent();
    }

    /** Whether a line that is no certain label may still start another release, or text for all of them. */
    private boolean mayBeTitle(String text) {
        List<String> words = words(text);
        if (text.endsWith(".") || words.size() > MAX_LINE_WORDS) {
            return false;
        }
        boolean numbered = HeadingWord.split(text).stream()
                .limit(2)
                .anyMatch(word -> word.release().isPresent());
        return (numbered && parse(text).isPresent())
                || parse(text).filter(Heading::dated).isPresent()
                || (words.size() <= 6 && words.stream().anyMatch(ALL_RELEASES::contains));
    }

    /** GNU NEWS files write the text of a release at the margin, below an outline item. */
    private boolean endsItem(Block block, int column) {
        if (block.kind() == BlockKind.LIST_ITEM) {
            return column <= lineColumn;
        }
        return column < lineColumn
                && !(document.format() == Format.PLAIN && block.text().startsWith("**"));
    }

    /** A line that is a title rather than a sentence, and that is about a release rather than a source of upgrades. */
    private Optional<Heading> releaseLine(String text, boolean item) {
        boolean sentence = text.endsWith(".") || text.endsWith(",") || text.endsWith(";");
        if (sentence
                || text.contains("](")
                || parse(text).isEmpty()
                || words(text).size() > MAX_LINE_WORDS) {
            return Optional.empty();
        }
        // An item is more often a change, such as "Upgrade to X 2.0", than the title of the text nested in it.
        boolean titled = !item || (text.startsWith("Upgrading to ") && text.endsWith(":"));
        return parse(text)
                .filter(h -> h.certainty() == Certainty.CERTAIN
                        || (!h.name().isEmpty() && h.certainty() != Certainty.MENTIONED && titled)
                        || (h.certainty() == Certainty.NUMBERED && text.startsWith("**")))
                .filter(h -> h.dated() || text.startsWith("**") || HeadingParser.isBare(text))
                .filter(h -> h.form() != Heading.Form.SOURCE)
                .filter(h -> titled || h.form() == Heading.Form.RELEASE);
    }

    private int column(LineSpan piece) {
        return piece.start() - document.source().start(piece.line());
    }

    /** The name of other software may be the product's own if it has a date or is in the title. */
    private Optional<Heading> parse(String written) {
        String text = codenames.resolve(written);
        return text.chars().noneMatch(Character::isDigit)
                ? Optional.empty()
                : parsed.computeIfAbsent(text, HeadingParser::parse)
                        .filter(h -> h.certainty() != Certainty.FOREIGN || h.dated() || titleHas(h.name()));
    }

    static List<String> words(String text) {
        return HeadingWord.split(text).stream().map(HeadingWord::text).toList();
    }

    /** Whether a name occurs in the title: that of the front matter, or a first heading above all other text. */
    boolean titleHas(String name) {
        return titleWords.containsAll(List.of(name.split(" ", -1)));
    }

    /** Whether a heading is the first one and above all other text. */
    boolean isTitle(Heading heading) {
        return title.flatMap(this::parse).filter(heading::equals).isPresent();
    }

    private static Optional<String> findTitle(List<Block> blocks) {
        List<String> last =
                blocks.isEmpty() ? List.of() : blocks.get(blocks.size() - 1).headings();
        return blocks.stream()
                .filter(block -> block.kind() == BlockKind.HEADING)
                .findFirst()
                .map(Block::title)
                .filter(first -> !last.isEmpty() && last.get(0).equals(first));
    }
}
