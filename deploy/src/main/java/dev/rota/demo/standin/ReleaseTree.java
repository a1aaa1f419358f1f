package dev.rota.demo.standin;

import dev.rota.demo.Processes;
import dev.rota.demo.ReleaseFile;
import dev.rota.demo.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A release as some entries of a directory on this machine.
 *
 * @param directory where its files are
 * @param entries the files and directories that belong to it
 */
public record ReleaseTree(String version, Path directory, List<String> entries) {
    private static final Duration WITHIN = Duration.ofMinutes(2);

    /** Installs it as an administrator would: in {@code releases} below the root, with the link {@code current}. */
    public void install(Site site, Path root) throws IOException, InterruptedException {
        Path release = Files.createDirectories(root.resolve("releases").resolve(version));
        run(site, List.of("cp", "--recursive", "--target-directory", release.toString()));
        Files.createSymbolicLink(root.resolve("current"), release);
    }

    /** Packs it like the vendor's tarball, below one top directory. */
    public ReleaseFile pack(Site site, String top) throws IOException, InterruptedException {
        Path file = site.directory().resolve(top + ".tar");
        run(site, List.of("tar", "--create", "--file", file.toString(), "--transform", "s,^," + top + "/,S"));
        return ReleaseFile.of(version, file);
    }

    private void run(Site site, List<String> words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(words);
        command.addAll(entries);
        Processes.Outcome outcome = site.processes().run(command, directory, WITHIN);
        outcome.orThrow(words.get(0));
    }
}
