package dev.rota.agent.action.compose.rule;

import dev.rota.agent.action.compose.model.Container;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * How the other containers of a host are tied to an application.
 *
 * @param own the containers that stop with the application
 * @param others the running containers of the host that do not
 */
public record Neighbours(List<Container> own, List<Container> others) {
    /** A container outside the application, and the one inside that it is tied to. */
    public record Tie(Container other, Container own) {}

    /** Those that have the network or the processes of one of the application's. They lose them for good when that stops. */
    public List<Tie> guests() {
        return ties((other, mine) -> other.isInNamespaceOf(mine));
    }

    /** Those of other projects that name one of the application's databases on a shared network. */
    public List<Tie> databaseUsers() {
        return ties((other, mine) -> !other.project().equals(mine.project()) && usesDatabase(other, mine));
    }

    /** The databases of other projects that the application names on a shared network. */
    public List<Tie> databases() {
        return ties((other, mine) -> !other.project().equals(mine.project()) && usesDatabase(mine, other));
    }

    private static boolean usesDatabase(Container user, Container database) {
        return ServiceKind.of(user) == ServiceKind.APPLICATION
                && ServiceKind.of(database) == ServiceKind.DATABASE
                && !Collections.disjoint(
                        database.namesSeenBy(user), HostMentions.in(user.environment(), user.startCommand()));
    }

    private List<Tie> ties(BiPredicate<Container, Container> tied) {
        return others.stream()
                .flatMap(other ->
                        own.stream().filter(mine -> tied.test(other, mine)).map(mine -> new Tie(other, mine)))
                .filter(tie -> !hasOwnDatabaseOfThatName(tie))
                .toList();
    }

    /** Two projects on one proxy network may each call their database "db". Each then means its own. */
    private boolean hasOwnDatabaseOfThatName(Tie tie) {
        if (tie.other().isInNamespaceOf(tie.own())) {
            return false;
        }
        Container user = ServiceKind.of(tie.own()) == ServiceKind.DATABASE ? tie.other() : tie.own();
        Container database = user.equals(tie.own()) ? tie.other() : tie.own();
        Set<String> names =
                ServiceSets.only(database.namesSeenBy(user), HostMentions.in(user.environment(), user.startCommand()));
        return !user.project().isEmpty()
                && Stream.concat(own.stream(), others.stream())
                        .anyMatch(sibling -> sibling.project().equals(user.project())
                                && sibling.namesSeenBy(user).containsAll(names));
    }
}
