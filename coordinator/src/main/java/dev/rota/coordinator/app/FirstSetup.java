package dev.rota.coordinator.app;

import static dev.rota.enrollment.YamlText.quoted;

import dev.rota.coordinator.app.common.DataLayout;
import dev.rota.coordinator.app.common.Ownership;
import dev.rota.coordinator.security.Authority;
import dev.rota.coordinator.security.Credentials;
import dev.rota.coordinator.security.Names;
import dev.rota.coordinator.security.Role;
import dev.rota.enrollment.IdentityFiles;
import dev.rota.enrollment.LocalHost;
import dev.rota.file.DurableFiles;
import dev.rota.input.UserPaths;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What {@code init} does beyond certificates: the configuration, the first admin and the unit.
 *
 * @param addresses of this host; operators are given the first
 * @param identity the admin's identity directory
 * @param local whether it serves only this host's applications, most of which have no tested upgrades
 */
record FirstSetup(
        Path config,
        Path data,
        String name,
        List<String> addresses,
        String listen,
        String admin,
        Path identity,
        Optional<String> mirror,
        boolean local) {
    static final Path SYSTEM_CONFIG = Path.of("/etc/rota/coordinator.yaml");
    static final Path SYSTEM_DATA = Path.of("/var/lib/rota");
    static final String UNIT = "rota-coordinator.service";

    private static final String USER = "rota";
    private static final Duration START_LIMIT = Duration.ofSeconds(60);
    private static final Pattern LISTEN = Pattern.compile("(?:\\[([0-9A-Fa-f:.]+)]|([A-Za-z0-9._-]+)):(\\d{1,5})");

    /** Fails before anything is written. */
    void check() throws IOException {
        Names.require("operator", admin);
        var unused = socket();
        IdentityFiles files = IdentityFiles.in(identity);
        Path authority = DataLayout.authority(data).resolve(Credentials.CA_FILE);
        for (Path file : List.of(config, authority, files.ca(), files.certificate(), files.key())) {
            if (Files.exists(file)) {
                throw new FileAlreadyExistsException(
                        file.toString(),
                        null,
                        "already exists and is never overwritten; "
                                + (file.equals(config) || file.equals(authority)
                                        ? "this coordinator is set up"
                                        : "choose another directory with --identity"));
            }
            requireWritable(file);
        }
    }

    /** Gives the data directory to the package's user, if the package's unit will run this configuration. */
    void prepareData() throws IOException {
        if (!config.equals(SYSTEM_CONFIG) || !Ownership.isRoot() || home(USER).isEmpty()) {
            return;
        }
        Files.createDirectories(Objects.requireNonNull(data.getParent()));
        Files.createDirectories(
                data, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        UserPrincipalLookupService users = data.getFileSystem().getUserPrincipalLookupService();
        PosixFileAttributeView directory = Files.getFileAttributeView(data, PosixFileAttributeView.class);
        directory.setOwner(users.lookupPrincipalByName(USER));
        directory.setGroup(users.lookupPrincipalByGroupName(USER));
    }

    void writeIdentity(Authority authority) throws IOException {
        Path existing = existingAncestor(identity);
        authority.issueOperator(admin, Role.ADMIN).writeTo(identity);
        DurableFiles.replace(identity.resolve(IdentityFiles.COORDINATORS), address() + "\n", "rw-r--r--");
        Ownership.inherit(
                existing.equals(identity)
                        ? identity
                        : existing.resolve(existing.relativize(identity).getName(0)));
    }

    void write(Authority authority) throws IOException {
        writeIdentity(authority);
        writeConfiguration("""
                # Nodes that join with a token need no entry here. Reload this file with SIGHUP.
                name: %s
                data: %s
                listen: %s
                # An upgrade needs a verdict if %sits notes have passages to review; see 'rota help releases review'.
                review: %s
                # The web console ('rota console' signs you in), and Prometheus metrics:
                # web: {listen: "0.0.0.0:8443"}
                # metrics: {listen: "127.0.0.1:9743"}
                """.formatted(
                                quoted(name),
                                quoted(data),
                                quoted(listen),
                                local ? "" : "it is untested or ",
                                local ? "passages" : "always")
                + (local ? "# On loopback, an agent that ends is noticed at once.\nheartbeat: 15s\n" : "")
                + mirror.map(m -> "releases:\n  mirror: " + quoted(m) + "\n").orElse(""));
        writeEnvironment();
    }

    void writeEnvironment() throws IOException {
        Path environment = config.resolveSibling("coordinator.env");
        if (local && config.equals(SYSTEM_CONFIG) && !Files.exists(environment)) {
            DurableFiles.replace(
                    environment,
                    "# Saves memory. Remove this line if the coordinator is to serve hundreds of nodes.\nROTA_SMALL=yes\n",
                    "rw-r--r--");
        }
    }

    /** Writes the configuration file, which the coordinator's group may read. */
    void writeConfiguration(String text) throws IOException {
        Files.createDirectories(Objects.requireNonNull(config.getParent()));
        DurableFiles.replace(config, text, "rw-r-----");
        if (Ownership.isRoot()) {
            Files.getFileAttributeView(config, PosixFileAttributeView.class)
                    .setGroup(Files.readAttributes(data, PosixFileAttributes.class)
                            .group());
        }
    }

    /** Starts the package's unit and waits for its port. False if this host has no such unit for this configuration. */
    boolean start() throws IOException, InterruptedException {
        if (!config.equals(SYSTEM_CONFIG) || !LocalHost.hasUnit(UNIT)) {
            return false;
        }
        if (accepts()) {
            throw new IOException(
                    listen + " is in use; change 'listen' in " + config + ", then: systemctl enable --now " + UNIT);
        }
        LocalHost.enableAndRestart(UNIT);
        long end = System.nanoTime() + START_LIMIT.toNanos();
        while (!accepts()) {
            if (System.nanoTime() - end > 0) {
                throw new IOException("the coordinator does not listen on " + listen + "; see: journalctl -u " + UNIT);
            }
            TimeUnit.MILLISECONDS.sleep(100);
        }
        return true;
    }

    /** Where operators reach this coordinator. */
    String address() {
        String host = addresses.get(0);
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + socket().getPort();
    }

    /** This host's names and addresses. The first is a domain name if it points here, because a short name may resolve only locally. */
    static List<String> hostAddresses() throws IOException {
        List<InetAddress> own = NetworkInterface.networkInterfaces()
                .sorted(Comparator.comparing(NetworkInterface::getIndex))
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                .sorted(Comparator.comparing(address -> !(address instanceof Inet4Address)))
                .toList();
        Set<String> all = new LinkedHashSet<>();
        String host = LocalHost.name();
        if (host.contains(".") && resolvesTo(host, own)) {
            all.add(host);
        }
        own.forEach(address -> all.add(address.getHostAddress().replaceFirst("%.*", "")));
        all.addAll(List.of("localhost", "127.0.0.1", host, LocalHost.shortName()));
        return List.copyOf(all);
    }

    /** Where the CLI looks for the identity of the invoking user, also through sudo. */
    static Path defaultIdentity() throws IOException {
        String chosen = System.getenv().getOrDefault("ROTA_IDENTITY", "");
        if (!chosen.isBlank()) {
            return UserPaths.of(chosen);
        }
        String user = Ownership.isRoot() ? System.getenv("SUDO_USER") : null;
        Optional<Path> sudoer = user == null ? Optional.empty() : home(user).filter(Files::isDirectory);
        return sudoer.orElseGet(() -> Path.of(System.getProperty("user.home"))).resolve(".config/rota/identity");
    }

    /** The home directory of a local user. */
    private static Optional<Path> home(String user) throws IOException {
        return Files.readAllLines(Path.of("/etc/passwd"), StandardCharsets.ISO_8859_1).stream()
                .map(line -> line.split(":", -1))
                .filter(fields -> fields.length > 5 && fields[0].equals(user))
                .map(fields -> Path.of(fields[5]))
                .findFirst();
    }

    private static boolean resolvesTo(String host, List<InetAddress> own) {
        try {
            return Arrays.stream(InetAddress.getAllByName(host)).anyMatch(own::contains);
        } catch (UnknownHostException e) {
            return false;
        }
    }

    boolean accepts() {
        InetSocketAddress target = socket();
        try (Socket socket = new Socket()) {
            InetAddress host = InetAddress.getAllByName(target.getHostString())[0];
            socket.connect(
                    new InetSocketAddress(
                            host.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : host, target.getPort()),
                    1_000);
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    private InetSocketAddress socket() {
        Matcher m = LISTEN.matcher(listen);
        int port = m.matches() ? Integer.parseInt(m.group(3)) : 0;
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException(
                    "--listen '" + listen + "': expected HOST:PORT, with a port from 1 to 65535");
        }
        return InetSocketAddress.createUnresolved(Objects.requireNonNullElse(m.group(1), m.group(2)), port);
    }

    static void requireWritable(Path file) throws IOException {
        if (!Files.isWritable(existingAncestor(file))) {
            throw new IOException(
                    existingAncestor(file) + " is not writable; run this command as root, or give --data and --config");
        }
    }

    private static Path existingAncestor(Path path) {
        Path existing = path;
        while (!Files.exists(existing)) {
            existing = Objects.requireNonNull(existing.getParent());
        }
        return existing;
    }
}
