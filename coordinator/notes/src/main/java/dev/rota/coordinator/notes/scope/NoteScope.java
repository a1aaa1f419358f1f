package dev.rota.coordinator.notes.scope;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.notes.language.ReleaseRange;
import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.scope.Heading.Certainty;
import dev.rota.coordinator.notes.scope.Heading.Form;
import dev.rota.coordinator.notes.scope.ReleaseOutline.Label;
import dev.rota.coordinator.notes.scope.ReleaseOutline.Place;
import dev.rota.coordinator.notes.text.Block;
import dev.rota.coordinator.notes.text.BlockKind;
import dev.rota.coordinator.notes.text.Document;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Relates the parts of a note to a hop. Any label can bring text into the hop, but only one that certainly names
 * another release excludes it: excluding a ban by mistake would permit a soft upgrade.
 */
public final class NoteScope {
    /** The number of releases under one name, or in one style, that make a release history. */
    private static final int HISTORY = 3;

    private static final Set<String> UNRELEASED = Set.of("unreleased", "changes", "main", "master");
    private static final int MAX_UNRELEASED = 40;

    /** What the labels above a block say about it. */
    public enum Match {
        HOP,
        PARTLY,
        OTHER,
        /** No label decides. */
        NONE
    }

    private final Document document;
    private final VersionHop hop;
    private final ReleaseOutline outline;
    private final List<Label> labels;
    private final Set<String> productNames = new TreeSet<>();
    /** The targets of the labels that name the hop's source. */
    private final Set<Version> targetsFromSource;

    private final boolean sourceNamed;
    private final Optional<Version> latestPassed;
    private final long releases;
    /** Whether a label certainly names a release within the hop. */
    private final boolean ownSection;

    /** Whether the hop's target has a section, so that unreleased changes come after it. */
    private final boolean targetReleased;

    private final Optional<Heading> name;

    public NoteScope(Document document, VersionHop hop) {
        this.document = document;
        this.hop = hop;
        this.outline = new ReleaseOutline(document);
        this.labels = outline.labels();
        findProductNames();
        List<Heading> leaving =
                labels.stream().map(Label::heading).filter(h -> h.leaves(hop)).toList();
        this.sourceNamed = !leaving.isEmpty();
        this.targetsFromSource = leaving.stream()
                .filter(h -> !h.open())
                .map(h -> h.to().low())
                .collect(Collectors.toCollection(TreeSet::new));
        this.latestPassed = labels.stream()
                .flatMap(label -> label.heading().from().stream())
                .map(ReleaseRange::low)
                .filter(start -> start.compareTo(hop.from()) <= 0)
                .max(Version::compareTo);
        this.releases = labels.stream()
                .filter(this::certain)
                .map(label -> label.heading().to().low())
                .distinct()
                .count();
        this.ownSection = labels.stream()
                .anyMatch(label -> !label.heading().open() && label.heading().isFor(hop) && certain(label));
        this.targetReleased = labels.stream()
                .anyMatch(label -> !label.heading().open()
                        && label.heading().to().low().compareTo(hop.to()) == 0
                        && certain(label));
        String path = document.source().path();
        this.name = FileNameVersions.ofFile(path)
                .or(() -> Heading.of(document.title()))
                .or(() -> FileNameVersions.ofDirectory(path));
    }

    /** What the labels say about the block with this index. */
    public Match of(int block) {
        Match match = Match.NONE;
        // The section of the hop that the block is in. A note named for the hop is one, unless it has one of its own.
        Optional<Heading> section = name.filter(heading -> !ownSection && heading.isFor(hop));
        Optional<Heading> other = Optional.empty();
        for (Label label : outline.above(block)) {
            Heading heading = label.heading();
            if (heading.isFor(hop) && !isAlternative(label)) {
                if (other.map(parent -> escapes(parent, label)).orElse(true)) {
                    match = Match.HOP;
                    section = section.or(() -> Optional.of(heading).filter(h -> certain(label)));
                    other = Optional.empty();
                }
            } else if (certain(label)
                    && section.map(parent -> excludes(parent, label)).orElse(true)) {
                match = heading.isPartlyFor(hop) ? Match.PARTLY : Match.OTHER;
                section = Optional.empty();
                other = Optional.of(heading);
            }
        }
        return match == Match.NONE
                        && targetReleased
                        && isUnreleased(document.blocks().get(block))
                ? Match.OTHER
                : match;
    }

    /** Whether a block is under a heading for the changes that no release has yet. */
    private static boolean isUnreleased(Block block) {
        return Stream.concat(block.headings().stream(), Stream.of(block.title()))
                .filter(title -> title.length() <= MAX_UNRELEASED)
                .map(ReleaseOutline::words)
                .anyMatch(words -> words.contains("unreleased")
                        && words.stream().allMatch(word -> word.isEmpty() || UNRELEASED.contains(word)));
    }

    /** Whether a label for the hop takes its text out of the section of another release. */
    private boolean escapes(Heading parent, Label label) {
        Heading heading = label.heading();
        if (heading.open()) {
            // "Upgrading from 2.x" under "3.0" is about the upgrade to 3.0.
            boolean qualifies =
                    !parent.open() && heading.to().low().compareTo(parent.to().low()) < 0;
            return !qualifies || outline.isTitle(parent);
        }
        return certain(label) || hop.reaches(heading.to());
    }

    /** Whether every release that a label certainly names is within the hop. */
    public boolean namesOnlyHop() {
        return labels.stream()
                .filter(this::certain)
                .allMatch(label -> label.heading().isFor(hop));
    }

