package dev.rota.coordinator.sim.operator;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.text.Digest;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.port.release.ReleaseSettings;
import dev.rota.coordinator.port.release.ReleaseSources;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.MemoryArtifacts;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.sim.Breach;
import dev.rota.wire.operator.v1.ClusterReleases;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The vendor's mirror, and the oracle for the release policy. */
final class ShopSource implements ReleaseSources {
    private static final Duration MIN_AGE = Duration.ofSeconds(20);

    private static final Duration TRIAL = Duration.ofSeconds(30);

    /** How long the trial cluster can be down before its reports show it. */
    private static final Duration UNNOTICED = Duration.ofSeconds(10);

    private final OperatorWorld world;
    private final Staging staging;
    private final MemoryArtifacts artifacts;
    private final SortedMap<Integer, Instant> published = new TreeMap<>();
    private final Set<Version> failed = new HashSet<>();
    private final Set<Version> rejected = new HashSet<>();
    private final Set<String> withdrawn = new HashSet<>();
    private final Set<Integer> replaced = new HashSet<>();
    private int newestSeen;
    private int lastSeen;
    private String fault = "ok";

    ShopSource(OperatorWorld world, MemoryArtifacts artifacts) {
        this.world = world;
        this.staging = new Staging(world);
        this.artifacts = artifacts;
        published.put(1, Instant.EPOCH);
    }

    Staging staging() {
        return staging;
    }

    ReleaseSettings settings(boolean policy) {
        Optional<ReleasePolicy.Trial> trial = Optional.of(new ReleasePolicy.Trial(Staging.NAME, TRIAL))
                .filter(t -> world.shop().has(Trait.STAGING));
        return policy
                ? settings(ShopRecipe.NAME, new ReleasePolicy("night", false, MIN_AGE, trial, false))
                : ReleaseSettings.NONE;
    }

    static ReleaseSettings settings(String cluster, ReleasePolicy policy) {
        ReleaseSettings none = ReleaseSettings.NONE;
        return new ReleaseSettings(
                Optional.of(Duration.ofSeconds(15)),
                none.mirror(),
                none.keys(),
                none.githubApi(),
                "",
                List.of(),
                Map.of(cluster, policy));
    }

    /** {@code down}, {@code forged}, {@code ban}, {@code packages}, {@code ok}, or a version to publish. */
    void change(String what) {
        if (Version.tryParse(what).isPresent()) {
            published.putIfAbsent(
                    Integer.valueOf(what.substring(0, what.indexOf('.'))),
                    world.schedule().now());
        } else {
            fault = what;
        }
    }

    /** Publishes another file for a release, unless a rollout to it has begun or is about to. */
    void replace(int release) {
        world.settle();
        if (published.containsKey(release)
                && world.committed().inOrder().stream()
                        .noneMatch(r -> number(r.plan().to()) >= release)) {
            replaced.add(release);
        }
    }

    private byte[] file(int release) {
        return replaced.contains(release)
                ? ("rebuilt " + release).getBytes(StandardCharsets.UTF_8)
                : ShopNode.artifact(release);
    }

    private static int number(Version version) {
        return ShopSteps.release(version.text());
    }

    @Override
    public Optional<Listing> mirrored(ReleaseSettings settings, Recipe recipe) throws IOException {
        if (fault.equals("down")) {
            throw new IOException("connection refused");
        }
        return fault.equals("packages") ? Optional.empty() : Optional.of(listing());
    }

    private Listing listing() {
        return new Listing(
                "the mirror",
                published.keySet().stream()
                        .map(release -> new Offer(
                                Version.parse(ShopNode.version(release)), false, Optional.empty(), artifact(release)))
                        .toList());
    }

    private Artifact artifact(int release) {
        return new Artifact() {
            @Override
            public Stored store() throws IOException {
                return download(release);
            }

            @Override
            public boolean matches(Release.ArtifactRef existing) {
                return existing.sha256().equals(Digest.sha256(file(release)));
            }
        };
    }

    private Stored download(int release) throws IOException {
        if (fault.equals("forged")) {
            throw new VerificationException("wrong signature");
        }
        byte[] bytes = file(release);
        artifacts.with(Digest.sha256(bytes), bytes);
        world.requirements().lift(Requirements.withdrawn(ShopNode.version(release)));
        return new Stored(new Release.ArtifactRef(Digest.sha256(bytes), bytes.length, "shop.bin"), "signed");
    }

    @Override
    public Listing list(ReleaseSettings settings, Recipe recipe, Installation installation) {
        if (!fault.equals("packages")) {
            throw new Breach("the vendor is contacted despite a mirror", recipe.name());
        }
        return listing();
    }

