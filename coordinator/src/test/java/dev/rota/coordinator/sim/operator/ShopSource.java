package dev.rota.coordinator.sim.operator;

import dev.rota.contract.Digest;
import dev.rota.contract.Recipe;
import dev.rota.contract.Version;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.port.release.ReleaseSettings;
import dev.rota.coordinator.port.release.ReleaseSources;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.MemoryArtifacts;
import dev.rota.coordinator.sim.Breach;
import dev.rota.wire.agent.v1.ReleaseOrigin;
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

/** The vendor's mirror, and the oracle for the release policy. */
final class ShopSource implements ReleaseSources {
    private static final Duration MIN_AGE = Duration.ofSeconds(20);

    private final OperatorWorld world;
    private final MemoryArtifacts artifacts;
    private final SortedMap<Integer, Instant> published = new TreeMap<>();
    private final Set<Version> failed = new HashSet<>();
    private String fault = "ok";

    ShopSource(OperatorWorld world, MemoryArtifacts artifacts) {
        this.world = world;
        this.artifacts = artifacts;
        published.put(1, Instant.EPOCH);
    }

    static ReleaseSettings settings(boolean policy) {
        ReleaseSettings none = ReleaseSettings.NONE;
        return policy
                ? new ReleaseSettings(
                        Optional.of(Duration.ofSeconds(15)),
                        none.mirror(),
                        none.keys(),
                        none.githubApi(),
                        "",
                        List.of(),
                        Map.of(ShopRecipe.NAME, new ReleasePolicy("night", false, MIN_AGE, Optional.empty())))
                : none;
    }

    /** {@code down}, {@code forged}, {@code ban}, {@code packages}, {@code ok}, or a version to publish. */
    void change(String what) {
        if (Version.tryParse(what).isPresent()) {
            published.putIfAbsent(ShopSteps.release(what), world.schedule().now());
        } else {
            fault = what;
        }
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
                                Version.parse(ShopNode.version(release)),
                                false,
                                Optional.empty(),
                                () -> store(release)))
                        .toList());
    }

    private Stored store(int release) throws IOException {
        if (fault.equals("forged")) {
            throw new VerificationException("wrong signature");
        }
        byte[] bytes = ShopNode.artifact(release);
        artifacts.with(Digest.sha256(bytes), bytes);
        world.requirements().lift(Requirements.withdrawn(ShopNode.version(release)));
        return new Stored(new Release.ArtifactRef(Digest.sha256(bytes), bytes.length, "shop.bin"), "signed");
    }

    @Override
    public Listing list(ReleaseSettings settings, Recipe recipe, ReleaseOrigin origin, Set<String> architectures) {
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
                                        .filter(r -> world.committed()
                                                .release(world.product(), Version.parse(ShopNode.version(r)))
                                                .flatMap(Release::withdrawn)
                                                .isEmpty())
                                        .reduce(0, Math::max))) {
            throw new Breach("a cluster is wrongly called up to date", shown.toString());
        }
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
        Instant since = published.get(ShopSteps.release(plan.to().text()));
        // Rota counts whole seconds.
        if (since == null || world.schedule().now().plusSeconds(1).isBefore(since.plus(MIN_AGE))) {
            throw new Breach(
                    "a policy installs a release before its time", plan.to().text());
        }
        if (plan.hops().stream().anyMatch(hop -> failed.contains(hop.to()))) {
            throw new Breach(
                    "a policy repeats a release that has failed", plan.to().text());
        }
    }
}