    /** Whether the file name, the title or the directory names the hop. */
    public boolean namedForHop() {
        return name.filter(heading -> heading.isFor(hop)).isPresent()
                || Heading.of(document.title())
                        .filter(title -> title.isFor(hop))
                        .isPresent();
    }

    /** Whether the file name, the title or the directory certainly names another release, and no label the hop. */
    public boolean namedForOther() {
        // "2.3 or later" in the guide to 2.3 does not make the rest of it a guide to every later release.
        return !namedForHop()
                && labels.stream()
                        .filter(this::certain)
                        .map(Label::heading)
                        .noneMatch(
                                h -> !h.open() && h.isFor(hop) && !(h.to().openAbove() && h.to().contains(hop.from())))
                && name.filter(heading -> !heading.isPartlyFor(hop) && isCertainName(heading))
                        .isPresent();
    }

    /** Whether the note's name or one of its labels names the hop, or the release in which the hop stays. */
    public boolean namesHop() {
        return namedForHop()
                || hasSectionForHop()
                || name.filter(heading -> heading.isPartlyFor(hop)).isPresent()
                || labels.stream().anyMatch(label -> label.heading().isPartlyFor(hop));
    }

    /** Whether a label names the hop. */
    public boolean hasSectionForHop() {
        return labels.stream().anyMatch(label -> label.heading().isFor(hop));
    }

    /** The number of releases that labels certainly name. */
    public long releases() {
        return releases;
    }

    /** Whether any text other than headings is under no release label. */
    public boolean hasGeneralText() {
        return IntStream.range(0, document.blocks().size())
                .anyMatch(i -> document.blocks().get(i).kind() != BlockKind.HEADING && of(i) == Match.NONE);
    }

    private boolean certain(Label label) {
        Heading heading = label.heading();
        if (!outline.plausible(label)) {
            return false;
        }
        if (heading.form() == Form.SINCE && !heading.isFor(hop) && !superseded(heading)) {
            return false;
        }
        return heading.name().isEmpty() || productNames.contains(heading.name());
    }

    /** "Changes since 2.0" covers every later release, until a section starts at a later one. */
    private boolean superseded(Heading since) {
        ReleaseRange start = since.from().orElseThrow();
        return start.low().compareTo(hop.to()) >= 0
                || latestPassed
                        .filter(later -> later.compareTo(start.high()) > 0)
                        .isPresent();
    }

    /** "From 1.4 to 1.6" is not read for an upgrade from 1.5 if the note also has "From 1.5 to 1.6". */
    private boolean isAlternative(Label label) {
        Heading heading = label.heading();
        return !heading.open()
                && targetsFromSource.contains(heading.to().low())
                && heading.from()
                        .filter(source -> source.high().compareTo(hop.from()) < 0)
                        .isPresent();
    }

    /** Within the hop's own section, a number is usually a chapter, a protocol or the release that one comes from. */
    private boolean excludes(Heading section, Label label) {
        Heading heading = label.heading();
        if (heading.open()) {
            ReleaseRange source = heading.from().orElseThrow();
            boolean earlierMajor =
                    !source.high().sameSeries(hop.from(), 1) && source.high().compareTo(hop.from()) < 0;
            return sourceNamed || earlierMajor || source.text().startsWith("<=");
        }
        boolean patchOfSeries =
                !section.open() && section.to().contains(heading.to().low());
        boolean history = label.place() == Place.HEADING
                && releases >= HISTORY
                && (heading.form() == Form.TARGET
                        || section.open()
                        || !section.to().single());
        return patchOfSeries || heading.dated() || history || isAlternative(label);
    }

    /**
     * A name is the product's if it precedes a release of the hop. One that is not known as other software also is if it
     * is in the title, precedes a history of releases, or shares the target of an upgrade with a certain heading.
     */
    private void findProductNames() {
        Set<Version> certain = labels.stream()
                .map(Label::heading)
                .filter(heading -> heading.certainty() == Certainty.CERTAIN)
                .map(heading -> heading.to().low())
                .collect(Collectors.toCollection(TreeSet::new));
        Map<String, Set<Version>> versions = new TreeMap<>();
        for (Label label : labels) {
            Heading heading = label.heading();
            boolean own = heading.certainty() != Certainty.MENTIONED && !heading.open() && hop.reaches(heading.to());
            if (heading.certainty() == Certainty.NAMED) {
                Set<Version> named = versions.computeIfAbsent(heading.name(), n -> new TreeSet<>());
                named.add(heading.to().low());
                own |= named.size() >= HISTORY
                        || outline.titleHas(heading.name())
                        || (heading.from().isPresent()
                                && certain.contains(heading.to().low()));
            }
            if (own) {
                productNames.add(heading.name());
            }
        }
    }

    /** A file name with unknown words, such as {@code amqp-1.0.md}, counts only if the note's own title agrees. */
    private boolean isCertainName(Heading heading) {
        boolean titled = Heading.of(document.title())
                .filter(title ->
                        title.certainty() != Certainty.MENTIONED && title.to().meets(heading.to()))
                .isPresent();
        return switch (heading.certainty()) {
            case CERTAIN -> heading.form() != Form.SINCE;
            case NAMED ->
                titled
                        || labels.stream()
                                .anyMatch(l -> certain(l) && l.heading().to().meets(heading.to()));
            case FOREIGN, NUMBERED, MENTIONED -> false;
        };
    }
}
