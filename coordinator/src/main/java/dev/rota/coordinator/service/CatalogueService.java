package dev.rota.coordinator.service;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.recipe.ComposeProducts;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.catalogue.NoteIndex;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.coordinator.service.stream.Upload;
import dev.rota.coordinator.service.view.ReleaseViews;
import dev.rota.wire.operator.v1.AddReleaseRequest;
import dev.rota.wire.operator.v1.GetReleaseRequest;
import dev.rota.wire.operator.v1.ImportNotesRequest;
import dev.rota.wire.operator.v1.ListReleasesRequest;
import dev.rota.wire.operator.v1.NotesImport;
import dev.rota.wire.operator.v1.ReleaseList;
import dev.rota.wire.operator.v1.RemoveReleaseRequest;
import dev.rota.wire.operator.v1.RemovedRelease;
import dev.rota.wire.operator.v1.WithdrawReleaseRequest;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Manages releases and their notes. See {@link OperatorApi} for the contract. */
public final class CatalogueService {

    private final RequestGate gate;
    private final Catalogue catalogue;
    private final ArtifactStore artifacts;
    private final Supplier<Recipes> recipes;
    private final Clock clock;

    CatalogueService(
            RequestGate gate, Catalogue catalogue, ArtifactStore artifacts, Supplier<Recipes> recipes, Clock clock) {
        this.gate = gate;
        this.catalogue = catalogue;
        this.artifacts = artifacts;
        this.recipes = recipes;
        this.clock = clock;
    }

    /** Opens the upload of a release. */
    public Upload<AddReleaseRequest, dev.rota.wire.operator.v1.Release> add(Identity caller) throws Refusal {
        String by = RequestGate.requireRole(caller, Role.OPERATOR);
        gate.requireLeader();
        return new ReleaseUpload(gate, artifacts, catalogue, recipes.get(), clock.now(), caller, by);
    }

    /** Opens the upload of release notes. */
    public Upload<ImportNotesRequest, NotesImport> importNotes(Identity caller) throws Refusal {
        RequestGate.requireRole(caller, Role.OPERATOR);
        gate.requireLeader();
        return new NotesUpload(gate, caller, artifacts, catalogue, recipes.get());
    }

    /** Lists the releases and notes of one product or of all. */
    public CompletableFuture<ReleaseList> list(Identity caller, ListReleasesRequest q) {
        return gate.read(
                caller,
                rights -> {
                    if (!q.getProduct().isEmpty()) {
                        rights.readProduct(q.getProduct());
                    }
                },
                () -> {
                    if (!q.getProduct().isEmpty()) {
                        Requests.product(recipes.get(), q.getProduct());
                    }
                    ReleaseList.Builder b = ReleaseList.newBuilder();
                    Stream<String> products = q.getProduct().isEmpty()
                            ? Stream.concat(
                                    recipes.get().all().stream().map(Recipe::name),
                                    catalogue.products().filter(ComposeProducts::isApplication))
                            : Stream.of(q.getProduct());
                    for (String product : products.filter(gate.rights(caller)::seesProduct)
                            .distinct()
                            .sorted()
                            .toList()) {
                        NoteIndex notes = catalogue.index(product);
                        catalogue.releases(product).forEach(r -> b.addReleases(ReleaseViews.row(r, notes)));
                        if (!notes.refs().isEmpty()) {
                            b.addNotes(ReleaseViews.notes(product, notes));
                        }
                    }
                    return b.build();
                });
    }

    /** Shows a release with its notes. */
    public CompletableFuture<dev.rota.wire.operator.v1.Release> get(Identity caller, GetReleaseRequest q) {
        return gate.read(
                caller,
                rights -> rights.readProduct(q.getProduct()),
                () -> view(catalogue.release(q.getProduct(), Requests.version(q.getVersion()))));
    }

    /** Excludes a release from new plans. */
    public CompletableFuture<dev.rota.wire.operator.v1.Release> withdraw(Identity caller, WithdrawReleaseRequest q) {
        return gate.call(caller, Role.OPERATOR, rights -> rights.changeProduct(q.getProduct()), by -> {
            Requests.requestId(q.getRequestId());
            Requests.text("a reason", q.getReason(), Requests.MAX_TEXT);
            if (q.getReason().isBlank()) {
                throw Requests.usage("withdrawing a release requires a reason");
            }
            Version version = Requests.version(q.getVersion());
            return gate.respond(
                    catalogue.withdraw(
                            q.getRequestId(),
                            q.getProduct(),
                            version,
                            q.getReason().strip(),
                            by),
                    this::view);
        });
    }

    /** Removes a release that nothing needs. */
    public CompletableFuture<RemovedRelease> remove(Identity caller, RemoveReleaseRequest q) {
        return gate.call(caller, Role.OPERATOR, rights -> rights.changeProduct(q.getProduct()), by -> {
            Requests.requestId(q.getRequestId());
            Version version = Requests.version(q.getVersion());
            return gate.respond(
                    catalogue.remove(q.getRequestId(), q.getProduct(), version, by),
                    done -> RemovedRelease.newBuilder()
                            .setProduct(q.getProduct())
                            .setVersion(version.text())
                            .setSha256(done.sha256())
                            .setBytesRemoved(done.bytesRemoved())
                            .build());
        });
    }

    private dev.rota.wire.operator.v1.Release view(Release r) {
        return ReleaseViews.whole(r, catalogue.index(r.product()));
    }
}
