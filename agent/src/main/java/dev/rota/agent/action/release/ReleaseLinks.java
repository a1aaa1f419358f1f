package dev.rota.agent.action.release;

import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.action.Work;
import dev.rota.contract.template.Template;
import dev.rota.contract.template.Values;
import dev.rota.contract.text.Digest;
import dev.rota.contract.version.Version;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The symbolic links by which a recipe selects a release. A target that Rota did not unpack is adopted: the agent records its version and
 * location, so that a rollback can return to it and cleanup keeps it.
 */
public final class ReleaseLinks {
    private static final String ANY_VERSION = "<version>";
    private static final Pattern VERSION_IN_NAME =
            Pattern.compile("\\d+(?:\\.\\d+){2,}(?:[-~.]?(?:alpha|beta|rc)[.-]?\\d*)?", Pattern.CASE_INSENSITIVE);

    private final List<Link> links;

    private ReleaseLinks(List<Link> links) {
        this.links = links;
    }

    /** The links that apply on this node. */
    public static ReleaseLinks of(StepContext context) {
        Map<String, String> values = new TreeMap<>(context.values().asMap());
        values.put(Values.RELEASE_VERSION, ANY_VERSION);
        return new ReleaseLinks(context.recipe().phases().values().stream()
                .flatMap(phase -> phase.actions().stream())
                .filter(action ->
                        action.work() instanceof Work.Link && context.values().applies(action))
                .map(action -> (Work.Link) action.work())
                .filter(link -> Template.names(link.target()).contains(Values.RELEASE_VERSION)
                        && values.keySet().containsAll(Template.names(link.link() + link.target())))
                .map(link -> {
                    Path path = Path.of(Template.expand(link.link(), values));
                    return new Link(
                            path,
                            path.resolveSibling(Template.expand(link.target(), values)),
                            context.places().data().resolve("adopted").resolve(Digest.sha256(path.toString())));
                })
                .toList());
    }

    /** Whether the recipe selects its release in another way. */
    public boolean isEmpty() {
        return links.isEmpty();
    }

    /** Records the current targets that Rota did not unpack. Writes only to the agent's own data directory. */
    public void adopt(Optional<Version> running) throws IOException {
        for (Link link : links) {
            link.adopt(running);
        }
    }

    /** The release that all links point to; empty if that is not certain. */
    public Optional<Version> installed() throws IOException {
        Set<Optional<Version>> found = new HashSet<>();
        for (Link link : links) {
            found.add(link.installed());
        }
        return found.size() == 1 ? found.iterator().next() : Optional.empty();
    }

    /** The releases for which every link has a target. */
    public Set<Version> available() throws IOException {
        List<Set<Version>> perLink = new ArrayList<>();
        for (Link link : links) {
            Set<Version> versions = new TreeSet<>(link.releases().keySet());
            link.adopted().ifPresent(adopted -> versions.add(adopted.version()));
            perLink.add(versions);
        }
        Set<Version> common = perLink.isEmpty() ? new TreeSet<>() : perLink.get(0);
        perLink.forEach(common::retainAll);
        return common;
    }

    /** Makes each adopted release reachable under the path at which the recipe expects that version. */
    void exposeAdopted() throws IOException {
        for (Link link : links) {
            Optional<Adopted> adopted = link.adopted();
            if (adopted.isPresent()
                    && !link.releases().containsKey(adopted.get().version())) {
                Path alias = link.targetOf(adopted.get().version());
                if (!FileTrees.exists(alias)) {
                    Files.createDirectories(alias.resolveSibling(".").normalize());
                    Files.createSymbolicLink(alias, adopted.get().location());
                    DurableFiles.syncParent(alias);
                }
            }
        }
    }

    boolean holdsInstalledRelease(Path directory) throws IOException {
        for (Link link : links) {
            Optional<Path> current = link.current();
            if (current.isPresent() && Files.exists(directory) && current.get().startsWith(directory.toRealPath())) {
                return true;
            }
        }
        return false;
    }

