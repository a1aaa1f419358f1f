package dev.rota.coordinator.service;

import com.google.protobuf.ByteString;
import dev.rota.contract.loader.Recipes;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.catalogue.Release.ArtifactRef;
import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.coordinator.port.ArtifactStore.StoredArtifact;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.coordinator.service.validation.ReleaseCheck;
import dev.rota.coordinator.service.view.ReleaseViews;
import dev.rota.wire.operator.v1.AddReleaseRequest;
import dev.rota.wire.operator.v1.ReleaseHeader;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Receives a release, and commits it to the catalogue. */
final class ReleaseUpload extends ArtifactUpload<AddReleaseRequest, dev.rota.wire.operator.v1.Release> {
    private ReleaseHeader header = ReleaseHeader.getDefaultInstance();

    private final RequestGate gate;
    private final Recipes recipes;
    private final Instant now;
    private final Identity caller;
    private final String by;

    ReleaseUpload(
            RequestGate gate,
            ArtifactStore store,
            Catalogue catalogue,
            Recipes recipes,
            Instant now,
            Identity caller,
            String by) {
        super(store, catalogue, "the artifact was not stored");
        this.gate = gate;
        this.recipes = recipes;
        this.now = now;
        this.caller = caller;
        this.by = by;
    }

    @Override
    Optional<ByteString> data(AddReleaseRequest message) {
        return message.hasHeader() ? Optional.empty() : Optional.of(message.getData());
    }

    @Override
    StoredArtifact begin(AddReleaseRequest message) throws Refusal {
        header = message.getHeader();
        check(header);
        return new StoredArtifact(header.getSha256(), header.getSizeBytes());
    }

    private void check(ReleaseHeader h) throws Refusal {
        gate.require(caller, rights -> rights.changeProduct(h.getProduct()));
        Requests.requestId(h.getRequestId());
        Requests.product(recipes, h.getProduct());
        if (h.getProduct().equals(Recipes.ROTA)) {
            RequestGate.authorize(caller, Role.ADMIN);
        }
        Requests.version(h.getVersion());
        if (!h.getFollows().isEmpty()
                && Requests.version(h.getFollows()).compareTo(Requests.version(h.getVersion())) >= 0) {
            throw Requests.usage(h.getVersion() + " cannot follow " + h.getFollows()
                    + ", which is not older; correct --version or --follows");
        }
        if (h.hasSoft() && h.getReason().isBlank()) {
            throw Requests.usage("a release that is declared soft or full-stop needs a reason");
        }
        Requests.text("a reason", h.getReason(), Requests.MAX_TEXT);
        Requests.text("a file name", h.getFileName(), Requests.MAX_TEXT);
        day(h.getReleased());
    }

    private static Optional<LocalDate> day(String text) throws Refusal {
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(LocalDate.parse(text));
        } catch (DateTimeParseException e) {
            throw Requests.usage("expected a date as YYYY-MM-DD: " + e.getMessage());
        }
    }

    @Override
    Optional<String> problem(ArtifactStore.Content content) throws IOException {
        return ReleaseCheck.problem(recipes.find(header.getProduct()).orElseThrow(), header.getFileName(), content)
                .map(why -> why + "; " + header.getProduct() + " " + header.getVersion() + " was not added");
    }

    @Override
    CompletableFuture<dev.rota.wire.operator.v1.Release> respond(StoredArtifact stored) throws Refusal {
        Release release = new Release(
                        header.getProduct(),
                        Version.parseInput(header.getVersion()),
                        new ArtifactRef(stored.sha256(), stored.sizeBytes(), header.getFileName()),
                        header.hasSoft() ? Optional.of(header.getSoft()) : Optional.empty(),
                        header.getReason(),
                        Version.tryParse(Version.upstream(header.getFollows())),
                        now,
                        by)
                .released(day(header.getReleased()));
        return gate.respond(
                catalogue.add(header.getRequestId(), release),
                r -> ReleaseViews.whole(r, catalogue.index(r.product())));
    }
}
