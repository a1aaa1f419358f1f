package dev.rota.coordinator.codec;

/** Feature levels: the highest journal format that the coordinators may write. */
public final class FeatureLevel {
    /** The level until one is committed. Every release reads it. */
    public static final int INITIAL = 5;

    /** The first level whose records store outcomes. */
    public static final int OUTCOMES = 7;

    /** The first level that stores the record of each cluster's data. */
    public static final int DATA_RECORD = 8;

    /** The first level that stores verdicts on filtered review lists. */
    public static final int REVIEW_FACTS = 8;

    /** The first level that stores smoke gates, and what rehearsals find out about the old release. */
    public static final int SMOKE_TESTS = 8;

    /** The first level that stores a rollback which ends at the last drain. */
    public static final int ROLLBACK_BY_HOP = 8;

    /** The first level that stores checks of release sources. */
    public static final int RELEASE_CHECKS = 8;

    /** The first level that stores roles, shards and shared hosts. */
    public static final int GROUPS = 8;

    /** The first level that stores the rejection of a plan. */
    public static final int REJECTIONS = 8;

    /** The first level that stores the steps which read a backup and save the current data before a restore. */
    public static final int GUARDED_RESTORES = 9;

    /** The first level that stores what observations and operators say about the data. */
    public static final int OBSERVED_DATA = 9;

    /** The first level that stores evidence from production, and the bans on rollbacks. */
    public static final int HOP_FAILURES = 9;

    /** The first level that stores vetoes on releases, the times of trials, and replaced files. */
    public static final int RELEASE_RECORDS = 9;

    /** The first level that stores the census. */
    public static final int CENSUS = 9;

    /** The first level that stores how a rehearsal's census and log compare with its control run. */
    public static final int REHEARSED_CENSUS = 9;

    /** The first level that stores reconfigurations. */
    public static final int RECONFIGURATION = 9;

    /** The first level whose coordinators know the recipes {@code compose.NAME}. */
    public static final int COMPOSE_PRODUCTS = 9;

    /** The first level that stores commands in scripts and turns, {@code finally}, {@code to: latest} and standing scripts. */
    public static final int COMMANDS = 10;

    /** The first level at which a rollout can run while another one of its cluster waits for a window. */
    public static final int URGENT_WORK = 10;

    /** The first level that stores a restore without a backup, in which nodes join the others. */
    public static final int REJOIN = 10;

    /** The first level that stores join tokens for coordinators. */
    public static final int COORDINATOR_TOKENS = 10;

    /** The first level that stores the operation {@code backup}, and the steps that copy backups. */
    public static final int BACKUPS = 10;

    /** The first level whose coordinators admit roles that are limited to clusters, and people from an identity provider. */
    public static final int TEAMS = 10;

    /** The first level that stores a full stop whose nodes are watched after their return to service. */
    public static final int EARLY_RETURN = 10;

    /** The first level that stores what Rota 1.4.0 adds, such as the backup after the last write of a full stop. */
    public static final int KEPT_WRITES = 11;

    /** The highest level that this version supports. */
    public static final int SUPPORTED = KEPT_WRITES;

    private FeatureLevel() {}

    static void requireReadable(String what, int format) {
        if (format < 1 || format > SUPPORTED) {
            throw new IllegalArgumentException(what + " of format " + Integer.toUnsignedString(format)
                    + ", this version reads up to " + SUPPORTED);
        }
    }
}
