package dev.rota.agent.exec.sandbox;

import dev.rota.agent.exec.BundledScripts;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.FileModes;
import dev.rota.agent.file.FileTrees;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Builds the command line of a bubblewrap sandbox. Its root is a read-only mirror of the host, and everything writable in it lies in
 * one scratch directory.
 */
public final class Sandbox {
    /** The capabilities needed to switch users and own files, by bit number. */
    static final Map<Integer, String> CAPABILITIES = new TreeMap<>(Map.of(
            0, "CAP_CHOWN",
            1, "CAP_DAC_OVERRIDE",
            3, "CAP_FOWNER",
            4, "CAP_FSETID",
            5, "CAP_KILL",
            6, "CAP_SETGID",
            7, "CAP_SETUID",
            10, "CAP_NET_BIND_SERVICE"));

    private static final Path TMP = Path.of("/tmp");
    private static final Path RUN = Path.of("/run");
    private static final Path HOSTS = Path.of("/etc/hosts");
    private static final List<String> UNMIRRORED = List.of("/proc", "/sys", "/dev", "/run");
    private static final Set<String> SYSTEM_RUN = Set.of("systemd", "user", "udev", "credentials", "host", "netns");
    private static final Pattern ADDRESS = Pattern.compile("\\d+(\\.\\d+){3}|[0-9A-Fa-f.]*(:[0-9A-Fa-f.]*){2,}");
    private static final int STICKY = 01777;

    private final Path directory;
    private final List<Bind> binds = new ArrayList<>();
    private final Set<String> names = new LinkedHashSet<>(List.of("localhost"));
    private final Set<String> addresses = new TreeSet<>();

    private record Bind(Path from, Path to, boolean isDirectory, boolean writable) {}

    /** Creates the sandbox's private directories in a new directory, which must be given as a real path. */
    public Sandbox(Path directory) throws IOException {
        this.directory = directory;
        Files.createDirectory(directory);
        Files.createDirectory(directory.resolve("mirror"));
        mount(create("tmp", STICKY), TMP);
        mount(create("shm", STICKY), Path.of("/dev/shm"));
        Path run = create("run", 0755);
        copyDirectories(RUN, run, 2);
        mount(run, RUN);
        mount(Files.createFile(directory.resolve("hosts")), FileTrees.realPath(HOSTS));
        for (NetworkInterface device : NetworkInterface.networkInterfaces().toList()) {
            device.inetAddresses()
                    .filter(address -> !address.isLinkLocalAddress() && !address.isLoopbackAddress())
                    .forEach(address -> addresses.add(address.getHostAddress().replaceFirst("%.*", "")));
        }
    }

    private Path create(String name, int mode) throws IOException {
        Path made = Files.createDirectory(directory.resolve(name));
        FileModes.set(made, mode);
        return made;
    }

