package dev.rota.coordinator.sim.operator;

import dev.rota.contract.protocol.Activation;
import dev.rota.contract.protocol.Phase;
import dev.rota.internal.ConfigurationFacts;
import dev.rota.wire.agent.v1.ConfigurationReport;
import dev.rota.wire.agent.v1.Observe;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepId;
import dev.rota.wire.agent.v1.StepResult;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A node's configuration, and what its agent does with it. */
final class NodeFiles {
    private static final String PATH = "/etc/shop.conf";

    enum Quality {
        GOOD,
        INVALID,
        /** It is valid, and the product exits when it reads it. */
        FATAL,
        /** The product is healthy, and fails its smoke test. */
        HARMFUL
    }

    record Content(int number, Quality quality, Activation needs) {
        boolean starts() {
            return quality == Quality.GOOD || quality == Quality.HARMFUL;
        }
    }

    private record Trial(String rollout, int release, Content content) {}

    Content disk = new Content(0, Quality.GOOD, Activation.RELOAD);

    /** What the product read last. */
    Content loaded = disk;

    Content good = disk;

    private int goodRelease = 1;

    /** The last rollout that replaced the files. */
    String restoredIn = "";

    private final Map<Integer, Content> goodByRelease = new HashMap<>(Map.of(1, disk));
    private final Set<StepId> restoringSteps = new HashSet<>();
    private final Set<String> restoreOccasions = new HashSet<>();
    /** The copy that the last good one has replaced, with the rollout that did so. */
    private Optional<Trial> previous = Optional.empty();

    private Optional<Trial> trial = Optional.empty();

    ConfigurationReport report(Observe ask, Server server, boolean serves) {
        trial.filter(t -> t.rollout().equals(ask.getVerifiedRollout()))
                .ifPresent(t -> keep(t.rollout(), t.release(), t.content()));
        ConfigurationReport.Builder b = ConfigurationReport.newBuilder().setDigest(disk.toString());
        if (!ask.getSurvey()) {
            return b.build();
        }
        boolean failed = !disk.equals(good) && disk.equals(given());
        if (serves
                && disk.equals(loaded)
                && (disk.equals(good) || disk.quality() == Quality.GOOD)
                && (trial.isEmpty() || (ask.hasVerifiedRollout() && !failed))) {
            keep("", server.installed, disk);
        } else if (serves && trial.isEmpty()) {
            keep("", server.installed, good);
        }
        if (changed()) {
            Activation needs = Stream.of(disk, given())
                    .filter(c -> !c.equals(good))
                    .map(Content::needs)
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            b.putChanges(PATH, "edited").setActivation(needs.label());
        }
        if (disk.quality() == Quality.INVALID) {
            b.addProblems("syntax error");
        }
        if (changed() && goodByRelease.containsKey(server.installed)) {
            b.getLastGoodBuilder().setSeconds(1);
        }
        return b.putFiles(PATH, disk.toString())
                .setUndoableRollout(previous.filter(p -> p.release() == server.installed)
                        .map(Trial::rollout)
                        .orElse(""))
                .setLoaded(trial.isPresent() || !server.runs() || !loaded.equals(good))
                .build();
    }

    /** What a restore would give that release. */
    Content good(int release) {
        return goodByRelease.getOrDefault(release, good);
    }

    /** The files from before that rollout, if its files are the last good ones. */
    Optional<Content> before(String rollout, int release) {
        return previous.filter(p -> !rollout.isEmpty() && p.rollout().equals(rollout) && p.release() == release)
                .map(Trial::content);
    }

    boolean changed() {
        return !disk.equals(good) || !disk.equals(given());
    }

    private Content given() {
        return trial.map(Trial::content).orElse(good);
    }

    private void keep(String rollout, int release, Content content) {
        if (!content.equals(good)) {
            previous = Optional.of(new Trial(rollout, goodRelease, good));
        }
        goodRelease = release;
        good = content;
        goodByRelease.put(release, content);
        trial = Optional.empty();
    }

    /** Validates or restores the files before a step. Returns whether the step may run. */
    boolean admit(RunStep order, Phase phase, int release) {
        String rollout = order.getId().getRolloutId();
        boolean activates = Set.of(Phase.START, Phase.JOIN, Phase.RELOAD).contains(phase);
        boolean invalid = disk.quality() == Quality.INVALID;
        if (!order.getBack() && !order.getLastGood()) {
            if (invalid
                    && (activates
                            || Set.of(Phase.CHECK, Phase.BACKUP, Phase.DRAIN, Phase.STOP)
                                    .contains(phase))) {
                return false;
            }
        } else if (activates && restoreOccasions.add(rollout + " " + release) && (order.getLastGood() || invalid)) {
            Content copy = before(order.getUndoneRollout(), release).orElse(goodByRelease.getOrDefault(release, disk));
            if (!copy.equals(disk)) {
                disk = copy;
                restoredIn = rollout;
                restoringSteps.add(order.getId());
            }
        }
        if (activates) {
            trial = Optional.of(new Trial(rollout, release, disk));
        }
        return true;
    }

    StepResult withFacts(StepResult result) {
        return restoringSteps.contains(result.getId())
                ? result.toBuilder()
                        .putFacts(ConfigurationFacts.RESTORED, "yes")
                        .build()
                : result;
    }
}
