package dev.rota.coordinator.runtime.review;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.review.NotesReview;
import dev.rota.coordinator.domain.review.ReviewFacts;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.Registry;
import dev.rota.coordinator.ledger.Withdrawals;
import dev.rota.coordinator.notes.NoteSource;
import dev.rota.coordinator.notes.NotesVerdict;
import dev.rota.coordinator.plan.mode.ProductNotes;
import dev.rota.coordinator.plan.mode.ReviewReading;
import dev.rota.coordinator.plan.path.Hop;
import dev.rota.coordinator.plan.path.KnownReleases;
import dev.rota.coordinator.plan.path.PathFinder;
import dev.rota.coordinator.plan.path.PathResult;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the review list of a hop and records verdicts. Thread-safe; {@link #read} parses notes, so call it off the event loop. */
public final class ReviewCommands {
    private final StateReader state;
    private final ClusterConfig config;
    private final ClusterRecipes revisions;
    private final AgentRegistry agents;
    private final Function<String, NoteSource> notes;
    private final Proposer proposer;

    public ReviewCommands(
            StateReader state,
            ClusterConfig config,
            ClusterRecipes revisions,
            AgentRegistry agents,
            Function<String, NoteSource> notes,
            Proposer proposer) {
        this.state = state;
        this.config = config;
        this.revisions = revisions;
        this.agents = agents;
        this.notes = notes;
        this.proposer = proposer;
    }

    /** Reads the hop to a release. Without {@code from}, it is the last hop of the cluster that is furthest behind. */
    public ReviewReading read(String product, Optional<Version> from, Version version, ReviewFacts facts)
            throws Refusal {
        CoordinatorState now = state.get();
        Recipe recipe = recipe(product, version);
        Version to = Catalogue.release(now, product, version).version();
        Collection<Release> releases = Withdrawals.withCatalogue(now, product);
        Version start = from.or(() -> oldestRunning(product, to))
                .or(() -> previous(recipe, releases, to))
                .map(v -> KnownReleases.spelling(v, releases, recipe))
                .orElseThrow(
                        () -> usage("no release of " + product + " before " + to + " is known; give --from VERSION"));
        if (start.compareTo(to) >= 0) {
            throw usage("--from must be older than " + to);
        }
        List<Hop> hops = path(recipe, releases, start, to);
        Hop last = hops.get(hops.size() - 1);
        Version before = KnownReleases.spelling(last.from(), releases, recipe);
        if (from.isPresent() && hops.size() > 1) {
            throw usage("the upgrade from " + start + " to " + to + " has " + hops.size()
                    + " hops, and each has its own review; the last one is --from " + before);
        }
        Hop hop = new Hop(before, to, last.change(), last.skipped(), last.migrations());
        return ReviewReading.of(recipe, releases, new ProductNotes(recipe, notes.apply(product)), hop, facts);
    }

    /** Records a verdict on what was read. Lifting a definite ban, of the notes or of an earlier review, needs an admin. */
    public CompletableFuture<NotesReview> record(ReviewReading reading, NotesReview review) {
        return proposer.submit(() -> {
            Registry registry = state.get().registry();
            List<NotesReview> bans = registry.reviews()
                    .of(review.product(), review.from(), review.to())
                    .filter(earlier -> earlier.verdict() == NotesReview.Verdict.FULL_STOP)
                    .toList();
            for (NotesReview ban : bans) {
                if (review.verdict() == NotesReview.Verdict.SOFT
                        && !review.facts().covers(ban.facts())) {
                    throw usage(ban.by() + " forbade a soft upgrade (" + ban.reason()
                            + ") after reading other passages; to lift that ban, review the notes without --assume");
                }
            }
            Optional<NotesReview> lifted = bans.stream()
                    .filter(ban -> review.facts().covers(ban.facts()))
                    .findFirst()
                    .filter(earlier -> review.verdict() != NotesReview.Verdict.FULL_STOP);
            if (!review.admin() && lifted.isPresent()) {
                throw denied(lifted.get().by() + " forbade a soft upgrade ("
                        + lifted.get().reason() + ")");
            }
            if (lifted.isPresent() && review.reason().isEmpty()) {
                throw usage(lifted.get().by() + " forbade a soft upgrade ("
                        + lifted.get().reason() + "); to lift that ban, give --reason TEXT");
            }
            if (!review.admin()
                    && review.verdict() == NotesReview.Verdict.SOFT
                    && reading.outcome() == NotesVerdict.Outcome.FULL_STOP) {
                throw denied("the notes forbid a soft upgrade");
            }
            proposer.propose(new Entry.RegistryChanged(
                    "", review.key(), registry.withReviews(registry.reviews().with(review))));
            return review;
        });
    }

    /** The revision that a plan would use. */
    private Recipe recipe(String product, Version to) throws Refusal {
        Recipe newest = config.recipes()
                .find(product)
                .orElseThrow(() -> new Refusal(
                        Refusal.Kind.NOT_FOUND,
                        RefusalCode.NO_PRODUCT,
                        "there is no product '" + product + "'; 'rota recipes list' shows them"));
        return clusters(product)
                .filter(cluster -> running(cluster).anyMatch(v -> v.compareTo(to) < 0))
                .findFirst()
                .map(revisions::product)
                .orElse(newest);
    }

    private Optional<Version> oldestRunning(String product, Version to) {
        return clusters(product)
                .flatMap(this::running)
                .filter(v -> v.compareTo(to) < 0)
                .min(Comparator.naturalOrder());
    }

    private Stream<Inventory.Cluster> clusters(String product) {
        return config.inventory().clusters().stream()
                .filter(cluster -> cluster.recipe().equals(product));
    }

    private Stream<Version> running(Inventory.Cluster cluster) {
        return cluster.nodeNames().stream()
                .flatMap(node -> agents.node(node).observation().flatMap(NodeObservation::version).stream());
    }

    private static Optional<Version> previous(Recipe recipe, Collection<Release> releases, Version to) {
        return Stream.concat(releases.stream().map(Release::version), recipe.versioning().path().releases().stream())
                .filter(v -> v.compareTo(to) < 0)
                .max(Comparator.naturalOrder());
    }

    private static List<Hop> path(Recipe recipe, Collection<Release> releases, Version from, Version to)
            throws Refusal {
        PathResult path = PathFinder.find(recipe, from, to, versions(releases, false), versions(releases, true), false);
        if (path instanceof PathResult.Refused refused) {
            throw new Refusal(Refusal.Kind.REFUSED, refused.code(), refused.sentence());
        }
        return ((PathResult.Found) path).hops();
    }

    private static List<Version> versions(Collection<Release> releases, boolean withdrawn) {
        return releases.stream()
                .filter(r -> r.withdrawn().isPresent() == withdrawn)
                .map(Release::version)
                .toList();
    }

    private static Refusal usage(String sentence) {
        return new Refusal(Refusal.Kind.USAGE, sentence);
    }

    private static Refusal denied(String ban) {
        return new Refusal(Refusal.Kind.DENIED, ban + "; only an admin can override that");
    }
}
