package dev.rota.agent.action.packages;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.exec.BundledScripts;
import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.artifact.ArtifactFormat;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.version.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The node's package manager, driven through {@code apt.sh} or {@code dnf.sh}. A package is called {@code NAME}, or
 * {@code NAME:ARCH} for a foreign architecture. A spec is {@code PACKAGE=VERSION} or the absolute path of a package file.
 */
public final class PackageManager {
    private static final String RESULT = "rota: ";
    private static final int MAX_REASON = 600;

    private final ArtifactFormat format;
    private final String script;
    private final Deadline deadline;

    private PackageManager(ArtifactFormat format, Deadline deadline) {
        this.format = format;
        this.deadline = deadline;
        this.script = String.join(
                "\n",
                BundledScripts.load(PackageManager.class, "packages.sh"),
                BundledScripts.load(PackageManager.class, format == ArtifactFormat.DEB ? "apt.sh" : "dnf.sh"),
                "\"op_$1\" \"${@:2}\"");
    }

    /** A package in the database; it is not complete after a failed or interrupted installation. */
    public record Installed(String version, boolean complete, boolean held, long bytes) {}

    /** A package file that has been read to its end. */
    record PackageFile(Path path, String name, String version, List<String> replaces) {}

    /** What a request would change: the versions to install, in order, and the packages to remove. */
    record Transaction(Map<String, String> installs, List<String> removals) {
        List<String> names() {
            return Stream.concat(removals.stream(), installs.keySet().stream()).toList();
        }
    }

    /** The manager that has installed a package; fails if there is none. */
    public static PackageManager owning(String name, Deadline deadline)
            throws ActionFailure, IOException, InterruptedException {
        for (ArtifactFormat format : List.of(ArtifactFormat.DEB, ArtifactFormat.RPM)) {
            PackageManager manager = new PackageManager(format, deadline);
            if (manager.installed(List.of(name)).containsKey(name)) {
                return manager;
            }
        }
        throw notInstalled(name);
    }

    /** The manager of this host's packages. */
    public static PackageManager ofHost(Deadline deadline) {
        return new PackageManager(
                Files.exists(Path.of("/var/lib/dpkg/status")) ? ArtifactFormat.DEB : ArtifactFormat.RPM, deadline);
    }

    /** The packages that have installed these files. */
    public List<String> owners(Collection<Path> files) throws ActionFailure, IOException, InterruptedException {
        return firstColumn(run("find the packages of files", List.of("owners"), files));
    }

    /** Whether a file is as a package has installed it; empty if no package has a digest of it. */
    public Optional<Boolean> isUntouched(Path file) throws ActionFailure, IOException, InterruptedException {
        return firstColumn(run("compare " + file + " with its package", List.of("untouched"), List.of(file))).stream()
                .findFirst()
                .map("yes"::equals);
    }

    /** Installs packages from the repositories, and starts none of their services. A spec may also be a plain name. */
    public void provide(Collection<String> specs) throws ActionFailure, IOException, InterruptedException {
        run("install " + String.join(" ", specs), List.of("provide"), specs);
    }

    private static ActionFailure notInstalled(String name) {
        return new ActionFailure(
                StepCode.NOT_PROVEN, "package " + name + " is not installed according to dpkg and rpm");
    }

    /** The release in a package's version: {@code 1:24.12+dfsg-3~bpo12+1} is 24.12, and {@code 2.0~rc1-1} is 2.0-rc1. */
    public static Optional<Version> release(String packageVersion) {
        String upstream = Version.upstream(packageVersion);
        return Version.tryParse(upstream).or(() -> Version.tryParse(upstream.replaceFirst("~.*", "")));
    }

    ArtifactFormat format() {
        return format;
    }

    public Installed installed(String name) throws ActionFailure, IOException, InterruptedException {
        return Optional.ofNullable(installed(List.of(name)).get(name)).orElseThrow(() -> notInstalled(name));
    }

    /** Those of the packages that are installed, even partly. */
    public Map<String, Installed> installed(Collection<String> names)
            throws ActionFailure, IOException, InterruptedException {
        Map<String, Installed> found = new TreeMap<>();
        for (List<String> row : run("read the package database", List.of("installed"), names)) {
            found.put(
                    row.get(0),
                    new Installed(
                            row.get(1),
                            row.get(2).equals("complete"),
                            row.get(3).equals("held"),
                            1024 * Long.parseLong(row.get(4))));
        }
        found.keySet().retainAll(names);
        return found;
    }

    /** Those of the packages that are marked as installed automatically. */
    List<String> automatic(Collection<String> names) throws ActionFailure, IOException, InterruptedException {
        return firstColumn(run("read the package marks", List.of("automatic"), names));
    }

    List<PackageFile> inspect(List<Path> files) throws ActionFailure, IOException, InterruptedException {
        List<PackageFile> found = new ArrayList<>();
        for (List<String> row : run("read a package", List.of("inspect"), files)) {
            found.add(new PackageFile(files.get(found.size()), row.get(0), row.get(1), row.subList(2, row.size())));
        }
        return found;
    }

