package dev.rota.agent.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.Welcome;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberListFilterTest {
    private final MemberListFilter filter = new MemberListFilter(
            Welcome.newBuilder().setAcceptsUnchangedLists(true).build());

    private static Observation lists(List<String> members, List<String> voters) {
        return Observation.newBuilder()
                .setMembersKnown(!members.isEmpty())
                .addAllMembers(members)
                .setVotersKnown(!voters.isEmpty())
                .addAllVoters(voters)
                .build();
    }

    @Test
    void aListIsSentOnlyWhenItDiffersFromTheLastOneSent() {
        Observation first = lists(List.of("a", "b"), List.of("a"));
        Observation stopped = lists(List.of(), List.of());
        assertThat(filter.apply(first)).isEqualTo(first);
        assertThat(filter.apply(stopped)).isEqualTo(stopped);

        Observation same = filter.apply(first);
        assertThat(same.getMembersUnchanged() && same.getVotersUnchanged()).isTrue();
        assertThat(same.getMembersCount() + same.getVotersCount()).isZero();

        Observation changed = filter.apply(lists(List.of("a"), List.of("a")));
        assertThat(changed.getMembersUnchanged()).isFalse();
        assertThat(changed.getMembersList()).containsExactly("a");
        assertThat(changed.getVotersUnchanged()).isTrue();
    }

    @Test
    void aReleasedCoordinatorAlwaysGetsTheLists() {
        MemberListFilter released = new MemberListFilter(Welcome.getDefaultInstance());
        Observation observation = lists(List.of("a", "b"), List.of("a"));

        assertThat(List.of(released.apply(observation), released.apply(observation)))
                .containsOnly(observation);
    }
}
