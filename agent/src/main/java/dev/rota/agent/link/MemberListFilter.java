package dev.rota.agent.link;

import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.Welcome;
import java.util.List;

/**
 * Omits member and voter lists that were already sent on a stream. Without it, one observation round carries a number of names that is
 * quadratic in the size of the cluster. Each stream needs its own instance.
 */
public final class MemberListFilter {
    private final boolean enabled;
    private List<String> members = List.of();
    private List<String> voters = List.of();

    /** A filter for the stream that began with this message. It omits nothing unless the coordinator accepts that. */
    public MemberListFilter(Welcome welcome) {
        this.enabled = welcome.getAcceptsUnchangedLists();
    }

    /** The message to send in place of the observation. It must be sent, since later ones refer to it. */
    public Observation apply(Observation observation) {
        if (!enabled) {
            return observation;
        }
        Observation.Builder message = observation.toBuilder();
        if (observation.getMembersKnown()) {
            if (!members.isEmpty() && members.equals(observation.getMembersList())) {
                message.clearMembers().setMembersUnchanged(true);
            }
            members = observation.getMembersList();
        }
        if (observation.getVotersKnown()) {
            if (!voters.isEmpty() && voters.equals(observation.getVotersList())) {
                message.clearVoters().setVotersUnchanged(true);
            }
            voters = observation.getVotersList();
        }
        return message.build();
    }
}
