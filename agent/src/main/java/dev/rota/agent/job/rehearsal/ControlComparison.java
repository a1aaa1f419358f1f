package dev.rota.agent.job.rehearsal;

import dev.rota.agent.action.observe.ErrorKinds;
import dev.rota.internal.census.Census;
import dev.rota.internal.census.CensusItem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the listings of the stages {@code census} and {@code errors} with those of the control runs. */
final class ControlComparison {
    private final Set<String> knownErrors = new HashSet<>();
    private @Nullable Census control;

    /** Keeps the items of the first control run that the later ones have too. */
    void addControl(String listing) {
        Census now = Census.parse(listing);
        control = control == null
                ? now
                : control.with(
                        control.stream().filter(item -> now.loss(item, false).isEmpty()));
    }

    boolean hasControl() {
        return control != null && !control.items().isEmpty();
    }

    /** The control's items that the new release has lost. */
    List<String> missing(String listing) {
        return losses(expected(), Census.parse(listing));
    }

    /** The {@linkplain #missing missing} items that are data. A census counts what users create, and names the rest. */
    List<String> lostData(String listing) {
        return losses(expected().filter(item -> item.count().isPresent()), Census.parse(listing));
    }

    /** The counts that have fallen, but not so far that they are {@linkplain #missing missing}. */
    List<String> declines(String listing) {
        Census now = Census.parse(listing);
        return expected()
                .filter(item -> now.loss(item, true).isEmpty())
                .flatMap(item -> now.decline(item).stream())
                .toList();
    }

    private Stream<CensusItem> expected() {
        return Stream.ofNullable(control)
                .flatMap(Census::stream)
                .filter(item -> item.count().orElse(1) > 0 && !item.is(CensusItem.Mark.VOLATILE));
    }

    private static List<String> losses(Stream<CensusItem> items, Census now) {
        return items.flatMap(item -> now
                        .loss(item, true)
                        .map(loss -> item.name() + (now.items().containsKey(item.name()) ? " (" + loss + ")" : ""))
                        .stream())
                .toList();
    }

    /** The errors that no earlier listing had. */
    List<String> newErrors(String listing) {
        List<String> errors = new ArrayList<>();
        for (String line : listing.lines().map(String::strip).toList()) {
            if (!line.isEmpty() && knownErrors.add(ErrorKinds.of(line))) {
                errors.add(line);
            }
        }
        return errors;
    }

    /** The first items, and the number of the others. */
    static String some(List<String> items, int limit, String separator) {
        return String.join(separator, items.subList(0, Math.min(limit, items.size())))
                + (items.size() > limit ? " and " + (items.size() - limit) + " more" : "");
    }
}