    @Override
    public List<NoteRef> notes(
            ReleaseSettings settings, Recipe recipe, List<Version> releases, Consumer<String> missing) {
        if (!fault.equals("ban")) {
            return List.of();
        }
        byte[] note = "# 2.0\n\nA rolling upgrade is not supported.\n".getBytes(StandardCharsets.UTF_8);
        artifacts.with(Digest.sha256(note), note);
        return List.of(new NoteRef("2.0.md", Digest.sha256(note), note.length));
    }

    void checked(ClusterReleases shown) {
        if (shown.getState().equals("up-to-date")
                && (fault.equals("down")
                        || ShopSteps.release(shown.getRunning())
                                < published.keySet().stream()
                                        .filter(r -> !withdrawn.contains(ShopNode.version(r)))
                                        .filter(r -> world.committed()
                                                .release(world.product(), Version.parse(ShopNode.version(r)))
                                                .flatMap(Release::withdrawn)
                                                .isEmpty())
                                        .reduce(0, Math::max))) {
            throw new Breach("a cluster is wrongly called up to date", shown.toString());
        }
    }

    void withdrawn(String version, boolean is) {
        if (is) {
            withdrawn.add(version);
        } else {
            withdrawn.remove(version);
        }
    }

    void notWithdrawn(String version, Refusal no) {
        if (RefusalCode.NO_RELEASE.matches(no.code())
                && world.committed().registry().watches().values().stream()
                        .map(w -> w.offers().get(Version.parse(version)))
                        .anyMatch(since -> since != null
                                && since.plus(UNNOTICED)
                                        .isBefore(world.schedule().now()))) {
            throw new Breach("an offered release cannot be withdrawn", version);
        }
    }

    void notFetched(String version, Refusal no) {
        if (RefusalCode.NO_RELEASE.matches(no.code())
                && fault.equals("ok")
                && published.containsKey(ShopSteps.release(version))) {
            throw new Breach("an offered release cannot be fetched", String.valueOf(no.getMessage()));
        }
    }

    void rejected(Plan plan) {
        if (plan.operation().kind() == OperationKind.UPGRADE && plan.to().compareTo(plan.from()) > 0) {
            rejected.add(plan.to());
        }
    }

    /** Notes the newest release that a leader was shown in two successive reports between rollouts. */
    void watch() {
        int seen = world.coordinators().stream()
                .filter(c -> c.members().leads() && world.active().isEmpty())
                .flatMap(
                        c -> world.shop().servers().stream().map(s -> c.agents().node(s.name)))
                .filter(LiveNode::connected)
                .flatMap(n -> n.observation().flatMap(NodeObservation::version).stream())
                .mapToInt(ShopSource::number)
                .max()
                .orElse(0);
        newestSeen = Math.max(newestSeen, Math.min(seen, lastSeen));
        lastSeen = seen;
    }

    void ended(RolloutState r) {
        Plan plan = r.plan();
        int direction = plan.operation().keepsReleaseAndData() ? 0 : plan.to().compareTo(plan.from());
        if (direction > 0 && r.status() instanceof RolloutStatus.Succeeded) {
            plan.path().forEach(failed::remove);
        } else if (direction != 0) {
            failed.add(direction > 0 ? plan.to() : plan.from());
        }
    }

    /** The first change of a rollout of the policy is being committed. */
    void starts(Plan plan) {
        for (PlannedHop hop : plan.hops()) {
            int release = number(hop.to());
            Instant since = published.get(release);
            // Rota counts whole seconds, by its own clock.
            forbid(
                    since != null
                            && !world.clockWasSet()
                            && world.schedule().now().plusSeconds(1).isBefore(since.plus(MIN_AGE)),
                    "installs a release before its time",
                    plan);
            forbid(failed.contains(hop.to()), "repeats a release that has failed", plan);
            forbid(rejected.contains(hop.to()), "installs a rejected release", plan);
            forbid(withdrawn.contains(hop.to().text()), "installs a withdrawn release", plan);
            forbid(
                    world.active().orElseThrow().startedBy().equals(ReleasePolicy.AUTHOR)
                            && !hop.artifact().sha256().equals(Digest.sha256(file(release))),
                    "installs a replaced file",
                    plan);
            forbid(
                    world.shop().has(Trait.STAGING)
                            && staging.served(release).plus(UNNOTICED).compareTo(TRIAL) < 0,
                    "installs a release before the end of its trial",
                    plan);
        }
        forbid(!published.containsKey(number(plan.to())), "installs a release that is not offered", plan);
        forbid(
                Stream.concat(failed.stream(), rejected.stream()).anyMatch(v -> v.compareTo(plan.to()) > 0),
                "falls back to an older release",
                plan);
        forbid(number(plan.to()) <= newestSeen, "undoes a step back", plan);
    }

    private static void forbid(boolean broken, String rule, Plan plan) {
        if (broken) {
            throw new Breach("a policy " + rule, plan.path().toString());
        }
    }
}
