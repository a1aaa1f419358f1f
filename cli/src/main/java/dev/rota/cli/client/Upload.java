package dev.rota.cli.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.rota.wire.operator.v1.AddReleaseRequest;
import dev.rota.wire.operator.v1.ImportNotesRequest;
import dev.rota.wire.operator.v1.ModulesHeader;
import dev.rota.wire.operator.v1.NotesHeader;
import dev.rota.wire.operator.v1.NotesImport;
import dev.rota.wire.operator.v1.Release;
import dev.rota.wire.operator.v1.ReleaseHeader;
import dev.rota.wire.operator.v1.UploadModulesRequest;
import dev.rota.wire.operator.v1.UploadedModules;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/** Sends files in chunks over an open {@link Transfer}. */
final class Upload {
    private Upload() {}

    /** A release: the header, then the artifact. */
    static Release release(
            Transfer<AddReleaseRequest, Release> transfer,
            ReleaseHeader header,
            Path artifact,
            TransferListener listener)
            throws IOException, InterruptedException {
        return file(
                transfer,
                AddReleaseRequest.newBuilder().setHeader(header).build(),
                piece -> AddReleaseRequest.newBuilder().setData(piece).build(),
                artifact,
                listener);
    }

    /** Modules: the header, then the archive. */
    static UploadedModules modules(
            Transfer<UploadModulesRequest, UploadedModules> transfer,
            ModulesHeader header,
            Path archive,
            TransferListener listener)
            throws IOException, InterruptedException {
        return file(
                transfer,
                UploadModulesRequest.newBuilder().setHeader(header).build(),
                piece -> UploadModulesRequest.newBuilder().setData(piece).build(),
                archive,
                listener);
    }

    private static <Q, A> A file(
            Transfer<Q, A> transfer, Q header, Function<ByteString, Q> message, Path file, TransferListener listener)
            throws IOException, InterruptedException {
        try (transfer) {
            transfer.begin(header);
            listener.sent(0);
            send(file, listener, piece -> transfer.put(message.apply(piece)));
            return transfer.finish();
        }
    }

    /** Notes: the header, then each note's description and bytes. */
    static NotesImport notes(
            Transfer<ImportNotesRequest, NotesImport> transfer, NotesHeader header, List<LocalNote> notes)
            throws IOException, InterruptedException {
        try (transfer) {
            transfer.begin(ImportNotesRequest.newBuilder().setHeader(header).build());
            boolean open = true;
            for (LocalNote note : notes) {
                open = open
                        && transfer.put(ImportNotesRequest.newBuilder()
                                .setNote(note.description())
                                .setNamed(note.named())
                                .build());
                open = open
                        && send(
                                note.content().open(),
                                bytes -> {},
                                piece -> transfer.put(ImportNotesRequest.newBuilder()
                                        .setData(piece)
                                        .build()));
            }
            return transfer.finish();
        }
    }

    /** Accepts a chunk; returns false to stop the upload. */
    private interface Sink {
        boolean put(ByteString piece) throws InterruptedException;
    }

    private static boolean send(Path file, TransferListener listener, Sink sink)
            throws IOException, InterruptedException {
        return send(Files.newInputStream(file), listener, sink);
    }

    private static boolean send(InputStream in, TransferListener listener, Sink sink)
            throws IOException, InterruptedException {
        try (in) {
            long sent = 0;
            byte[] piece = in.readNBytes(Transfer.PIECE);
            while (piece.length > 0) {
                if (!sink.put(UnsafeByteOperations.unsafeWrap(piece))) {
                    return false;
                }
                sent += piece.length;
                listener.sent(sent);
                piece = in.readNBytes(Transfer.PIECE);
            }
            return true;
        }
    }
}
