package dev.rota.coordinator.sim.operator;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Random;
import java.util.Set;

/** A property of the simulated product, its recipe or its installation. */
enum Trait {
    /** All nodes use one database. Otherwise each has a replica. */
    SHARED,
    /** Nodes leave and join; leaving erases their data. */
    JOIN,
    /** A full stop shrinks the cluster. */
    SHRINK,
    /** The phase {@code migrate} converts the data. Otherwise a release converts it when it starts. */
    MIGRATE,
    ONCE,
    /** The migration may take 12 hours. */
    SLOW,
    /** The recipe has {@code rollback.migrate}. */
    REVERT,
    /** Older releases read newer data. */
    DOWNGRADE,
    /** The recipe has {@code rollback.restore}. */
    RESTORE,
    STOPPED_BACKUP,
    FINALIZE,
    /** Two releases cannot run together. */
    FULL_STOP,
    /** An upgrade installs every release on its way. */
    HOPS,
    QUORUM,
    MASTER,
    /** Draining is a failover, which needs no undoing. */
    NO_UNDRAIN,
    /** Release 2.0 has a manual step. */
    MANUAL,
    TWO_NODES,
    THREE_COORDINATORS,
    /** One node with the generic Compose recipe. It has no drain, and a new release counts as drained until its verify or undrain. */
    COMPOSE,
    /** Clients reach a new Compose release at once, as on the host's network or with the recipe of Rota 1.3.0. */
    STARTS_OPEN,
    /** The Compose service has a database that no backup covers. */
    EXTERNAL_DATABASE,
    /** Three nodes of the role meta, which alone has the quorum and the master, then two of the role web and one of the role edge. */
    ROLES,
    /** Three shards of two nodes, each with its own master. */
    SHARDS,
    /** The hosts also run the {@link Depot}. */
    SHARED_HOSTS,
    /** The release policy follows the cluster {@link Staging}. */
    STAGING,
    /** The recipe restores with a command of its own, which keeps nothing, and its backup needs the running product. */
    OVERWRITES,
    /** Whatever the recipe says, a node fails its users on newer data or beside a newer node. */
    BREAKS_OLD_NODES,
    /** Whatever the recipe says, a release does not start on newer data. */
    REJECTS_NEWER_DATA,
    /** A start may take ten minutes, and the health gate has a stable time of 20 seconds and may fail for two minutes. */
    LONG_WAITS,
    /** The data records its own version, and the recipe asks it. */
    DATA_VERSION,
    /** The agents take a census: see {@link ShopCensus}. */
    CENSUS,
    /** The recipe names its configuration: see {@link NodeFiles}. */
    CONFIGURATION,
    /** The recipe neither drains, stops nor starts anything, like that of hosts without a product. */
    NEVER_STOPS,
    /** The cluster requires copies of its backups in a repository. */
    COPIES,
    /** The recipe can undo a reload, and reports its module as a hot fix, which another release drops. */
    HOT_FIXES;

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Trait of(String label) {
        return valueOf(label.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /** Whether this trait makes sense together with those. */
    boolean fits(Set<Trait> others) {
        return switch (this) {
            case JOIN -> !others.contains(SHARED);
            case OVERWRITES -> others.contains(RESTORE);
            case SHRINK -> others.contains(JOIN);
            case ONCE -> others.contains(MIGRATE) && others.contains(SHARED);
            case SLOW, REVERT -> others.contains(MIGRATE);
            case STOPPED_BACKUP, QUORUM, NO_UNDRAIN -> !others.contains(JOIN);
            case ROLES -> !others.contains(JOIN) && !others.contains(TWO_NODES);
            case SHARDS -> ROLES.fits(others) && !others.contains(QUORUM) && !others.contains(ROLES);
            case TWO_NODES -> !others.contains(QUORUM);
            default -> true;
        };
    }

    static Set<Trait> random(Random random) {
        Set<Trait> chosen = EnumSet.noneOf(Trait.class);
        for (Trait trait : EnumSet.range(SHARED, THREE_COORDINATORS)) {
            if (random.nextInt(100) < trait.percent() && trait.fits(chosen)) {
                chosen.add(trait);
            }
        }
        return chosen;
    }

    /** Random traits together with this one. */
    Set<Trait> withRandom(Random random) {
        Set<Trait> chosen = random(random);
        while (!fits(chosen)) {
            chosen = random(random);
        }
        chosen.add(this);
        return chosen;
    }

    private int percent() {
        return switch (this) {
            case MIGRATE, ONCE, RESTORE -> 70;
            case SHARED, SHRINK, MASTER, TWO_NODES, FULL_STOP -> 45;
            case REVERT, DOWNGRADE, FINALIZE, HOPS, MANUAL -> 40;
            case JOIN, STOPPED_BACKUP, NO_UNDRAIN, SLOW -> 25;
            case QUORUM -> 15;
            case THREE_COORDINATORS -> 10;
            case BREAKS_OLD_NODES, REJECTS_NEWER_DATA -> 0;
            case COMPOSE,
                    STARTS_OPEN,
                    EXTERNAL_DATABASE,
                    STAGING,
                    ROLES,
                    SHARDS,
                    SHARED_HOSTS,
                    OVERWRITES,
                    LONG_WAITS,
                    DATA_VERSION,
                    CENSUS,
                    CONFIGURATION,
                    NEVER_STOPS,
                    COPIES,
                    HOT_FIXES -> 0;
        };
    }
}
