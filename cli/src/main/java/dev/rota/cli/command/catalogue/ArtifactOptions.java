package dev.rota.cli.command.catalogue;

import dev.rota.cli.command.base.TransferProgress;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.contract.recipe.Compose;
import dev.rota.input.UserPaths;
import dev.rota.internal.release.Download;
import dev.rota.internal.release.ImageRegistry;
import dev.rota.internal.release.ReleaseBundle;
import dev.rota.net.ProxySettings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The mutually exclusive options that specify a release's artifact. */
public final class ArtifactOptions {
    @Option(
            names = "--file",
            paramLabel = "[ARCH=]FILE",
            description =
                    "An archive, installer, binary, .deb or .rpm file, or an image from docker save. Repeat it for several packages or architectures.")
    List<String> files = new ArrayList<>();

    @Option(
            names = "--package",
            paramLabel = "NAME=VERSION",
            description = "A package in the nodes' own apt or dnf repositories; may be repeated.")
    List<String> packages = new ArrayList<>();

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "The artifact's http or https URL. It is downloaded and verified on this host. Needs"
                    + " --sha256.")
    @Nullable String url;

    @Option(
            names = "--image",
            paramLabel = "NAME:TAG",
            description = "A container image. The tag is resolved to its digest now, and each node pulls that digest.")
    @Nullable String image;

    private @Nullable ReleaseBundle bundle;

    /** The source for a bundle that has been checked already. */
    static ArtifactOptions of(ReleaseBundle bundle) {
        ArtifactOptions source = new ArtifactOptions();
        source.bundle = bundle;
        return source;
    }

    /** The value of {@code --image}, or an empty string. */
    public String image() {
        return Objects.requireNonNullElse(image, "");
    }

    /** Validates the options before anything is uploaded. */
    void check() throws IOException {
        try {
            checkValues();
        } catch (IllegalArgumentException e) {
            throw CommandFailure.of(ExitCode.USAGE, String.valueOf(e.getMessage()));
        }
    }

    private void checkValues() throws IOException {
        if (url != null) {
            try {
                Download.url(url);
            } catch (IllegalArgumentException e) {
                throw CommandFailure.of(ExitCode.USAGE, "--url: " + e.getMessage());
            }
        }
        if (image != null) {
            ImageRegistry.check(image);
        }
        List<ReleaseBundle.Input> inputs =
                files.stream().map(ReleaseBundle.Input::parse).toList();
        for (ReleaseBundle.Input input : inputs) {
            String wrong = wrong(input.path());
            if (!wrong.isEmpty()) {
                throw CommandFailure.of(ExitCode.USAGE, "--file " + input.path() + " " + wrong);
            }
        }
        if (!packages.isEmpty()) {
            bundle = ReleaseBundle.ofPackages(packages);
        } else if (inputs.size() > 1
                || inputs.stream().anyMatch(input -> input.architecture().isPresent())) {
            bundle = ReleaseBundle.ofFiles(inputs);
        }
    }

    /** Whether the artifact is packed here rather than sent as it is; known after {@link #check}. */
    boolean isBundle() {
        return bundle != null || image != null;
    }

    /** The name of the download or of the only file. */
    String fileName() {
        return url == null ? ModuleArchive.name(UserPaths.of(files.get(0))) : Download.fileName(Download.url(url));
    }

    /** The file's name with its directories. */
    String path() {
        return url == null
                ? UserPaths.of(files.get(0)).toAbsolutePath().normalize().toString()
                : Download.url(url).getPath();
    }

    /** Why a local file is unusable, as the end of a sentence; empty if it is usable. */
    static String wrong(Path file) throws IOException {
        if (!Files.exists(file)) {
            return "does not exist";
        } else if (!Files.isRegularFile(file)) {
            return "is not a regular file";
        } else if (!Files.isReadable(file)) {
            return "is not readable";
        }
        return Files.size(file) == 0 ? "is empty" : "";
    }

    interface Use<T> {
        T of(Path file, String name) throws IOException, InterruptedException;
    }

    /** Passes the artifact to {@code use} as a local file. A temporary file is deleted afterwards. */
    <T> T with(String release, Map<String, String> environment, TransferProgress progress, Use<T> use)
            throws IOException, InterruptedException {
        if (url == null && !isBundle()) {
            Path local = UserPaths.of(files.get(0));
            return use.of(local, ReleaseBundle.plain(ModuleArchive.name(local)));
        }
        Path temporary = Files.createTempFile("rota-", ".part");
        try {
            if (image != null) {
                ReleaseBundle.writeImage(pin(image, environment), temporary);
                return use.of(temporary, ReleaseBundle.plain(release) + Compose.IMAGE_SUFFIX);
            }
            if (bundle != null) {
                bundle.write(temporary);
                return use.of(temporary, ReleaseBundle.fileName(release));
            }
            URI from = Download.url(Objects.requireNonNull(url));
            try {
                Download.fetch(
                        from,
                        temporary,
                        new ProxySettings(environment),
                        Download.MAX_BYTES,
                        size -> progress.of("fetching", size)::sent);
            } catch (IOException e) {
                throw CommandFailure.of(ExitCode.NOT_FOUND, "cannot fetch " + from + ": " + e.getMessage());
            }
            return use.of(temporary, ReleaseBundle.plain(Download.fileName(from)));
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    private static String pin(String image, Map<String, String> environment) {
        try {
            return new ImageRegistry(environment).pin(image);
        } catch (IOException e) {
            CommandFailure failure = CommandFailure.of(ExitCode.NOT_FOUND, String.valueOf(e.getMessage()));
            if (ImageRegistry.assumesTls(image)) {
                failure = failure.hint("for a registry without TLS, write --image http://" + image);
            }
            throw failure.hint(
                    "if only the nodes reach the registry, give the digest: --image " + image + "@sha256:DIGEST");
        }
    }
}
