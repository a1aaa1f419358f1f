package dev.rota.coordinator.runtime.quorum;

import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.port.ArtifactPeers;
import dev.rota.coordinator.port.Journal.Member;
import dev.rota.coordinator.runtime.agents.ClockSkewMonitor;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls other coordinators for their inventory digest and time. The leader's inventory applies, so differing
 * inventories would change at every failover.
 */
public final class PeerMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(PeerMonitor.class);

    private final CoordinatorMembers members;
    private final ArtifactPeers peers;
    private final ClockSkewMonitor clocks;
    private final Map<String, Boolean> told = new ConcurrentHashMap<>();

    /** The addresses of the coordinators that were connected at the last poll, by name. */
    private volatile Map<String, String> polled = Map.of();

    /** {@code clocks} receives the times that the other coordinators report. */
    public PeerMonitor(CoordinatorMembers members, ArtifactPeers peers, ClockSkewMonitor clocks) {
        this.members = members;
        this.peers = peers;
        this.clocks = clocks;
    }

    /**
     * Polls if a coordinator has connected, left or moved since the last poll, while the feature level can still be
     * raised, and while a member lags behind it, has another configuration or has a reload problem.
     */
    public void pollIfUnsettled() {
        boolean membersChanged = !connectedAddresses().equals(polled);
        boolean levelCanRise = members.featureLevel() < FeatureLevel.SUPPORTED;
        if (membersChanged || levelCanRise || members.all().stream().anyMatch(this::disagrees)) {
            var unused = poll();
        }
    }

    private boolean disagrees(Member member) {
        String name = member.name();
        return member.connected()
                && (members.supportedLevel(name).orElse(0) < members.featureLevel()
                        || !members.clustersAgree(name).orElse(true)
                        || !members.differingSettings(name).isEmpty()
                        || members.reloadProblems().containsKey(name));
    }

    private Map<String, String> connectedAddresses() {
        return members.all().stream()
                .filter(Member::connected)
                .collect(Collectors.toMap(Member::name, member -> members.address(member.name())));
    }

    /** Polls all other coordinators. The result completes when each has answered or failed. */
    public CompletableFuture<Void> poll() {
        List<CompletableFuture<?>> answers = new ArrayList<>();
        polled = connectedAddresses();
        tell(members.own());
        for (Member other : members.all()) {
            if (!other.connected()) {
                members.unreachable(other.name());
            } else if (!other.name().equals(members.own())) {
                long askedNanos = System.nanoTime();
                answers.add(peers.describe(other.name()).handle((described, failure) -> {
                    if (failure == null) {
                        Duration took = Duration.ofNanos(System.nanoTime() - askedNanos);
                        described.at().ifPresent(t -> clocks.coordinator(other.name(), t, took));
                        members.inventory(other.name(), described.inventorySha256());
                        members.reloadProblem(other.name(), described.reloadProblem());
                        members.console(other.name(), described.consoleUrl());
                        members.described(other.name(), described);
                        members.supports(other.name(), described.featureLevel());
                        tell(other.name());
                    } else {
                        members.unreachable(other.name());
                        LOG.debug("coordinator {} did not report its clusters: {}", other.name(), failure);
                    }
                    return failure == null;
                }));
            }
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new));
    }

    private void tell(String name) {
        Optional<Boolean> agrees = members.clustersAgree(name);
        Boolean before = agrees.isEmpty() ? null : told.put(name, agrees.get());
        if (agrees.isPresent() && !agrees.get() && !Boolean.FALSE.equals(before)) {
            LOG.warn(
                    "the clusters configured on coordinator {} differ from the active ones and would replace them if it"
                            + " became leader; make the configuration files match",
                    name);
        }
    }
}
