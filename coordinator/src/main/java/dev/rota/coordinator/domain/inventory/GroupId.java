package dev.rota.coordinator.domain.inventory;

/** A node's role and shard. Each is empty if the recipe has none, or if it is not known. */
public record GroupId(String role, String shard) implements Comparable<GroupId> {
    public static final GroupId NONE = new GroupId("", "");

    /** Whether this could be the other group, given that its empty parts are unknown. */
    public boolean mayBe(GroupId other) {
        return (role.isEmpty() || role.equals(other.role)) && (shard.isEmpty() || shard.equals(other.shard));
    }

    /** The name in messages; empty for {@link #NONE}. */
    public String label() {
        return ((role.isEmpty() ? "" : "role " + role + " ") + (shard.isEmpty() ? "" : "shard " + shard)).strip();
    }

    /** A phrase such as " in role master"; empty for {@link #NONE}. */
    public String where() {
        return equals(NONE) ? "" : " in " + label();
    }

    @Override
    public int compareTo(GroupId other) {
        return role.equals(other.role) ? shard.compareTo(other.shard) : role.compareTo(other.role);
    }
}