    /** Inspects this manager's package files in a directory, which may be missing. */
    List<PackageFile> inspectDirectory(Path directory) throws ActionFailure, IOException, InterruptedException {
        String suffix = format == ArtifactFormat.DEB ? ".deb" : ".rpm";
        return inspect(FileTrees.entriesIfAny(directory).stream()
                .filter(file -> file.toString().endsWith(suffix))
                .toList());
    }

    /** Updates the repository metadata; fails unless every repository answered. */
    void refresh() throws ActionFailure, IOException, InterruptedException {
        output("update the package lists", List.of("refresh"));
    }

    /** The versions of a package in the repositories, newest first. */
    List<String> available(String name) throws ActionFailure, IOException, InterruptedException {
        return firstColumn(run("list the versions of " + name, List.of("available"), List.of(name)));
    }

    /** The package's newest version for each release, after a refresh that every repository answered. */
    public NavigableMap<Version, String> releases(String name) throws ActionFailure, IOException, InterruptedException {
        refresh();
        NavigableMap<Version, String> found = new TreeMap<>();
        available(name).forEach(version -> release(version).ifPresent(release -> found.putIfAbsent(release, version)));
        return found;
    }

    /** Simulates an installation with the repositories. */
    Transaction resolve(Collection<String> specs) throws ActionFailure, IOException, InterruptedException {
        return transaction(run("resolve the dependencies", List.of("resolve"), specs));
    }

    /** Simulates an installation without any repository. */
    Transaction resolveOffline(Collection<String> specs) throws ActionFailure, IOException, InterruptedException {
        return transaction(
                run("satisfy the dependencies with the packages on this node", List.of("resolve_offline"), specs));
    }

    /** Downloads those specs of a complete transaction that are not files yet. */
    List<PackageFile> download(Collection<String> specs, Path directory)
            throws ActionFailure, IOException, InterruptedException {
        run("download the packages", List.of("download", directory.toString()), specs);
        return inspectDirectory(directory);
    }

    /** Fails unless {@link #secure} has a source for this installed version. */
    void requireSecurable(String spec) throws ActionFailure, IOException, InterruptedException {
        run("keep the installed package", List.of("securable"), List.of(spec));
    }

    /** Gets the files of installed versions from the cache or the repositories; apt otherwise rebuilds them. */
    List<PackageFile> secure(Collection<String> specs, Path directory)
            throws ActionFailure, IOException, InterruptedException {
        run("get the installed packages", List.of("secure", directory.toString()), specs);
        return inspectDirectory(directory);
    }

    void extract(List<Path> files, Path directory) throws ActionFailure, IOException, InterruptedException {
        run("extract the packages", List.of("extract", directory.toString()), files);
    }

    /** The command for an operation of the script and its arguments. */
    CommandLine command(List<String> arguments) {
        List<String> argv = new ArrayList<>(List.of("bash", "-c", script, "rota-package"));
        argv.addAll(arguments);
        return new CommandLine(argv, Map.of("ROTA_USE_PROXY", "yes"), Optional.empty(), Optional.empty(), RunAs.self());
    }

    /** A failure that quotes the end of the output, where package managers give their reason. */
    static ActionFailure failure(String purpose, String output) {
        String reason = output.replaceAll("(?m)^(" + RESULT + "|Reading |Building ).*$", "")
                .replaceAll("://[^/\\s]*@", "://")
                .strip()
                .replaceAll("\\s+", " ");
        return new ActionFailure(
                StepCode.EXIT_STATUS,
                "cannot " + purpose + ": "
                        + (reason.length() > MAX_REASON
                                ? "..." + reason.substring(reason.length() - MAX_REASON)
                                : reason),
                output);
    }

    private List<List<String>> run(String purpose, List<String> operation, Collection<?> subjects)
            throws ActionFailure, IOException, InterruptedException {
        if (subjects.isEmpty()) {
            return List.of();
        }
        return output(
                        purpose,
                        Stream.concat(operation.stream(), subjects.stream().map(Object::toString))
                                .toList())
                .lines()
                .filter(line -> line.startsWith(RESULT))
                .map(line -> List.of(line.substring(RESULT.length()).strip().split(" +", -1)))
                .toList();
    }

    private String output(String purpose, List<String> arguments)
            throws ActionFailure, IOException, InterruptedException {
        CommandRunner.Result result = CommandRunner.run(command(arguments), deadline.remaining());
        if (result.timedOut()) {
            throw new ActionFailure(StepCode.TIMED_OUT, "cannot " + purpose + " before the deadline", result.output());
        }
        if (result.exit() != 0) {
            throw failure(purpose, result.output());
        }
        if (result.truncated()) {
            throw new ActionFailure(StepCode.UNEXPECTED_OUTPUT, "cannot " + purpose + ": the output is too long");
        }
        return result.output();
    }

    private static List<String> firstColumn(List<List<String>> rows) {
        return rows.stream().map(row -> row.get(0)).distinct().toList();
    }

    private static Transaction transaction(List<List<String>> rows) {
        Map<String, String> installs = new LinkedHashMap<>();
        rows.stream().filter(row -> row.size() > 1).forEach(row -> installs.put(row.get(0), row.get(1)));
        return new Transaction(
                installs,
                firstColumn(rows).stream()
                        .filter(name -> !installs.containsKey(name))
                        .toList());
    }
}