    /** Whether a directory holds an adopted release that is not the installed one. */
    boolean holdsReplacedRelease(Path directory) throws IOException {
        for (Link link : links) {
            Optional<Adopted> adopted = link.adopted();
            if (adopted.isPresent() && !link.current().equals(adopted.map(Adopted::location))) {
                Path expected = link.releases().get(adopted.get().version());
                if (expected != null && expected.normalize().startsWith(directory.normalize())) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The real paths of the installed, the previous and the adopted release. */
    Set<Path> inUse() throws IOException {
        Set<Path> paths = new HashSet<>();
        for (Link link : links) {
            link.current().ifPresent(paths::add);
            resolved(LinkAction.previous(link.path())).ifPresent(paths::add);
            link.adopted().map(Adopted::location).ifPresent(paths::add);
        }
        return paths;
    }

    private static Optional<Path> resolved(Path link) throws IOException {
        return Files.isSymbolicLink(link) && Files.exists(link) ? Optional.of(link.toRealPath()) : Optional.empty();
    }

    private record Adopted(Version version, Path location) {}

    private record Link(Path path, Path targetPattern, Path adoptionFile) {
        Optional<Path> current() throws IOException {
            return resolved(path);
        }

        Map<Version, Path> releases() throws IOException {
            return ReleaseDirectories.find(targetPattern, ANY_VERSION);
        }

        Path targetOf(Version version) {
            return Path.of(targetPattern.toString().replace(ANY_VERSION, version.text()));
        }

        Optional<Adopted> adopted() throws IOException {
            return DurableFiles.readText(adoptionFile)
                    .map(text -> text.split("\n", 2))
                    .filter(parts -> parts.length == 2)
                    .flatMap(parts -> Version.tryParse(parts[0]).map(v -> new Adopted(v, Path.of(parts[1]))))
                    .filter(adopted -> Files.exists(adopted.location()));
        }

        Optional<Version> installed() throws IOException {
            Optional<Path> target = current();
            if (target.isEmpty()) {
                return Optional.empty();
            }
            Optional<Version> located = located(target.get());
            return adopted()
                    .filter(adopted -> adopted.location().equals(target.get()))
                    .map(Adopted::version)
                    .or(() -> located)
                    .or(() -> named(target.get()));
        }

        void adopt(Optional<Version> running) throws IOException {
            Optional<Path> target = current();
            if (target.isEmpty() || unpackedByRota(target.get())) {
                return;
            }
            Optional<Adopted> known = adopted();
            Optional<Version> version;
            if (known.map(Adopted::location).equals(target)) {
                version = running;
            } else {
                Optional<Version> located = located(target.get());
                if (located.isPresent() && known.isPresent()) {
                    // Some recipes create their release directories without a marker; only the first predates Rota.
                    return;
                }
                version = located.or(() -> running).or(() -> named(target.get()));
            }
            Optional<Adopted> now = version.map(v -> new Adopted(v, target.get()));
            if (now.isPresent() && !now.equals(known)) {
                DurableFiles.directories(adoptionFile.resolveSibling(".").normalize());
                DurableFiles.write(adoptionFile, now.get().version().text() + "\n" + target.get());
            }
        }

        private Optional<Version> located(Path target) throws IOException {
            for (Map.Entry<Version, Path> release : releases().entrySet()) {
                if (release.getValue().toRealPath().equals(target)) {
                    return Optional.of(release.getKey());
                }
            }
            return Optional.empty();
        }

        /** A name such as etcd-3.3 may stand for a whole series, so only one complete version counts. */
        private static Optional<Version> named(Path target) {
            List<String> found = VERSION_IN_NAME
                    .matcher(String.valueOf(target.getFileName()))
                    .results()
                    .map(MatchResult::group)
                    .toList();
            return found.size() == 1 ? Version.tryParse(found.get(0)) : Optional.empty();
        }

        private static boolean unpackedByRota(Path target) throws IOException {
            for (Path directory = target; directory != null; directory = directory.getParent()) {
                if (UnpackAction.marker(directory).isPresent()) {
                    return true;
                }
            }
            return false;
        }
    }
}
