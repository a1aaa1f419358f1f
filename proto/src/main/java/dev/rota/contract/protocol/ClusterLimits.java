package dev.rota.contract.protocol;

/** The size limits of one cluster, shared by agents and coordinators. A list over its limit is an error and is never cut. */
public final class ClusterLimits {
    /** The most nodes that one cluster of the inventory may have. */
    public static final int MAX_NODES = 1_000;

    /** The longest list of members or voters. It exceeds {@link #MAX_NODES} because a product may list members that are not in the inventory. */
    public static final int MAX_MEMBERS = 2_000;

    /** The most characters in the name of a member. */
    public static final int MAX_MEMBER_NAME = 255;

    private ClusterLimits() {}
}
