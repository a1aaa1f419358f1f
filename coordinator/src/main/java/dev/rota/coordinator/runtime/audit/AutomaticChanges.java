package dev.rota.coordinator.runtime.audit;

import dev.rota.coordinator.domain.audit.AuditEvent;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Audits the changes that the coordinator makes without a request: rollouts of scripts and policies, fetched releases, and changes of the configuration. */
public final class AutomaticChanges implements Proposer.Interceptor {
    private static final int MAX_CLUSTERS = 20;

    private final AuditRecorder recorder;
    private final Proposer proposer;
    private final CoordinatorMembers members;

    public AutomaticChanges(AuditRecorder recorder, Proposer proposer, CoordinatorMembers members) {
        this.recorder = recorder;
        this.proposer = proposer;
        this.members = members;
    }

    @Override
    public Entry before(Entry entry) throws Refusal {
        CoordinatorState state = proposer.visibleState();
        if (entry instanceof Entry.RolloutStarted start && !recorder.isOpen(start.requestId())) {
            rollout(state, start);
        } else if (entry instanceof Entry.ReleaseAdded added
                && added.release().addedBy().equals(ReleasePolicy.AUTHOR)) {
            Release release = added.release();
            track(
                    release.addedBy(),
                    "coordinator",
                    new AuditEvent.Request("add-release", "", ""),
                    new AuditEvent.Target(List.of(), "", release.key()),
                    after -> after.release(release.product(), release.version()).isPresent());
        } else if (entry instanceof Entry.InventoryDeclared declared && proposer.runsDuty()) {
            inventory(state.inventory(), declared.inventory());
        }
        return entry;
    }

    private void rollout(CoordinatorState state, Entry.RolloutStarted start) throws Refusal {
        String source = state.runs().unfinished().stream()
                .filter(run -> run.attempt().equals(Optional.of(start.requestId())))
                .map(run -> "run " + run.id() + " step " + run.number())
                .findFirst()
                .orElse("coordinator");
        List<String> cluster = Optional.ofNullable(state.plans().get(start.planId())).map(Plan::cluster).stream()
                .toList();
        track(
                start.by(),
                source,
                new AuditEvent.Request("apply-plan", "", start.requestId()),
                new AuditEvent.Target(cluster, start.planId(), start.rolloutId()),
                after -> after.rollout(start.rolloutId()).isPresent());
    }

    private void inventory(Inventory before, Inventory declared) throws Refusal {
        List<String> changed = Stream.concat(before.clusters().stream(), declared.clusters().stream())
                .map(Inventory.Cluster::name)
                .distinct()
                .filter(name -> !before.cluster(name).equals(declared.cluster(name)))
                .limit(MAX_CLUSTERS)
                .toList();
        if (!changed.isEmpty()) {
            track(
                    members.own(),
                    "configuration",
                    new AuditEvent.Request("declare-inventory", "", ""),
                    new AuditEvent.Target(changed, "", ""),
                    after -> after.inventory().equals(declared));
        }
    }

    private void track(
            String actor,
            String source,
            AuditEvent.Request request,
            AuditEvent.Target target,
            Predicate<CoordinatorState> applied)
            throws Refusal {
        AuditEvent event = recorder.event(actor, AuditEvent.Origin.AUTOMATIC, source, request)
                .ended(target, AuditEvent.Result.PENDING);
        recorder.announce(event);
        proposer.onCommit(() -> recorder.finish(event.ended(
                target,
                applied.test(proposer.visibleState())
                        ? AuditEvent.Result.DONE
                        : new AuditEvent.Result(AuditEvent.Outcome.REFUSED, "", "the change was rejected"))));
    }
}
