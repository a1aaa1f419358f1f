package dev.rota.cli.command.catalogue;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.contract.loader.Recipes;
import dev.rota.internal.release.ReleaseBundle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The package files of one version of Rota, at most one for each format and architecture. */
public final class SelfUpgradePackages {
    private final SortedMap<String, PackageFile> byPlatform;

    private SelfUpgradePackages(SortedMap<String, PackageFile> byPlatform) {
        this.byPlatform = byPlatform;
    }

    /** Reads the headers of at least one file; fails with a usage error unless they are such packages. */
    public static SelfUpgradePackages read(List<Path> files) throws IOException {
        SortedMap<String, PackageFile> byPlatform = new TreeMap<>();
        for (Path path : files) {
            String wrong = ArtifactOptions.wrong(path);
            if (!wrong.isEmpty()) {
                throw usage("--package " + path + " " + wrong);
            }
            PackageFile file = PackageFile.read(path);
            if (!file.name().equals(Recipes.ROTA)) {
                throw usage(path + " is the package " + file.name() + ", not " + Recipes.ROTA);
            }
            for (PackageFile other : byPlatform.values()) {
                if (!other.version().equals(file.version())) {
                    throw usage(other.path() + " is version " + other.version() + ", but " + path + " is "
                            + file.version());
                }
            }
            if (byPlatform.put(file.platform(), file) != null) {
                throw usage(path + " is the second package for " + file.platform());
            }
        }
        return new SelfUpgradePackages(byPlatform);
    }

    public String version() {
        return byPlatform.values().iterator().next().version();
    }

    /** The formats and architectures, such as {@code deb amd64}. */
    public List<String> platforms() {
        return List.copyOf(byPlatform.keySet());
    }

    /** Adds them to the catalogue as one release, unless it has the same one already. */
    public void upload(CommandContext context, OperatorClient client) throws IOException, InterruptedException {
        SortedMap<String, Path> entries = new TreeMap<>();
        byPlatform.forEach((platform, file) -> {
            String[] formatAndArchitecture = platform.split(" ", 2);
            String name = "rota_" + version() + "_" + formatAndArchitecture[1] + "." + formatAndArchitecture[0];
            entries.put(ReleaseBundle.plain(name), file.path());
        });
        new UploadOptions()
                .ensure(
                        context,
                        client,
                        ArtifactOptions.of(ReleaseBundle.ofPackageFiles(entries)),
                        Recipes.ROTA,
                        version());
    }

    private static CommandFailure usage(String message) {
        return CommandFailure.of(ExitCode.USAGE, message);
    }
}
