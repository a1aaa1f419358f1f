package dev.rota.coordinator.artifact.source;

import dev.rota.contract.recipe.ComposeProducts;
import dev.rota.contract.version.Version;
import dev.rota.contract.yaml.ConfigException;
import dev.rota.contract.yaml.YamlDocument;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.input.EncodedText;
import dev.rota.notefile.NoteNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * A product's directory on a mirror, as its {@code index.yaml} describes it.
 *
 * @param releases empty if the nodes get them from their own repositories or registry
 * @param notes paths below {@code notes/}; empty if the index does not list them
 */
record MirrorIndex(URI directory, Optional<List<Entry>> releases, Optional<List<String>> notes) {
    record Entry(Version version, Optional<Instant> published, List<PublishedFile> files) {}

    /** A local directory needs no index if it has only notes, and a Compose application needs no directory. */
    static MirrorIndex read(URI mirror, String product, Downloads downloads) throws IOException {
        URI directory = mirror.resolve(product + "/");
        URI url = directory.resolve("index.yaml");
        Optional<byte[]> bytes = downloads.read(url, Downloads.MAX_METADATA);
        if (bytes.isEmpty()) {
            // An application's releases are in its registry, and few have notes.
            boolean needsNothing =
                    ComposeProducts.isGeneric(product) && (!isLocal(mirror) || Files.isDirectory(Path.of(mirror)));
            boolean hasNotes =
                    isLocal(directory) && Files.isDirectory(Path.of(directory).resolve("notes"));
            if (!needsNothing && !hasNotes) {
                throw new IOException("the mirror has no " + Downloads.shown(url)
                        + (isLocal(directory) ? ", and no directory notes beside it" : ""));
            }
            return new MirrorIndex(directory, Optional.empty(), Optional.empty());
        }
        try {
            YamlMap map = YamlDocument.parse(EncodedText.of(bytes.get()).decodeLeniently(), Downloads.shown(url))
                    .map();
            map.allowOnly("releases", "notes");
            Set<Version> seen = new TreeSet<>();
            MirrorIndex index = new MirrorIndex(
                    directory,
                    map.get("releases").map(list -> list.list(n -> entry(n.map(), directory, seen))),
                    map.get("notes").map(list -> list.list(MirrorIndex::path)));
            map.problems().throwIfAny();
            return index;
        } catch (ConfigException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static Entry entry(YamlMap map, URI directory, Set<Version> seen) {
        map.allowOnly("version", "date", "file", "sha256", "checksum", "signature");
        Version version = Version.parse("0");
        Optional<Instant> published = Optional.empty();
        try {
            version = Version.parseInput(map.require("version").word());
            published = map.get("date")
                    .map(n -> LocalDate.parse(n.word())
                            .atStartOfDay(ZoneOffset.UTC)
                            .toInstant());
        } catch (IllegalArgumentException e) {
            map.problem(String.valueOf(e.getMessage()));
        } catch (DateTimeParseException e) {
            map.require("date").problem("expected a date as YYYY-MM-DD");
        }
        if (!seen.add(version)) {
            map.problem("version " + version + " is listed twice");
        }
        YamlNode file = map.require("file");
        List<String> names = file.isList() ? file.list(MirrorIndex::path) : List.of(path(file));
        String sha256 = map.get("sha256").map(YamlNode::word).orElse("");
        if (names.isEmpty()) {
            file.problem("expected at least one file");
        }
        if (map.has("sha256") && (names.size() > 1 || !sha256.matches("\\p{XDigit}{64}"))) {
            map.require("sha256").problem("expected 64 hexadecimal digits, for a single file");
        }
        BiFunction<String, String, Optional<URI>> beside =
                (key, name) -> map.get(key).map(n -> resolve(directory, path(n).replace("{file}", name)));
        return new Entry(
                version,
                published,
                names.stream()
                        .map(name -> new PublishedFile(
                                resolve(directory, name),
                                sha256,
                                beside.apply("checksum", name),
                                beside.apply("signature", name)))
                        .toList());
    }

    private static String path(YamlNode node) {
        String path = node.word().replaceFirst("^\\./", "");
        if (Stream.of(path.split("/", -1)).anyMatch(name -> name.matches("\\.*|(?s).*[\\\\\\p{Cntrl}].*"))) {
            node.problem("expected a relative path without '..', found '" + path + "'");
            return "invalid";
        }
        return path;
    }

    private static URI resolve(URI directory, String path) {
        return directory.resolve(URLEncoder.encode(path, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/"));
    }

    private static boolean isLocal(URI url) {
        return url.getScheme().equals("file");
    }

    /** The listed notes by their paths, or else the documents in a local directory. */
    SortedMap<String, URI> noteFiles() throws IOException {
        URI base = directory.resolve("notes/");
        SortedMap<String, URI> found = new TreeMap<>();
        notes.orElse(List.of()).forEach(path -> found.put(path, resolve(base, path)));
        if (notes.isEmpty() && isLocal(base) && Files.exists(Path.of(base))) {
            try (Stream<Path> files = Files.walk(Path.of(base), FileVisitOption.FOLLOW_LINKS)) {
                files.filter(file -> !Files.isDirectory(file))
                        .forEach(
                                file -> found.put(Path.of(base).relativize(file).toString(), file.toUri()));
            } catch (IOException | UncheckedIOException e) {
                throw new IOException("cannot read all of " + base.getPath() + ": " + e, e);
            }
            found.keySet().removeIf(path -> ("/" + path).contains("/.") || !NoteNames.document(path));
        }
        return found;
    }
}
