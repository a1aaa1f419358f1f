package dev.rota.coordinator.service;

import dev.rota.contract.Recipes;
import dev.rota.contract.RefusalCode;
import dev.rota.contract.Version;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.catalogue.Release.ArtifactRef;
import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.coordinator.service.stream.Upload;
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
import org.jspecify.annotations.Nullable;

/** Receives a release as a header followed by bytes, and stores and verifies it before committing it. */
final class ReleaseUpload implements Upload<AddReleaseRequest, dev.rota.wire.operator.v1.Release> {
    private ArtifactStore.@Nullable Upload upload;
    private @Nullable ReleaseHeader header;

    private final RequestGate gate;
    private final ArtifactStore store;
    private final Catalogue catalogue;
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
        this.gate = gate;
        this.store = store;
        this.catalogue = catalogue;
        this.recipes = recipes;
        this.now = now;
        this.caller = caller;
        this.by = by;
    }

    @Override
    public void accept(AddReleaseRequest message) throws Refusal {

        try {
            if (message.hasHeader()) {
                begin(message.getHeader());
            } else if (upload == null) {
                throw Requests.usage("the header must come before the data");
            } else {
                upload.write(message.getData().asReadOnlyByteBuffer());
            }
        } catch (IOException e) {
            throw notStored(e);
        } catch (IllegalArgumentException e) {
            throw Requests.usage(String.valueOf(e.getMessage()));
        }
    }

    private void begin(ReleaseHeader h) throws Refusal, IOException {
        if (header != null) {
            throw Requests.usage("the upload contains more than one header");
        }
        check(h);
        header = h;
        upload = store.begin(h.getSizeBytes(), h.getSha256());
    }

    private void check(ReleaseHeader h) throws Refusal {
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
    public CompletableFuture<dev.rota.wire.operator.v1.Release> finish() throws Refusal {

        ReleaseHeader h = header;
        ArtifactStore.Upload u = upload;
        if (h == null || u == null) {
            throw Requests.usage("the upload is empty");
        }
        try {
            ArtifactStore.StoredArtifact stored = u.finish();
            Optional<String> problem = problem(h, stored.sha256());
            if (problem.isPresent()) {
                catalogue.forget(stored.sha256());
                throw new Refusal(
                        Refusal.Kind.REFUSED,
                        RefusalCode.BAD_ARTIFACT,
                        problem.get() + "; " + h.getProduct() + " " + h.getVersion() + " was not added");
            }
            Release release = new Release(
                            h.getProduct(),
                            Version.parseInput(h.getVersion()),
                            new ArtifactRef(stored.sha256(), stored.sizeBytes(), h.getFileName()),
                            h.hasSoft() ? Optional.of(h.getSoft()) : Optional.empty(),
                            h.getReason(),
                            Version.tryParse(Version.upstream(h.getFollows())),
                            now,
                            by)
                    .released(day(h.getReleased()));
            return gate.respond(
                    catalogue.add(h.getRequestId(), release), r -> ReleaseViews.whole(r, catalogue.index(r.product())));
        } catch (IOException e) {
            throw notStored(e);
        } catch (IllegalArgumentException e) {
            throw Requests.usage(String.valueOf(e.getMessage()));
        }
    }

    private Optional<String> problem(ReleaseHeader h, String sha256) throws IOException {
        try (ArtifactStore.Content content = store.open(sha256)) {
            return ReleaseCheck.problem(recipes.find(h.getProduct()).orElseThrow(), h.getFileName(), content);
        }
    }

    private static Refusal notStored(IOException e) {
        return new Refusal(Refusal.Kind.REFUSED, "the artifact was not stored: " + e.getMessage());
    }

    @Override
    public void abort() {
        if (upload != null) {
            upload.close();
        }
    }
}
