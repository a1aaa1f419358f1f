package dev.rota.coordinator.service;

import com.google.protobuf.ByteString;
import dev.rota.contract.loader.Recipes;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.text.Digest;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.notes.text.Note;
import dev.rota.coordinator.notes.text.NoteBytes;
import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.service.request.NoteRequests;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.coordinator.service.stream.Upload;
import dev.rota.coordinator.service.view.ReleaseViews;
import dev.rota.wire.operator.v1.ImportNotesRequest;
import dev.rota.wire.operator.v1.NoteFile;
import dev.rota.wire.operator.v1.NotesHeader;
import dev.rota.wire.operator.v1.NotesImport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Receives release notes, validating and storing each one, and commits them together at the end. */
final class NotesUpload implements Upload<ImportNotesRequest, NotesImport> {
    private final SortedMap<String, NoteRef> received = new TreeMap<>();
    private @Nullable NotesHeader header;
    private @Nullable NoteFile note;
    private ByteBuffer bytes = ByteBuffer.allocate(0);
    private long total;

    private final RequestGate gate;
    private final Identity caller;
    private final ArtifactStore store;
    private final Catalogue catalogue;
    private final Recipes recipes;

    NotesUpload(RequestGate gate, Identity caller, ArtifactStore store, Catalogue catalogue, Recipes recipes) {
        this.gate = gate;
        this.caller = caller;
        this.store = store;
        this.catalogue = catalogue;
        this.recipes = recipes;
    }

    @Override
    public void accept(ImportNotesRequest message) throws Refusal {

        try {
            switch (message.getBodyCase()) {
                case HEADER -> begin(message.getHeader());
                case NOTE -> begin(message.getNote(), message.getNamed());
                case DATA -> add(message.getData());
                case BODY_NOT_SET -> throw Requests.usage("the message is empty");
            }
        } catch (IOException e) {
            throw notStored(e);
        }
    }

    private void begin(NotesHeader h) throws Refusal {
        if (header != null) {
            throw Requests.usage("the upload contains more than one header");
        }
        gate.require(caller, rights -> rights.changeProduct(h.getProduct()));
        Requests.requestId(h.getRequestId());
        Requests.product(recipes, h.getProduct());
        header = h;
    }

    private void begin(NoteFile sent, boolean named) throws Refusal {
        if (header == null) {
            throw Requests.usage("the header must come before the notes");
        }
        if (note != null) {
            throw Requests.usage("note " + note.getPath() + " is incomplete");
        }
        boolean marked = named
                && recipes.find(header.getProduct())
                        .filter(recipe -> !recipe.notes().includes(sent.getPath()))
                        .isPresent();
        NoteFile file = marked
                ? sent.toBuilder().setPath(NoteRef.NAMED + sent.getPath()).build()
                : sent;
        NoteRequests.check(file);
        if (received.containsKey(file.getPath())) {
            throw Requests.usage("note " + file.getPath() + " was sent twice");
        }
        total += file.getSizeBytes();
        if (received.size() >= NoteRef.MAX_COUNT || total > NoteRef.MAX_TOTAL_BYTES) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.TOO_MANY_NOTES,
                    "too many notes: the limit per product is " + NoteRef.MAX_COUNT + " notes and "
                            + NoteRef.MAX_TOTAL_BYTES
                            + " bytes in total; import only the notes about upgrades");
        }
        note = file;
        bytes = ByteBuffer.allocate((int) file.getSizeBytes());
    }

    private void add(ByteString data) throws Refusal, IOException {
        NoteFile file = note;
        if (file == null) {
            throw Requests.usage("the description of a note must come before its data");
        }
        if (data.size() > bytes.remaining()) {
            throw Requests.usage("note " + file.getPath() + " is larger than its declared size");
        }
        data.copyTo(bytes);
        if (!bytes.hasRemaining()) {
            store(file, bytes.array());
            note = null;
        }
    }

    private void store(NoteFile file, byte[] content) throws Refusal, IOException {
        String actual = Digest.sha256(content);
        if (!actual.equals(file.getSha256())) {
            throw Requests.usage(
                    "note " + file.getPath() + ": expected SHA-256 " + file.getSha256() + ", found " + actual);
        }
        if (NoteBytes.decode(file.getPath(), content) instanceof Note.Unreadable bad) {
            throw new Refusal(
                    Refusal.Kind.USAGE, RefusalCode.NOTE_NOT_TEXT, "note " + bad.path() + " " + bad.problem());
        }
        NoteRef ref = new NoteRef(file.getPath(), actual, content.length);
        if (!catalogue.holds(ref)) {
            try (ArtifactStore.Upload upload = store.begin(content.length, actual)) {
                upload.write(ByteBuffer.wrap(content));
                upload.finish();
            }
        }
        received.put(file.getPath(), ref);
    }

    @Override
    public CompletableFuture<NotesImport> finish() throws Refusal {

        NotesHeader h = header;
        if (h == null || note != null || received.isEmpty()) {
            String what = h == null
                    ? "the upload contains no header"
                    : note != null ? "the last note is incomplete" : "the upload contains no notes";
            throw Requests.usage(what);
        }
        return gate.respond(
                catalogue.importNotes(h.getRequestId(), h.getProduct(), List.copyOf(received.values()), h.getPrune()),
                done -> ReleaseViews.imported(h.getProduct(), done, catalogue.index(h.getProduct())));
    }

    private static Refusal notStored(IOException e) {
        return new Refusal(Refusal.Kind.REFUSED, "the notes were not stored: " + e.getMessage());
    }

    @Override
    public void abort() {
        var unused =
                catalogue.forget(received.values().stream().map(NoteRef::sha256).toList());
    }
}
