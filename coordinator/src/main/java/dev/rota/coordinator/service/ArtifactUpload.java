package dev.rota.coordinator.service;

import com.google.protobuf.ByteString;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.coordinator.port.ArtifactStore.StoredArtifact;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.coordinator.service.stream.Upload;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Receives one file as a header followed by bytes, and stores and verifies it before responding. */
abstract class ArtifactUpload<Q, A> implements Upload<Q, A> {
    private final ArtifactStore store;
    final Catalogue catalogue;
    private final String notStored;
    private ArtifactStore.@Nullable Upload upload;

    /** {@code notStored} begins the refusal for a failure of the store. */
    ArtifactUpload(ArtifactStore store, Catalogue catalogue, String notStored) {
        this.store = store;
        this.catalogue = catalogue;
        this.notStored = notStored;
    }

    /** The bytes of a message; empty if it is a header. */
    abstract Optional<ByteString> data(Q message);

    /** Checks the header, and returns what it announces. */
    abstract StoredArtifact begin(Q header) throws Refusal;

    /** Why the nodes cannot use the file; empty if they can. */
    abstract Optional<String> problem(ArtifactStore.Content content) throws IOException;

    abstract CompletableFuture<A> respond(StoredArtifact stored) throws Refusal;

    @Override
    public final void accept(Q message) throws Refusal {
        Optional<ByteString> data = data(message);
        try {
            if (upload != null) {
                upload.write(data.orElseThrow(() -> Requests.usage("the upload contains more than one header"))
                        .asReadOnlyByteBuffer());
            } else if (data.isPresent()) {
                throw Requests.usage("the header must come before the data");
            } else {
                StoredArtifact announced = begin(message);
                upload = store.begin(announced.sizeBytes(), announced.sha256());
            }
        } catch (IOException | IllegalArgumentException e) {
            throw refusal(e);
        }
    }

    @Override
    public final CompletableFuture<A> finish() throws Refusal {
        if (upload == null) {
            throw Requests.usage("the upload is empty");
        }
        try {
            StoredArtifact stored = upload.finish();
            Optional<String> problem;
            try (ArtifactStore.Content content = store.open(stored.sha256())) {
                problem = problem(content);
            }
            if (problem.isPresent()) {
                catalogue.forget(stored.sha256());
                throw new Refusal(Refusal.Kind.REFUSED, RefusalCode.BAD_ARTIFACT, problem.get());
            }
            return respond(stored);
        } catch (IOException | IllegalArgumentException e) {
            throw refusal(e);
        }
    }

    private Refusal refusal(Exception e) {
        return e instanceof IOException
                ? new Refusal(Refusal.Kind.REFUSED, notStored + ": " + e.getMessage())
                : Requests.usage(String.valueOf(e.getMessage()));
    }

    @Override
    public final void abort() {
        if (upload != null) {
            upload.close();
        }
    }
}
