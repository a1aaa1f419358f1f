package dev.rota.coordinator.runtime.advice.source;

import com.google.common.collect.Lists;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.data.DataState;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.advice.check.PlanCheck;
import dev.rota.coordinator.runtime.advice.model.DataEffect;
import dev.rota.coordinator.runtime.advice.model.Direction;
import dev.rota.coordinator.runtime.advice.model.Drawback;
import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.RemedyRanking;
import dev.rota.coordinator.runtime.advice.model.RemedyType;
import dev.rota.coordinator.runtime.advice.model.Situation;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.request.OriginalRequest;
import dev.rota.coordinator.runtime.request.Steps;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Searches for a plan that finishes an upgrade. It begins with the upgrade's own options, and gives up one of them for each refusal of the
 * planner. The remedy names the options that were dropped.
 */
public record FinishSearch(Situation s, PlanCheck plans) {
    /** The refusals that say what the operator can do about them. */
    private static final Set<RefusalCode> REMOVABLE = EnumSet.of(
            RefusalCode.RELEASE_WITHDRAWN,
            RefusalCode.NO_RELEASE,
            RefusalCode.RELEASE_MISSING,
            RefusalCode.FINALIZE_PENDING,
            RefusalCode.MIXED_VERSIONS,
            RefusalCode.BACKUP_NEEDED);

    /** The best of the checked plans. */
    public Optional<Remedy> find() {
        List<Remedy> found = new ArrayList<>();
        for (Version target : targets()) {
            relaxUntilAccepted(request(target)).ifPresent(found::add);
        }
        if (s.mixedReleases() && found.stream().allMatch(Remedy::blocked)) {
            catchUp().ifPresent(found::add);
        }
        return found.stream().min(RemedyRanking.of(s));
    }

    private Optional<RolloutState> lastUpgrade() {
        return Lists.reverse(s.rollouts()).stream()
                .filter(r -> r.plan().operation() instanceof Operation.Upgrade)
                .findFirst();
    }

    /** The last upgrade, if it has not succeeded and something of it remains. One that was undone completely needs no finishing. */
    private Optional<RolloutState> unfinishedUpgrade() {
        return lastUpgrade().filter(r -> {
            boolean unsuccessful =
                    s.unsuccessful().stream().anyMatch(other -> other.id().equals(r.id()));
            boolean active =
                    s.active().filter(other -> other.id().equals(r.id())).isPresent();
            boolean hasLeftovers = s.leftovers().stream()
                    .anyMatch(leftover -> leftover.rollout().equals(r.id()));
            return unsuccessful && (active || hasLeftovers || uneven());
        });
    }

    private boolean uneven() {
        return s.mixedReleases() || s.dataInDoubt();
    }

    /** The target of the unfinished upgrade, then the releases that nodes or their data have reached, newest first. */
    private List<Version> targets() {
        List<Version> targets = new ArrayList<>();
        unfinishedUpgrade().ifPresent(r -> targets.add(r.plan().to()));
        if (uneven() || !s.nodes().allMatch(s::works)) {
            Stream.concat(s.releases().stream(), formatsOfDoubtfulData())
                    .sorted(Comparator.reverseOrder())
                    .forEach(targets::add);
        }
        return targets.stream().distinct().toList();
    }

    private Stream<Version> formatsOfDoubtfulData() {
        if (!s.dataInDoubt()) {
            return Stream.empty();
        }
        ClusterData data = s.data().data();
        return Stream.concat(data.shared().stream(), data.nodes().values().stream())
                .flatMap(store -> Stream.concat(
                        store.unfinished().map(DataState.Unfinished::target).stream(), Stream.of(store.version())));
    }

    /** The options of the last upgrade apply only to a release on its path, and its selection of nodes only while it is unfinished. */
    private CreatePlanRequest request(Version target) {
        CreatePlanRequest.Builder request = lastUpgrade()
                .map(RolloutState::plan)
                .filter(plan -> plan.path().indexOf(target) > 0)
                .map(plan -> OriginalRequest.of(plan, plans.planner().defaults(s.name())))
                .orElseGet(this::withLastGates);
        if (unfinishedUpgrade().isEmpty()) {
            request.clearNodes().clearExclude();
        }
        return request.setCluster(s.name()).setTo(target.text()).clearAgain().build();
    }

    private CreatePlanRequest.Builder withLastGates() {
        return lastUpgrade().map(r -> OriginalRequest.gates(r.plan())).orElseGet(CreatePlanRequest::newBuilder);
    }

