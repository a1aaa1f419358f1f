package dev.rota.coordinator.notes;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.notes.language.ReleaseRange;
import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.scope.FileNameVersions;
import dev.rota.coordinator.notes.scope.Heading;
import dev.rota.coordinator.notes.scope.Heading.Certainty;
import dev.rota.coordinator.notes.scope.NoteScope;
import dev.rota.coordinator.notes.scope.ReleaseOutline;
import dev.rota.coordinator.notes.text.Block;
import dev.rota.coordinator.notes.text.BlockKind;
import dev.rota.coordinator.notes.text.Document;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds the hops that notes cover from file names, headings, table row labels and link lists. A hop without a stated
 * source starts at the previous release.
 */
public final class HopFinder {
    private static final int MAX_LIST_ITEM = 300;

    private HopFinder() {}

    /** The hops, ordered by target release, then by their order in the notes. */
    public static List<FoundHop> find(List<Document> documents) {
        List<FoundHop> found = new ArrayList<>();
        for (Document document : documents) {
            found.addAll(of(document));
        }
        NavigableSet<Version> reached = new TreeSet<>();
        found.forEach(hop -> reached.add(hop.to().low()));
        List<FoundHop> filled = new ArrayList<>();
        for (FoundHop hop : found) {
            filled.add(
                    hop.from().isPresent()
                            ? hop
                            : new FoundHop(
                                    before(reached, hop.to()), hop.to(), hop.file(), hop.firstLine(), hop.lastLine()));
        }
        filled.sort(Comparator.comparing(h -> h.to().low()));
        return List.copyOf(filled);
    }

    /**
     * Whether a note of a collection is read for a hop: it names the hop, or it has text that neither its name nor a
     * heading assigns to another release.
     */
    private static boolean concerns(Document document, VersionHop hop, NoteScope scope) {
        if (scope.namesHop()) {
            return true;
        }
        List<FoundHop> listed = listed(document);
        if (isList(listed, sections(document))) {
            return listed.stream().anyMatch(h -> hop.reaches(h.to()));
        }
        return !scope.namedForOther() && scope.releases() != 1 && (scope.releases() == 0 || scope.hasGeneralText());
    }

    /** The note as it is read for a hop; nothing if no part of it can concern the hop. */
    static Optional<Document> select(Document document, VersionHop hop) {
        Optional<Heading> actual = despiteTitle(document);
        if (actual.isPresent()) {
            return actual.filter(name -> name.isFor(hop)).map(name -> document);
        }
        NoteScope scope = new NoteScope(document, hop);
        if (concerns(document, hop, scope)) {
            return Optional.of(scope.namedForOther() ? document.unchosen() : document);
        }
        boolean general = scope.releases() == 1 && !scope.namedForOther() && scope.hasGeneralText();
        return general || announces(document, hop) ? Optional.of(document.unchosen()) : Optional.empty();
    }

    /** Whether a note about earlier releases mentions the series of the hop's target. */
    private static boolean announces(Document document, VersionHop hop) {
        String series = hop.to().series(Math.min(2, hop.to().parts().size())).text();
        String target = hop.from().sameSeries(hop.to(), 2) ? hop.to().text() : series;
        return mentions(document.source().text(), target)
                && of(document).stream().allMatch(h -> h.to().low().compareTo(hop.from()) <= 0);
    }

    /** Whether a version occurs in a text, other than as the end of another. */
    private static boolean mentions(String text, String version) {
        for (int at = text.indexOf(version); at >= 0; at = text.indexOf(version, at + 1)) {
            if (at == 0 || (text.charAt(at - 1) != '.' && !Character.isDigit(text.charAt(at - 1)))) {
                return true;
            }
        }
        return false;
    }

    /** The hops that the notes describe, except those that appear only in a list of links. */
    public static List<FoundHop> told(List<Document> documents) {
        return find(
                documents.stream().filter(d -> !isList(listed(d), sections(d))).toList());
    }

    private static boolean isList(List<FoundHop> listed, List<FoundHop> sections) {
        return listed.size() > 1 && listed.size() > sections.size();
    }

    /** Every release the hops name. */
    public static SortedSet<Version> releases(List<FoundHop> hops) {
        SortedSet<Version> releases = new TreeSet<>();
        for (FoundHop hop : hops) {
            add(releases, hop.to());
            hop.from().ifPresent(from -> add(releases, from));
        }
        return releases;
    }

    private static void add(SortedSet<Version> releases, ReleaseRange range) {
        Version.tryParse(range.low().text()).ifPresent(releases::add);
        Version.tryParse(range.high().text()).ifPresent(releases::add);
    }

