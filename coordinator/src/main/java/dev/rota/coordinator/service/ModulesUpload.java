package dev.rota.coordinator.service;

import com.google.protobuf.ByteString;
import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.coordinator.port.ArtifactStore.StoredArtifact;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.coordinator.service.validation.ArchiveCheck;
import dev.rota.wire.operator.v1.ModulesHeader;
import dev.rota.wire.operator.v1.UploadModulesRequest;
import dev.rota.wire.operator.v1.UploadedModules;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Receives a module archive. */
final class ModulesUpload extends ArtifactUpload<UploadModulesRequest, UploadedModules> {
    /** Modules are small. Anything larger belongs in a release. */
    static final long MAX_BYTES = 64L << 20;

    private final RequestGate gate;
    private final Identity caller;
    private final ClusterConfig config;

    ModulesUpload(RequestGate gate, Identity caller, ArtifactStore store, Catalogue catalogue, ClusterConfig config) {
        super(store, catalogue, "the files were not stored");
        this.gate = gate;
        this.caller = caller;
        this.config = config;
    }

    @Override
    Optional<ByteString> data(UploadModulesRequest message) {
        return message.hasHeader() ? Optional.empty() : Optional.of(message.getData());
    }

    @Override
    StoredArtifact begin(UploadModulesRequest message) throws Refusal {
        ModulesHeader h = message.getHeader();
        gate.require(caller, rights -> rights.cluster(h.getCluster()));
        config.cluster(h.getCluster());
        Requests.text("a file name", h.getFileName(), Requests.MAX_TEXT);
        if (h.getSizeBytes() < 1 || h.getSizeBytes() > MAX_BYTES) {
            throw Requests.usage("expected 1 byte to " + (MAX_BYTES >> 20) + " MB of module files, found "
                    + Long.toUnsignedString(h.getSizeBytes()) + " bytes; add larger files as a release");
        }
        return new StoredArtifact(h.getSha256(), h.getSizeBytes());
    }

    @Override
    Optional<String> problem(ArtifactStore.Content content) throws IOException {
        return ArchiveCheck.problem(content)
                .map(why -> "the nodes cannot unpack the upload: " + why + "; pack it again");
    }

    @Override
    CompletableFuture<UploadedModules> respond(StoredArtifact stored) throws Refusal {
        return gate.respond(
                catalogue.offer(stored),
                kept -> UploadedModules.newBuilder()
                        .setSha256(kept.sha256())
                        .setSizeBytes(kept.sizeBytes())
                        .build());
    }
}
