package dev.rota.coordinator.service.access;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.quorum.MemberChanges;
import dev.rota.coordinator.security.Names;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.wire.enrollment.v1.CoordinatorSetup;
import dev.rota.wire.enrollment.v1.JoiningCoordinator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Decides whether a coordinator may join, and makes room for it. */
public final class CoordinatorAdmission {
    private static final int MAX_HOSTS = 64;

    private final CoordinatorMembers members;
    private final MemberChanges changes;
    private final Host host;

    /** This coordinator's files and sockets. */
    public interface Host {
        /** Checks the newcomer's addresses, opens the journal's port if that is closed, and returns what the newcomer needs. Blocks. */
        CoordinatorSetup prepare(String name, JoiningCoordinator joining) throws Refusal;
    }

    public CoordinatorAdmission(CoordinatorMembers members, MemberChanges changes, Host host) {
        this.members = members;
        this.changes = changes;
        this.host = host;
    }

    /** Refuses a name whose coordinator is connected. */
    void requireVacant(String name) throws Refusal {
        if (members.find(name).filter(Journal.Member::connected).isPresent()) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.NAME_TAKEN,
                    "coordinator " + name + " is connected; choose another name");
        }
    }

    /** Whether a newcomer of this name takes the place of a lost voter. */
    boolean replaces(String name) {
        return members.find(name).filter(member -> !member.connected()).isPresent();
    }

    CoordinatorSetup prepare(String name, JoiningCoordinator joining) throws Refusal {
        requireVacant(name);
        Optional<Refusal> incompatible = members.incompatibility("this host's coordinator", joining.getFeatureLevel());
        if (incompatible.isPresent()) {
            throw incompatible.get();
        }
        if (joining.getHostsCount() > MAX_HOSTS
                || !joining.getHostsList().stream().allMatch(Names::isHost)) {
            throw Requests.usage("expected at most " + MAX_HOSTS + " host names or IP addresses, without a port");
        }
        return host.prepare(name, joining);
    }

    /** Removes the lost voter of this name, if there is one. Its successor has an empty journal, so it must begin as a learner. */
    CompletableFuture<Boolean> vacate(String name) {
        return replaces(name) ? changes.remove("", name) : CompletableFuture.completedFuture(false);
    }
}