    private static Optional<ReleaseRange> before(NavigableSet<Version> reached, ReleaseRange to) {
        return Optional.ofNullable(reached.lower(to.low())).map(ReleaseRange::of);
    }

    /** The release in a note's path, if its only title was copied from an older note: the text upgrades from a release between the two. */
    private static Optional<Heading> despiteTitle(Document document) {
        return FileNameVersions.read(document.source().path())
                .filter(name -> name.certainty() == Certainty.CERTAIN && !name.open())
                .filter(name -> document.blocks().stream()
                        .filter(block -> block.kind() == BlockKind.PARAGRAPH)
                        .findFirst()
                        .flatMap(block -> SourceVersionParser.read(block.text()))
                        .filter(source -> source.high().compareTo(name.to().low()) < 0)
                        .filter(source -> {
                            List<FoundHop> titles = sections(document);
                            return titles.size() == 1
                                    && titles.get(0).firstLine()
                                            == document.blocks().get(0).firstLine()
                                    && titles.get(0).to().high().compareTo(source.low()) < 0;
                        })
                        .isPresent());
    }

    private static List<FoundHop> of(Document document) {
        Optional<Heading> actual = despiteTitle(document);
        if (actual.isPresent()) {
            return List.of(hop(document, actual.get(), 1, document.source().lines()));
        }
        List<FoundHop> sections = sections(document);
        List<FoundHop> listed = listed(document);
        Optional<Heading> name = FileNameVersions.read(document.source().path())
                .or(() -> Heading.of(document.title()))
                .filter(heading -> heading.certainty() != Certainty.MENTIONED);
        if (isList(listed, sections)) {
            return listed;
        }
        // A guide whose name and title agree is one hop, even if its steps mention the target again.
        Optional<Heading> guide = Heading.of(document.title())
                .filter(title -> title.from().isPresent()
                        && name.filter(n -> n.to().equals(title.to())).isPresent())
                .filter(title -> !title.open()
                        && sections.stream().allMatch(s -> title.to().contains(s.to().low())));
        if (guide.isPresent()) {
            return List.of(hop(document, guide.get(), 1, document.source().lines()));
        }
        if (sections.size() > 1) {
            return sections;
        }
        Optional<Heading> only = name.filter(n -> n.from().isPresent() || sections.isEmpty());
        if (only.isEmpty()) {
            return sections;
        }
        ReleaseRange from = only.get()
                .from()
                .map(f -> fromText(document, f))
                .orElse(only.get().to());
        return List.of(new FoundHop(
                only.get().from().map(f -> from),
                only.get().to(),
                document.source().path(),
                1,
                document.source().lines()));
    }

    /** A heading or row label that names a release opens a section, which ends where the next of its kind starts. */
    private static List<FoundHop> sections(Document document) {
        ReleaseOutline outline = new ReleaseOutline(document);
        List<FoundHop> found = new ArrayList<>();
        Optional<Heading> open = Optional.empty();
        int first = 0;
        int last = 0;
        for (int i = 0; i < document.blocks().size(); i++) {
            Block block = document.blocks().get(i);
            Optional<Heading> current = outline.release(i);
            if (current.isPresent() && !current.equals(open)) {
                if (open.isPresent()) {
                    found.add(hop(document, open.get(), first, last));
                }
                open = current;
                first = block.firstLine();
                last = first;
            }
            last = Math.max(last, block.lastLine());
        }
        if (open.isPresent()) {
            found.add(hop(document, open.get(), first, last));
        }
        return found;
    }

    private static FoundHop hop(Document document, Heading heading, int first, int last) {
        return new FoundHop(heading.from(), heading.to(), document.source().path(), first, last);
    }

    /** List items that name both ends of a hop. */
    private static List<FoundHop> listed(Document document) {
        List<FoundHop> found = new ArrayList<>();
        for (Block block : document.blocks()) {
            if (block.kind() == BlockKind.LIST_ITEM && block.text().length() <= MAX_LIST_ITEM) {
                Heading.of(block.text())
                        .filter(h -> h.from().isPresent() && h.certainty() != Certainty.MENTIONED)
                        .ifPresent(h -> found.add(hop(document, h, block.firstLine(), block.lastLine())));
            }
        }
        return found;
    }

    /** "If you are upgrading from 17.03 or 17.04" widens what the name of the file says. */
    private static ReleaseRange fromText(Document document, ReleaseRange from) {
        int seen = 0;
        for (Block block : document.blocks()) {
            if (block.kind() == BlockKind.PARAGRAPH && seen++ < 2) {
                Optional<ReleaseRange> range = SourceVersionParser.read(block.text());
                if (range.isPresent()
                        && !range.get().low().equals(range.get().high())
                        && range.get().contains(from.low())) {
                    return range.get();
                }
            }
        }
        return from;
    }
}
