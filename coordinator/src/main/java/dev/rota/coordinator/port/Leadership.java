package dev.rota.coordinator.port;

/** This coordinator's possibly stale view of the current leader. Thread-safe. */
public interface Leadership {
    /** Whether this coordinator leads. Only the leader serves agents and makes changes. */
    boolean leads();

    /** Name of the leader; empty while there is none. */
    String leaderName();

    /** Where agents and operators reach the leader, as {@code host:port}; empty while there is none or when that is not known. */
    String leaderAddress();
}