    /** The oldest nodes may have to pass a release on the way to the newest one. */
    private Optional<Remedy> catchUp() {
        Version newest = s.releases().get(0);
        Version oldest = Collections.min(s.releases());
        List<String> behind = s.nodes()
                .filter(node -> s.release(node).equals(Optional.of(oldest)))
                .toList();
        for (Release release : s.idle().releasesOf(s.recipe().name())) {
            Version to = release.version();
            if (to.compareTo(oldest) <= 0 || to.compareTo(newest) >= 0) {
                continue;
            }
            CreatePlanRequest request = withLastGates()
                    .setCluster(s.name())
                    .setTo(to.text())
                    .addAllNodes(behind)
                    .build();
            try {
                return Optional.of(plans.check(s, draft("upgrade " + NameLists.text(behind) + " to " + to), request)
                        .withPartial(true));
            } catch (Refusal refused) {
                // A later release may be the one on the path.
            }
        }
        return Optional.empty();
    }

    private Optional<Remedy> relaxUntilAccepted(CreatePlanRequest original) {
        // Nodes that are down cannot wait for a window.
        CreatePlanRequest request = s.allInService()
                ? original
                : original.toBuilder().clearInWindow().clearAtClose().build();
        Set<CreatePlanRequest> tried = new HashSet<>();
        while (true) {
            tried.add(request);
            try {
                return Optional.of(plans.check(
                        s, draft("finish the upgrade to " + request.getTo() + dropped(original, request)), request));
            } catch (Refusal no) {
                Optional<RefusalCode> code = RefusalCode.of(no.code());
                request = code.isPresent() ? relaxed(request, code.get()) : request;
                if (tried.contains(request)) {
                    boolean worthMentioning =
                            uneven() && code.filter(REMOVABLE::contains).isPresent();
                    return worthMentioning ? Optional.of(obstructed(request, no)) : Optional.empty();
                }
            }
        }
    }

    private static Remedy obstructed(CreatePlanRequest request, Refusal no) {
        return draft("")
                .blockedBy(
                        no.code(), "the upgrade to " + request.getTo() + " cannot be finished yet: " + no.getMessage())
                .withData(DataEffect.UNSTATED)
                .despite(Drawback.OBSTRUCTED);
    }

    private static Remedy draft(String effect) {
        return Remedy.draft(RemedyType.FINISH, Direction.CONTINUE, effect);
    }

    private CreatePlanRequest relaxed(CreatePlanRequest refused, RefusalCode code) {
        CreatePlanRequest.Builder request = refused.toBuilder();
        switch (code) {
            case ROLLED_BACK_BEFORE -> request.setAgain(Steps.REASON);
            case CANARY -> request.clearCanaries().clearCanaryCount().clearPauseAfterCanary();
            case NO_WAY_BACK -> request.getFailureBuilder().clearThen();
            case NO_WINDOW, NEVER_FITS -> request.clearInWindow().clearAtClose();
            default -> widen(request);
        }
        return request.build();
    }

    /** Tries another selection of nodes, and as the last step a full stop. */
    private void widen(CreatePlanRequest.Builder request) {
        List<String> all = s.cluster().nodeNames();
        Version target = Version.parse(request.getTo());
        List<String> behind = s.nodes()
                .filter(node -> s.release(node)
                        .filter(release -> release.compareTo(target) < 0)
                        .isPresent())
                .toList();
        boolean namesNodes = request.getNodesCount() > 0;
        boolean excludesNodes = request.getExcludeCount() > 0;
        boolean fullStop = request.getMode().equals(Mode.FULL_STOP.label());
        if (!namesNodes && !excludesNodes && s.nodes().noneMatch(s::healthy)) {
            // The planner accepts a cluster that is completely down only if its nodes are named.
            request.addAllNodes(all);
        } else if (!namesNodes && !fullStop && s.releases().size() > 2 && !behind.isEmpty()) {
            // Some nodes may be beyond the target already.
            request.clearExclude().addAllNodes(behind);
        } else if (excludesNodes || (namesNodes && request.getNodesCount() < all.size())) {
            request.clearExclude().clearNodes().addAllNodes(all);
        } else {
            request.setMode(Mode.FULL_STOP.label());
        }
    }

    private static String dropped(CreatePlanRequest original, CreatePlanRequest request) {
        List<String> options = new ArrayList<>();
        if (!original.getExcludeList().equals(request.getExcludeList())) {
            options.add("--exclude");
        }
        if (original.getNodesCount() > 0 && !original.getNodesList().containsAll(request.getNodesList())) {
            options.add("--nodes");
        }
        if (original.getCanaryCount() + original.getCanariesCount()
                > request.getCanaryCount() + request.getCanariesCount()) {
            options.add("--canary");
        }
        if (!original.getFailure().getThen().equals(request.getFailure().getThen())) {
            options.add("--on-failure");
        }
        if (!original.getInWindow().equals(request.getInWindow())) {
            options.add("--in-window");
        }
        return options.isEmpty() ? "" : ", without its " + String.join(" and ", options);
    }
}