    private static void copyDirectories(Path from, Path to, int depth) throws IOException {
        try (DirectoryStream<Path> entries =
                Files.newDirectoryStream(from, entry -> Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS))) {
            for (Path entry : entries) {
                if (from.equals(RUN) && SYSTEM_RUN.contains(String.valueOf(entry.getFileName()))) {
                    continue;
                }
                Path copy = Files.createDirectory(to.resolve(entry.getFileName()));
                if (depth > 1) {
                    copyDirectories(entry, copy, depth - 1);
                }
                if (RunAs.agentIsRoot()) {
                    FileTrees.chown(copy, id(entry, "uid"), id(entry, "gid"));
                    FileModes.set(copy, FileModes.of(entry));
                }
            }
        } catch (AccessDeniedException | NoSuchFileException e) {
            // What the agent cannot list, or what has just been removed, is not needed.
        }
    }

    private static int id(Path path, String kind) throws IOException {
        return (int) Files.getAttribute(path, "unix:" + kind);
    }

    /** Shows a part of the scratch directory, writable, at a real path. */
    public void mount(Path from, Path to) {
        binds.add(new Bind(from, to, Files.isDirectory(from), true));
    }

    /** Shows a real path of the host, read-only, at another one. */
    void mirror(Path from, Path to) {
        binds.add(new Bind(Path.of(root() + from.toString()), to, Files.isDirectory(from), false));
    }

    private Path root() {
        return directory.resolve("mirror/root");
    }

    /** Keeps an existing file or directory of the host visible if a mount so far would cover it. */
    public void keep(Path path) throws IOException {
        if (Files.exists(path)) {
            Path real = path.toRealPath();
            if (covering(real).filter(Bind::writable).isPresent()) {
                mirror(real, real);
            }
        }
    }

    private Optional<Bind> covering(Path path) {
        return binds.stream()
                .filter(bind -> path.startsWith(bind.to()))
                .reduce((a, b) -> a.to().getNameCount() > b.to().getNameCount() ? a : b);
    }

    /** Keeps the directories of the host's {@code /tmp} visible that a text refers to. */
    public void keepTemporary(String text) throws IOException {
        Matcher named = Pattern.compile("(?<![\\w./-])/tmp/(?!\\.\\.?(/|$))[^/\\s:,;\"'\\x00]+")
                .matcher(text);
        while (named.find()) {
            Path path = Path.of(named.group());
            if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                keep(path);
            }
        }
    }

    /** Covers a file or directory of the host, if it exists and would be visible. */
    public void hide(Path path) throws IOException {
        if (!Files.exists(path)
                || covering(path.toRealPath()).filter(Bind::writable).isPresent()) {
            return;
        }
        String name = "hidden-" + binds.size();
        Path empty = Files.isDirectory(path) ? create(name, 0755) : Files.createFile(directory.resolve(name));
        mount(empty, path.toRealPath());
    }

    /**
     * Maps a host name or an address to the sandbox's loopback interface.
     *
     * @throws IllegalArgumentException if it is neither
     */
    public void host(String host) {
        String plain = host.replaceAll("^\\[|]$", "");
        if (ADDRESS.matcher(plain).matches()) {
            if (!plain.matches("127\\..*|0\\.0\\.0\\.0|::1?")) {
                addresses.add(plain);
            }
        } else if (plain.matches("\\w[\\w.-]*")) {
            names.add(plain);
        } else {
            throw new IllegalArgumentException("'" + host + "' is not a host name or an IP address");
        }
    }

    /** The paths below which the sandbox can write. */
    List<Path> writable() {
        return binds.stream().filter(Bind::writable).map(Bind::to).toList();
    }

    /** Writes the sandbox's files, and returns the command line that runs a program in it. */
    public List<String> command(List<String> program) throws IOException {
        writeFiles();
        for (Bind bind : binds) {
            createParents(bind.to().resolveSibling(""));
        }
        boolean root = RunAs.agentIsRoot();
        List<String> argv = new ArrayList<>(List.of("unshare", "--mount", "--propagation", "slave", "--net"));
        if (!root) {
            argv.addAll(List.of("--user", "--map-root-user"));
        }
        argv.addAll(List.of("/bin/sh", directory.resolve("enter.sh").toString(), directory.toString()));
        argv.addAll(List.of("bwrap", "--unshare-pid", "--unshare-ipc", "--unshare-uts", "--die-with-parent"));
        argv.addAll(List.of("--new-session", "--chdir", "/", "--cap-drop", "ALL"));
        if (root) {
            CAPABILITIES.values().forEach(name -> argv.addAll(List.of("--cap-add", name)));
        } else {
            Path self = Path.of("/proc/self");
            argv.addAll(List.of("--unshare-user", "--uid", "" + id(self, "uid"), "--gid", "" + id(self, "gid")));
        }
        argv.addAll(List.of("--ro-bind", root().toString(), "/", "--dev", "/dev", "--proc", "/proc"));
        argv.addAll(List.of("--ro-bind", "/sys", "/sys"));
        binds.stream()
                .sorted(Comparator.comparingInt(bind -> bind.to().getNameCount()))
                .forEach(bind -> argv.addAll(List.of(
                        bind.writable() ? "--bind" : "--ro-bind",
                        bind.from().toString(),
                        bind.to().toString())));
        argv.addAll(List.of("--remount-ro", "/dev", "--remount-ro", "/proc", "--"));
        argv.addAll(program);
        return argv;
    }

    /** Bubblewrap would create the missing parents of a mount point for root alone. */
    private void createParents(Path parent) throws IOException {
        Optional<Bind> outer = covering(parent).filter(Bind::writable);
        if (outer.isPresent()) {
            Path from = outer.get().from();
            Path place = FileTrees.realPath(from.resolve(outer.get().to().relativize(parent)));
            if (place.startsWith(from)) {
                DurableFiles.directories(place, FileModes.permissions(0755));
            }
        }
    }

    private void writeFiles() throws IOException {
        Files.writeString(directory.resolve("enter.sh"), BundledScripts.load(Sandbox.class, "enter.sh"));
        Files.write(directory.resolve("addresses"), addresses);
        Files.write(
                directory.resolve("mounts"),
                MountEntry.all().stream()
                        .filter(mount -> !Set.of("autofs", "nsfs", "proc").contains(mount.type()))
                        .map(MountEntry::point)
                        .filter(point -> point.getNameCount() > 0 && isMirrored(point))
                        .map(Path::toString)
                        .sorted()
                        .distinct()
                        .toList());
        Files.write(
                directory.resolve("points"),
                binds.stream()
                        .filter(bind -> !Files.exists(bind.to()) && isMirrored(bind.to()))
                        .map(bind -> bind.to() + (bind.isDirectory() ? "/" : ""))
                        .toList());
        String known = Files.exists(HOSTS) ? Files.readString(HOSTS, StandardCharsets.ISO_8859_1) : "";
        String own = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        String mapped = names.stream().map(name -> "127.0.0.1 " + name + "\n").collect(Collectors.joining());
        Path hosts = directory.resolve("hosts");
        Files.writeString(hosts, mapped + known + "\n127.0.0.1 " + own + "\n", StandardCharsets.ISO_8859_1);
        FileModes.set(hosts, 0644);
    }

    private static boolean isMirrored(Path path) {
        return UNMIRRORED.stream().noneMatch(path::startsWith)
                && !path.toString().contains("\n");
    }
}
