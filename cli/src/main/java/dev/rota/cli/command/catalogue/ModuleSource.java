package dev.rota.cli.command.catalogue;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.command.base.TransferProgress;
import dev.rota.cli.command.console.ProgressLine;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.input.UserPaths;
import dev.rota.wire.operator.v1.ModuleChoice;
import dev.rota.wire.operator.v1.ModulesHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The source of module files for a reload: an archive, files, a release or an earlier rollout.
 *
 * @param archive a tar.gz that is uploaded unchanged
 * @param files files to pack before the upload
 * @param release a release in the catalogue, or empty
 * @param rollout an earlier reload, or empty
 */
public record ModuleSource(Optional<Path> archive, List<Path> files, String release, String rollout) {
    /** Uses the files that are already installed. */
    public static final ModuleSource NONE = new ModuleSource(Optional.empty(), List.of(), "", "");

    private static final Pattern VERSION = Pattern.compile("\\d[0-9A-Za-z.+_-]*");

    /** A rollout id: a cluster name and a number. */
    private static final Pattern ROLLOUT = Pattern.compile("[^/\\s]+-\\d+");

    /** Resolves the argument as an existing file or directory, otherwise as a release, otherwise as a rollout. */
    public static ModuleSource of(String from) throws IOException {
        if (from.isEmpty()) {
            return NONE;
        }
        Optional<Path> path = existing(from);
        if (path.isPresent()) {
            return of(path.get());
        }
        if (VERSION.matcher(from).matches()) {
            return new ModuleSource(Optional.empty(), List.of(), from, "");
        }
        if (!ROLLOUT.matcher(from).matches()) {
            throw CommandFailure.of(
                    ExitCode.USAGE,
                    "--from " + from + " is not a local file or directory, a release version or a rollout id");
        }
        return new ModuleSource(Optional.empty(), List.of(), "", from);
    }

    private static Optional<Path> existing(String from) {
        try {
            return Optional.of(UserPaths.of(from)).filter(Files::exists);
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    private static ModuleSource of(Path path) throws IOException {
        String name = ModuleArchive.name(path);
        if (Files.isDirectory(path)) {
            List<Path> files;
            try (Stream<Path> all = Files.list(path)) {
                files = all.filter(f ->
                                Files.isRegularFile(f) && !ModuleArchive.name(f).startsWith("."))
                        .toList();
            }
            if (files.isEmpty()) {
                throw CommandFailure.of(
                        ExitCode.USAGE, "--from " + path + " contains no files (subdirectories are ignored)");
            }
            return new ModuleSource(Optional.empty(), files, "", "");
        }
        boolean packed = name.endsWith(".tar.gz") || name.endsWith(".tgz");
        return packed
                ? new ModuleSource(Optional.of(path), List.of(), "", "")
                : new ModuleSource(Optional.empty(), List.of(path), "", "");
    }

    /** Uploads the files, if any, and sets the source in the request. */
    public void into(ModuleChoice.Builder choice, OperatorClient client, CommandContext context, String cluster)
            throws IOException, InterruptedException {
        choice.setRelease(release).setRollout(rollout);
        if (archive.isPresent()) {
            choice.setArtifact(send(archive.get(), ModuleArchive.name(archive.get()), client, context, cluster));
        } else if (!files.isEmpty()) {
            Path packed = Files.createTempFile("rota-modules-", ".tar.gz");
            try {
                ModuleArchive.write(files, packed);
                choice.setArtifact(send(packed, "modules.tar.gz", client, context, cluster));
            } finally {
                Files.deleteIfExists(packed);
            }
        }
    }

    private static String send(Path file, String name, OperatorClient client, CommandContext context, String cluster)
            throws IOException, InterruptedException {
        try (ProgressLine line = context.console().progressLine()) {
            TransferProgress progress =
                    new TransferProgress(line, context.session().pacer());
            FileDigest read = FileDigest.read(file, progress.of("hashing", Files.size(file)));
            ModulesHeader header = ModulesHeader.newBuilder()
                    .setCluster(cluster)
                    .setFileName(name)
                    .setSizeBytes(read.size())
                    .setSha256(read.sha256())
                    .build();
            return client.uploadModules(header, file, progress.of("sending", read.size()))
                    .getSha256();
        }
    }
}
