package dev.rota.contract.artifact;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The table of contents of a bundle: a zip file that makes one artifact out of several files or repository packages. Exactly one
 * of the three parts is used.
 *
 * @param repositoryPackages versions in the node's own repositories, by package name
 * @param packageFiles .deb or .rpm entries; the node reads their architecture from the packages
 * @param files archives, installers or binaries, by architecture
 */
public record BundleManifest(
        Map<String, String> repositoryPackages, List<String> packageFiles, Map<Architecture, String> files) {
    /** The end of a bundle's file name. */
    public static final String SUFFIX = ".rota-bundle";
    /** The name of the manifest, which is the first entry. */
    public static final String ENTRY = "manifest";
    /** The size limit of a manifest. */
    public static final int MAX_BYTES = 1 << 20;

    private static final String HEADER = "rota-bundle 1";

    /** Sorts the parts. Throws {@link IllegalArgumentException} for an invalid name or version. */
    public BundleManifest {
        repositoryPackages = Collections.unmodifiableMap(new TreeMap<>(repositoryPackages));
        packageFiles = packageFiles.stream().sorted().toList();
        files = Collections.unmodifiableMap(new TreeMap<>(files));
        require(
                Stream.of(repositoryPackages.size(), packageFiles.size(), files.size())
                                .filter(size -> size > 0)
                                .count()
                        == 1,
                "a bundle contains either repository packages, package files, or one file per architecture");
        repositoryPackages.forEach((name, version) -> {
            require(isPackageName(name), "'" + name + "' is not a package name");
            require(version.matches("[0-9][A-Za-z0-9.+~^:_-]*(?<!-)"), "'" + version + "' is not a package version");
        });
        Stream.concat(packageFiles.stream(), files.values().stream())
                .forEach(name -> require(name.matches("\\w[\\w.+~-]*"), "'" + name + "' is not a plain file name"));
    }

    /** Whether apt and dnf take the text as one package's name, and not as an option or a wildcard. */
    public static boolean isPackageName(String name) {
        return name.matches("[A-Za-z0-9][A-Za-z0-9._+-]*");
    }

    /** Reads what {@link #text} wrote. Throws {@link IllegalArgumentException} for anything else. */
    public static BundleManifest parse(String text) {
        require(text.startsWith(HEADER + "\n"), "the manifest does not start with '" + HEADER + "'");
        Map<String, String> repository = new TreeMap<>();
        List<String> packages = new ArrayList<>();
        Map<Architecture, String> files = new TreeMap<>();
        for (String line : text.lines().skip(1).toList()) {
            String[] words = line.split(" ", -1);
            if (words.length == 3 && words[0].equals("repository")) {
                repository.put(words[1], words[2]);
            } else if (words.length == 2 && words[0].equals("package")) {
                packages.add(words[1]);
            } else {
                require(
                        words.length == 3
                                && words[0].equals("file")
                                && Architecture.named(words[1]).isPresent(),
                        "invalid manifest line '" + line + "'");
                files.put(Architecture.named(words[1]).orElseThrow(), words[2]);
            }
        }
        return new BundleManifest(repository, packages, files);
    }

    /** The stored form; equal manifests give equal text. */
    public String text() {
        List<String> lines = new ArrayList<>(List.of(HEADER));
        repositoryPackages.forEach((name, version) -> lines.add("repository " + name + " " + version));
        packageFiles.forEach(name -> lines.add("package " + name));
        files.forEach((architecture, name) -> lines.add("file " + architecture.label() + " " + name));
        return String.join("\n", lines) + "\n";
    }

    /** The names of the entries that follow the manifest. */
    public List<String> entries() {
        return files.isEmpty() ? packageFiles : List.copyOf(files.values());
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
