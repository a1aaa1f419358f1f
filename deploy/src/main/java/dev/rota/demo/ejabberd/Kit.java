package dev.rota.demo.ejabberd;

import dev.rota.demo.Processes;
import dev.rota.demo.ReleaseFile;
import dev.rota.demo.Site;
import dev.rota.demo.Unavailable;
import dev.rota.demo.standin.Tools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The output of {@code deploy/ejabberd/prepare.sh}: Erlang, haproxy and the release artifacts. It is cached between runs. */
final class Kit {
    /** The releases, oldest first; the cluster starts on the first. */
    static final List<String> VERSIONS = List.of("23.01", "23.04", "24.12");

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
        List<String> command = List.of(directory.resolve("prepare.sh").toString(), cache.toString());
        Tools.prepare(processes, command, directory, "preparing ejabberd's releases");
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
