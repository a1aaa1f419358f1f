package dev.rota.cli.command.catalogue;

import dev.rota.cli.client.LocalNote;
import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.command.base.TransferProgress;
import dev.rota.cli.command.console.ProgressLine;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.input.InputFiles;
import dev.rota.input.UserPaths;
import dev.rota.internal.release.Checksums;
import dev.rota.wire.operator.v1.GetReleaseRequest;
import dev.rota.wire.operator.v1.NotesHeader;
import dev.rota.wire.operator.v1.NotesImport;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Release;
import dev.rota.wire.operator.v1.ReleaseHeader;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The checksum and notes options of {@code rota releases add} and {@code rota upgrade}, and the upload they share. */
public final class UploadOptions {
    private static final Pattern SHA_256 = Pattern.compile("\\p{XDigit}{64}(\\s|$)");
    private static final int MAX_LIST_BYTES = 1 << 20;

    @Option(
            names = "--sha256",
            paramLabel = "HEX",
            defaultValue = "",
            description = "The expected SHA-256 of the artifact, or a SHA256SUMS file or line that names it.")
    String sha256 = "";

    @Option(
            names = "--notes",
            paramLabel = "FILE",
            description =
                    "A file of release notes (Markdown, reStructuredText, AsciiDoc, HTML or text); may be repeated.")
    List<Path> notes = new ArrayList<>();

    private List<LocalNote> toSend = List.of();

    /** Validates the options and local files; {@code source} is null if no artifact was given. */
    public void check(@Nullable ArtifactOptions source, String version) throws IOException {
        if (source != null) {
            if (source.url != null && sha256.isEmpty()) {
                throw CommandFailure.of(
                        ExitCode.USAGE, "--url needs --sha256; use the checksum published with the release");
            }
            source.check();
        }
        if (!sha256.isEmpty()) {
            if (source == null || source.isBundle()) {
                throw CommandFailure.of(
                        ExitCode.USAGE, "--sha256 applies to --url or to a single --file without ARCH=");
            }
            String name = source.fileName();
            try {
                sha256 = Checksums.of(source.path(), checksums())
                        .orElseThrow(() -> CommandFailure.of(ExitCode.USAGE, "--sha256 has no checksum for " + name));
            } catch (IllegalArgumentException e) {
                throw CommandFailure.of(
                        ExitCode.USAGE, "--sha256: " + e.getMessage(), "give only the line of this file");
            }
        }
        toSend = NotesFolder.of(Version.upstream(version), notes);
    }

    public boolean hasNotes() {
        return !notes.isEmpty();
    }

    /** The value of {@code --sha256} if it contains a checksum, otherwise the file that it names. */
    private String checksums() {
        try {
            return SHA_256.matcher(sha256).find() ? sha256 : InputFiles.text(UserPaths.of(sha256), MAX_LIST_BYTES);
        } catch (FileSystemException e) {
            throw CommandFailure.of(
                    ExitCode.USAGE,
                    "--sha256 takes 64 hexadecimal digits, or a SHA256SUMS file or line; " + e.getMessage());
        }
    }

    /**
     * Ensures that the catalogue contains the release with the given artifact and notes. An existing release with the
     * same artifact is kept, including its declared mode and date.
     */
    public void ensure(
            CommandContext context,
            OperatorClient client,
            @Nullable ArtifactOptions source,
            String product,
            String version)
            throws IOException, InterruptedException {
        try {
            if (source == null) {
                release(client, product, version);
            } else {
                ReleaseHeader header = ReleaseHeader.newBuilder()
                        .setProduct(product)
                        .setVersion(version)
                        .build();
                Optional<Release> existing = find(client, product, version);
                context.console().changed(existing.isEmpty());
                upload(context, client, source, header, existing);
            }
        } catch (CommandFailure e) {
            if (RefusalCode.NO_RELEASE.matches(e.rotaCode())) {
                throw e.hint("to add it with this command, give --file, --package, --image or --url");
            }
            if (RefusalCode.RELEASE_EXISTS.matches(e.rotaCode())) {
                // The catalogue's image may be another service's.
                CommandFailure exists = source != null && source.image != null
                        ? e
                        : e.hint(
                                "to use the artifact in the catalogue, omit --file, --package, --image, --url and --sha256");
                throw exists.hint("to replace it, first run: rota releases remove " + product + " " + version);
            }
            throw e;
        }
        importNotes(context, client, product);
    }

    /** Uploads the artifact; {@code header} lacks the request id and the file's details. */
    Release add(CommandContext context, OperatorClient client, ArtifactOptions source, ReleaseHeader header)
            throws IOException, InterruptedException {
        return upload(context, client, source, header, Optional.empty());
    }

    /** Uploads the notes, and returns whether there were any. */
    boolean importNotes(CommandContext context, OperatorClient client, String product)
            throws IOException, InterruptedException {
        if (toSend.isEmpty()) {
            return false;
        }
        try {
            NotesImport done = client.importNotes(
                    NotesHeader.newBuilder()
                            .setRequestId(context.requestId())
                            .setProduct(product)
                            .build(),
                    toSend);
            if (done.getAddedCount() + done.getReplacedCount() > 0) {
                context.console().changed(true);
            }
            return true;
        } catch (CommandFailure e) {
            throw e.hint("the release was added without its notes; run the same command again to add them");
        }
    }

    static Release release(OperatorClient client, String product, String version) {
        return client.call(
                OperatorGrpc.getGetReleaseMethod(),
                GetReleaseRequest.newBuilder()
                        .setProduct(product)
                        .setVersion(version)
                        .build());
    }

    static Optional<Release> find(OperatorClient client, String product, String version) {
        try {
            return Optional.of(release(client, product, version));
        } catch (CommandFailure e) {
            if (e.exitCode() != ExitCode.NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private Release upload(
            CommandContext context,
            OperatorClient client,
            ArtifactOptions source,
            ReleaseHeader header,
            Optional<Release> existing)
            throws IOException, InterruptedException {
        try (ProgressLine line = context.console().progressLine()) {
            TransferProgress progress =
                    new TransferProgress(line, context.session().pacer());
            return source.with(
                    header.getProduct() + "-" + header.getVersion(),
                    context.session().environment(),
                    progress,
                    (file, name) -> {
                        FileDigest artifact = digest(file, name, progress);
                        if (existing.isPresent() && existing.get().getSha256().equals(artifact.sha256())) {
                            return existing.get();
                        }
                        ReleaseHeader complete = header.toBuilder()
                                .setRequestId(context.requestId())
                                .setFileName(name)
                                .setSizeBytes(artifact.size())
                                .setSha256(artifact.sha256())
                                .build();
                        return client.addRelease(complete, file, progress.of("sending", artifact.size()));
                    });
        }
    }

    private FileDigest digest(Path file, String name, TransferProgress progress) throws IOException {
        FileDigest artifact = FileDigest.read(file, progress.of("hashing", Files.size(file)));
        if (!sha256.isEmpty() && !sha256.equals(artifact.sha256())) {
            throw CommandFailure.of(
                    ExitCode.REFUSED,
                    name + ": expected SHA-256 " + sha256 + ", found " + artifact.sha256() + "; nothing was uploaded");
        }
        return artifact;
    }
}
