package dev.rota.coordinator.port;

/** Thrown when a member other than the leader tries to append. Nothing was appended. */
public final class NotLeaderException extends JournalException {

    private final String leader;

    /** {@code leader} is the current leader's name, or empty if there is none. */
    public NotLeaderException(String leader) {
        super(
                leader.isEmpty()
                        ? "there is no leader at the moment; try again"
                        : "the leader is " + leader + "; ask it instead");
        this.leader = leader;
    }

    /** The current leader's name; empty when there is none. */
    public String leader() {
        return leader;
    }
}
