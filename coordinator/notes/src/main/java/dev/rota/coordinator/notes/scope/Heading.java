package dev.rota.coordinator.notes.scope;

import dev.rota.coordinator.notes.language.ReleaseRange;
import dev.rota.coordinator.notes.language.VersionHop;
import java.util.Optional;

/**
 * The releases named by a heading, a title or a file name.
 *
 * @param from the releases it starts from, when it names them
 * @param to the releases it leads to; everything after {@code from} if only that is named
 * @param name the words before the version that may be the name of the product, or of something else
 * @param dated whether a date follows or precedes the version
 */
public record Heading(
        Optional<ReleaseRange> from, ReleaseRange to, Form form, Certainty certainty, String name, boolean dated) {
    /** How a heading names its releases. */
    public enum Form {
        /** "Version 2.4". */
        RELEASE,
        /** "Upgrading to 2.4", "Upgrading from 2.3 to 2.4". */
        TARGET,
        /** "Upgrading from 2.3". */
        SOURCE,
        /** "Changes since 2.3". */
        SINCE
    }

    /** Whether the number in a heading is a release of the product. */
    public enum Certainty {
        /** It is: "Upgrading to 2.4", "2.4.0 (2024-01-02)". */
        CERTAIN,
        /** It is if the name before it is the product's: "Quillbus 2.4", but not "AMQP 1.0". */
        NAMED,
        /** The name is that of software which products often depend on, unless it is the product: "Redis 7.2". */
        FOREIGN,
        /** It may be the number of a chapter: "2.4 Prepare the cluster". */
        NUMBERED,
        /** The heading mentions a release without being about it: "Rolling back to 2.3". */
        MENTIONED
    }

    /** Reads a heading or the label of a table row; empty if it names no release. */
    public static Optional<Heading> of(String heading) {
        return HeadingParser.parse(heading).filter(parsed -> parsed.certainty() != Certainty.FOREIGN);
    }

    /** Whether only the source release is named. */
    public boolean open() {
        return form == Form.SOURCE || form == Form.SINCE;
    }

    /** Whether the text under it is read for a hop. */
    public boolean isFor(VersionHop hop) {
        if (open()) {
            return from.filter(source -> startsOrPasses(hop, source)).isPresent();
        }
        boolean between = from.filter(source ->
                        hop.to().compareTo(source.high()) > 0 && hop.from().compareTo(to.low()) < 0)
                .isPresent();
        return hop.reaches(to) || between || (!to.single() && overlaps(hop));
    }

    /** Whether part of the text may apply, because the hop stays inside the heading's release. */
    public boolean isPartlyFor(VersionHop hop) {
        return !open() && to.contains(hop.from()) && to.contains(hop.to());
    }

    /** Whether it names the release at which the hop starts as its source. */
    boolean leaves(VersionHop hop) {
        return from.filter(hop::leaves).isPresent();
    }

    Heading with(Certainty other) {
        return new Heading(from, to, form, other, name, dated);
    }

    /** The same releases as the start of an upgrade. */
    Heading asSource() {
        return from.isPresent()
                ? this
                : new Heading(Optional.of(to), to.andLater(), Form.SOURCE, certainty, name, dated);
    }

    /** "From 2.3.0" also concerns an upgrade that leaves the series from 2.3.4. */
    private static boolean startsOrPasses(VersionHop hop, ReleaseRange source) {
        boolean passes = source.low().compareTo(hop.from()) > 0 && source.high().compareTo(hop.to()) < 0;
        boolean leavesSeries =
                source.low().sameSeries(hop.from(), 2) && !hop.from().sameSeries(hop.to(), 2);
        return hop.leaves(source) || passes || leavesSeries;
    }

    /** The guide for reaching a series does not concern an upgrade that starts in it and leaves it. */
    private boolean overlaps(VersionHop hop) {
        boolean overlaps = to.high().compareTo(hop.from()) > 0 && to.low().compareTo(hop.end()) <= 0;
        if (form != Form.TARGET || !isSeries()) {
            return overlaps;
        }
        return overlaps && to.contains(hop.to()) && (from.isEmpty() || leaves(hop));
    }

    private boolean isSeries() {
        return to.text().endsWith("x")
                && to.text().indexOf(' ') < 0
                && !to.text().startsWith("<");
    }
}
