package dev.rota.coordinator.domain.data;

import dev.rota.contract.version.Version;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/**
 * What is proven about one store: the data of a node, or the data that all nodes share.
 *
 * @param version the release whose format the data has
 * @param floor no older release can use the data; empty if no irreversible change is known
 * @param unfinished a change that may have begun and is not known to have ended
 * @param contradiction if present, the store is unknown, and the other values say only what was recorded before
 */
public record DataState(
        Version version,
        Optional<Version> floor,
        Optional<Unfinished> unfinished,
        Optional<Contradiction> contradiction) {
    public DataState(Version version, Optional<Version> floor, Optional<Unfinished> unfinished) {
        this(version, floor, unfinished, Optional.empty());
    }

    /** A change of data. The names are stored in the journal. */
    public enum Change {
        /** The phase {@code migrate} of an upgrade. */
        MIGRATION,
        /** A change that only the new release needs: the phase {@code restore} of an upgrade, or a script that leaves the data as it is. */
        CATCH_UP,
        /** A migration towards an older release. */
        REVERT,
        /** The restore of a backup. */
        RESTORE
    }

    /**
     * A change from one release to another that a rollout did not finish.
     *
     * @param soft the change was part of a soft hop, so other nodes kept using the shared store
     */
    public record Unfinished(Change change, Version source, Version target, String rollout, boolean soft) {}

    /** Data that a release is using. */
    public static DataState of(Version version) {
        return new DataState(version, Optional.empty(), Optional.empty());
    }

    /** The state of data that a node copied from its peers. It inherits their floor. */
    public static DataState copied(Version release, Collection<DataState> peers) {
        Optional<Version> floor = peers.stream()
                .flatMap(s -> s.floor().stream())
                .filter(f -> f.compareTo(release) <= 0)
                .max(Comparator.naturalOrder());
        return new DataState(release, floor, Optional.empty());
    }

    /** Makes the store unknown.  */
    public DataState contradicted(Contradiction seen) {
        return new DataState(
                version,
                floor,
                unfinished,
                Optional.of(contradiction.map(earlier -> earlier.and(seen)).orElse(seen)));
    }

    /** Records that the state is right after all. */
    DataState confirmed() {
        return new DataState(version, floor, unfinished);
    }

    /** What is recorded, for an operator. */
    public String describe() {
        return "the format of " + version
                + unfinished
                        .map(u -> ", with an unfinished "
                                + (u.change() == Change.RESTORE ? "restore" : "change to " + u.target()))
                        .orElse("");
    }

    /** Marks a change as started. */
    public DataState begun(Unfinished change) {
        return new DataState(version, floor, Optional.of(change), contradiction);
    }

    /** Records a completed migration. The floor stays in place. */
    public DataState migrated(Version release) {
        return new DataState(release, floor, Optional.empty(), contradiction);
    }

    /** Records that a release is known to use the data. */
    public DataState at(Version release) {
        return new DataState(release, floor.filter(f -> f.compareTo(release) <= 0), Optional.empty(), contradiction);
    }

    /** Records a change that older releases cannot read. */
    public DataState withFloor(Version release) {
        return new DataState(
                version,
                floor.filter(f -> f.compareTo(release) > 0).or(() -> Optional.of(release)),
                unfinished,
                contradiction);
    }

    /** Whether the migration to a release has completed, and nothing has begun to repeat or undo it. */
    public boolean migratedTo(Version release) {
        return version.compareTo(release) >= 0
                && unfinished
                        .filter(u -> switch (u.change()) {
                            case MIGRATION -> u.target().compareTo(release) <= 0;
                            case CATCH_UP -> false;
                            case REVERT, RESTORE -> true;
                        })
                        .isEmpty();
    }

    /** Whether a migration to another release than this one is unfinished. */
    public boolean awaitsOtherMigration(Version release) {
        return unfinished
                .filter(u -> u.change() == Change.MIGRATION && !u.target().equals(release))
                .isPresent();
    }

    /** Whether a release runs on a shared store although its migration is unfinished, as old ones do in a soft hop. */
    public boolean toleratedBy(Version release) {
        return unfinished
                .filter(u -> u.change() == Change.MIGRATION && u.soft() && release.compareTo(u.target()) < 0)
                .isPresent();
    }

    /** Whether a change of this kind is unfinished. */
    public boolean awaits(Change change) {
        return unfinished.filter(u -> u.change() == change).isPresent();
    }
}
