package dev.rota.coordinator.service;

import dev.rota.contract.RefusalCode;
import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.coordinator.port.ArtifactStore.StoredArtifact;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.coordinator.service.stream.Upload;
import dev.rota.coordinator.service.validation.ArchiveCheck;
import dev.rota.wire.operator.v1.ModulesHeader;
import dev.rota.wire.operator.v1.UploadModulesRequest;
import dev.rota.wire.operator.v1.UploadedModules;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Receives a module archive as a header followed by bytes, and stores and verifies it before responding. */
final class ModulesUpload implements Upload<UploadModulesRequest, UploadedModules> {
    /** Modules are small. Anything larger belongs in a release. */
    static final long MAX_BYTES = 64L << 20;

    private ArtifactStore.@Nullable Upload upload;

    private final RequestGate gate;
    private final ArtifactStore store;
    private final Catalogue catalogue;
    private final ClusterConfig config;

    ModulesUpload(RequestGate gate, ArtifactStore store, Catalogue catalogue, ClusterConfig config) {
        this.gate = gate;
        this.store = store;
        this.catalogue = catalogue;
        this.config = config;
    }

    @Override
    public void accept(UploadModulesRequest message) throws Refusal {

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

    private void begin(ModulesHeader h) throws Refusal, IOException {
        if (upload != null) {
            throw Requests.usage("the upload contains more than one header");
        }
        config.cluster(h.getCluster());
        Requests.text("a file name", h.getFileName(), Requests.MAX_TEXT);
        if (h.getSizeBytes() < 1 || h.getSizeBytes() > MAX_BYTES) {
            throw Requests.usage("expected 1 byte to " + (MAX_BYTES >> 20) + " MB of module files, found "
                    + Long.toUnsignedString(h.getSizeBytes()) + " bytes; add larger files as a release");
        }
        upload = store.begin(h.getSizeBytes(), h.getSha256());
    }

    @Override
    public CompletableFuture<UploadedModules> finish() throws Refusal {
        ArtifactStore.Upload u = upload;

        if (u == null) {
            throw Requests.usage("the upload is empty");
        }
        try {
            StoredArtifact stored = u.finish();
            Optional<String> problem = problem(stored.sha256());
            if (problem.isPresent()) {
                catalogue.forget(stored.sha256());
                throw new Refusal(
                        Refusal.Kind.REFUSED,
                        RefusalCode.BAD_ARTIFACT,
                        "the nodes cannot unpack the upload: " + problem.get() + "; pack it again");
            }
            return gate.respond(
                    catalogue.offer(stored),
                    kept -> UploadedModules.newBuilder()
                            .setSha256(kept.sha256())
                            .setSizeBytes(kept.sizeBytes())
                            .build());
        } catch (IOException e) {
            throw notStored(e);
        } catch (IllegalArgumentException e) {
            throw Requests.usage(String.valueOf(e.getMessage()));
        }
    }

    private Optional<String> problem(String sha256) throws IOException {
        try (ArtifactStore.Content content = store.open(sha256)) {
            return ArchiveCheck.problem(content);
        }
    }

    private static Refusal notStored(IOException e) {
        return new Refusal(Refusal.Kind.REFUSED, "the files were not stored: " + e.getMessage());
    }

    @Override
    public void abort() {
        if (upload != null) {
            upload.close();
        }
    }
}
