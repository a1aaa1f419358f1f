package dev.rota.coordinator.journal.raft;

import dev.rota.coordinator.journal.storage.Roster;
import java.util.List;
import java.util.Optional;

/**
 * Determines the winner of an election. A vote counts only if the voter is in the candidate's latest roster and its log
 * is not ahead of the candidate's. The leader therefore has every committed roster and entry (Ongaro, dissertation,
 * sections 3.6.1 and 4.1).
 */
public final class Ballots {
    private Ballots() {}

    /**
     * One member's vote.
     *
     * @param who the voter, with the latest roster in its log
     * @param lastTerm term of the last record of its log
     * @param lastIndex index of that record
     */
    public record Ballot(String name, Rpc.Introduction who, long lastTerm, long lastIndex) {
        private boolean counts(Roster roster) {
            return roster.has(name, who.incarnation());
        }

        private boolean behind(Ballot other) {
            return lastTerm != other.lastTerm ? lastTerm < other.lastTerm : lastIndex < other.lastIndex;
        }
    }

    /**
     * The member with the most up-to-date log among those backed by a majority of their own roster. The first wins a tie.
     * {@code resigned} is no candidate, but its vote counts.
     */
    public static Optional<String> winner(List<Ballot> ballots, Optional<String> resigned) {
        Optional<Ballot> best = Optional.empty();
        for (Ballot candidate : ballots) {
            boolean may = !resigned.equals(Optional.of(candidate.name));
            if (may
                    && elected(candidate, ballots)
                    && (best.isEmpty() || best.get().behind(candidate))) {
                best = Optional.of(candidate);
            }
        }
        return best.map(Ballot::name);
    }

    private static boolean elected(Ballot candidate, List<Ballot> ballots) {
        Roster voters = candidate.who.newest();
        long votes = ballots.stream()
                .filter(b -> b.counts(voters) && !candidate.behind(b))
                .count();
        return candidate.counts(voters) && 2 * votes > voters.voters().size();
    }
}
