package dev.rota.coordinator.journal;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;

/**
 * The addresses, TLS context and failure detection settings of the journal's members.
 *
 * @param addresses the listen address of each member by name, including this one
 * @param tls for connections between members, in both directions; must reject non-members
 * @param detection how soon an unresponsive member is considered failed
 */
public record JournalPeers(SortedMap<String, InetSocketAddress> addresses, SSLContext tls, Detection detection) {
    public JournalPeers {
        addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
    }

    /**
     * Failure detection timeouts. A false suspicion costs an election, and late detection costs a wait.
     *
     * @param silence the heartbeat timeout, which detects a hung member
     * @param every the heartbeat interval
     * @param doubt how long a suspicion is verified after connections break, which detects a killed member
     */
    public record Detection(Duration silence, Duration every, Duration doubt) {
        /** Tolerates the pauses of a busy machine. */
        public static final Detection NORMAL =
                new Detection(Duration.ofMillis(2500), Duration.ofMillis(500), Duration.ofMillis(200));
        /** For dedicated machines. */
        public static final Detection FAST =
                new Detection(Duration.ofMillis(1000), Duration.ofMillis(250), Duration.ofMillis(100));
    }
}
