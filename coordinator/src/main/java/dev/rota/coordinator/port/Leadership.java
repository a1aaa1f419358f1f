package dev.rota.coordinator.port;

import java.util.List;

/** This coordinator's possibly stale view of the current leader. Thread-safe. */
public interface Leadership {
    /** Whether this coordinator leads. Only the leader serves agents and makes changes. */
    boolean leads();

    /** This coordinator's name. */
    String own();

    /** Where agents and operators reach the coordinators, as of the last second; empty if there is only one. */
    List<String> addresses();

    /** Name of the leader; empty while there is none. */
    String leaderName();

    /** Where agents and operators reach the leader, as {@code host:port}; empty while there is none or when that is not known. */
    String leaderAddress();
}
