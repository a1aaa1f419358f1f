package dev.rota.demo.ejabberd;

import dev.rota.demo.Processes;
import dev.rota.demo.ReleaseFile;
import dev.rota.demo.Site;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The output of {@code deploy/ejabberd/prepare.sh}: Erlang, haproxy and the release artifacts. It is cached between runs. */
final class Kit {
    /** The releases, oldest first; the cluster starts on the first. */
    static final List<String> VERSIONS = List.of("23.01", "23.04", "24.12");

    private static final int CANNOT = 77;
    private static final Duration PREPARE_WITHIN = Duration.ofMinutes(10);

    private final Path directory;
    private final Path cache;
    private final Processes processes;

    Kit(Site site) {
        this.directory = site.repository().resolve("deploy/ejabberd").toAbsolutePath();
        this.cache = site.cache().resolve("ejabberd");
        this.processes = site.processes();
    }

    /**
     * Builds whatever is not cached.
     *
     * @throws Unavailable if this platform cannot build it
     */
    void prepare() throws IOException, InterruptedException, Unavailable {
        Processes.Outcome outcome = processes.run(
                List.of(directory.resolve("prepare.sh").toString(), cache.toString()),
                Map.of(),
                directory,
                PREPARE_WITHIN,
                line -> System.err.println("  " + line));
        if (outcome.exit() == CANNOT) {
            throw new Unavailable(outcome.output()
                    .lines()
                    .reduce((before, last) -> last)
                    .orElse("not supported on this platform")
                    .replaceFirst("^prepare: cannot: ", ""));
        }
        outcome.orThrow("preparing ejabberd's releases");
    }

    /** Path of {@code erl}, {@code epmd} or {@code haproxy}. */
    Path program(String name) {
        return cache.resolve("runtime/bin").resolve(name);
    }

    /** The release's artifact. */
    Path artifact(String version) {
        return cache.resolve("ejabberd-" + version + ".tar.gz");
    }

    List<ReleaseFile> releases() {
        return VERSIONS.stream().map(v -> ReleaseFile.of(v, artifact(v))).toList();
    }
}
