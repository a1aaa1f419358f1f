package dev.rota.coordinator.service.recovery;

import com.google.common.collect.Lists;
import dev.rota.contract.RefusalCode;
import dev.rota.contract.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.data.DataState;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.remedy.OriginalRequest;
import dev.rota.coordinator.runtime.remedy.Steps;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds a plan that finishes an upgrade. It keeps the upgrade's options, except those that the planner refuses, and says which those are. */
record FinishChoice(PlanTrials trials, Situation s) {
    /** The refusals that say what the operator can do about them. */
    private static final Set<RefusalCode> REMOVABLE = EnumSet.of(
            RefusalCode.RELEASE_WITHDRAWN,
            RefusalCode.NO_RELEASE,
            RefusalCode.RELEASE_MISSING,
            RefusalCode.FINALIZE_PENDING,
            RefusalCode.MIXED_VERSIONS,
            RefusalCode.BACKUP_NEEDED);

    Optional<Choice> find() {
        Optional<RolloutState> last = Lists.reverse(s.rollouts()).stream()
                .filter(r -> r.plan().operation() instanceof Operation.Upgrade)
                .findFirst();
        boolean uneven = s.releases().size() > 1 || s.dataInDoubt();
        Optional<RolloutState> unfinished = last.filter(
                        r -> s.unsuccessful().stream().anyMatch(u -> u.id().equals(r.id())))
                .filter(r -> uneven
                        || s.active().filter(a -> a.id().equals(r.id())).isPresent()
                        || s.leftovers().stream().anyMatch(c -> c.rollout().equals(r.id())));
        ClusterData data = s.data().data();
        Stream<Version> ofData = Stream.concat(data.shared().stream(), data.nodes().values().stream())
                .filter(d -> s.dataInDoubt())
                .flatMap(d -> Stream.concat(
                        d.unfinished().map(DataState.Unfinished::target).stream(), Stream.of(d.version())));
        Stream<Version> present = Stream.concat(s.releases().stream(), ofData)
                .filter(v -> uneven || !s.nodes().allMatch(s::works))
                .sorted(Comparator.reverseOrder());
        List<Choice> found = new ArrayList<>();
        for (Version target : Stream.concat(unfinished.map(r -> r.plan().to()).stream(), present)
                .distinct()
                .toList()) {
            CreatePlanRequest.Builder q = last.map(r -> r.plan().path().indexOf(target) > 0
                            ? OriginalRequest.of(r.plan(), trials.config().defaults(s.name()))
                            : OriginalRequest.gates(r.plan()))
                    .orElseGet(CreatePlanRequest::newBuilder);
            if (unfinished.isEmpty()) {
                q.clearNodes().clearExclude();
            }
            relaxing(q.setCluster(s.name()).setTo(target.text()).clearAgain()).ifPresent(found::add);
        }
        if (s.releases().size() > 1 && found.stream().allMatch(Choice::blocked)) {
            catchUp(last).ifPresent(found::add);
        }
        return found.stream().min(Choice.ranking(s));
    }

    /** The oldest nodes may have to pass a release on the way to the newest one. */
    private Optional<Choice> catchUp(Optional<RolloutState> last) {
        Version oldest = s.releases().get(s.releases().size() - 1);
        List<String> behind = s.nodes()
                .filter(node -> s.release(node).equals(Optional.of(oldest)))
                .toList();
        for (Release next : s.idle().releasesOf(s.recipe().name())) {
            Version to = next.version();
            if (to.compareTo(oldest) > 0 && to.compareTo(s.releases().get(0)) < 0) {
                CreatePlanRequest.Builder q = last.map(r -> OriginalRequest.gates(r.plan()))
                        .orElseGet(CreatePlanRequest::newBuilder)
                        .setCluster(s.name())
                        .setTo(to.text())
                        .addAllNodes(behind);
                Choice c = new Choice("finish", Choice.CONTINUE, "upgrade " + NameLists.text(behind) + " to " + to);
                try {
                    return Optional.of(trials.check(s, c, q).partial(true));
                } catch (Refusal refused) {
                    // A later release may be the one on the path.
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Choice> relaxing(CreatePlanRequest.Builder q) {
        CreatePlanRequest original = q.build();
        Optional<Refusal> last = Optional.empty();
        if (!s.nodes().allMatch(s::inService)) {
            q.clearInWindow().clearAtClose();
        }
        for (Set<CreatePlanRequest> tried = new HashSet<>(); tried.add(q.build()); ) {
            try {
                return Optional.of(trials.check(
                        s,
                        new Choice(
                                "finish", Choice.CONTINUE, "finish the upgrade to " + q.getTo() + dropped(original, q)),
                        q));
            } catch (Refusal no) {
                RefusalCode.of(no.code()).ifPresent(code -> relax(q, code));
                last = Optional.of(no);
            }
        }
        return last.filter(no -> (s.releases().size() > 1 || s.dataInDoubt())
                        && RefusalCode.of(no.code()).filter(REMOVABLE::contains).isPresent())
                .map(no -> {
                    Choice c = new Choice("finish", Choice.CONTINUE, "")
                            .blockedBy(
                                    no.code(),
                                    "the upgrade to " + q.getTo() + " cannot be finished yet: " + no.getMessage());
                    c.remedy.clearKeeps();
                    c.lastResort = true;
                    return c;
                });
    }

    private void relax(CreatePlanRequest.Builder q, RefusalCode code) {
        List<String> all = s.cluster().nodeNames();
        List<String> behind = s.nodes()
                .filter(node -> s.release(node)
                        .filter(v -> v.compareTo(Version.parse(q.getTo())) < 0)
                        .isPresent())
                .toList();
        boolean fullStop = q.getMode().equals(Mode.FULL_STOP.label());
        switch (code) {
            case ROLLED_BACK_BEFORE -> q.setAgain(Steps.REASON);
            case CANARY -> q.clearCanaries().clearCanaryCount().clearPauseAfterCanary();
            case NO_WAY_BACK -> q.getFailureBuilder().clearThen();
            case NO_WINDOW, NEVER_FITS -> q.clearInWindow().clearAtClose();
            default -> {
                boolean named = q.getNodesCount() > 0;
                if (!named && q.getExcludeCount() == 0 && s.nodes().noneMatch(s::healthy)) {
                    q.addAllNodes(all);
                } else if (!named && !fullStop && s.releases().size() > 2 && !behind.isEmpty()) {
                    q.clearExclude().addAllNodes(behind);
                } else if (q.getExcludeCount() > 0 || (named && q.getNodesCount() < all.size())) {
                    q.clearExclude().clearNodes().addAllNodes(all);
                } else {
                    q.setMode(Mode.FULL_STOP.label());
                }
            }
        }
    }

    private static String dropped(CreatePlanRequest original, CreatePlanRequest.Builder q) {
        List<String> options = new ArrayList<>();
        if (!original.getExcludeList().equals(q.getExcludeList())) {
            options.add("--exclude");
        }
        if (original.getNodesCount() > 0 && !original.getNodesList().containsAll(q.getNodesList())) {
            options.add("--nodes");
        }
        if (original.getCanaryCount() + original.getCanariesCount() > q.getCanaryCount() + q.getCanariesCount()) {
            options.add("--canary");
        }
        if (!original.getFailure().getThen().equals(q.getFailure().getThen())) {
            options.add("--on-failure");
        }
        if (!original.getInWindow().equals(q.getInWindow())) {
            options.add("--in-window");
        }
        return options.isEmpty() ? "" : ", without its " + String.join(" and ", options);
    }
}
